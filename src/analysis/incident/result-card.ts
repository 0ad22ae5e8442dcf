/**
 * Writes the last of an incident's three cards (cause, response, result): how it ended, its cost, and the faults that are still in
 * effect.
 *
 * Invariants
 * - A cost is given without naming its causes only if the incident's own cause was the only possible one.
 * - The card is green only while no fault is in effect and no harm goes on.
 */

import { listed, percentText, pluralize, SECOND_US } from "../../engine/base/index.ts";
import { formatCount, formatLatency, formatNumber, formatRoundedDuration } from "../figures/numbers.ts";
import { withCapitalArticle } from "../tuning/variable-wording.ts";
import { card, type IncidentCard, type Sentences } from "./card.ts";
import {
  countsHarm,
  type Effect,
  findResponse,
  type Impact,
  type Incident,
  type Suspect,
} from "./incident.ts";
import { awaitsRepair } from "./status.ts";
import { nodesText } from "./words.ts";

type Tone = IncidentCard["tone"];

/** The first sentence is the verdict, and the others are its cost. */
type Result = readonly [tone: Tone, sentences: Sentences];

/** A smaller change of the capacity may be noise. */
const CAPACITY_CHANGE_MIN = 0.05;
const OVERLOAD = "Requests arrive faster than the cluster can answer them.";
const BY_SEVERITY: readonly Tone[] = ["good", "neutral", "warning", "problem"];

/** The result card. `remaining` has a clause for each fault that is still in effect, such as "n1 is still down". */
export function resultCard(incident: Incident, remaining = incident.remaining): IncidentCard {
  const { status, alongside, earlier } = incident;
  const harmed = earlier.filter(countsHarm);
  const own = ownResult(incident, harmed.length > 0);
  const hasVerdict = own[1].some(Boolean);
  const others = harmed.map((record, at) => earlierResult(incident, record, hasVerdict || at > 0));
  // While a response is pending, the other two cards already show this fault. It is repeated only if an earlier incident's harm is
  // reported too.
  const standing = remaining.filter(
    (clause) => status !== "pending" || harmed.length > 0 || alongside.some(({ is }) => is === clause),
  );
  const isOverloaded = earlier.some((one) => isOfTraffic(one) && isOverloading(one));
  const isOpen =
    isOverloaded ||
    standing.length > 0 ||
    earlier.some(
      (one) =>
        one.status === "pending" &&
        one.phase !== null &&
        one.cause.kind === "action" &&
        one.cause.role === "fault",
    );
  const tones = [
    ...(hasVerdict ? [own[0]] : []),
    ...others.map(([tone]) => tone),
    ...(isOpen ? (["warning"] as const) : []),
  ];
  const alsoLate = [incident, ...harmed].map(({ impact, endUs }) =>
    endUs !== null && impact?.lateSuspects.length
      ? `Answers were also late during ${nounsText(impact.lateSuspects)}.`
      : undefined,
  );
  return card(
    BY_SEVERITY.findLast((tone) => tones.includes(tone)) ?? "neutral",
    [
      ...own[1],
      ...others.flatMap(([, sentences]) => sentences),
      ...alsoLate,
      isOverloaded && OVERLOAD,
      ...standing.map((clause) => `${withCapitalArticle(clause)}.`),
    ],
    hasVerdict ? harmed.map(fixedSurgeSentence) : [],
  );
}

/** Whether this incident's action is the one that ended the fault of `earlier`. */
export function isCureOf({ atUs, cause }: Incident, earlier: Incident): boolean {
  return (
    cause.kind === "action" &&
    cause.role === "cure" &&
    earlier.cause.kind === "action" &&
    earlier.cause.endedUs === atUs
  );
}

/** Lists the suspected causes: "the surge and the outage of n2". */
export function nounsText(suspects: readonly Suspect[] = []): string {
  return listed([...new Set(suspects.map(({ noun }) => noun))]);
}

/** The phrase that names a cost's causes, such as " during the surge". It is empty if the first card has named the only possible cause. */
function duringText(record: Incident, told: Incident): string {
  const nouns = new Set(record.impact?.suspects.map(({ noun }) => noun));
  const { cause } = record;
  // The last harm of a fault may be attributed to its cure, whose first card does not name that fault.
  const isOwn = cause.kind === "action" ? nouns.has(cause.noun) : cause.kind !== "unknown";
  const isNamed =
    record === told
      ? cause.kind === "suspects" || (nouns.size === 1 && isOwn)
      : nouns.size === 1 &&
        (isCureOf(told, record) || (told.cause.kind === "action" && nouns.has(told.cause.noun)));
  if (isNamed) return "";
  if (nouns.size > 0) return ` during ${nounsText(record.impact?.suspects)}`;
  return record === told ? "" : ` in the trouble that began at ${Math.round(record.atUs / SECOND_US)} s`;
}

