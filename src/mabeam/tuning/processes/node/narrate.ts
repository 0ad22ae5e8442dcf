/** Turns a step of the loop's state into domain events. Only the leader's node calls it, so that each is emitted once. */

import { nodeName } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { isVeto, servesLimit } from "../../../variables/index.ts";
import {
  effectText,
  findInterest,
  interestStateOf,
  levelText,
  limitOf,
  stanceText,
} from "../../interests/index.ts";
import { levelOf, samplesBySide } from "../../measure/index.ts";
import {
  decisiveGoal,
  type Goal,
  goalText,
  isProbation,
  type Loop,
  type LoopView,
  loopOf,
  studyOf,
  type Trial,
  TUNING,
  type Tuning,
  type Verdict,
} from "../../model/index.ts";

export function changeText({ changes }: Pick<Trial, "changes">): string {
  return changes.map(({ variable, value }) => `${variable} = ${String(value).slice(0, 60)}`).join(" with ");
}

const OF_TRIAL: Readonly<Record<Verdict, string>> = {
  better: "is better",
  worse: "is worse",
  harmful: "does harm, so its trial was stopped",
  no_gain: "is no better",
  not_sure: "is not clearly better",
  harmless: "does no harm",
  suspect: "is suspected of harm",
  no_data: "could not be measured",
  stale: "was measured under a value that has changed since",
  conditions_changed: "was measured under conditions that have changed since",
  cancelled: "is no longer tried",
};

const OF_PROBATION: Partial<typeof OF_TRIAL> = {
  harmful: "has failed its probation",
  harmless: "has passed its probation",
  conditions_changed: "stays: the load changed during its probation, which is not its doing",
  no_data: "stays: its probation got no measurements",
  not_sure: "stays for now: a service-level objective is missed with the old value too",
  cancelled: "is no longer on probation",
};

const OF_CLUSTER_TRIAL: Partial<typeof OF_TRIAL> = {
  better: "is better on all nodes",
  worse: "is worse on all nodes",
  no_gain: "ran on all nodes, and did not end the outage",
};

function constraintText(goal: Goal, trial: Trial): string {
  const { name, unit, scale } = goalText(goal);
  const [old, next] = samplesBySide(goal, trial);
  const [candidate, current] = [next, old].map((sample) => {
    const figure = Number((scale * levelOf(goal, sample)).toPrecision(3));
    return unit === "%" || unit === "" ? `${figure}${unit}` : `${figure} ${unit}`;
  });
  return `the ${name} is ${candidate}, against ${current} with the old value`;
}

/** The share of events that missed an SLO, to two significant digits, because it can be far below 1%. */
export function missedShareText(share: number): string {
  return `${Number((100 * share).toPrecision(2))}%`;
}

/** A trial's finding in words. Undefined if the figures of the objective or of a constraint already explain the verdict. */
function findingText(
  loop: Loop,
  { finding, verdict, purpose, pooled, metric }: Trial,
  said: string,
): string | undefined {
  if (finding === undefined || (verdict === "conditions_changed" && finding.kind !== "recovered_anyway"))
    return undefined;
  switch (finding.kind) {
    case "slo": {
      const title = loop.slos.find(({ id }) => id === finding.slo)?.title ?? finding.slo;
      const shares = `${missedShareText(finding.next)} of the events of the service-level objective "${title}" are bad`;
      return finding.isElsewhere
        ? `${said}: on the other nodes, ${shares}, against ${missedShareText(finding.old)} before`
        : `${said}: ${shares}, against ${missedShareText(finding.old)} with the old value`;
    }
    case "spillover": {
      if (purpose === "holdback")
        return `${said}: all nodes did better before it, and the others recover when a few give it up`;
      const [candidate, current] = [pooled?.candidate, pooled?.current].map((value) =>
        Number(value?.toPrecision(3)),
      );
      return pooled === null
        ? said
        : `${said}: it affects the other nodes too, and on all of them ${metric.name} would be about ${candidate}, against ${current}`;
    }
    case "unfinished":
      return `${said}: ${missedShareText(finding.share)} fewer requests end than with the old value`;
    case "warm_up":
      return "was measured during a warm-up, and gets a longer trial";
    case "local_gain":
      return "did better on its own nodes without ending the outage, so it may only have taken from the others";
    case "unconfirmed":
      return "ran on all nodes while the outage eased, and is tried again if the outage returns with the old value";
    case "recovered_anyway":
      return "gets no credit: its nodes stayed well after their return to the old value";
  }
}

