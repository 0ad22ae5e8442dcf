/**
 * An incident in words: its problem, the response and the result. Pages, figures, Why? and the command line all use these.
 *
 * Invariant: a card has at most `CARD_WORDS_MAX` words. Sentences are listed by importance, and those that do not fit are left out.
 */

import { percentText, pluralize, SECOND_US } from "../../engine/base/index.ts";
import type { OutcomeTone } from "../../engine/world/messages.ts";
import { formatCount, formatLatency, formatNumber, formatRoundedDuration } from "../figures/numbers.ts";
import { withCapitalArticle } from "../tuning/variable-wording.ts";
import { type Effect, findResponse, type Impact, type Incident, ROUTINE_WORDS_MAX } from "./incident.ts";
import { briefSentence, changeText, responseSentences } from "./response-text.ts";
import { absenceClauses, settingsText } from "./words.ts";

export interface IncidentCard {
  readonly tone: "neutral" | "problem" | "response" | "good" | "warning";
  readonly title: string;
  readonly detail?: string;
}

type Sentences = readonly (string | false | null | undefined)[];

const CARD_WORDS_MAX = 20;
/** A smaller change of the capacity may come from a trial on a few nodes. */
const CAPACITY_CHANGE_MIN = 0.05;

/** One to three cards, as far as the incident has come. */
export function incidentCards(incident: Incident): readonly IncidentCard[] {
  const { status, impact, responses, dip } = incident;
  const hasResult = status !== "pending" || (impact?.isMeasured === true && responses.length > 0);
  const hasResponse = hasResult || responses.length > 0 || dip?.fell != null;
  const cards = [
    problemCard(incident),
    ...(hasResponse ? [responseCard(incident)] : []),
    ...(hasResult ? [resultCard(incident)] : []),
  ];
  if (incident.alongside.length === 0 && countWords(cards.map(cardText)) <= ROUTINE_WORDS_MAX) return cards;
  if (status === "routine")
    return cards.map((one) => (one.tone === "response" ? card(one.tone, one.title) : one));
  // With several faults at once, the list of those that remain gives way to the response and the cost.
  const shorter = [
    problemCard({ ...incident, alongside: incident.alongside.slice(-1) }),
    cards[1],
    resultCard(incident, []),
  ];
  return cards.map((one, place) => ({ ...(shorter[place] ?? one), tone: one.tone }));
}

export function cardText({ title, detail }: IncidentCard): string {
  return detail === undefined ? title : `${title} ${detail}`;
}

export function incidentText(incident: Incident): string {
  return incidentCards(incident).map(cardText).join(" ");
}

const OUTCOME_TONES = {
  neutral: "neutral",
  response: "pending",
  problem: "bad",
  warning: "warning",
  good: "good",
} as const;

/** The tone of `incidentText`, which is that of the result. */
export function incidentTone(incident: Incident): OutcomeTone {
  const { tone } = resultCard(incident);
  return tone === "neutral" && incident.status === "pending" ? "pending" : OUTCOME_TONES[tone];
}

function countWords(sentences: readonly string[]): number {
  return sentences.join(" ").split(" ").length;
}

function card(tone: IncidentCard["tone"], ...sentences: Sentences): IncidentCard {
  const [title = "", ...others] = sentences.filter((one) => typeof one === "string");
  const words = title.split(" ");
  if (words.length > CARD_WORDS_MAX) return { tone, title: `${words.slice(0, CARD_WORDS_MAX).join(" ")}…` };
  const kept: string[] = [];
  for (const sentence of others)
    if (countWords([title, ...kept, sentence]) <= CARD_WORDS_MAX) kept.push(sentence);
  return { tone, title, ...(kept.length > 0 && { detail: kept.join(" ") }) };
}