/** Whether requests are piling up, although none has been late or failed yet. */
function isOverloading({ status, impact }: Incident): boolean {
  return status === "pending" && impact !== null && impact.isOverloaded && !impact.otherHarm;
}

/** The verdict on the incident itself. `isBesideHarm`: the card also reports the harm of an earlier incident. */
function ownResult(incident: Incident, isBesideHarm: boolean): Result {
  const { status, impact, cause, earlier } = incident;
  // "No request failed" would contradict the earlier cost that follows it.
  const isBesideCost = earlier.some((one) => one.impact?.harmedSeconds);
  const cost = (isOpen: boolean): string | undefined =>
    (isBesideCost || (isBesideHarm && impact?.otherHarm)) && !impact?.harmedSeconds
      ? undefined
      : costSentence(incident, isOpen, duringText(incident, incident));
  switch (status) {
    case "routine":
      if (cause.kind === "missed") return ["neutral", ["The earlier setting is in force again."]];
      return ["good", gainAndCost(incident)];
    case "refused":
      return ["warning", ["Nothing changed."]];
    case "pending": {
      // The end of an earlier harm would read as the end of this fault.
      const isOtherOver = earlier.some((one) => countsHarm(one) && one.endUs !== null);
      if (isOtherOver && cause.kind === "action" && cause.role === "fault" && awaitsRepair(incident))
        return ["warning", ["Not fixed yet."]];
      const overload = isOverloading(incident) && OVERLOAD;
      const sentences = isBesideHarm ? [repairSentence(incident)] : [overload, cost(true)];
      const tone = overload ? "warning" : "neutral";
      return [
        tone,
        sentences.some(Boolean) || isBesideHarm
          ? sentences
          : [repairSentence(incident) ?? "It is too early to tell."],
      ];
    }
    case "ongoing":
    case "unresolved":
      return [
        status === "ongoing" ? "warning" : "problem",
        [...openSentences(incident, cost), repairSentence(incident)],
      ];
    case "harmless":
      return harmlessResult(incident, isBesideHarm, cost);
    case "fixed":
      return [impact?.isSilent ? "warning" : "good", [...endSentences(incident, isBesideHarm), cost(false)]];
  }
}

function harmlessResult(
  incident: Incident,
  isBesideHarm: boolean,
  cost: (isOpen: boolean) => string | undefined,
): Result {
  const { impact, cause, ended } = incident;
  const decision = findResponse(incident, "false_vote") ? undefined : findResponse(incident, "decision");
  const isOrder = cause.kind === "action" && cause.role === "order";
  const isLasting =
    cause.kind === "action" &&
    cause.role === "fault" &&
    cause.endedUs === null &&
    (cause.retunes === null || (cause.retunes === "live" && impact?.capacityBefore === null));
  const failedEarlier =
    !isBesideHarm && !impact?.otherHarm && !impact?.isSilent && !impact?.usesErrorBudget
      ? (ended?.failed ?? 0)
      : 0;
  const costText =
    failedEarlier > 0
      ? "No more requests failed."
      : cost(isLasting && impact?.otherHarm === undefined && !findResponse(incident, "false_vote"));
  const tone = impact?.isSilent ? "warning" : "good";
  if (decision?.outcome === "accepted") return [tone, [...gainAndCost(incident), costText]];
  if (decision && isOrder) return ["neutral", ["Nothing changed.", costText]];
  if (isBesideHarm) return [tone, []];
  const earlier = failedEarlier > 0 && `${formatCount(failedEarlier)} requests had failed before.`;
  // A command's result is neutral, not green: that nothing broke does not show that it did what it should.
  return [
    isOrder && tone === "good" ? "neutral" : tone,
    [costText ?? "Nothing had to be repaired.", earlier],
  ];
}

/** Reports the harm of an earlier incident. With `isBrief`, a verdict precedes it, so it gives only the cost and its causes. */
function earlierResult(told: Incident, record: Incident, isBrief: boolean): Result {
  const { status, dip, impact } = record;
  const isOpen = record.endUs === null;
  const tone = status === "unresolved" ? "problem" : isOpen ? "warning" : "good";
  const cost = (isGoingOn: boolean): string | undefined =>
    costSentence(record, isGoingOn, duringText(record, told));
  if (dip?.fell && !impact?.harmedSeconds)
    return [
      tone,
      [
        dip.recovered
          ? recoverySentence(record)
          : `${scoreName(dip)} is still down at ${scoreText(dip, dip.now)}.`,
      ],
    ];
  if (isBrief) return [tone, [cost(isOpen)]];
  return [tone, isOpen ? openSentences(record, cost) : [...endSentences(record, false), cost(false)]];
}

