/**
 * Writes the last of an incident's three cards (cause, response, result): how it ended, its cost, and the faults that are still in
 * effect.
 *
 * Invariants
 * - The card is green only while no fault is in effect, no constraint is broken and no harm goes on.
 * - It is red after damage that a feature reports, whatever the clients got.
 * - It never says that no request failed if one did during the incident.
 * - The card of a timeline names no cause.
 */

import { percentText, pluralize, SECOND_US } from "#beam/base/index.ts";
import { tellExits } from "#beam/world/application-exits.ts";
import {
  counted,
  formatCount,
  formatLatency,
  formatNumber,
  formatRoundedDuration,
  formatSeconds,
} from "../figures/numbers.ts";
import { withCapitalArticle } from "../narration/variable-wording.ts";
import { card, type IncidentCard, type Sentences } from "./card.ts";
import { type Effect, findResponse, type Impact, type Incident, type Timeline } from "./incident.ts";
import { responseSentences } from "./response-text.ts";
import { awaitsRepair } from "./status.ts";
import { describeHarmNow } from "./words.ts";

type Tone = IncidentCard["tone"];

/** The first sentence is the verdict, and the others are its cost. */
type Result = readonly [tone: Tone, sentences: Sentences];

/** A smaller change of the capacity may be noise. */
const CAPACITY_CHANGE_MIN = 0.05;
const TIMELINE_STATES_MAX = 2;
const OVERLOAD = "Requests arrive faster than the cluster can answer them.";
const CRASH_LOOP = "The crash loop goes on.";
const SILENCE = "The clients are sending no requests.";

export function resultCard(incident: Incident): IncidentCard {
  const { status, remaining, breaches, cure, timeline } = incident;
  const [tone, sentences] =
    exitResult(incident) ??
    unservedResult(incident) ??
    (timeline ? timelineResult(incident, timeline) : ownResult(incident));
  // While its response is pending, the other two cards already show the only fault.
  const standing = [...(status === "pending" && !timeline ? [] : remaining), ...breaches];
  const isEarly = cure?.isSettled === false;
  return card(
    standing.length > 0 && tone !== "problem" ? "warning" : isEarly && tone === "good" ? "neutral" : tone,
    [
      ...sentences,
      incident.impact?.failureReason && `Most common reason: ${incident.impact.failureReason}.`,
      ...tellExits(incident.exits ?? []),
      // A timeline has no card of responses, which tells the states otherwise.
      ...((timeline && incident.states?.sentences.slice(0, TIMELINE_STATES_MAX)) ?? []),
      cure && `${cure.text} at ${formatSeconds(cure.atUs / SECOND_US)}.`,
      ...standing.map((clause) => `${withCapitalArticle(clause)}.`),
    ],
    cure?.responses.map((one) => responseSentences(one, { ...incident, atUs: cure.atUs })[0]),
  );
}

/** Undefined unless a user's application has exited and is still down. */
function exitResult({ exits = [], impact, timeline }: Incident): Result | undefined {
  if (!exits.some(({ isDown }) => isDown)) return undefined;
  const failed = timeline?.failed ?? (impact?.failed ?? 0) + (impact?.later?.failed ?? 0);
  return ["problem", [...tellExits(exits), failed > 0 && `So far, ${describeTotals(failed, 0)}.`]];
}

/** Undefined unless the clients were down with all nodes. Their counts then say nothing of the outage, so they are not its cost. */
function unservedResult({ impact }: Incident): Result | undefined {
  if (impact?.unserved === undefined) return undefined;
  const { us, isDown } = impact.unserved;
  const time = formatRoundedDuration(us);
  const totals = describeTotals(impact.failed, impact.late);
  return [
    isDown ? "problem" : "warning",
    [
      `Nothing ${isDown ? "has been" : "was"} served for ${time}.`,
      `Your clients ${isDown ? "are" : "were"} down too, so failures ${isDown ? "are" : "were"} not counted.`,
      totals !== "" && `While they ran, ${totals}.`,
    ],
  ];
}

