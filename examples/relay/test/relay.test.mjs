// WalletConnect's SDK and this example on a devnet with two relays. RelaySdkIT runs it without a route out.
// WCN is the command of wcn as a JSON array, and CHROMIUM the browser; SCREENSHOT names a file for a picture.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { networkInterfaces, tmpdir } from "node:os";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { chromium } from "playwright-core";
import { pair, sign } from "../app.mjs";
import { openClient } from "../client.mjs";
import { Program } from "./Program.mjs";

const TIMEOUT = { timeout: 600_000 };
const directory = mkdtempSync(`${tmpdir()}/wcn-relay-`);

/** @type {string[]} */
let relays = [];

/** @param {string[]} words */
async function devnet(...words) {
  const [command, ...first] = JSON.parse(String(process.env.WCN));
  console.log(`wcn devnet ${words.join(" ")}`);
  const all = [...first, "devnet", ...words, "--json", "--dir", `${directory}/devnet`];
  const { stdout } = await promisify(execFile)(command, all).catch((failure) => assert.fail(failure.stdout + failure.stderr));
  return JSON.parse(stdout);
}

before(async () => {
  assert.deepEqual(Object.keys(networkInterfaces()), ["lo"], "run this in a network namespace");
  ({ relays } = await devnet("--detach", "--relay", "--chain", "raft", "--voters", "1"));
});

after(async () => {
  await devnet("stop");
  rmSync(directory, { recursive: true });
});

test("the page pairs and gets a signature in Chromium", TIMEOUT, async (context) => {
  const server = new Program("serve.mjs"); // Its default relays are those of the devnet.
  context.after(() => server.end());
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
  context.after(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 820, height: 620 } });
  page.setDefaultTimeout(120_000);
  /** @type {string[]} */
  const problems = [];
  page.on("pageerror", (error) => problems.push(error.message));
  page.on("request", (request) => new URL(request.url()).hostname === "127.0.0.1" || problems.push(request.url()));
  // With nothing but loopback the browser calls itself offline, and the SDK would not connect.
  await page.addInitScript("Object.defineProperty(navigator, 'onLine', { value: true })");
  await page.goto((await server.line("Open")).replace("Open ", ""));

  await page.click("#pair");
  const command = await page.locator("#command:visible").innerText();
  const wallet = new Program(...command.replaceAll("'", "").split(" ").slice(1), "--dir", `${directory}/first`);
  context.after(() => wallet.end());
  await wallet.answer('Pair with "Example page"', "y");
  await page.click("#sign");
  await wallet.answer('Sign "Hello, wallet"', "n");
  await page.getByText("The user has rejected it.").waitFor();
  await page.click("#sign");
  await wallet.answer('Sign "Hello, wallet"', "y");
  await page.getByText("The signature is valid.").waitFor();
  await page.screenshot({ path: process.env.SCREENSHOT });
  assert.deepEqual(problems, []);
});

test("an app and a wallet on two relays sign while a database and a relay are killed", TIMEOUT, async (context) => {
  const app = await openClient(relays[0], "App", `${directory}/app`);
  context.after(() => app.core.relayer.transportClose());
  context.after(() => app.core.heartbeat.stop());
  /** @type {Promise<import("../app.mjs").Session> | undefined} */
  let approval;
  /** @type {string} */
  const uri = await new Promise((resolve) => (approval = pair(app, resolve)));
  /** @param {string[]} words */
  const startWallet = (...words) => new Program("wallet.mjs", "--dir", `${directory}/second`, ...words);
  let wallet = startWallet(relays[1], uri);
  context.after(() => wallet.end());

  await Promise.all([devnet("kill", "3/db"), wallet.answer("Pair with", "y")]);
  const session = await /** @type {NonNullable<typeof approval>} */ (approval);

  /**
   * @param {string} text
   * @param {() => Promise<void>} meanwhile runs between the request and the wallet's answer
   */
  async function expectSignature(text, meanwhile = async () => {}) {
    const [signed] = await Promise.all([
      sign(app, session, text),
      meanwhile().then(() => wallet.answer(`Sign "${text}"`, "y")),
    ]);
    assert.ok(signed.isValid);
    await wallet.line("Signed.");
  }
  await expectSignature("without a database");

  for (const relay of ["relay-2", "relay-1"]) {
    await devnet("kill", relay);
    await expectSignature(`while ${relay} was dead`, () => devnet("start", relay));
  }

  await wallet.end();
  await expectSignature("while offline", async () => {
    await once(app.events, "session_request_sent");
    wallet = startWallet(relays[0]);
  });
  await expectSignature("afterwards");
  const asked = wallet.lines.filter((line) => line.startsWith("Sign "));
  assert.deepEqual(asked, ['Sign "while offline"? [y/n]', 'Sign "afterwards"? [y/n]']);
});