/** For the middle of a sentence. An abbreviation or a name such as `Shop.Cart` keeps its capital. */
function inLowerCase(text: string): string {
  return text.replace(/^[A-Z](?=[a-z'-]*(?:[ ,]|$))/, (first) => first.toLowerCase());
}

function problemCard(incident: Incident): IncidentCard {
  const { cause, impact, alongside, dip, origin, atUs, status } = incident;
  const isHarmed = (impact?.harmedSeconds ?? 0) > 0;
  const others = alongside.length > 0 && `Meanwhile ${alongside.slice(0, 2).join(", and ")}.`;
  // A service's traffic setting is told as a factor, so no sentence before this one has the unit.
  const unit = cause.kind === "action" && cause.action.kind === "set_config" ? " a second" : "";
  const capacity =
    impact?.capacityBefore != null &&
    `The cluster could answer ${formatCount(impact.capacityBefore)}${unit}.`;
  switch (cause.kind) {
    case "action": {
      const { text, role, retunes, agentsLost } = cause;
      const sinceUs = impact?.sinceUs ?? atUs;
      const isEarlier = isHarmed && role !== "cure" && sinceUs < atUs;
      return card(
        role === "fault" || (role === "order" && isHarmed) || dip?.fell ? "problem" : "neutral",
        `${text}.`,
        origin && `Earlier, at ${Math.round(origin.atUs / SECOND_US)} s, ${inLowerCase(origin.text)}.`,
        (retunes === "training" || (dip?.reason !== undefined && dip.sinceUs === atUs)) &&
          dipSentence(incident),
        retunes === "live" && role === "fault" && capacity,
        others || (isEarlier && `The trouble began at ${Math.round(sinceUs / SECOND_US)} s.`),
        !others && agentsLost > 0 && `${pluralize(agentsLost, "agent")} ran there.`,
      );
    }
    case "load": {
      const rate = formatCount(Math.round(Number(cause.toPerSecond.toPrecision(2))));
      const verb = cause.toPerSecond > cause.fromPerSecond ? "rose" : "fell";
      const title = `Traffic ${verb} to about ${rate} requests a second.`;
      return status === "routine" ? card("neutral", title) : card("problem", title, capacity, others);
    }
    case "trial":
      return card("problem", `A trial of ${settingsText(cause.changes)} did harm.`, others);
    case "change":
      return card("problem", `The change to ${settingsText(cause.changes)} did harm.`, others);
    case "missed":
      return card("problem", `An objective was missed with ${settingsText(cause.changes, "from")}.`, others);
    case "search":
      return card(
        "neutral",
        cause.interest === null
          ? `The agents looked for ${cause.isTraining ? "a better way to train their models" : "better settings"}.`
          : `Some agents wanted ${inLowerCase(cause.interest)}.`,
      );
    case "unknown":
      return card(
        "problem",
        impact?.failed ? "Requests began to fail." : "Answers became slow.",
        "The cause is unknown.",
        others,
      );
  }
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

function responseCard(incident: Incident): IncidentCard {
  const { responses, dip, cause } = incident;
  const isRepaired = responses.some(({ kind }) => /^(election|failover|restart|no_majority)$/.test(kind));
  // Where several things happened, the decision matters more than the trials before it.
  const omitsTrials =
    isRepaired && (findResponse(incident, "decision") !== undefined || incident.status === "fixed");
  const told = {
    ...incident,
    responses: responses.filter(({ kind }) => !(omitsTrials && kind === "trials")),
  };
  const training =
    dip?.fell && (responses.length === 0 || (cause.kind === "action" && cause.retunes === "training"))
      ? [dip.reason ?? `The models ${dip.recovered ? "were" : "are being"} retrained on the new data.`]
      : [];
  const whole = [...training, ...told.responses.flatMap((one) => responseSentences(one, told))];
  if (whole.length === 0) return card("neutral", idleSentence(incident));
  return countWords(whole) <= CARD_WORDS_MAX || told.responses.length === 1
    ? card("response", ...whole)
    : card("response", ...training, ...told.responses.map((one) => briefSentence(one, told)));
}

function idleSentence({ cause, status, impact, ended }: Incident): string {
  if (cause.kind === "trial") return "The agents stopped that trial.";
  if (cause.kind === "action" && cause.role === "order" && !impact?.harmedSeconds && status !== "interrupted")
    return "The cluster carried it out.";
  if (status === "ongoing") return "The cluster has not responded yet.";
  if (ended?.decision) return `Earlier, the agents ${changeText(ended.decision)}.`;
  if (status === "interrupted") return "The cluster had not responded yet.";
  const isFault = cause.kind === "action" && cause.retunes === null && cause.role !== "order";
  return isFault ? "No restart or election followed." : "The agents changed no setting.";
}

function remainingFaults({ nodes, cause }: Incident): readonly string[] {
  const absences = absenceClauses(nodes, ["is still", "are still"]).map((clause) => `${clause}.`);
  const lasts = cause.kind === "action" && cause.lasts && cause.retunes === null;
  return absences.length === 0 && lasts ? ["The fault is still on."] : absences;
}

export function resultCard(incident: Incident, remaining = remainingFaults(incident)): IncidentCard {
  const { status, impact, cause, ended } = incident;
  const failedEarlier =
    impact?.harmedSeconds === 0 && !impact.isSilent && !impact.usesErrorBudget ? (ended?.failed ?? 0) : 0;
  const cost = (suffix = ""): string | null =>
    failedEarlier > 0 ? "No more requests failed." : impact && costSentence(impact, suffix);
  switch (status) {
    case "routine":
      if (cause.kind === "missed") return card("neutral", "The earlier setting is in force again.");
      return card("good", ...gainAndCost(incident));
    case "refused":
      return card("warning", "Nothing changed.");
    case "pending":
      return card(
        impact?.harmedSeconds ? "warning" : "neutral",
        cost(" so far") ?? "It is too early to tell.",
      );
    case "ongoing":
    case "unresolved":
      return card(status === "ongoing" ? "warning" : "problem", ...openSentences(incident), ...remaining);
    case "interrupted":
      return card(
        "neutral",
        impact?.isMeasured
          ? cost(" before the next action")
          : "No result was measured before the next action.",
      );
    case "harmless": {
      const decision = findResponse(incident, "decision");
      const isChanged = decision?.outcome === "accepted" && !findResponse(incident, "false_vote");
      const tone = remaining.length > 0 || impact?.isSilent ? "warning" : "good";
      if (decision && !isChanged && cause.kind === "action" && cause.role === "order")
        return card("neutral", "Nothing changed.", cost(), ...remaining);
      if (isChanged) return card(tone, ...gainAndCost(incident), cost(), ...remaining);
      const earlier = failedEarlier > 0 && `${formatCount(failedEarlier)} had failed before.`;
      return card(tone, cost() ?? "Nothing had to be repaired.", earlier, ...remaining);
    }
    case "fixed":
      return card(
        remaining.length > 0 || impact?.isSilent ? "warning" : "good",
        endSentence(incident),
        impact?.isMeasured && cost(),
        ...remaining,
      );
  }
}

function openSentences({ status, impact, dip }: Incident): Sentences {
  const isHarmed = impact !== null && impact.harmedSeconds > 0;
  if (isHarmed && impact.failed > 0 && impact.isOnlyLate)
    return ["Requests no longer fail, but answers are late.", costSentence(impact, "")];
  const title = status === "ongoing" ? "Not fixed yet." : isHarmed ? "Nothing has fixed it." : "Not fixed.";
  if (dip?.fell && dip.recovered === null && !isHarmed)
    return [title, `${scoreName(dip)} is ${scoreText(dip, dip.now)}.`];
  return [title, impact?.isMeasured && costSentence(impact, " so far")];
}

/** Only a change of a value is said to have fixed something. Harm may also just end. */
function endSentence(incident: Incident): string {
  const { atUs, endUs, impact, dip, cause, responses } = incident;
  if (dip?.recovered && dip.recovered.atUs === endUs)
    return `${scoreName(dip)} recovered in ${formatRoundedDuration(endUs - dip.sinceUs)}.`;
  const us = (endUs ?? atUs) - (impact?.sinceUs ?? atUs);
  // The clients count in whole seconds.
  const time = impact?.harmedSeconds
    ? `${Math.max(1, Math.round(us / SECOND_US))} s`
    : formatRoundedDuration(us);
  if (impact?.harmedSeconds && cause.kind === "action" && cause.role === "cure")
    return `The trouble ended after ${time}.`;
  if (findResponse(incident, "decision")?.outcome === "accepted" || findResponse(incident, "rollback"))
    return `Fixed in ${time}.`;
  if (!impact?.harmedSeconds && responses.length === 1 && findResponse(incident, "restart"))
    return `Back at work in ${time}.`;
  return responses.some(({ kind }) => /^(election|failover|rejoin|restart|report)$/.test(kind))
    ? `Recovered in ${time}.`
    : `The trouble ended after ${time}.`;
}

function costSentence(
  { failed, late, harmedSeconds, worstP95Ms, isSilent, usesErrorBudget }: Impact,
  suffix: string,
): string {
  const verb = suffix === " so far" ? (failed > 1 ? "have failed" : "has failed") : "failed";
  // Where some failures are normal, they alone would understate the harm.
  if (failed > 0 && late && usesErrorBudget)
    return `${formatCount(failed + late)} requests were late or failed${suffix || " in this incident"}.`;
  if (failed > 0) return `${formatCount(failed)} ${failed === 1 ? "request" : "requests"} ${verb}${suffix}.`;
  if (harmedSeconds === 0 && usesErrorBudget && !isSilent) return `The objective was met${suffix}.`;
  if (harmedSeconds === 0)
    return isSilent ? "The clients are sending no requests." : `No request ${verb}${suffix}.`;
  if (!late) return `The p95 latency reached ${formatLatency(worstP95Ms)}.`;
  return `${formatCount(late)} ${late === 1 ? "answer" : "answers"} came late${suffix}.`;
}

/** What a change has gained, and what it has cost. The capacity is preferred, because the chart shows it. */
function gainAndCost(incident: Incident): Sentences {
  const { effects = [] } = findResponse(incident, "decision") ?? {};
  const { capacityBefore: before, capacityAfter: after = null } = incident.impact ?? {};
  const change = before && after ? after / before - 1 : 0;
  const [gain, loss] = [true, false].map((wanted) => effects.find(({ isGain }) => isGain === wanted));
  const price =
    change < -CAPACITY_CHANGE_MIN
      ? `capacity fell to ${formatCount(after)} a second`
      : loss && effectClause(loss);
  const gained =
    change > CAPACITY_CHANGE_MIN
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
