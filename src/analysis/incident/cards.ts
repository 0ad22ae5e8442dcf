/** An incident in words: its problem, the response and the result. Pages, figures, Why? and the command line all use these. */

import { pluralize } from "#beam/base/index.ts";
import { fieldOf } from "#beam/world/faults/action.ts";
import type { OutcomeTone } from "#beam/world/messages.ts";
import type { MoveRecord, Warning } from "#mabeam/tuning/model/index.ts";
import { formatCount } from "../figures/numbers.ts";
import { variableTitle } from "../narration/variable-wording.ts";
import { CARD_WORDS_MAX, card, cardText, countWords, type IncidentCard } from "./card.ts";
import { type Change, findResponse, type Impact, type Incident, ROUTINE_WORDS_MAX } from "./incident.ts";
import { responseSentences } from "./response-text.ts";
import { dipSentence, resultCard } from "./result-card.ts";
import { describeStep } from "./team-text.ts";
import { inLowerCase, settingsText, shortValue } from "./words.ts";

const WARNINGS: Readonly<Record<Warning, string>> = {
  backlog: "Requests began to pile up",
  slo: "An objective was missed",
  level: "The tuned metric got worse",
  constraint: "A constraint was broken",
  model: "The agents' models were ruined",
};

const MOVE_REASONS: Partial<Record<MoveRecord["cause"], string>> = {
  late: "Answers began to come late",
  load_fell: "Traffic had fallen",
};

/** One to three cards, as far as the incident has come and has a measured result. A timeline has only its result. */
export function incidentCards(incident: Incident): readonly IncidentCard[] {
  const { status, impact, responses, dip, cure, timeline } = incident;
  if (timeline) return [resultCard(incident)];
  const hasResult =
    status !== "pending" ||
    cure !== undefined ||
    findResponse(incident, "crash_loop") !== undefined ||
    findResponse(incident, "damage") !== undefined ||
    (impact?.isMeasured === true && (responses.length > 0 || impact.isOverloaded));
  const hasResponse = hasResult || responses.length > 0 || dip?.fell != null || incident.states !== undefined;
  const cards = [
    problemCard(incident),
    ...(hasResponse ? [responseCard(incident)] : []),
    ...(hasResult ? [resultCard(incident)] : []),
  ].filter(({ title }) => title !== "");
  const isLong = status === "routine" && countWords(cards.map(cardText)) > ROUTINE_WORDS_MAX;
  const present = incident.replaced?.map(presentValueSentence) ?? [];
  return cards.map((one) =>
    one.tone === "response" ? card(one.tone, [one.title, !isLong && one.detail, ...present]) : one,
  );
}

/** As the subject of a sentence: "The batch size". */
export function nameSetting({ words }: Pick<Change, "words">): string {
  return `The ${words.title && !words.isLabel ? "" : "value of "}${variableTitle(words)}`;
}

export function presentValueSentence({ words, to }: Change): string {
  return `${nameSetting({ words })} is now ${shortValue(to)}${words.unit ? ` ${words.unit}` : ""}.`;
}

export function incidentText(incident: Incident): string {
  return incidentCards(incident).map(cardText).join(" ");
}

/** The tone of `incidentText`, which is that of the result. */
export function incidentTone(incident: Incident): OutcomeTone {
  const { tone } = resultCard(incident);
  if (tone === "response" || (tone === "neutral" && incident.status === "pending")) return "pending";
  return tone === "problem" ? "bad" : tone;
}

/** A rate that the action names is known before the first second has been measured. */
function isTooLittle({ cause }: Incident, { capacityBefore, isBeyondCapacity }: Impact): boolean {
  const rate = cause.kind === "action" ? fieldOf(cause.action, "requests") : undefined;
  return typeof rate === "number" ? rate > (capacityBefore ?? Infinity) : isBeyondCapacity;
}

