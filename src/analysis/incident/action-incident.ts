/**
 * The incident that an action began.
 *
 * Invariant: it has no figure from after the next action. If the harm outlasts that, the next record continues the count.
 */

import { SECOND_US } from "../../engine/base/index.ts";
import { sumBy } from "../../engine/numeric/index.ts";
import { eventsNamed } from "../../engine/world/domain-log.ts";
import { readMetric } from "../../platform/cluster/index.ts";
import { outcomeOf } from "../narration/outcome.ts";
import type { ActionEffects } from "../run/action-effects.ts";
import { isEndOf, observedSpec } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { describeCause, findStanding } from "./causes.ts";
import { type Aftermath, followCluster } from "./cluster-responses.ts";
import { readDecision } from "./decisions.ts";
import { endUsOf, harmUntil, isOverAt, measureImpact } from "./harm.ts";
import { type History, readNodeStates } from "./history.ts";
import { actionTarget, findResponse, type Incident, type Response } from "./incident.ts";
import { judge } from "./status.ts";
import { findOwnProposal, followAgents, followProposal, type Reaction } from "./tuning-responses.ts";

export function readActionIncident(history: History, effects: ActionEffects): Incident {
  const { run, actions, clients, harms, proposals } = history;
  const { note } = effects;
  const { action, atUs } = note.record;
  const soFar = actions.slice(0, actions.indexOf(effects) + 1);
  const untilUs = actions[soFar.length]?.note.record.atUs ?? Infinity;
  const nodes = actions[soFar.length]?.nodesBefore ?? readNodeStates(run, untilUs);
  const sent = clients?.seconds.findLast((one) => endUsOf(one) <= atUs)?.sent ?? 0;
  const cause = describeCause(run, note, nodes, sent);
  const whole = harms.findLast(
    (one) =>
      one.note === note || ((one.note?.record.atUs ?? one.fromUs) <= atUs && atUs < one.toUs + SECOND_US),
  );
  const harm = whole && harmUntil(whole, untilUs);
  const sinceUs = whole?.note?.record.atUs ?? whole?.fromUs ?? atUs;
  const harmEndUs = harm && clients && (isOverAt(clients, harm, untilUs) ? harm.toUs : Infinity);
  const aftermath = { ...effects, run, role: cause.role, untilUs, nodes };
  const cluster = followCluster(aftermath);
  const retunes = cause.retunes ?? ("interest" in action ? "live" : null);
  const request = followRequest(history, aftermath);
  const origin = cause.role === "cure" && harm && findOrigin(run, soFar.slice(0, -1), note, whole?.note);
  // If a surge ends while its trials run, the vote on their winner can come just after the harm.
  const respondsUntilUs = origin && retunes === "live" && harmEndUs ? harmEndUs + SECOND_US : harmEndUs;
  const tuning =
    request ?? followAgents(run, proposals, { sinceUs, untilUs, harmEndUs: respondsUntilUs, retunes });
  const tuned = tuning.responses.filter(
    ({ kind }) => kind !== "tuning_off" || cluster.responses.length === 0,
  );
  const found = [...cluster.responses, ...tuned, ...falseVote(history, aftermath)];
  const responses = completeResponses(found, aftermath, retunes);
  const facts = {
    id: `input ${note.number}`,
    atUs,
    cause,
    alongside: findStanding(
      run,
      soFar.map((one) => one.note),
      nodes.map((state, node) => (state === effects.nodesBefore[node] ? state : "up")),
      note,
    ),
    nodes,
    responses,
    impact: clients
      ? measureImpact(clients, { atUs, untilUs, sinceUs, harm, changedUs: tuning.changedUs })
      : null,
    ...findDip(run, soFar, atUs),
    ...(cause.role === "cure" && cause.retunes === "live" && findEnded(history, soFar.slice(0, -1), atUs)),
    ...(origin && { origin }),
    why: actionTarget(note.number),
  };
  const isWaiting =
    cluster.phase !== null || request?.phase != null || statusOf(run, note).status === "pending";
  const isQuick = tuning.phase === "racing" || tuning.phase === "deciding";
  const phase = cluster.phase === "detection" && isQuick ? tuning.phase : (cluster.phase ?? tuning.phase);
  return {
    ...facts,
    ...judge(facts, { nowUs: run.world.nowUs, untilUs, harmEndUs, isWaiting }),
    phase: untilUs === Infinity ? phase : null,
  };
}

/** Puts them in order. A refusal replaces them, and a command without any has its own outcome. */
function completeResponses(
  found: readonly Response[],
  aftermath: Aftermath,
  retunes: string | null,
): readonly Response[] {
  const answer = statusOf(aftermath.run, aftermath.note);
  if (answer.status === "refused" && findResponse({ responses: found }, "decision") === undefined)
    return [{ kind: "refusal", atUs: aftermath.note.record.atUs, reason: answer.reason }];
  if (found.length === 0 && retunes === null) return ownOutcome(aftermath);
  return found.toSorted((a, b) => (a.atUs ?? Number.MAX_VALUE) - (b.atUs ?? Number.MAX_VALUE));
}