function isOfTraffic({ cause }: Incident): boolean {
  return cause.kind === "action" && cause.retunes === "live";
}

function fixedSurgeSentence(record: Incident): string | false {
  return (
    isOfTraffic(record) &&
    record.endUs !== null &&
    isFixedByAgents(record) &&
    `The agents handled the surge in ${harmTimeText(record)}.`
  );
}

function scoreName({ metric }: NonNullable<Incident["dip"]>): string {
  return `The agents' ${metric === "r2" ? "R²" : metric}`;
}

function scoreText({ metric }: NonNullable<Incident["dip"]>, score: number): string {
  return metric === "r2" ? formatNumber(score) : percentText(score);
}

export function dipSentence({ dip }: Incident): string | undefined {
  if (dip?.fell == null) return undefined;
  return `${scoreName(dip)} fell from ${scoreText(dip, dip.before)} to ${scoreText(dip, dip.lowest)}.`;
}

function recoverySentence({ dip, atUs }: Incident): string | undefined {
  return dip?.recovered
    ? `${scoreName(dip)} recovered in ${formatRoundedDuration(dip.recovered.atUs - atUs)}.`
    : undefined;
}

function openSentences(
  { status, impact, dip }: Incident,
  cost: (isOpen: boolean) => string | undefined,
): Sentences {
  const isHarmed = impact !== null && impact.harmedSeconds > 0;
  if (isHarmed && impact.failed > 0 && impact.isOnlyLate && impact.harmEndUs === null)
    return ["Requests no longer fail, but answers are late.", cost(false)];
  const title =
    status === "unresolved" ? (isHarmed ? "Nothing has fixed it." : "Not fixed.") : "Not fixed yet.";
  if (dip?.fell && dip.recovered === null && !isHarmed)
    return [title, `${scoreName(dip)} is ${scoreText(dip, dip.now)}.`];
  return [title, cost(true)];
}

/** Says what was repaired and how long that took, for a card on which a bare "Recovered" would also seem to cover other harm. */
function repairSentence(incident: Incident): string | undefined {
  if (incident.repairedUs === null) return undefined;
  const time = formatRoundedDuration(incident.repairedUs - incident.atUs);
  const [moved, returned] = [findResponse(incident, "failover"), findResponse(incident, "rejoin")];
  if (moved) return `The ${moved.agents === 1 ? "agent" : "agents"} ran again after ${time}.`;
  if (returned)
    return `${pluralize(returned.agents, "agent")} ran on ${nodesText(returned.nodes)} again after ${time}.`;
  const restart = findResponse(incident, "restart");
  return restart && !findResponse(incident, "election")
    ? `${restart.process} was back in ${time}.`
    : `The cluster had a leader again after ${time}.`;
}

/**
 * The time until the harm ended, in whole seconds, because the clients' figures have that resolution. A harmful value is not fixed
 * before its rollback, even if the last seconds with it met the objective.
 */
function harmTimeText(incident: Incident): string {
  const { atUs, endUs, impact } = incident;
  const overUs = Math.max(impact?.harmEndUs ?? endUs ?? atUs, findResponse(incident, "rollback")?.atUs ?? 0);
  return `${Math.max(1, Math.round((overUs - atUs) / SECOND_US))} s`;
}

/** Whether the agents get the credit, which needs a change or a rollback of a value. Harm may also end by itself, or with its fault. */
function isFixedByAgents(incident: Incident): boolean {
  const { cause, endUs } = incident;
  const hasEnded =
    cause.kind === "action" &&
    cause.retunes === "live" &&
    (cause.role === "cure" || (cause.endedUs ?? Infinity) < (endUs ?? 0));
  return (
    !hasEnded &&
    (findResponse(incident, "decision")?.outcome === "accepted" ||
      findResponse(incident, "rollback") !== undefined)
  );
}

