/**
 * Why? for an action: its incident in full, with the mechanism that leads from the cause to the effect. The platform explains
 * its nodes, variables and training, and each feature adds its own part.
 *
 * Invariant: no figure is from after an action that is not named, which may be its cause instead.
 */

import { formatTime } from "#analysis/figures/numbers.ts";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards } from "#analysis/incident/cards.ts";
import {
  ACTION_TARGET,
  actionTarget,
  findResponse,
  HARM_TARGET,
  type Incident,
} from "#analysis/incident/incident.ts";
import { type ActionRecord, readActionRecords, readIncidents } from "#analysis/incident/read-incident.ts";
import { responseSentences } from "#analysis/incident/response-text.ts";
import { dipSentence, resultCard } from "#analysis/incident/result-card.ts";
import { canAffectClients } from "#analysis/incident/taken-action.ts";
import { inLowerCase } from "#analysis/incident/words.ts";
import { variableTitle, variableWords } from "#analysis/narration/variable-wording.ts";
import { eventsFrom } from "#analysis/run/event-index.ts";
import type { InputNote } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { listedUpTo, nodeName, SECOND_US } from "#beam/base/index.ts";
import { eventsNamed } from "#beam/world/domain-log.ts";
import { readClientFigures, type TelemetrySample } from "#mabeam/platform/index.ts";
import type { InspectorAssigns } from "#worker/assigns/views.ts";
import type { Aftermath, DeclareTelemetry, Mechanism } from "#worker/telemetry-rows.ts";
import { inputRow } from "#worker/views/domain-rows.ts";
import { evidenceOf, proposalDecidedBy, proposalOpenedBy, voteSteps } from "#worker/views/why-vote.ts";
import { explainRequests } from "./service-telemetry.ts";

/** A feature explains the seconds up to this long after the incident's end. */
const FOLLOWED_US = 4 * SECOND_US;
/** Inputs this close together are one gesture, as the cut links of a drag are. */
const GESTURE_US = 1_000;
/** A queue fills for a while before it harms anyone, so the figures from before the harm are this much older. */
const BUILD_UP_US = 3 * SECOND_US;
const PHASES = ["cause", "effect", "response"] as const;

const ABSENCES = [
  ["down", "stopped, and sent no more heartbeats"],
  ["paused", "froze, and sent no more heartbeats"],
  ["cut_off", "kept running, but no heartbeat crossed the cut"],
] as const;

/** The inspector's explanation of an action, of the end of a vote, or of an event that an action caused. */
export function inspectMechanism(
  run: Run,
  { target, kind, why }: InspectorAssigns,
  features: readonly DeclareTelemetry[],
): Partial<InspectorAssigns> {
  if (target?.startsWith(HARM_TARGET)) return inspectHarm(run, target);
  const isEvent = kind === "event";
  const note = run.notes.find(({ number }) =>
    isEvent ? number === why?.story.input : actionTarget(number) === target,
  );
  const id = (isEvent ? proposalDecidedBy(run, target) : undefined) ?? (note && proposalOpenedBy(run, note));
  const vote = id === undefined ? [] : voteSteps(run.world, id);
  if (note === undefined && target?.startsWith(ACTION_TARGET))
    return { title: "Action", subtitle: "", gone: "This action has not happened at this moment of the run." };
  if (note === undefined) return vote.length === 0 ? {} : { mechanism: vote, proposal: id };
  // The story of an incident runs on to its end, so a vote within it is told on its own.
  if (isEvent && note.record.action.kind !== "propose" && vote.length > 0)
    return { mechanism: vote, proposal: id };
  const [record] = readActionRecords(run, ({ number }) => number === note.number);
  const named = namedInputs(run, note, record);
  const steps = [...vote, ...(record ? stepsAfter(run, record, named, features) : [])];
  const done = named
    .map((number) => inputRow(run, number)?.text ?? "")
    // Links that were cut at one instant share a sentence.
    .filter((text, index, texts) => text !== texts[index - 1])
    .map((text, index) => (index === 0 ? text : `Then ${inLowerCase(text)}`))
    .join(" ");
  const proposal = id ?? (record && evidenceIn(run, record.own)?.id);
  if (isEvent) return steps.length === 0 ? {} : { mechanism: [done, ...steps], proposal };
  return {
    kind: "event",
    title: "Action",
    subtitle: formatTime(note.record.atUs),
    gone: null,
    mechanism: [done, ...steps],
    proposal,
  };
}

