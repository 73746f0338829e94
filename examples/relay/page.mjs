// Connects the page's buttons to the app. serve.mjs bundles it for the browser.
/* global document */
import { addressOf, pair, sign } from "./app.mjs";
import { openClient, reasonOf } from "./client.mjs";

/** @param {string} id */
const element = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/**
 * @param {string} id
 * @param {string} text
 */
function show(id, text) {
  element(id).textContent = text;
  element(id).hidden = !text;
}

/**
 * Runs an action at each click, and shows its failure.
 *
 * @param {string} id of the button
 * @param {() => Promise<void>} action
 */
function onClick(id, action) {
  element(id).onclick = async () => {
    element(id).disabled = true;
    show("error", "");
    try {
      await action();
    } catch (error) {
      show(`${id}-state`, "");
      show("error", reasonOf(error));
    }
    element(id).disabled = false;
  };
  element(id).disabled = false;
}

/** @type {{ app: string, wallet: string }} */
const relays = await (await fetch("relays.json")).json();
show("relay", relays.app);
const client = await openClient(relays.app, "Example page");

onClick("pair", async () => {
  show("pair-state", "Connecting to the relay. If this takes long, see that it runs.");
  const session = await pair(client, (uri) => {
    show("pair-state", "Run this in a second terminal, in this example's folder:");
    show("command", `node wallet.mjs ${relays.wallet} '${uri}'`);
  });
  show("command", "");
  show("pair-state", `Paired with ${session.peer.metadata.name}, account ${addressOf(session)}`);
  onClick("sign", async () => {
    show("signature", "");
    show("sign-state", "Waiting for the wallet. If it is offline, the request waits for five minutes.");
    const { signature, isValid } = await sign(client, session, element("message").value);
    show("sign-state", isValid ? "The signature is valid." : "The signature is not that of the account.");
    show("signature", signature);
  });
});