/** The present state, and the totals since the first fault. */
function timelineResult(incident: Incident, timeline: Timeline): Result {
  const { impact, endUs, dip, status, responses, breaches } = incident;
  const { fromS, seconds, failed, late } = timeline;
  const totals = describeTotals(failed, seconds.length > 0 ? late : 0);
  // A long run has dropped the samples of the first seconds.
  const isWhole = endUs !== null && fromS * SECOND_US <= incident.atUs;
  const span = isWhole ? "In all" : `Since ${fromS} s`;
  const cost = totals !== "" && `${span}, ${totals}.`;
  const breach = breaches.length > 0 && "A constraint is broken.";
  const damage = findResponse(incident, "damage") && "Damage was done.";
  if (endUs !== null) {
    const resolvedUs = incident.alerts?.resolvedUs ?? endUs;
    const firing = describeFiring(incident);
    const alerts = firing && `It was over at ${formatSeconds(endUs / SECOND_US)}, but ${firing}.`;
    const title = damage || breach || alerts || `Back to normal at ${formatSeconds(resolvedUs / SECOND_US)}.`;
    return [
      damage ? "problem" : alerts ? "warning" : "good",
      [title, cost || (impact && "No request failed."), impact?.isSilent && SILENCE],
    ];
  }
  const isDown = dip?.fell != null && dip.recovered === null;
  const problems = [
    describeHarmNow(impact),
    responses.some(({ kind, atUs }) => kind === "crash_loop" && atUs === null) && CRASH_LOOP,
    impact?.isSilent && SILENCE,
    impact?.isOverloaded && !impact.harmNow && OVERLOAD,
    responses.some(({ kind }) => kind === "no_majority") && "No majority is left to elect a leader.",
    isDown && `${scoreName(dip)} is still down, at ${scoreText(dip, dip.now)}.`,
    breach,
    damage,
  ].filter(Boolean);
  const surge = timeline.isSurging && "The surge goes on.";
  const [first = awaitsRepair(incident) && "Not everything is repaired yet.", ...others] = problems;
  if (first)
    return [
      impact?.harmNow === "failures" || status === "unresolved" || damage ? "problem" : "warning",
      [first, cost, ...others, surge],
    ];
  return [status === "pending" ? "neutral" : "good", [calmSentence(incident, timeline), cost, surge]];
}

/** "2 alerts still fire". Undefined if none does. */
function describeFiring({ alerts }: Incident): string | undefined {
  const count = alerts?.firing.length ?? 0;
  return count === 0 ? undefined : pluralize(count, "alert still fires", "alerts still fire");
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
  const team = findResponse(incident, "decision")?.team;
  const damage = findResponse(incident, "damage");
  if (damage) {
    const cost = impact?.harmedSeconds ? costSentences(incident, incident.endUs === null) : [];
    return ["problem", [...responseSentences(damage, incident), ...cost]];
  }
  const loop = findResponse(incident, "crash_loop");
  if (loop?.atUs === null) return ["problem", [CRASH_LOOP, ...costSentences(incident, true)]];
  if (loop && status !== "ongoing" && status !== "unresolved") {
    const title = `The crash loop lasted until ${formatSeconds(loop.atUs / SECOND_US)}.`;
    return ["warning", [title, ...costSentences(incident, status === "pending")]];
  }
  if (impact?.later && impact.harmNow) {
    const totals = describeTotals(impact.failed + impact.later.failed, impact.late + impact.later.late);
    return ["warning", [describeHarmNow(impact), totals !== "" && `So far, ${totals}.`]];
  }
  switch (status) {
    case "routine":
      if (cause.kind === "warning") return ["neutral", ["That needed no trial and no vote."]];
      if (cause.kind === "range") return ["neutral", [rangeSentence(incident)]];
      if (team === undefined) return ["good", gainAndCost(incident)];
      // Nothing says what a user's team is after, so its change is not called good.
      return ["neutral", team.steps === 0 ? ["Nothing changed."] : gainAndCost(incident)];
    case "refused":
      return ["warning", ["Nothing changed."]];
    case "pending": {
      const sentences = [impact?.isOverloaded && OVERLOAD, ...costSentences(incident, true)];
      return [
        impact?.isOverloaded ? "warning" : "neutral",
        sentences.some(Boolean) ? sentences : ["It is too early to tell."],
      ];
    }
    case "ongoing":
    case "unresolved":
      return [status === "ongoing" ? "warning" : "problem", openSentences(incident)];
  }
  const cost = costSentences(incident, false);
  const isKept = findResponse(incident, "probation")?.atUs != null && !incident.replaced;
  if (isKept && breaches.length > 0)
    return ["warning", ["The value was kept, but a constraint is broken.", ...cost]];
  if (status === "harmless") return harmlessResult(incident);
  // A fault that is still in effect gets its own sentence and the warning colour.
  const firing = incident.remaining.length === 0 && describeFiring(incident);
  return [
    impact?.isSilent || firing ? "warning" : "good",
    [endSentence(incident), ...cost, firing && `${firing}.`],
  ];
}