function endSentences(incident: Incident, isBesideHarm: boolean): Sentences {
  const { atUs, endUs, repairedUs, impact, dip, responses, cause, earlier } = incident;
  if (dip?.recovered && dip.recovered.atUs === endUs) return [recoverySentence(incident)];
  // Beside harm that another record counts, "Fixed" would read as the end of that harm.
  const rolledBackUs = findResponse(incident, "rollback")?.atUs;
  if (rolledBackUs != null && impact?.otherHarm && !impact.harmedSeconds)
    return [`The value was rolled back after ${formatRoundedDuration(rolledBackUs - atUs)}.`];
  const harmEnd = `${isFixedByAgents(incident) ? "Fixed in" : "The trouble ended after"} ${harmTimeText(incident)}.`;
  if (repairedUs === null) {
    if (impact?.harmEndUs == null) return [`Fixed in ${formatRoundedDuration((endUs ?? atUs) - atUs)}.`];
    return [
      responses.some(({ kind }) => kind === "report") && !isFixedByAgents(incident)
        ? `Recovered in ${harmTimeText(incident)}.`
        : harmEnd,
    ];
  }
  if (impact?.harmedSeconds && (impact.harmEndUs ?? 0) > Math.ceil(repairedUs / SECOND_US) * SECOND_US)
    return [isFixedByAgents(incident) && harmEnd, repairSentence(incident)];
  // An election has not brought back agents that stayed frozen until their node was resumed.
  const stayedFrozen =
    cause.kind === "action" &&
    cause.action.kind === "pause_node" &&
    cause.agentsLost > 0 &&
    !findResponse(incident, "failover");
  if (isBesideHarm || impact?.otherHarm || stayedFrozen) return [repairSentence(incident)];
  const isRestart = !impact?.harmedSeconds && responses.length === 1 && findResponse(incident, "restart");
  // "Recovered" would also cover the repairs of an earlier fault, which take longer.
  if (!isRestart && earlier.some((one) => awaitsRepair(one) || (one.repairedUs ?? 0) > repairedUs))
    return [repairSentence(incident)];
  return [`${isRestart ? "Back at work" : "Recovered"} in ${formatRoundedDuration(repairedUs - atUs)}.`];
}

function costSentence({ impact }: Incident, isOpen: boolean, during: string): string | undefined {
  if (impact === null || !impact.isMeasured) return undefined;
  if (impact.harmedSeconds > 0) return `${harmText(impact, isOpen, during)}.`;
  const { otherHarm, isSilent, usesErrorBudget } = impact;
  if (otherHarm)
    return otherHarm.countedAtUs === null
      ? undefined
      : `Its cost is part of the incident at ${Math.round(otherHarm.countedAtUs / SECOND_US)} s.`;
  if (isSilent) return "The clients are sending no requests.";
  if (usesErrorBudget) return `The objective was met${isOpen ? " so far" : ""}.`;
  return isOpen ? "No request has failed so far." : "No request failed.";
}

function harmText(
  { failed, late, worstP95Ms, usesErrorBudget, isRenewed }: Impact,
  isOpen: boolean,
  during: string,
): string {
  const suffix = (isOpen ? " so far" : "") + during;
  const more = isRenewed ? " more" : "";
  // Where some failures are normal, they alone would understate the harm.
  if (failed > 0 && late && usesErrorBudget)
    return `${formatCount(failed + late)}${more} requests were late or failed${suffix || " in this incident"}`;
  const verb = isOpen ? (failed > 1 ? "have failed" : "has failed") : "failed";
  if (failed > 0)
    return `${formatCount(failed)}${more} ${failed === 1 ? "request" : "requests"} ${verb}${suffix}`;
  if (!late) return `The p95 latency reached ${formatLatency(worstP95Ms)}${during}`;
  return `${formatCount(late)} ${late === 1 ? "answer" : "answers"} came late${suffix}`;
}

/**
 * Sentences on what a change gained and what it cost. The gain is the tuned metric of a user's service, or else the capacity if
 * that rose.
 */
function gainAndCost(incident: Incident): Sentences {
  const { effects = [], isOfOwnService } = findResponse(incident, "decision") ?? {};
  const { capacityBefore: before, capacityAfter: after = null } = incident.impact ?? {};
  const change = before && after ? after / before - 1 : 0;
  const [gain, loss] = [true, false].map((wanted) => effects.find(({ isGain }) => isGain === wanted));
  const price =
    change < -CAPACITY_CHANGE_MIN
      ? `capacity fell to ${formatCount(after)} requests a second`
      : loss && effectClause(loss);
  const gained =
    change > CAPACITY_CHANGE_MIN && !(gain && isOfOwnService)
      ? `Capacity rose to ${formatCount(after)} requests a second.`
      : gain && `${withCapitalArticle(effectClause(gain))}.`;
  return [gained ?? "The new value took effect.", price && `In return, ${price}.`];
}

function effectClause({ name, before, after, isGain }: Effect): string {
  const verb = isGain ? "improved" : after > before ? "rose" : "fell";
  const share = Math.abs(after / before - 1);
  return before > 0 && share < 1
    ? `the ${name} ${verb} by ${percentText(share)}`
    : `the ${name} ${verb} from ${formatNumber(before)} to ${formatNumber(after)}`;
}
