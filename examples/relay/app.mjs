// An app's side: it pairs with a wallet, and asks it for signatures.
import { stringToHex, verifyMessage } from "viem";
import { CHAIN } from "./client.mjs";

/** @typedef {Awaited<ReturnType<typeof import("./client.mjs").openClient>>} Client */
/** @typedef {import("@walletconnect/types").SessionTypes.Struct} Session */

/**
 * Proposes a session, and waits until a wallet has approved it.
 *
 * @param {Client} client
 * @param {(uri: string) => void} showUri gets what the wallet needs in order to pair
 * @returns {Promise<Session>}
 */
export async function pair(client, showUri) {
  const { uri, approval } = await client.connect({
    optionalNamespaces: { eip155: { chains: [CHAIN], methods: ["personal_sign"], events: [] } },
  });
  showUri(String(uri));
  return approval();
}

/** @param {Session} session */
export function addressOf(session) {
  return /** @type {`0x${string}`} */ (session.namespaces.eip155.accounts[0].split(":")[2]);
}

/**
 * Asks the wallet to sign a text, and checks the signature.
 *
 * @param {Client} client
 * @param {Session} session
 * @param {string} message
 */
export async function sign(client, session, message) {
  const address = addressOf(session);
  /** @type {`0x${string}`} */
  const signature = await client.request({
    topic: session.topic,
    chainId: CHAIN,
    request: { method: "personal_sign", params: [stringToHex(message), address] },
  });
  return { signature, isValid: await verifyMessage({ address, message, signature }) };
}
