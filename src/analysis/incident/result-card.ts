/**
 * Writes the last of an incident's three cards (cause, response, result): how it ended, its cost, and the faults that are still in
 * effect.
 *
 * Invariants
 * - The card is green only while no fault is in effect, no constraint is broken and no harm goes on.
 * - It never says that no request failed if one did during the incident.
 * - The card of a timeline names no cause.
 */

import { percentText, pluralize, SECOND_US } from "../../engine/base/index.ts";
import {
  formatCount,
  formatLatency,
  formatNumber,
  formatRoundedDuration,
  formatSeconds,
} from "../figures/numbers.ts";
import { withCapitalArticle } from "../tuning/variable-wording.ts";
import { card, type IncidentCard, type Sentences } from "./card.ts";
import { type Effect, findResponse, type Impact, type Incident, type Timeline } from "./incident.ts";
import { responseSentences } from "./response-text.ts";
import { awaitsRepair } from "./status.ts";
import { HARM_SENTENCES, nodesText } from "./words.ts";

type Tone = IncidentCard["tone"];

/** The first sentence is the verdict, and the others are its cost. */
type Result = readonly [tone: Tone, sentences: Sentences];

/** A smaller change of the capacity may be noise. */
const CAPACITY_CHANGE_MIN = 0.05;
const OVERLOAD = "Requests arrive faster than the cluster can answer them.";
const SILENCE = "The clients are sending no requests.";

export function resultCard(incident: Incident): IncidentCard {
  const { status, remaining, breaches, cure, timeline } = incident;
  const [tone, sentences] = timeline ? timelineResult(incident, timeline) : ownResult(incident);
  // While its response is pending, the other two cards already show the only fault.
  const standing = [...(status === "pending" && !timeline ? [] : remaining), ...breaches];
  const isEarly = cure?.isSettled === false;
  return card(
    standing.length > 0 && tone !== "problem" ? "warning" : isEarly && tone === "good" ? "neutral" : tone,
    [
      ...sentences,
      cure && `${cure.text} at ${formatSeconds(cure.atUs / SECOND_US)}.`,
      ...standing.map((clause) => `${withCapitalArticle(clause)}.`),
    ],
    cure?.responses.map((one) => responseSentences(one, { ...incident, atUs: cure.atUs })[0]),
  );
}

/** The present state, and the totals since the first fault. */
function timelineResult(incident: Incident, timeline: Timeline): Result {
  const { impact, endUs, dip, status, responses, breaches } = incident;
  const { fromS, toS, seconds, failed, late } = timeline;
  const totals = [
    failed > 0 && `${formatCount(failed)} ${failed === 1 ? "request" : "requests"} failed`,
    late > 0 && seconds.length > 0 && `${formatCount(late)} ${late === 1 ? "answer" : "answers"} came late`,
  ].filter(Boolean);
  const span = endUs === null ? `Since ${fromS} s` : `From ${fromS} to ${toS} s`;
  const cost = totals.length > 0 && `${span}, ${totals.join(" and ")}.`;
  if (endUs !== null) {
    const title =
      breaches.length > 0
        ? "A constraint is broken."
        : `Back to normal at ${formatSeconds(endUs / SECOND_US)}.`;
    return ["good", [title, cost || (impact && "No request failed."), impact?.isSilent && SILENCE]];
  }
  const isDown = dip?.fell != null && dip.recovered === null;
  const problems = [
    impact?.harmNow && HARM_SENTENCES[impact.harmNow],
    impact?.isSilent && SILENCE,
    impact?.isOverloaded && !impact.harmNow && OVERLOAD,
    responses.some(({ kind }) => kind === "no_majority") && "No majority is left to elect a leader.",
    isDown && `${scoreName(dip)} is still down, at ${scoreText(dip, dip.now)}.`,
    breaches.length > 0 && "A constraint is broken.",
  ].filter(Boolean);
  const surge = timeline.isSurging && "The surge goes on.";
  const [first = awaitsRepair(incident) && "Not everything is repaired yet.", ...others] = problems;
  if (first)
    return [
      impact?.harmNow === "failures" || status === "unresolved" ? "problem" : "warning",
      [first, cost, ...others, surge],
    ];
  return [status === "pending" ? "neutral" : "good", [calmSentence(incident, timeline), cost, surge]];
}

/** How long the clients of a timeline have been served well. */
function calmSentence({ impact, status }: Incident, { seconds, failed }: Timeline): string {
  if (!impact?.isMeasured)
    return status === "pending" ? "It is too early to tell." : "No repair is under way.";
  if (impact.usesErrorBudget)
    return `The objective has been met ${seconds.length > 0 ? `since ${seconds.at(-1)?.atS} s` : "so far"}.`;
  return `No request has failed ${failed > 0 ? `since ${seconds.findLast((one) => one.failed > 0)?.atS} s` : "so far"}.`;
}

