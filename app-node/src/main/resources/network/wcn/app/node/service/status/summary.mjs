/* The headline. The node makes the judgement (FaultTolerance); this only words it. */
import {count, make, nameOf} from "./dom.mjs";

function verdict({fault_tolerance: {level, tolerated_failures: spare}, replicas}, noun) {
  switch (level) {
    case "safe": return ["ready", `The data is safe: ${count(spare, noun)} can fail`, `Every record has ${replicas} replicas.`];
    case "degraded": return ["waits", `The data is safe: ${count(spare, `more ${noun}`)} can fail`, "There are fewer spare replicas than usual."];
    case "at_risk": return ["waits", `At risk: no other ${noun} may fail`, "All data is still served. Stop nothing until the replicas are ready again."];
    case "no_redundancy": return ["waits", "No redundancy: the data is on one machine", "Keep backups elsewhere, or grow to three machines."];
    default: return ["away", "Data is unavailable", "This node sees no majority of ready replicas for some or all records."];
  }
}

export function showHeadline(state, headline, explanation, ...facts) {
  const section = document.getElementById("summary");
  section.dataset.state = state;
  section.replaceChildren(make("h2", state, headline), make("p", "", explanation),
    make("p", "facts quiet", ...facts.filter(Boolean).map(fact => make("bdi", "", fact))));
  document.title = `${headline} · WCN`;
}

export function showSummary(page, voters, noun) {
  const ready = page.operators.filter(operator => operator.health === "ready");
  const inMaintenance = page.operators.find(operator => operator.id === page.maintenance?.id) ?? page.maintenance;
  showHeadline(...verdict(page, noun), `${ready.length} of ${count(page.operators.length, noun)} ready`,
    voters?.members.length > 1 && `${voters.members.filter(voter => !voter.problem).length} of ${voters.members.length} voters ready`,
    inMaintenance && `${nameOf(inMaintenance)} is in maintenance`,
    ...(noun === "machine" ? [] : [`contract version ${page.cluster_version}`, `keyspace version ${page.keyspace_version}`]),
    `updated ${new Date().toLocaleTimeString()}`);
}

/** Lists the failed checks (HealthCheck), failures first, each with the operators that have it. */
export function showProblems(operators) {
  const byMessage = new Map();
  for (const operator of operators) {
    for (const {message, severity} of [...operator.nodes, operator.database].flatMap(server => server?.problems ?? [])) {
      if (!byMessage.has(message)) byMessage.set(message, {message, isFailure: severity === "failure", names: new Set()});
      byMessage.get(message).names.add(nameOf(operator));
    }
  }
  const section = document.getElementById("problems");
  section.hidden = byMessage.size === 0;
  section.replaceChildren(make("h2", "", "Needs attention"), ...[...byMessage.values()].sort((a, b) => b.isFailure - a.isFailure)
    .map(({message, isFailure, names}) => make("p", isFailure ? "away" : "waits", make("bdi", "", [...names].join(", ")), `: ${message}`)));
}