function rangeSentence(incident: Incident): string {
  return findResponse(incident, "decision")?.range?.kind === "withdraw"
    ? "Every change needs a trial again."
    : "Within that range, it needs no trial or vote.";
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
  const isAccepted =
    decision?.outcome === "accepted" || findResponse(incident, "control")?.hasFailed === false;
  if (isAccepted && !impact?.later) return [tone, [...gainAndCost(incident), ...cost]];
  if (decision && !isAccepted && isOrder) return ["neutral", ["Nothing changed.", ...cost]];
  const isFault = cause.kind !== "action" || cause.role === "fault";
  const hasAnswered = isAccepted || (impact?.later && findResponse(incident, "trials"));
  const title = hasAnswered ? "There was no harm at first." : "Nothing had to be repaired.";
  const verdict = isAccepted || (isFault && (!cost[0] || impact?.later)) ? [title] : [];
  const firing = impact?.later && describeFiring(incident);
  if (firing) return ["warning", [...verdict, ...cost, `${firing}.`]];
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

function openSentences(incident: Incident): Sentences {
  const { status, impact, dip } = incident;
  const isHarmed = Boolean(impact?.harmedSeconds);
  if (impact?.failed && impact.harmNow === "lateness" && !impact.usesErrorBudget)
    return ["Requests no longer fail, but answers are late.", ...costSentences(incident, true)];
  const title =
    status === "unresolved" ? (isHarmed ? "Nothing has fixed it." : "Not fixed.") : "Not fixed yet.";
  if (dip?.fell && dip.recovered === null && !isHarmed)
    return [title, `${scoreName(dip)} is ${scoreText(dip, dip.now)}.`];
  return [title, ...costSentences(incident, true)];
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
  const decision = findResponse(incident, "decision");
  // No trial shows that a step of a user's team has helped. It counts if it came in time, and no fault was repaired meanwhile.
  const hasHelped = decision?.team
    ? decision.team.steps > 0 && decision.openedUs < (endUs ?? 0) && incident.repairedUs === null
    : decision?.outcome === "accepted";
  const isControlled = findResponse(incident, "control")?.hasFailed === false;
  return !hasEnded && (hasHelped || isControlled || findResponse(incident, "rollback") !== undefined);
}

function endSentence(incident: Incident): string {
  const { atUs, endUs, repairedUs, impact, dip, responses, cause } = incident;
  const time = formatRoundedDuration((repairedUs ?? endUs ?? atUs) - atUs);
  if (dip?.recovered?.atUs === endUs)
    return `${scoreName(dip)} recovered in ${formatRoundedDuration(dip.recovered.atUs - atUs)}.`;
  // Harm that outlasts the repairs sets the time.
  if ((impact?.harmEndUs ?? 0) > Math.ceil((repairedUs ?? 0) / SECOND_US) * SECOND_US) {
    const verdict = responses.some(({ kind }) => kind === "report")
      ? "Recovered in"
      : `The ${impact?.later ? "first " : ""}trouble ended after`;
    return `${isFixedByAgents(incident) ? "Fixed in" : verdict} ${harmTimeText(incident)}.`;
  }
  if (repairedUs === null) return `Fixed in ${time}.`;
  // An election has not brought back agents that stayed frozen until their node was resumed.
  const isPause = cause.kind === "action" && cause.effect === "pause" && cause.agentsLost > 0;
  if (isPause && !findResponse(incident, "failover")) return `The cluster had a leader again after ${time}.`;
  const isRestart = !impact?.harmedSeconds && responses.length === 1 && findResponse(incident, "restart");
  return `${isRestart ? "Back at work" : "Recovered"} in ${time}.`;
}

function costSentences({ impact }: Incident, isOpen: boolean): readonly string[] {
  if (impact === null || !impact.isMeasured) return [];
  const { harmedSeconds, failed, late, later, isSilent, usesErrorBudget } = impact;
  const budget = harmedSeconds > 0 ? "" : ", within the error budget";
  const own = harmedSeconds > 0 || failed + late > 0 ? [`${harmText(impact, isOpen)}${budget}.`] : [];
  if (later) {
    const totals = describeTotals(later.failed, later.late) || "answers came late";
    return [...own, `Later, ${totals}, the last at ${later.lastUs / SECOND_US} s.`];
  }
  if (harmedSeconds > 0) return own;
  if (isSilent) return [SILENCE, ...own];
  if (own.length > 0) return own;
  if (usesErrorBudget) return [`The objective was met${isOpen ? " so far" : ""}.`];
  return [isOpen ? "No request has failed so far." : "No request failed."];
}

/** One figure, as on the Tuning page: "3 requests failed", "4 requests were late or failed". Empty if there are none. */
export function describeTotals(failed: number, late: number): string {
  if (failed > 0 && late > 0) return `${formatCount(failed + late)} requests were late or failed`;
  const count = (n: number, noun: string): string => pluralize(n, noun).replace(String(n), formatCount(n));
  if (failed > 0) return `${count(failed, "request")} failed`;
  return late > 0 ? `${count(late, "answer")} came late` : "";
}

function harmText({ failed, late, worstP95Ms, usesErrorBudget }: Impact, isOpen: boolean): string {
  const suffix = isOpen ? " so far" : "";
  if (failed > 0 && late > 0)
    return describeTotals(failed, late) + (suffix || (usesErrorBudget ? " in this incident" : ""));
  const verb = isOpen ? `${failed > 1 ? "have" : "has"} failed` : "failed";
  if (failed > 0) return `${counted(failed, "request")} ${verb}${suffix}`;
  if (!late) return `The p95 latency reached ${formatLatency(worstP95Ms)}`;
  return describeTotals(0, late) + suffix;
}

/**
 * Sentences on what a change gained and what it cost. The gain is the tuned metric of a user's service, or else the capacity if
 * that rose. A user's team has no trials, so only a change of the capacity is told, and there may be no sentence.
 */
function gainAndCost(incident: Incident): Sentences {
  const { effects = [], isOfOwnService, team } = findResponse(incident, "decision") ?? {};
  const { capacityBefore: before, capacityAfter: after = null } = incident.impact ?? {};
  const change = before && after ? after / before - 1 : 0;
  const [gain, loss] = [true, false].map((wanted) => effects.find(({ isGain }) => isGain === wanted));
  const price =
    change < -CAPACITY_CHANGE_MIN
      ? `capacity fell to ${formatCount(after)} requests a second`
      : loss && effectClause(loss);
  const capacity =
    Math.abs(change) > CAPACITY_CHANGE_MIN &&
    `Capacity ${change > 0 ? "rose" : "fell"} to ${formatCount(after)} requests a second.`;
  // The cards name a team's present value, so the capacity of an earlier one would be misread.
  if (team) return incident.replaced || !capacity ? [] : [capacity];
  if (findResponse(incident, "control")) return [capacity || "The new value took effect."];
  const gained =
    change > CAPACITY_CHANGE_MIN && !(gain && isOfOwnService)
      ? capacity
      : gain && `${withCapitalArticle(effectClause(gain))}.`;
  return [gained || "The new value took effect.", price && `In return, ${price}.`];
}

function effectClause({ name, before, after, isGain }: Effect): string {
  const verb = isGain ? "improved" : after > before ? "rose" : "fell";
  const share = Math.abs(after / before - 1);
  return before > 0 && share < 1
    ? `the ${name} ${verb} by ${percentText(share)}`
    : `the ${name} ${verb} from ${formatNumber(before)} to ${formatNumber(after)}`;
}
