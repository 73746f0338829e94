// A wallet with one account, which signs texts. Its key lies unprotected in a folder: give it no money.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { hexToString } from "viem";
import { generatePrivateKey, privateKeyToAccount } from "viem/accounts";
import { CHAIN, openClient, reasonOf } from "./client.mjs";

const REJECTED = { code: 5000, message: "The user has rejected it." };

const { values: options, positionals } = parseArgs({
  options: { dir: { type: "string", default: ".wallet" } },
  allowPositionals: true,
});
const [relayUrl, uri] = positionals;
if (!/^wss?:/.test(relayUrl)) {
  console.error("Usage: node wallet.mjs [--dir FOLDER] RELAY_URL ['wc:...']\nWithout a URI it resumes its sessions.");
  process.exit(2);
}

/** @param {string} directory */
function openAccount(directory) {
  const file = `${directory}/key`;
  if (!existsSync(file)) {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    writeFileSync(file, generatePrivateKey());
  }
  return privateKeyToAccount(/** @type {`0x${string}`} */ (readFileSync(file, "utf8")));
}

const answers = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

/** @param {string} question */
async function confirm(question) {
  console.log(`${question} [y/n]`);
  return /^\s*y/i.test((await answers.next()).value ?? "");
}

const account = openAccount(options.dir);
const client = await openClient(relayUrl, "Example wallet", `${options.dir}/sessions`);

/** @param {import("@walletconnect/types").SignClientTypes.EventArguments["session_proposal"]} proposal */
async function answerProposal({ id, params }) {
  if (!(await confirm(`Pair with ${JSON.stringify(params.proposer.metadata.name)}?`))) {
    return client.reject({ id, reason: REJECTED });
  }
  const accounts = [`${CHAIN}:${account.address}`];
  const namespaces = { eip155: { chains: [CHAIN], accounts, methods: ["personal_sign"], events: [] } };
  await client.approve({ id, namespaces });
  console.log("Paired.");
}

/** @param {import("@walletconnect/types").SignClientTypes.EventArguments["session_request"]} request */
async function answerRequest({ id, topic, params }) {
  const [raw] = params.request.params;
  const isConfirmed = await confirm(`Sign ${JSON.stringify(hexToString(raw))}?`);
  const outcome = isConfirmed ? { result: await account.signMessage({ message: { raw } }) } : { error: REJECTED };
  await client.respond({ topic, response: { id, jsonrpc: "2.0", ...outcome } });
  console.log(isConfirmed ? "Signed." : "Rejected.");
}

/** @param {unknown} error */
const report = (error) => console.error(`Failed: ${reasonOf(error)}`);

client.on("session_proposal", (proposal) => answerProposal(proposal).catch(report));
client.on("session_request", (request) => answerRequest(request).catch(report));
console.log(`Account ${account.address}, relay ${relayUrl}. Ctrl-C ends the wallet.`);
if (uri) {
  await client.pair({ uri }).catch(report);
}