/** Why? for harm that no action began, such as a surge that is written in a service's code. */
function inspectHarm(run: Run, target: string): Partial<InspectorAssigns> {
  const incident = readIncidents(run).find(({ why }) => why === target);
  const clients = readClientFigures(run.world.nodes);
  if (incident === undefined || clients === undefined) return {};
  const { atUs, endUs, responses } = incident;
  const next = run.actionEffects.find(({ note }) => note.record.atUs > (endUs ?? Infinity));
  const untilUs = Math.min(next?.note.record.atUs ?? Infinity, (endUs ?? Infinity) + FOLLOWED_US);
  const before = run.samples.findLast((one) => one.atUs <= atUs - BUILD_UP_US);
  const after = run.samples.filter((one) => one.atUs > atUs && one.atUs < untilUs);
  const parts: readonly Mechanism[] = [
    { cause: incidentCards(incident)[0]?.title },
    ...responseParts(run, incident, responses),
    ...(before ? explainRequests(clients, { incident, before, after }) : []),
  ];
  return {
    kind: "event",
    title: "Incident",
    subtitle: formatTime(atUs),
    gone: null,
    mechanism: [...inPhases(parts), cardText(resultCard(incident))],
    proposal: evidenceIn(run, incident)?.id,
  };
}

function evidenceIn({ world }: Run, incident: Incident): ReturnType<typeof evidenceOf> {
  const decision = findResponse(incident, "decision");
  return decision?.outcome === "accepted" ? evidenceOf(world, decision.proposal) : undefined;
}

/** The agents' decision follows the evidence for it. */
function responseParts(run: Run, incident: Incident, responses: Incident["responses"]): readonly Mechanism[] {
  const decision = findResponse(incident, "decision");
  return responses.flatMap((one) => [
    { response: one === decision ? evidenceIn(run, incident)?.text : undefined },
    { response: responseSentences(one, incident).join(" ") },
  ]);
}

function inPhases(parts: readonly Mechanism[]): readonly string[] {
  return PHASES.flatMap((phase) => parts.flatMap((part) => part[phase] ?? []));
}

/** The figures start from the last sample, so they also show the effects of the actions since then. */
function earlierInSameSecond(run: Run, { record: { atUs } }: InputNote): readonly InputNote[] {
  const sampledUs = run.samples.findLast((one) => one.atUs < atUs)?.atUs ?? atUs;
  return run.notes.filter(
    ({ number, record }) =>
      record.atUs >= sampledUs &&
      record.atUs < atUs - GESTURE_US &&
      run.reports.about(number)?.refusal === undefined,
  );
}

/** The action, and every other that may have had a part in the figures that follow; in order of time. */
function namedInputs(
  run: Run,
  note: InputNote,
  { own, told }: Partial<ActionRecord> = {},
): readonly number[] {
  const { impact, inputs = [], atUs = 0, repairedUs = null } = own ?? {};
  const duringHarm = (told?.timeline?.bars ?? []).filter(
    ({ fromUs, toUs }) =>
      impact?.harmedSeconds && fromUs < (impact.harmEndUs ?? Infinity) && (toUs ?? Infinity) > atUs,
  );
  // A fault during the repair may have delayed it.
  const duringRepair = run.actionEffects.filter(
    ({ note: { record, processLabel } }) =>
      processLabel === undefined && record.atUs > atUs && record.atUs < (repairedUs ?? 0),
  );
  const numbers = [
    ...[...earlierInSameSecond(run, note), note].map(({ number }) => number),
    ...duringRepair.map((one) => one.note.number),
    ...inputs,
    ...duringHarm.map(({ input }) => input),
  ];
  const timeOf = (number: number): number => run.world.inputs[number - 1]?.atUs ?? 0;
  return [...new Set(numbers)].sort((a, b) => timeOf(a) - timeOf(b) || a - b);
}

