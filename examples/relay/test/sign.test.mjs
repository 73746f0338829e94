// The example's app and wallet on the running relay that RELAY names. WalletSdkIT runs it without a route out.
import assert from "node:assert/strict";
import { networkInterfaces } from "node:os";
import { test } from "node:test";
import { pair, sign } from "../app.mjs";
import { openClient } from "../client.mjs";
import { Program } from "./Program.mjs";

test("an app pairs with a wallet and gets a signature", { timeout: 300_000 }, async (context) => {
  assert.deepEqual(Object.keys(networkInterfaces()), ["lo"], "run this in a network namespace");
  const relay = String(process.env.RELAY);
  const app = await openClient(relay, "App", ".app");
  context.after(() => app.core.relayer.transportClose());
  context.after(() => app.core.heartbeat.stop());

  const session = await pair(app, async (uri) => {
    const wallet = new Program("wallet.mjs", relay, uri);
    context.after(() => wallet.end());
    await wallet.answer("Pair with", "y");
    await wallet.answer('Sign "Hello"', "y");
  });

  assert.ok((await sign(app, session, "Hello")).isValid);
});
