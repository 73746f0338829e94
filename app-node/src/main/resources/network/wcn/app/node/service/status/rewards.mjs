/* This operator's stake, uptime and rewards. */
import {count, figure, legendKey, make, minutes, tokens, utc} from "./dom.mjs";

const HOURS_PER_WEEK = 168;
const MAX_EPOCHS = 8;

const percent = bps => `${(bps / 100).toFixed(2)} %`;

/** Draws a bar for each hour of the week that has begun. Any downtime gets a visible part of its bar. */
function uptimePlot({operator, epoch_start: epochStart, time}) {
  const hoursPassed = (time - epochStart) / 3600;
  const shares = new Map(operator.hours.map(({hour, up}) => [hour, up]));
  const bars = Array.from({length: HOURS_PER_WEEK}, (_, hour) => {
    const up = shares.get(hour);
    const [className, text] = up !== undefined ? ["seen", `${(up * 100).toFixed(1)} % up`]
      : hour < hoursPassed ? ["unobserved", "not observed"] : ["", "still to come"];
    const bar = make("div", className);
    bar.title = `${utc(epochStart + hour * 3600)} UTC: ${text}`;
    if (up !== undefined) bar.style.setProperty("--up", up === 1 ? "100%" : `min(${up * 100}%, 100% - 3px)`);
    return bar;
  });
  const now = make("span", "now");
  now.style.left = `${hoursPassed / HOURS_PER_WEEK * 100}%`;
  const plot = make("div", "plot", ...bars, now);
  plot.setAttribute("role", "img");
  plot.setAttribute("aria-label", `Uptime by hour: ${minutes(operator.seconds_missed)} missed`);
  const labels = (className, texts) => make("div", `${className} quiet`, ...texts.map(text => make("div", "", text)));
  const outages = operator.outages.slice(-5).reverse()
    .map(({start, end}) => make("p", "quiet", `Down from ${utc(start)} UTC for ${minutes(end - start)}`));
  return [make("p", "quiet", "Uptime by hour (UTC)"),
    make("div", "chart", labels("scale", ["100 %", "50 %", "0 %"]), plot, labels("days", ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"])),
    make("div", "legend quiet", legendKey("var(--ready)", "up"), legendKey("var(--away)", "down"),
      legendKey("var(--unobserved)", "not observed, does not count"), legendKey("transparent", "still to come")),
    ...outages];
}

function claimState({state, claimable_at: claimableAt}) {
  switch (state) {
    case "Claimable": return "can be claimed";
    case "AlreadyClaimed": return "paid";
    case "EpochNotFinalized": return `in review until ${utc(claimableAt)} UTC`;
    case "NoReport": return "no report yet";
    case "InsufficientStakeWeight": return "too little stake";
    case "NothingToClaim": return "nothing earned";
    default: return state;
  }
}

/** In an open network an owner shares its reward with its backers. */
const part = (own, all) => own === undefined || own === all ? tokens(all) : `${tokens(own)} of ${tokens(all)}`;

function pastEpochs(epochs) {
  if (epochs.length === 0) return [];
  const line = (tag, texts) => make("tr", "", ...texts.map(text => make(tag, "", text)));
  const rows = epochs.slice(-MAX_EPOCHS).reverse().map(epoch => line("td", [epoch.epoch, make("span", "", utc(epoch.start).slice(0, 10)),
    ...(epoch.state === "NoReport" ? ["–", "–"] : [make("span", "", percent(epoch.score_bps)), part(epoch.own_wei, epoch.amount_wei)]), claimState(epoch)]));
  const table = make("table", "epochs", make("thead", "", line("th", ["past epoch", "from", "score", "WCT", "state"])), make("tbody", "", ...rows));
  return epochs.length <= MAX_EPOCHS ? [table]
    : [table, make("p", "quiet", `and ${count(epochs.length - MAX_EPOCHS, "earlier epoch")}; status/rewards lists all`)];
}

/** Without an oracle's samples only the maximum of the performance reward is known. */
function earnings({stake, operator}) {
  const isKnown = !operator || operator.reward_wei !== undefined;
  const performance = operator?.reward_wei ?? operator?.max_reward_wei ?? 0;
  const own = operator?.own_reward_wei ?? operator?.own_max_reward_wei ?? performance;
  return figure("This week earns", `${isKnown ? "" : "up to "}${tokens(BigInt(own) + BigInt(stake.reward_wei))} WCT`,
    `${part(own, performance)} for performance if there is no more downtime, ${tokens(stake.reward_wei)} for staking`);
}

/** Returns a sentence for a suspension, for each penalty, and for each of the newest failed audits. */
function auditNotes({operator, penalties}) {
  const penalty = ({epoch, loss_bps: loss, contestable_until: until}) => `Failed audits cost ${percent(loss)} of the score of epoch ${epoch}.`
    + (until ? ` Until ${utc(until)} UTC you can object, with wcn operator contest.` : "");
  const failure = audit => `An audit failed at ${utc(audit.asked_at)} UTC: the record ${audit.key_hex}, `
    + `acknowledged at ${utc(audit.written_at)} UTC, was ${audit.fault}.`;
  return [...(operator?.suspended ? ["The operator is suspended for failed audits, and earns nothing."] : []),
    ...penalties.filter(each => each.loss_bps > 0).map(penalty), ...(operator?.audits.failures ?? []).map(failure).reverse()];
}

export function showRewards(page) {
  const {stake, operator, claimable, delegation} = page;
  const ownClaimable = claimable.own_performance_wei ?? claimable.performance_wei;
  const weeksLeft = stake.below_minimum_from_epoch - page.epoch;
  const vesting = stake.vesting_wei === "0" ? "" : ` (${tokens(stake.vesting_wei)} vesting)`;
  const source = delegation?.backs || delegation?.backers.length
    ? `${tokens(delegation.own_weight_wei)} of its own, and ${count(delegation.backers.length, "backer")}` : `of ${tokens(stake.amount_wei)} WCT${vesting}`;
  const figures = [
    earnings(page),
    figure("Stake weight", tokens((delegation ?? stake).weight_wei), `${source}; the minimum is ${tokens(stake.min_weight_wei)}`),
    Number.isNaN(weeksLeft) ? figure("Stake too small", "never", "while the lock stays as it is")
      : figure("Stake too small", weeksLeft === 1 ? "next week" : `in ${weeksLeft} weeks`,
        `from ${utc(stake.below_minimum_from)} UTC`, weeksLeft <= 4 ? "away" : ""),
    figure("To claim", `${tokens(BigInt(ownClaimable) + BigInt(claimable.staking_wei))} WCT`,
      `${part(ownClaimable, claimable.performance_wei)} for performance, ${tokens(claimable.staking_wei)} for staking`)];
  if (operator?.audits.answered) {
    const {answered, failed, counted} = operator.audits;
    figures.unshift(failed === 0 ? figure("Audits", "all passed", `${answered} this week`)
      : figure("Audits", `${failed} failed`, `of ${answered} this week; ${counted} count toward a penalty`, "away"));
  }
  if (operator?.hours) {
    figures.unshift(figure("Score so far", percent(operator.score_bps), `${minutes(operator.seconds_missed)} missed`));
  }
  const notes = operator?.paid_for_epoch !== false ? page.problems
    : [`This epoch is not paid: at its start the operator was ${delegation ? "not a member" : "not registered"}, or had too little stake.`, ...page.problems];
  const section = document.getElementById("rewards");
  section.hidden = false;
  section.replaceChildren(make("h2", "", `Rewards in epoch ${page.epoch}`),
    make("p", "quiet", `until ${utc(page.epoch_end)} UTC · account ${page.account} · updated ${minutes(page.age_seconds - page.age_seconds % 60)} ago`),
    ...[...auditNotes(page), ...notes].map(note => make("p", "waits", note)), make("div", "figures", ...figures),
    ...(operator?.hours ? uptimePlot(page) : []), ...pastEpochs(page.epochs));
}