function hasElection({ responses }: Incident): boolean {
  return responses.some(({ kind }) => kind === "election" || kind === "no_majority");
}

function stepsAfter(
  run: Run,
  { own: incident, told }: ActionRecord,
  named: readonly number[],
  features: readonly DeclareTelemetry[],
): readonly string[] {
  const { cause, atUs, endUs } = incident;
  const before = run.samples.findLast((one) => one.atUs < atUs);
  const note = run.notes.find(({ number }) => cause.kind === "action" && number === cause.input);
  if (before === undefined || note === undefined) return [];
  const { action } = note.record;
  const next = run.actionEffects.find(
    (one) =>
      one.note.record.atUs > atUs + GESTURE_US &&
      !named.includes(one.note.number) &&
      canAffectClients(run, one),
  );
  const untilUs = Math.min(next?.note.record.atUs ?? Infinity, (endUs ?? Infinity) + FOLLOWED_US);
  const isAfter = (one: { readonly atUs: number }): boolean => one.atUs >= atUs && one.atUs < untilUs;
  const aftermath = {
    ...{ action, incident, before },
    after: run.samples.filter(isAfter),
    events: eventsFrom(run.domain, atUs).filter(isAfter),
  };
  // The steps of the user's own vote have just been told.
  const responses = incident.responses.filter(({ kind }) => kind !== "decision" || action.kind !== "propose");
  // The figures of another incident's harm would read as this action's effect.
  const isBystander =
    Boolean(told.impact?.harmedSeconds) &&
    run.actionEffects.some((one) => one.note === note && !canAffectClients(run, one));
  const parts: readonly Mechanism[] = [
    lostNodes(aftermath, note),
    forcedValue(run, aftermath),
    fallenScore(incident),
    ...responseParts(run, incident, responses),
    ...(isBystander ? [] : features.flatMap((declare) => declare(run).explain?.(aftermath) ?? [])),
  ];
  return [...inPhases(parts), cardText(resultCard(told))];
}

function lostNodes({ before, incident }: Aftermath, { leaderNode }: InputNote): Mechanism {
  const { nodes } = incident;
  const earlier = before.telemetry as TelemetrySample;
  const losses = ABSENCES.flatMap(([absence, text]) => {
    const names = nodes.flatMap((state, at) =>
      state === absence && earlier.nodes[at] !== absence ? nodeName(at) : [],
    );
    return names.length === 0 ? [] : `${listedUpTo(3, names)} ${text}.`;
  });
  if (losses.length === 0) return {};
  return {
    cause: `${losses.join(" ")} That left ${nodes.filter((state) => state === "up").length} of ${nodes.length} nodes working together.`,
    response:
      hasElection(incident) || nodes[leaderNode ?? -1] !== "up"
        ? "A node that hears no leader asks the others for their votes, and needs a majority."
        : "The leader still reached a majority, so no election was needed.",
  };
}

function forcedValue({ world }: Run, { action, before, events }: Aftermath): Mechanism {
  const activated = eventsNamed(events, "variables.activated").find(
    ({ data }) => data.variable === action.target,
  );
  if (action.kind !== "force" || activated === undefined) return {};
  const old = (before.telemetry as TelemetrySample).values[action.target];
  const hasControl = eventsNamed(events, "tuning.trial_started").some(
    ({ data }) => data.purpose === "holdback",
  );
  return {
    cause: `A forced value skips the trial and the vote, so the ${variableTitle(variableWords(world.scenario, action.target))} went${old === undefined ? "" : ` from ${old}`} to ${activated.data.value} everywhere at once.`,
    response: hasControl ? "Some nodes went back to the old value, as a control." : undefined,
  };
}

function fallenScore(incident: Incident): Mechanism {
  if (incident.dip === undefined) return {};
  const effect = dipSentence(incident);
  if (incident.dip.reason !== undefined) return { cause: effect && incident.dip.reason, effect };
  return {
    cause: "The models were trained on the earlier data, and are now validated on the changed data.",
    effect,
    response: effect && "The agents kept training, which needs no vote.",
  };
}
