/** The incident that one action began: its response, its time of recovery, its cure and its cost. */

import { readMetric } from "#mabeam/platform/index.ts";
import { describeOutcome } from "../faults/outcome.ts";
import { observedSpec } from "../run/action-role.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { describeCause } from "./action-words.ts";
import type { Member } from "./episodes.ts";
import { measuredUs } from "./harm.ts";
import type { FollowedAction, History } from "./history.ts";
import { readImpact } from "./impact.ts";
import { actionTarget, findResponse, type Incident, type Response } from "./incident.ts";
import { listParts } from "./presses.ts";
import { judge, repairedUsOf } from "./status.ts";
import { followAgents, type Reaction } from "./tuning-responses.ts";

export function readActionIncident(whole: History, { action, cure, overUs }: Member): Incident {
  const history = action.isSampled ? whole : { ...whole, clients: undefined };
  const { run, clients } = history;
  const { note, atUs, cluster, request, nodes, settledUs, affectsClients } = action;
  const { nowUs } = run.world;
  const cause = describeCause(history, action);
  const span = { atUs, settledUs, overUs, isBystander: !affectsClients };
  const harm = readImpact(history, span);
  const harmEndUs = harm?.harmedSeconds ? (harm.harmEndUs ?? Infinity) : undefined;
  const retunes = cause.retunes ?? ("interest" in note.record.action ? "live" : null);
  // The agents also answer harm that only begins after the action has seemed harmless.
  const followed = harm?.later && harmEndUs === undefined ? { ...action, settledUs: overUs } : action;
  const tuning = request
    ? addTeam(history, request, settledUs, harmEndUs)
    : followTuning(history, followed, harmEndUs ?? harm?.later?.lastUs, retunes);
  const tuned = tuning.responses.filter(
    ({ kind }) => (kind !== "tuning_off" && kind !== "wait") || cluster.responses.length === 0,
  );
  const responses = completeResponses(run, action, [...cluster.responses, ...tuned], retunes);
  const { changedUs } = tuning;
  const isControlled = findResponse(tuning, "control") !== undefined;
  const impact = clients && changedUs ? readImpact(history, { ...span, changedUs, isControlled }) : harm;
  const facts = {
    id: `input ${note.number}`,
    atUs,
    cause,
    nodes,
    responses,
    impact,
    remaining: [],
    breaches: [],
    inputs: [action, cure].flatMap(listParts).map((one) => one.note.number),
    repairedUs: repairedUsOf(responses),
    ...findDip(run, action),
    ...(cure && { cure: readCure(history, action, cure, responses) }),
    why: actionTarget(note.number),
  };
  const isWaiting = action.doneUs === Infinity;
  // A fault that has done no harm so far has that as its result, for as long as it stands.
  const isWatched = action.watchedUntilUs === Infinity && harmEndUs === undefined && !impact?.isOverloaded;
  const isSettled = settledUs !== Infinity || (isWatched && !isWaiting && nowUs >= measuredUs(atUs));
  const isQuick = tuning.phase === "racing" || tuning.phase === "deciding";
  return {
    ...facts,
    ...(impact?.later && impact.harmNow
      ? { status: "ongoing", endUs: null }
      : judge(facts, { nowUs, harmEndUs, isWaiting, isSettled })),
    phase: cluster.phase === "detection" && isQuick ? tuning.phase : (cluster.phase ?? tuning.phase),
  };
}

/** A cure's responses leave out those that the fault has too. Agents that start again on their own node have not also returned. */
function readCure(
  history: History,
  { record }: FollowedAction,
  cure: FollowedAction,
  told: readonly Response[],
): NonNullable<Incident["cure"]> {
  // A failover that ends on the returned node is the same start as the agents' return.
  const isSameStart = (one: Response, other: Response): boolean =>
    one.kind === "failover" &&
    other.kind === "rejoin" &&
    (one.atUs ?? Infinity) >= cure.atUs &&
    one.nodes.every((node) => other.nodes.includes(node));
  const isTold = (other: Response): boolean =>
    told.some((one) => (one.kind === other.kind && one.atUs === other.atUs) || isSameStart(one, other));
  const responses = cure.cluster.responses.filter((one) => !isTold(one));
  const isSettled = history.clients ? cure.settledUs !== Infinity : cure.doneUs !== Infinity;
  return {
    atUs: cure.atUs,
    text: (cure.parts ? undefined : record?.ended) ?? describeCause(history, cure).text,
    responses,
    isSettled,
  };
}