/** The verdict on a single fault, command or period of harm. */
function ownResult(incident: Incident): Result {
  const { status, impact, cause, breaches } = incident;
  if (impact?.later && impact.harmNow) {
    const [failed, late] = [
      impact.failed + impact.later.failed,
      (impact.late ?? 0) + (impact.later.late ?? 0),
    ];
    const cost = failed + late > 0 && `${harmText({ ...impact, failed, late }, true)}.`;
    return ["warning", [HARM_SENTENCES[impact.harmNow], cost]];
  }
  switch (status) {
    case "routine":
      if (cause.kind === "missed") return ["neutral", ["The earlier setting is in force again."]];
      return ["good", gainAndCost(incident)];
    case "refused":
      return ["warning", ["Nothing changed."]];
    case "pending": {
      const sentences = [impact?.isOverloaded && OVERLOAD, ...costSentences(incident, true)];
      return [
        impact?.isOverloaded ? "warning" : "neutral",
        sentences.some(Boolean) ? sentences : [repairSentence(incident) ?? "It is too early to tell."],
      ];
    }
    case "ongoing":
    case "unresolved":
      return [
        status === "ongoing" ? "warning" : "problem",
        [...openSentences(incident), repairSentence(incident)],
      ];
  }
  const cost = costSentences(incident, false);
  const isKept = findResponse(incident, "probation")?.atUs != null && !incident.replaced;
  if (isKept && breaches.length > 0)
    return ["warning", ["The value was kept, but a constraint is broken.", ...cost]];
  if (status === "harmless") return harmlessResult(incident);
  return [impact?.isSilent ? "warning" : "good", [...endSentences(incident), ...cost]];
}

function harmlessResult(incident: Incident): Result {
  const { impact, cause } = incident;
  const decision = findResponse(incident, "false_vote") ? undefined : findResponse(incident, "decision");
  const isOrder = cause.kind === "action" && cause.role === "order";
  const isLasting =
    cause.kind === "action" &&
    cause.role === "fault" &&
    cause.endedUs === null &&
    (cause.retunes === null || (cause.retunes === "live" && impact?.capacityBefore === null));
  const cost = costSentences(incident, isLasting && !findResponse(incident, "false_vote"));
  const tone = impact?.isSilent ? "warning" : "good";
  if (decision?.outcome === "accepted") return [tone, [...gainAndCost(incident), ...cost]];
  if (decision && isOrder) return ["neutral", ["Nothing changed.", ...cost]];
  const verdict = !cost[0] || impact?.later || impact?.failedMeanwhile ? ["Nothing had to be repaired."] : [];
  // A command's result is neutral, not green: that nothing broke does not show that it did what it should.
  return [isOrder && tone === "good" ? "neutral" : tone, [...verdict, ...cost]];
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

function openSentences(incident: Incident): Sentences {
  const { status, impact, dip } = incident;
  const isHarmed = impact !== null && impact.harmedSeconds > 0;
  if (impact?.failed && impact.harmNow === "lateness" && !impact.usesErrorBudget)
    return ["Requests no longer fail, but answers are late.", ...costSentences(incident, false)];
  const title =
    status === "unresolved" ? (isHarmed ? "Nothing has fixed it." : "Not fixed.") : "Not fixed yet.";
  if (dip?.fell && dip.recovered === null && !isHarmed)
    return [title, `${scoreName(dip)} is ${scoreText(dip, dip.now)}.`];
  return [title, ...costSentences(incident, true)];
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

function endSentences(incident: Incident): Sentences {
  const { atUs, endUs, repairedUs, impact, dip, responses, cause } = incident;
  if (dip?.recovered && dip.recovered.atUs === endUs) return [recoverySentence(incident)];
  const ended = `The ${impact?.later ? "first " : ""}trouble ended after`;
  const harmEnd = `${isFixedByAgents(incident) ? "Fixed in" : ended} ${harmTimeText(incident)}.`;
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
  if (stayedFrozen) return [repairSentence(incident)];
  const isRestart = !impact?.harmedSeconds && responses.length === 1 && findResponse(incident, "restart");
  return [`${isRestart ? "Back at work" : "Recovered"} in ${formatRoundedDuration(repairedUs - atUs)}.`];
}

function costSentences({ impact }: Incident, isOpen: boolean): readonly string[] {
  if (impact === null || !impact.isMeasured) return [];
  const { harmedSeconds, later, failedMeanwhile, isSilent, usesErrorBudget } = impact;
  const own = harmedSeconds > 0 ? [`${harmText(impact, isOpen)}.`] : [];
  if (later) return [...own, ...laterSentences(impact, later)];
  if (own.length > 0) return own;
  if (failedMeanwhile) return [`Meanwhile, ${pluralize(failedMeanwhile, "request")} failed.`];
  if (isSilent) return [SILENCE];
  if (usesErrorBudget) return [`The objective was met${isOpen ? " so far" : ""}.`];
  return [isOpen ? "No request has failed so far." : "No request failed."];
}

function laterSentences(
  impact: Impact,
  { failed, late, failedUs, lastUs }: NonNullable<Impact["later"]>,
): readonly string[] {
  const last = `${lastUs / SECOND_US} s`;
  if (failedUs === null)
    return [
      `Later, ${late ? `${pluralize(late, "answer")} came` : "answers were"} late, the last at ${last}.`,
    ];
  const count = `${formatCount(failed)}${impact.failed > 0 ? " more" : ""}`;
  return [
    `Later, ${count} ${failed === 1 ? "request failed, at" : "requests failed, the last at"} ${failedUs / SECOND_US} s.`,
    ...(lastUs > failedUs ? [`Answers were last late at ${last}.`] : []),
  ];
}

function harmText({ failed, late, worstP95Ms, usesErrorBudget }: Impact, isOpen: boolean): string {
  const suffix = isOpen ? " so far" : "";
  // Where some failures are normal, they alone would understate the harm.
  if (failed > 0 && late && usesErrorBudget)
    return `${formatCount(failed + late)} requests were late or failed${suffix || " in this incident"}`;
  const verb = isOpen ? (failed > 1 ? "have failed" : "has failed") : "failed";
  if (failed > 0) return `${formatCount(failed)} ${failed === 1 ? "request" : "requests"} ${verb}${suffix}`;
  if (!late) return `The p95 latency reached ${formatLatency(worstP95Ms)}`;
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
