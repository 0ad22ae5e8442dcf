/** An incident in words: its problem, the response and the result. Pages, figures, Why? and the command line all use these. */

import { listed, pluralize, SECOND_US } from "../../engine/base/index.ts";
import { fieldOf } from "../../engine/world/faults/action.ts";
import type { OutcomeTone } from "../../engine/world/messages.ts";
import { formatCount } from "../figures/numbers.ts";
import { CARD_WORDS_MAX, card, cardText, countWords, type IncidentCard } from "./card.ts";
import { countsHarm, type Impact, type Incident, type Response, ROUTINE_WORDS_MAX } from "./incident.ts";
import { briefSentence, changeText, responseSentences, sentenceBesideOthers } from "./response-text.ts";
import { dipSentence, isCureOf, nounsText, resultCard } from "./result-card.ts";
import { inLowerCase, settingsText } from "./words.ts";

/** One to three cards, as far as the incident has come. */
export function incidentCards(incident: Incident): readonly IncidentCard[] {
  const { status, impact, responses, dip, earlier } = incident;
  const hasResult =
    status !== "pending" ||
    earlier.some(countsHarm) ||
    (impact?.isMeasured === true && (responses.length > 0 || impact.isOverloaded));
  const hasResponse = hasResult || responses.length > 0 || dip?.fell != null;
  const cards = [
    problemCard(incident, hasResult),
    ...(hasResponse ? [responseCard(incident)] : []),
    ...(hasResult ? [resultCard(incident)] : []),
  ];
  if (status !== "routine" || countWords(cards.map(cardText)) <= ROUTINE_WORDS_MAX) return cards;
  return cards.map((one) => (one.tone === "response" ? card(one.tone, [one.title]) : one));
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

/** The other faults, except those that the result card names as still standing. */
function othersSentence({ alongside, remaining }: Incident, hasResult: boolean): string | false {
  const others = alongside.filter(({ is }) => !(hasResult && is !== null && remaining.includes(is)));
  return others.length > 0 && `Meanwhile ${listed(others.map(({ was }) => was))}.`;
}

/** A rate that the action names is known before the first second has been measured. */
function isTooLittle({ cause }: Incident, { capacityBefore, isBeyondCapacity }: Impact): boolean {
  const rate = cause.kind === "action" ? fieldOf(cause.action, "requests") : undefined;
  return typeof rate === "number" ? rate > (capacityBefore ?? Infinity) : isBeyondCapacity;
}

function problemCard(incident: Incident, hasResult: boolean): IncidentCard {
  const { cause, impact, dip, status, earlier } = incident;
  const others = othersSentence(incident, hasResult);
  const capacity =
    impact?.capacityBefore != null &&
    // The sum includes the nodes that a service's new traffic does not reach.
    !(cause.kind === "action" && cause.action.kind === "set_config" && incident.nodes.includes("cut_off")) &&
    `The cluster could answer ${isTooLittle(incident, impact) ? "only " : ""}${formatCount(impact.capacityBefore)} requests a second.`;
  switch (cause.kind) {
    case "action": {
      const { text, role, retunes, agentsLost } = cause;
      const isHarmed = (impact?.harmedSeconds ?? 0) > 0;
      const cured = earlier.find((one) => countsHarm(one) && isCureOf(incident, one));
      return card(
        role === "fault" || (role === "order" && isHarmed) || dip?.fell ? "problem" : "neutral",
        [
          `${text}.`,
          cured?.cause.kind === "action" &&
            `Earlier, at ${Math.round(cured.atUs / SECOND_US)} s, ${inLowerCase(cured.cause.text)}.`,
          dipSentence(incident),
          others,
        ],
        [
          retunes === "live" && role === "fault" && capacity,
          !others && agentsLost > 0 && `${pluralize(agentsLost, "agent")} ran there.`,
        ],
      );
    }
    case "load": {
      const rate = formatCount(Math.round(Number(cause.toPerSecond.toPrecision(2))));
      const title = `Traffic ${cause.toPerSecond > cause.fromPerSecond ? "rose" : "fell"} to about ${rate} requests a second.`;
      return status === "routine" ? card("neutral", [title]) : card("problem", [title, others], [capacity]);
    }
    case "trial":
      return card("problem", [`A trial of ${settingsText(cause.changes)} did harm.`, others]);
    case "change":
      return card("problem", [`The change to ${settingsText(cause.changes)} did harm.`, others]);
    case "missed":
      return card("problem", [
        `An objective was missed with ${settingsText(cause.changes, "from")}.`,
        others,
      ]);
    case "search":
      return card("neutral", [
        cause.interest === null
          ? `The agents looked for ${cause.isTraining ? "a better way to train their models" : "better settings"}.`
          : `Some agents wanted ${inLowerCase(cause.interest)}.`,
      ]);
    case "suspects":
      return card("problem", [
        `${impact?.failed ? "Requests failed" : "Answers were slow"} during ${nounsText(impact?.suspects)}.`,
      ]);
    case "unknown":
      return card("problem", [
        impact?.failed ? "Requests began to fail." : "Answers became slow.",
        "The cause is unknown.",
        others,
      ]);
  }
}

/** Whether a response makes that of an earlier record redundant. A decision does so only for the same variable. */
function standsFor(own: Response, earlier: Response): boolean {
  if (own.kind === "decision" && earlier.kind === "decision")
    return own.changes.some(({ words }) => earlier.changes.some((one) => one.words.name === words.name));
  return own.kind === earlier.kind && (own.atUs === earlier.atUs || own.kind === "trials");
}

function trainingSentence({ dip, responses, cause }: Incident): string | undefined {
  return dip?.fell && (responses.length === 0 || (cause.kind === "action" && cause.retunes === "training"))
    ? (dip.reason ?? `The models ${dip.recovered ? "were" : "are being"} retrained on the new data.`)
    : undefined;
}

function responseCard(incident: Incident): IncidentCard {
  const { responses, earlier } = incident;
  const isRepaired = responses.some(({ kind }) => /^(election|failover|restart|no_majority)$/.test(kind));
  const hasDecision = responses.some(({ kind }) => kind === "decision");
  // Where several things happened, the decision matters more than the trials before it.
  const omitsTrials = isRepaired && (hasDecision || incident.status === "fixed");
  const told = {
    ...incident,
    responses: responses.filter(({ kind }) => !(omitsTrials && kind === "trials")),
  };
  const training = [trainingSentence(incident) ?? []].flat();
  // A training setting of an earlier record would read as the response to this problem.
  const toEarlier = earlier.flatMap(
    (record) =>
      (record.dip?.reason || training.length > 0 ? undefined : trainingSentence(record)) ??
      record.responses.flatMap((one) =>
        responses.some((own) => standsFor(own, one)) ? [] : (sentenceBesideOthers(one, record) ?? []),
      ),
  );
  const whole = [...training, ...told.responses.flatMap((one) => responseSentences(one, told))];
  if (whole.length + toEarlier.length === 0) return card("neutral", [idleSentence(incident)]);
  const isAlone = toEarlier.length === 0;
  if (isAlone && (countWords(whole) <= CARD_WORDS_MAX || told.responses.length === 1))
    return card("response", [], whole);
  const brief = [...training, ...told.responses.flatMap((one) => briefSentence(one, told) ?? [])];
  // The newest response to an earlier fault is always told, and older ones as far as they fit.
  const from = toEarlier.findIndex(
    (_, at) => countWords([...brief, ...toEarlier.slice(at)]) <= CARD_WORDS_MAX,
  );
  return card("response", [...brief, ...toEarlier.slice(from)]);
}

function idleSentence({ cause, status, impact, ended }: Incident): string {
  if (cause.kind === "trial") return "The agents stopped that trial.";
  if (status === "ongoing" || status === "pending") return "The cluster has not responded yet.";
  if (ended?.decision) return `Earlier, the agents ${changeText(ended.decision)}.`;
  if (cause.kind !== "action" || cause.retunes !== null) return "The agents changed no setting in response.";
  return cause.role === "order" && impact?.harmedSeconds
    ? "The agents changed no setting in response."
    : "No restart or election followed.";
}
