/* Polls the node's JSON pages, and passes them to the sections. */
import {record, showCharts} from "./charts.mjs";
import {showOpenNetwork} from "./open-network.mjs";
import {showOperators} from "./operators.mjs";
import {showMigration} from "./progress.mjs";
import {showRewards} from "./rewards.mjs";
import {showNetworkBackup, showRegions, showVoters} from "./services.mjs";
import {showHeadline, showProblems, showSummary} from "./summary.mjs";

const REFRESH_MILLIS = 10_000;
const TIMEOUT_MILLIS = 15_000;

async function read(path) {
  const answer = await fetch(path, {signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

/** Reads a page that only some servers have. */
const readOptional = path => read(path).catch(() => undefined);

/** Becomes "machine" on `wcn server`, which alone has the page of the voters. */
let noun = "operator";

function render(page, voters, backup, rewards) {
  if (voters) noun = "machine";
  const isOutside = page.operator === undefined && page.operators.every(operator => operator.health === "unreachable");
  if (isOutside) {
    showHeadline("waits", "This node is not a member", "The cluster does not list it, so it cannot query the other servers.");
  } else {
    showSummary(page, voters, noun);
  }
  showProblems(page.operators);
  showOperators(isOutside ? [] : page.operators, page.operator?.id, noun, record(page));
  document.getElementById("charts").hidden = isOutside;
  showCharts();
  showMigration(page.migration);
  showRegions(isOutside ? [] : page.regions, noun);
  showVoters(voters);
  showNetworkBackup(backup);
  showOpenNetwork(page.open_network);
  if (rewards) showRewards(rewards);
}

async function refresh() {
  const details = document.getElementById("details");
  try {
    render(...await Promise.all([read("status/cluster"), ...["status/voter-health", "status/backup", "status/rewards"].map(readOptional)]));
    details.hidden = false;
    details.classList.remove("outdated");
  } catch (error) {
    showHeadline("away", `This ${noun === "machine" ? noun : "node"} does not answer`, `The state of the network is unknown (${error.message}). Trying again.`);
    details.classList.add("outdated");
  }
  setTimeout(refresh, REFRESH_MILLIS);
}

refresh();