/** The rest of a sentence that begins with the trial's values. */
export function resultText(loop: Loop, trial: Trial): string {
  const { verdict, pooled, metric } = trial;
  if (verdict === null) return isProbation(trial) ? "is on probation" : "is being tried";
  const own = isProbation(trial) ? OF_PROBATION : trial.isClusterWide ? OF_CLUSTER_TRIAL : OF_TRIAL;
  const said = own[verdict] ?? OF_TRIAL[verdict];
  const found = findingText(loop, trial, said);
  if (found !== undefined) return found;
  const decisive = decisiveGoal(loop, trial);
  if (decisive !== undefined) return `${said}: ${constraintText(decisive, trial)}`;
  if (pooled === null || ["stale", "conditions_changed", "cancelled", "no_data"].includes(verdict))
    return said;
  const lead = findInterest(loop, trial.interest);
  const effect = lead && trial.effects?.[lead.id];
  if (lead !== undefined && effect !== undefined) return `${said}: ${effectText(lead, effect)}`;
  const [candidate, current] = [pooled.candidate, pooled.current].map((value) =>
    Number(value.toPrecision(3)),
  );
  return `${said}: ${metric.name} is ${candidate}, against ${current} with the old value`;
}

/** The `settleMs` to suggest for a measured delay, rounded up to 100 ms. */
export function suggestedSettleMs(settleUs: number): number {
  return 100 * Math.ceil(settleUs / 100_000);
}

export function narrate(ctx: Context, before: LoopView, after: LoopView): void {
  const [earlier, tuning] = [before[TUNING], after[TUNING]];
  if (tuning.studies !== earlier.studies)
    for (const [study, { epoch, cause, memory, lastMove }] of Object.entries(tuning.studies)) {
      const known = studyOf(earlier, study);
      if (epoch > known.epoch) record(ctx, "tuning.conditions_changed", { study, cause });
      if (lastMove !== undefined && lastMove.atUs !== known.lastMove?.atUs) {
        const { atUs: _atUs, ...move } = lastMove;
        record(ctx, "tuning.controller_moved", move);
      }
      if (memory !== undefined && memory.settleUs > (known.memory?.settleUs ?? 0))
        record(ctx, "tuning.slow_effect", { study, settleMs: suggestedSettleMs(memory.settleUs) });
    }
  for (const rollback of tuning.rollbacks.filter(({ atUs }) =>
    earlier.rollbacks.every((one) => one.atUs !== atUs),
  ))
    if (typeof rollback.cause !== "number")
      record(ctx, "tuning.guard_warned", { change: changeText(rollback), warning: rollback.cause });
  narrateLimits(ctx, earlier, tuning);
  if (tuning.trials === earlier.trials) return;
  for (const trial of tuning.trials.filter((one) => !earlier.trials.includes(one))) {
    const { number, source, purpose, by, verdict, startedUs, leased } = trial;
    const known = earlier.trials.find((one) => one.number === number);
    const what = { trial: number, change: changeText(trial), source, purpose };
    if (verdict === null && startedUs !== null && (known?.startedUs ?? null) === null)
      record(ctx, "tuning.trial_started", {
        ...what,
        by,
        nodes: trial.isClusterWide ? "all nodes" : leased.map(nodeName).join(" and "),
      });
    if (trial.isIdle && verdict === null && known?.isIdle === undefined)
      record(ctx, "tuning.probation_waits", { trial: number, change: what.change });
    if (trial.vote !== known?.vote) narrateOverruling(ctx, trial, what.change);
    if (verdict !== null && (known?.verdict ?? null) === null)
      record(ctx, "tuning.trial_ended", { ...what, verdict, result: resultText(loopOf(ctx), trial) });
  }
}

// The domain events of interests: a limit that is crossed, and one that decides a vote.

function narrateLimits(ctx: Context, before: Tuning, after: Tuning): void {
  const [was, is] = [interestStateOf(before).pastLimit, interestStateOf(after).pastLimit];
  for (const interest of was === is ? [] : loopOf(ctx).interests) {
    const { id } = interest;
    if (was.includes(id) === is.includes(id)) continue;
    const limit = levelText(interest, limitOf(after, interest) ?? 0);
    record(ctx, "tuning.limit_crossed", { interest: id, side: is.includes(id) ? "past" : "within", limit });
  }
}

/** Emits an event if a veto or a restored limit decided the vote that has just ended. */
function narrateOverruling(ctx: Context, { number, stakes, vote }: Trial, change: string): void {
  const { priority, stances = [] } = stakes ?? {};
  const isOpposed = stances.some(({ decision }) => decision === "reject");
  const stance =
    priority === "veto" && vote === "rejected"
      ? stances.find(isVeto)
      : stances.find(
          ({ cause }) => servesLimit(cause) && priority === "limit" && vote === "accepted" && isOpposed,
        );
  const interest = findInterest(loopOf(ctx), stance?.interest);
  if (stance === undefined || interest === undefined) return;
  const reason = stanceText(interest, stance);
  record(ctx, "tuning.vote_overruled", { trial: number, change, priority, interest: interest.id, reason });
}