function problemCard(incident: Incident): IncidentCard {
  const { cause, impact, dip, status } = incident;
  const capacity =
    impact?.capacityBefore != null &&
    `The cluster could answer ${isTooLittle(incident, impact) ? "only " : ""}${formatCount(impact.capacityBefore)} requests a second.`;
  switch (cause.kind) {
    case "action": {
      const { text, role, retunes, agentsLost } = cause;
      return card(
        role === "fault" || (role === "order" && impact?.harmedSeconds) || dip?.fell ? "problem" : "neutral",
        [`${text}.`, dipSentence(incident)],
        [
          retunes === "live" && role === "fault" && capacity,
          agentsLost > 0 && `${pluralize(agentsLost, "agent")} ran there.`,
        ],
      );
    }
    case "load": {
      const rate = formatCount(Math.round(Number(cause.toPerSecond.toPrecision(2))));
      const title = `Traffic ${cause.toPerSecond > cause.fromPerSecond ? "rose" : "fell"} to about ${rate} requests a second.`;
      return status === "routine" ? card("neutral", [title]) : card("problem", [title], [capacity]);
    }
    case "trial":
      return card("problem", [`A trial of ${settingsText(cause.changes)} did harm.`]);
    case "change":
      return card("problem", [`The change to ${settingsText(cause.changes)} did harm.`]);
    case "warning":
      return card("problem", [`${WARNINGS[cause.warning]} with ${settingsText(cause.changes)}.`]);
    case "range":
      return card("neutral", ["The agents planned for an overload."]);
    case "control":
      return card("neutral", [`${MOVE_REASONS[cause.reason] ?? WARNINGS.backlog}.`]);
    case "search":
      return card("neutral", [
        cause.interest === null
          ? `The agents looked for ${cause.isTraining ? "a better way to train their models" : "better settings"}.`
          : `Some agents wanted ${inLowerCase(cause.interest)}.`,
      ]);
    case "team":
      return card("neutral", [
        `${cause.proposers.length > 1 ? `${cause.proposers.length} agents` : cause.proposers[0]} made ${cause.proposals === 1 ? "a proposal" : `${cause.proposals} proposals`}.`,
      ]);
    case "unknown":
      return card("problem", [
        // Where some failures are normal, a few of them do not name the problem.
        impact && impact.failed > (impact.usesErrorBudget ? impact.late : 0)
          ? "Requests began to fail."
          : "Answers became slow.",
        cause.after ? `Just before, the agents had ${describeStep(cause.after)}.` : "The cause is unknown.",
      ]);
  }
}

function trainingSentence({ dip, responses, cause }: Incident): string | undefined {
  return dip?.fell && (responses.length === 0 || (cause.kind === "action" && cause.retunes === "training"))
    ? (dip.reason ?? `The models ${dip.recovered ? "were" : "are being"} retrained on the new data.`)
    : undefined;
}

function responseCard(incident: Incident): IncidentCard {
  const training = [trainingSentence(incident) ?? []].flat();
  // Damage is the result, so the last card tells it.
  const responses = incident.responses.filter(({ kind }) => kind !== "damage");
  const told = responses.map((one) => responseSentences(one, incident));
  const whole = [...training, ...told.flat()];
  const states = incident.states?.sentences ?? [];
  // Nothing on the platform answers a fault in a user's code, so its new states come first.
  const isOwnFault = incident.cause.kind === "action" && incident.cause.effect === "impair";
  const loop = findResponse(incident, "crash_loop");
  if (loop) return card("response", responseSentences(loop, incident), [...whole, ...states]);
  if (states.length > 0 && (isOwnFault || whole.length === 0))
    return card("response", [], [...states, ...told.map(([first]) => first)]);
  if (whole.length === 0)
    return card("neutral", [!findResponse(incident, "damage") && idleSentence(incident)]);
  // However long the variable's title is, the card says why no trial was needed.
  if (told.length === 1 && findResponse(incident, "control")) return card("response", whole, states);
  if (countWords(whole) <= CARD_WORDS_MAX || told.length === 1)
    return card("response", [], [...whole, ...states]);
  return card("response", [...training, ...told.map(([first]) => first)]);
}

/** Undefined after a harmless action that is no fault, because that calls for no response. */
function idleSentence({ cause, cure, status, impact }: Incident): string | undefined {
  if (cause.kind === "action" && cause.role !== "fault" && cause.retunes === null && !impact?.harmedSeconds)
    return undefined;
  if (cause.kind === "trial") return "The agents stopped that trial.";
  if (!cure && ((status === "ongoing" && !impact?.later) || status === "pending"))
    return "The cluster has not responded yet.";
  return cause.kind !== "action" ||
    cause.retunes !== null ||
    (cause.role === "order" && impact?.harmedSeconds)
    ? "The agents changed no setting in response."
    : "No restart or election followed.";
}
