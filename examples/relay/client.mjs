// What the page and the wallet share: WalletConnect's SDK, set to our relay.
import { SignClient } from "@walletconnect/sign-client";

export const CHAIN = "eip155:1";

/**
 * Returns a client that talks to the relay and to nobody else.
 *
 * @param {string} relayUrl
 * @param {string} name shown to the other end
 * @param {string} [directory] where a program in Node.js keeps its keys and sessions
 */
export async function openClient(relayUrl, name, directory) {
  const client = await SignClient.init({
    relayUrl,
    projectId: "example", // Any, unless the relay sets RELAY_PROJECT_IDS.
    metadata: { name, description: name, url: globalThis.location?.origin ?? "http://localhost", icons: [] },
    storageOptions: { database: directory },
    telemetryEnabled: false,
  });
  // Verify asks WalletConnect's servers about each request, and has no switch.
  client.core.verify.register = async () => undefined;
  client.core.verify.resolve = async () => ({ origin: "" });
  return client;
}

/**
 * Returns the text of an error. The SDK also throws plain objects.
 *
 * @param {unknown} error
 */
export function reasonOf(error) {
  return error instanceof Object && "message" in error ? String(error.message) : String(error);
}