/** Adds what a user's own team did about the harm of a value that the user has set. */
function addTeam(
  { run, proposals }: History,
  request: Reaction,
  untilUs: number,
  harmEndUs: number | undefined,
): Reaction {
  if (harmEndUs === undefined || request.changedUs === undefined) return request;
  const team = run.world.scenario.teamReader?.follow(run, proposals, {
    sinceUs: request.changedUs,
    untilUs,
    harmEndUs,
    retunes: null,
  });
  return team ? { ...request, responses: [...request.responses, ...team.responses] } : request;
}

/** What the agents did about the action's harm or, without any, about the conditions that it has changed. */
function followTuning(
  { run, proposals }: History,
  { atUs, later, settledUs, dip }: FollowedAction,
  harmEndUs: number | undefined,
  retunes: string | null,
): Reaction {
  const next = later.find(({ record }) => observedSpec(run.world, record.action)?.retunes === retunes);
  // The search never rests, so a proposal after the score has recovered is routine.
  const calmUs = Math.min(next?.record.atUs ?? Infinity, dip?.recovered?.atUs ?? Infinity);
  const untilUs = harmEndUs === undefined ? calmUs : settledUs;
  return followAgents(run, proposals, { sinceUs: atUs, untilUs, harmEndUs, retunes });
}

/** Puts them in order, with the action's own outcome. A refusal replaces them. */
function completeResponses(
  run: Run,
  action: FollowedAction,
  found: readonly Response[],
  retunes: string | null,
): readonly Response[] {
  const answer = statusOf(run, action.note);
  if (answer.status === "refused" && findResponse({ responses: found }, "decision") === undefined)
    return [{ kind: "refusal", atUs: action.atUs, reason: answer.reason }];
  return [
    ...found.toSorted(compareTimes),
    ...ownOutcome(run, action, found.length === 0 && retunes === null),
    ...listParts(action)
      .flatMap((part) => (part.note === action.note ? [] : ownOutcome(run, part, false)))
      .filter(({ kind }) => kind === "damage"),
  ];
}

/** What is still awaited comes last. */
export function compareTimes(a: Pick<Response, "atUs">, b: Pick<Response, "atUs">): number {
  return (a.atUs ?? Number.MAX_VALUE) - (b.atUs ?? Number.MAX_VALUE);
}

function findDip({ world }: Run, { dip, note, request }: FollowedAction): Pick<Incident, "dip"> {
  // A value that never took effect cannot have lowered the score.
  if (dip == null || (request !== undefined && request.changedUs === undefined)) return {};
  const reason = request
    ? "The agents trained with that value."
    : world.actions.find(note.record.action.kind)?.whyScoreFalls;
  return { dip: { ...dip, metric: readMetric(world.nodes), ...(reason && { reason }) } };
}

/**
 * What a feature says of its own action. That of a fault is told only if it is damage, or if nothing else is told (`isAlone`).
 * Any other command gets the general sentence, once that is final and says more than that it was given.
 */
function ownOutcome(
  run: Run,
  { note, role, outcome }: FollowedAction,
  isAlone: boolean,
): readonly Response[] {
  const { world, notes, inputEffects } = run;
  const isNewest = notes.at(-1)?.number === note.number;
  const own = isNewest ? world.scenario.messages?.outcome?.(world, note.record, inputEffects) : outcome;
  const told = own ?? (isNewest && isAlone && role === "order" ? describeOutcome(run, note) : undefined);
  if (told === undefined || (!own && (told.pending || "isAcknowledgement" in told))) return [];
  const step = { atUs: told.pending ? null : (own?.atUs ?? note.record.atUs), text: told.text };
  if (told.tone === "bad") return [{ kind: "damage", ...step }];
  return isAlone || role === "order" ? [{ kind: "report", ...step, isFailure: false }] : [];
}
