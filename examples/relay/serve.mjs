// Serves the page on loopback: node serve.mjs [RELAY_OF_THE_PAGE [RELAY_OF_THE_WALLET]]
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const DEVNET_RELAYS = ["ws://127.0.0.1:30990", "ws://127.0.0.1:30992"];
const [app, wallet = app] = process.argv.length > 2 ? process.argv.slice(2) : DEVNET_RELAYS;

const bundle = await build({
  entryPoints: [fileURLToPath(new URL("page.mjs", import.meta.url))],
  bundle: true,
  format: "esm",
  define: { global: "globalThis" },
  write: false,
});

/** @type {Map<string | undefined, [type: string, content: string]>} */
const files = new Map([
  ["/", ["text/html", await readFile(new URL("index.html", import.meta.url), "utf8")]],
  ["/page.js", ["text/javascript", bundle.outputFiles[0].text]],
  ["/relays.json", ["application/json", JSON.stringify({ app, wallet })]],
]);

const server = createServer((request, response) => {
  const file = files.get(request.url);
  response.writeHead(file ? 200 : 404, { "Content-Type": `${file?.[0] ?? "text/plain"}; charset=utf-8` });
  response.end(file?.[1]);
});
server.on("error", (error) => {
  console.error(`${error.message}; PORT chooses another port`);
  process.exit(1);
});
server.listen(Number(process.env.PORT ?? 3000), "127.0.0.1", () => {
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  console.log(`Open http://127.0.0.1:${port}`);
});