/** That of the last action's own change of the data, or of an earlier one from which the models had not recovered. */
function findDip({ world }: Run, actions: readonly ActionEffects[], atUs: number): Pick<Incident, "dip"> {
  const drift = actions.findLast(({ dip }) => dip !== undefined);
  if (drift?.dip == null) return {};
  const { dip, note } = drift;
  const isOpen = drift === actions.at(-1) || (dip.fell !== null && (dip.recovered?.atUs ?? Infinity) > atUs);
  if (!isOpen) return {};
  const reason = world.actions.find(note.record.action.kind)?.whyScoreFalls;
  return {
    dip: { ...dip, metric: readMetric(world.nodes), sinceUs: note.record.atUs, ...(reason && { reason }) },
  };
}

/** The fault to which the harm is put down. Harm can also show only when its fault ends, as that of a suspended server does. */
function findOrigin(
  run: Run,
  earlier: readonly ActionEffects[],
  cure: InputNote,
  blamed: InputNote | undefined,
): Incident["origin"] {
  const isEnded = ({ note: { record } }: ActionEffects): boolean => {
    const end = run.world.actions.endOf(record.action);
    return end !== undefined && isEndOf(cure.record.action, end);
  };
  const fault = blamed === cure ? earlier.findLast(isEnded) : earlier.find(({ note }) => note === blamed);
  if (fault === undefined) return undefined;
  const { role, text } = describeCause(run, fault.note, fault.nodesBefore, 0);
  return role === "fault" ? { input: fault.note.number, atUs: fault.note.record.atUs, text } : undefined;
}

/** What happened during the fault that ends at `atUs`. It may have begun in several steps. */
function findEnded(
  { run, clients, proposals }: History,
  earlier: readonly ActionEffects[],
  atUs: number,
): Pick<Incident, "ended"> {
  const steps = earlier.filter(({ note }) => observedSpec(run.world, note.record.action)?.retunes === "live");
  const lastCure = steps.findLastIndex(
    ({ note, nodesBefore }) => describeCause(run, note, nodesBefore, 0).role !== "fault",
  );
  const fromUs = steps[lastCure + 1]?.note.record.atUs;
  if (fromUs === undefined) return {};
  const isDuring = (us = Infinity): boolean => us > fromUs && us <= atUs;
  const change = proposals.findLast(
    ({ source, isUsers, activeUs, rolledBackUs }) =>
      source === "live" && !isUsers && isDuring(activeUs) && !isDuring(rolledBackUs),
  );
  const failed = sumBy(clients?.seconds ?? [], (second) => (isDuring(endUsOf(second)) ? second.failed : 0));
  return { ended: { failed, decision: change ? readDecision(run, change, atUs) : null } };
}

/** Undefined unless the action proposes or forces a value. */
function followRequest({ run, proposals }: History, { note, untilUs }: Aftermath): Reaction | undefined {
  const { action, atUs } = note.record;
  if (action.kind !== "propose" && action.kind !== "force") return undefined;
  const own = findOwnProposal(proposals, action, atUs);
  if (own !== undefined && own.openedUs < untilUs) return followProposal(run, own, untilUs);
  if (statusOf(run, note).status !== "pending") return undefined;
  const isQueued = proposals.some(
    ({ proposal: { state, probation = "passed", changes } }) =>
      state === "active" &&
      probation !== "passed" &&
      changes.some(({ variable }) => variable === action.target),
  );
  return { responses: isQueued ? [{ kind: "probation", atUs: null, isQueued }] : [], phase: "searching" };
}

/** A Byzantine agent shows only in the next vote. */
function falseVote({ run, proposals }: History, { note, events, untilUs }: Aftermath): readonly Response[] {
  const { action, atUs } = note.record;
  if (action.kind !== "set_agent_behaviour" || action.behaviour === "correct") return [];
  const [vote] = eventsNamed(events, "variables.vote_cast");
  const next = proposals.find(
    ({ proposal, openedUs, decidedUs = Infinity }) =>
      proposal.electorate.length > 0 &&
      (openedUs > atUs || proposal.id === vote?.data.proposal) &&
      decidedUs < untilUs,
  );
  if (next === undefined) return [{ kind: "false_vote", atUs: null, isSilent: false }];
  const isSilent = vote?.data.proposal !== next.proposal.id;
  return [{ kind: "false_vote", atUs: next.openedUs, isSilent }, readDecision(run, next, untilUs)];
}

/** The sentence that a command or a feature's fault has for its outcome, once that is final and says more than that it was given. */
function ownOutcome({ run, note, role }: Aftermath): readonly Response[] {
  if (run.notes.at(-1)?.number !== note.number) return [];
  if (
    role !== "order" &&
    !run.world.scenario.messages?.outcome?.(run.world, note.record, run.inputEffects, "en")
  )
    return [];
  const { text, pending, isAcknowledgement } = outcomeOf(run.world, note, run.inputEffects);
  return isAcknowledgement || pending
    ? []
    : [{ kind: "report", atUs: note.record.atUs, text, isFailure: false }];
}
