/** The incident that an action began: its own response and time of recovery, and the periods of harm that it counts. */

import { SECOND_US } from "../../engine/base/index.ts";
import { sumBy } from "../../engine/numeric/index.ts";
import { readMetric } from "../../platform/cluster/index.ts";
import { outcomeOf } from "../narration/outcome.ts";
import { observedSpec } from "../run/action-role.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { describeCause } from "./action-words.ts";
import { readDecision } from "./decisions.ts";
import { KILLS } from "./faults.ts";
import { endUsOf } from "./harm.ts";
import { type FollowedAction, findStanding, type History, suspectedActions } from "./history.ts";
import { harmEndUsOf, readImpact } from "./impact.ts";
import { actionTarget, findResponse, type Incident, type Response } from "./incident.ts";
import { measuredUs } from "./periods.ts";
import { judge, repairedUsOf } from "./status.ts";
import { followAgents, type Reaction } from "./tuning-responses.ts";

export function readActionIncident(whole: History, action: FollowedAction): Incident {
  const history = action.isSampled ? whole : { ...whole, clients: undefined, periods: [] };
  const { run, actions, clients, periods, settledUsOf } = history;
  const { note, atUs, cluster, request, nodes, nodesBefore } = action;
  const { nowUs } = run.world;
  const cause = describeCause(
    run,
    action,
    clients?.seconds.findLast((one) => endUsOf(one) <= atUs)?.sent ?? 0,
  );
  const settledUs = settledUsOf(action);
  const counted = periods.filter(({ owner }) => owner === action);
  const involved = periods.filter(
    (one) =>
      one.toUs > atUs &&
      one.fromUs + SECOND_US <= settledUs &&
      (one.owner === action || suspectedActions(history, one).includes(action)),
  );
  // A surge is over only with the harm, whoever counts that. Any other fault is over with its own repairs.
  const harmEndUs = harmEndUsOf(history, action.isSurge ? involved : counted);
  const retunes = cause.retunes ?? ("interest" in note.record.action ? "live" : null);
  const tuning = request ?? followTuning(history, action, harmEndUs, retunes);
  const tuned = tuning.responses.filter(
    ({ kind }) => kind !== "tuning_off" || cluster.responses.length === 0,
  );
  const responses = completeResponses(run, action, [...cluster.responses, ...tuned], retunes);
  // The kill of a hung process ends the hang.
  const before = actions
    .slice(0, actions.indexOf(action))
    .filter((one) => !KILLS.test(note.record.action.kind) || one.note.pid !== note.pid);
  const facts = {
    ...{ id: `input ${note.number}`, atUs, cause, nodes, responses, earlier: [], remaining: [] },
    // A cure has ended its fault, and a second step of a surge has replaced the first.
    alongside: findStanding(
      history,
      before,
      nodesBefore.map((state, at) => (state === nodes[at] && !action.lostNodes.includes(at) ? state : "up")),
      atUs,
    ),
    repairedUs: repairedUsOf(responses),
    impact: readImpact(history, { atUs, settledUs, counted, involved, changedUs: tuning.changedUs }),
    ...findDip(run, action),
    why: actionTarget(note.number),
  };
  const isWaiting = action.doneUs === Infinity;
  // A fault that has done no harm so far has that as its result, for as long as it stands.
  const isWatched = action.watchedUntilUs === Infinity && counted.length === 0 && !facts.impact?.isOverloaded;
  const isSettled = settledUs !== Infinity || (isWatched && !isWaiting && nowUs >= measuredUs(atUs));
  const isQuick = tuning.phase === "racing" || tuning.phase === "deciding";
  return {
    ...facts,
    ...judge(facts, { nowUs, harmEndUs, isWaiting, isSettled }),
    phase: cluster.phase === "detection" && isQuick ? tuning.phase : (cluster.phase ?? tuning.phase),
  };
}

/** The agents answer a surge. They answer another fault only if that has harmed clients without the help of a new surge. */
function followTuning(
  history: History,
  action: FollowedAction,
  harmEndUs: number | undefined,
  retunes: string | null,
): Reaction {
  const { run, actions, proposals, settledUsOf } = history;
  const { atUs, later, setsTraffic } = action;
  const surges = actions.filter((one) => one !== action && one.setsTraffic && settledUsOf(one) > atUs);
  if (harmEndUs !== undefined) {
    const isAnswered = !setsTraffic && surges.some((one) => one.atUs < harmEndUs && one.isSurge);
    if (isAnswered) return { responses: [], phase: null };
    return followAgents(run, proposals, { sinceUs: atUs, untilUs: settledUsOf(action), harmEndUs, retunes });
  }
  const next = later.find(({ record }) => observedSpec(run.world, record.action)?.retunes === retunes);
  // Until an earlier surge has its result, a change is the response to that.
  const sinceUs = Math.max(
    atUs,
    ...surges.flatMap((one) => (setsTraffic && one.atUs < atUs ? settledUsOf(one) : [])),
  );
  if (sinceUs === Infinity) return { responses: [], phase: null };
  return followAgents(run, proposals, {
    sinceUs,
    // The search never rests, so a proposal after the score has recovered is routine.
    untilUs: Math.min(next?.record.atUs ?? Infinity, action.dip?.recovered?.atUs ?? Infinity),
    harmEndUs,
    retunes,
  });
}

/** Puts them in order. A refusal replaces them, and a command without any has its own outcome. */
function completeResponses(
  run: Run,
  action: FollowedAction,
  found: readonly Response[],
  retunes: string | null,
): readonly Response[] {
  const answer = statusOf(run, action.note);
  if (answer.status === "refused" && findResponse({ responses: found }, "decision") === undefined)
    return [{ kind: "refusal", atUs: action.atUs, reason: answer.reason }];
  if (found.length === 0 && retunes === null) return ownOutcome(run, action);
  return found.toSorted((a, b) => (a.atUs ?? Number.MAX_VALUE) - (b.atUs ?? Number.MAX_VALUE));
}

function findDip({ world }: Run, { dip, note, request }: FollowedAction): Pick<Incident, "dip"> {
  // A value that never took effect cannot have lowered the score.
  if (dip == null || (request !== undefined && request.changedUs === undefined)) return {};
  const reason = request
    ? "The agents trained with that value."
    : world.actions.find(note.record.action.kind)?.whyScoreFalls;
  return { dip: { ...dip, metric: readMetric(world.nodes), ...(reason && { reason }) } };
}

/** What happened during the surge that an action has ended. The surge may have begun in several steps. */
export function findEnded(
  { run, actions, clients, proposals }: History,
  cure: FollowedAction,
): Pick<Incident, "ended"> {
  if (!cure.setsTraffic || cure.role !== "cure") return {};
  const steps = actions.slice(0, actions.indexOf(cure)).filter(({ setsTraffic }) => setsTraffic);
  const fromUs = steps[steps.findLastIndex(({ role }) => role !== "fault") + 1]?.atUs;
  if (fromUs === undefined) return {};
  const isDuring = (us = Infinity): boolean => us > fromUs && us <= cure.atUs;
  const change = proposals.findLast(
    ({ source, isUsers, activeUs, rolledBackUs }) =>
      source === "live" && !isUsers && isDuring(activeUs) && !isDuring(rolledBackUs),
  );
  const failed = sumBy(clients?.seconds ?? [], (second) => (isDuring(endUsOf(second)) ? second.failed : 0));
  return { ended: { failed, decision: change ? readDecision(run, change) : null } };
}

/** The sentence that a command or a feature's fault has for its outcome, once that is final and says more than that it was given. */
function ownOutcome(run: Run, { note, role }: FollowedAction): readonly Response[] {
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
