/** The trials and rollbacks of the tuning loop, as the most advanced replica has them. */

import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import {
  criteriaOf,
  goalText,
  holdsLease,
  type Loop,
  type LoopView,
  NO_TUNING,
  type Purpose,
  type Source,
  sourceOf,
  type Trial,
  TUNING,
  type Tuning,
  type Values,
  type Verdict,
  valuesOf,
  type Warning,
} from "../../tuning/model/index.ts";
import {
  changeText,
  missedShareText,
  resultText,
  suggestedSettleMs,
} from "../../tuning/processes/node/narrate.ts";
import { findProposal } from "../../variables/index.ts";
import { loopOn } from "./proposals.ts";
import { quantityOf } from "./quantity.ts";
import { withQuotedFigures } from "./quoted-quantile.ts";
import { readTeam } from "./team.ts";

/** The tuning loop's replicated state. Empty outside the platform. */
export function readTuning(nodes: readonly Node[]): Tuning {
  return (readTeam(nodes) as Partial<LoopView>)[TUNING] ?? NO_TUNING;
}

/** The nodes that run the values of a trial, and not those that were agreed. */
export function readNodesOnTrial(nodes: readonly Node[]): readonly number[] {
  return readTuning(nodes).trials.flatMap((trial) => (holdsLease(trial) ? trial.leased : []));
}

/** The studies whose changes took longer to show than their `settleMs`, with the value that would fit. */
export function readSettleHints(
  nodes: readonly Node[],
): readonly { readonly study: string; readonly settleMs: number }[] {
  return Object.entries(readTuning(nodes).studies).flatMap(([study, { memory }]) =>
    memory?.settleUs ? { study, settleMs: suggestedSettleMs(memory.settleUs) } : [],
  );
}

/** Where the evidence on a variable comes from. Undefined without the loop, and if nothing measures it. */
export function readSource(nodes: readonly Node[], name: string): Source | undefined {
  const loop = loopOn(nodes);
  return loop && sourceOf(loop, name);
}

/** A variable that gives its metric no label calls it by the metric's id. */
function withMetricTitle(nodes: readonly Node[], loop: Loop, trial: Trial): Trial {
  const goal = criteriaOf(loop, trial.changes).study?.objective;
  if (goal?.key !== trial.metric.name) return trial;
  const { name } = quantityOf(nodes, goal);
  const unit = ["rate", "ratio"].includes(goal.statistic) ? "" : goal.metric.unit;
  return { ...trial, metric: { ...trial.metric, name: unit ? `${name} (${unit})` : name } };
}

/** What has decided an ended trial in the place of its metric, as the rest of a sentence that begins with its values. */
export function readFinding(nodes: readonly Node[], trial: Trial): string | undefined {
  const isFound =
    trial.finding !== undefined && trial.verdict !== null && trial.verdict !== "conditions_changed";
  if (!isFound) return undefined;
  const loop = loopOn(nodes) as Loop;
  const { finding, decidedBy: _, ...bare } = trial;
  if (finding?.kind !== "slo") return resultText(loop, withMetricTitle(nodes, loop, trial));
  const title = loop.slos.find(({ id }) => id === finding.slo)?.title ?? finding.slo;
  const [next, old] = [finding.next, finding.old].map(missedShareText);
  const [where, other] = finding.isElsewhere
    ? ["on the other nodes", "before"]
    : trial.isClusterWide
      ? ["at the end of its trial", "before"]
      : ["on the nodes that ran it", "with the old value"];
  return `${resultText(loop, { ...bare, pooled: null })}: ${where}, ${next} of requests missed the objective “${title}”, against ${old} ${other}`;
}

/**
 * A row of `summary.trials`, which holds the newest 100 trials of the [tuning loop](docs/tuning.md), oldest first.
 *
 * @format Run summary
 */
export interface TrialRow {
  readonly number: number;
  /** `search`, `vote`, `probation` or `holdback`. */
  readonly purpose: Purpose;
  /** `training`, `measure` or `live`. */
  readonly source: Source;
  /** The candidate. */
  readonly values: Values;
  /** The agent that asked for it, or `"user"`. */
  readonly by: string;
  /** The number of the proposal that it is evidence for. */
  readonly proposal: number | null;
  /** Those that ran the candidate under a lease, or the old values in a holdback. */
  readonly nodes: readonly string[];
  /** Null until then, as is `endedAtUs`. */
  readonly startedAtUs: number | null;
  readonly endedAtUs: number | null;
  /**
   * `running`, `better`, `worse`, `harmful`, `no_gain`, `not_sure`, `harmless`, `suspect` (a holdback follows), `no_data`,
   * `stale`, `conditions_changed` or `cancelled`.
   */
  readonly verdict: Verdict | "running";
  readonly metric: string;
  /** Present if the metric is a time in `ns` or `us`. */
  readonly unit?: string;
  /** The pooled metric with the old and with the new values. */
  readonly current: number | null;
  readonly candidate: number | null;
  /** With interests: the one that it was judged for, and each one's metric with the old and with the new values. */
  readonly interest?: string;
  readonly effects?: Readonly<Record<string, { readonly current: number; readonly candidate: number }>>;
}

/**
 * A row of `summary.rollbacks`: a change that failed its probation, or that the guard undid. A `roll back` by hand is not listed.
 *
 * @format Run summary
 */
export interface RollbackRow {
  readonly proposal: number;
  readonly values: Values;
  readonly restored: Values;
  readonly atUs: number;
  readonly reason: string;
}

function smallUnitOf(loop: Loop, { source, changes }: Trial): Pick<TrialRow, "unit"> {
  const goal = source === "live" ? criteriaOf(loop, changes).study?.objective : undefined;
  return goal && goalText(goal).unit === "ms" && goal.metric.unit !== "ms" ? { unit: goal.metric.unit } : {};
}

/** The newest hundred, oldest first. */
export function readTrials(nodes: readonly Node[]): readonly TrialRow[] {
  const team = readTeam(nodes);
  const trials = readTuning(nodes).trials.map((trial) => withQuotedFigures(loopOn(nodes) as Loop, trial));
  return trials.map((trial) => ({
    number: trial.number,
    purpose: trial.purpose,
    source: trial.source,
    values: valuesOf(trial.changes),
    by: trial.by === "person" ? "user" : trial.by,
    proposal: findProposal(team, trial.proposal ?? "")?.number ?? null,
    nodes: trial.startedUs === null ? [] : trial.leased.map(nodeName),
    startedAtUs: trial.startedUs,
    endedAtUs: trial.endedUs,
    verdict: trial.verdict ?? "running",
    metric: trial.metric.name,
    ...smallUnitOf(loopOn(nodes) as Loop, trial),
    current: trial.pooled?.current ?? null,
    candidate: trial.pooled?.candidate ?? null,
    ...(trial.interest !== undefined && { interest: trial.interest }),
    ...(trial.effects && {
      effects: Object.fromEntries(
        Object.entries(trial.effects).map(([id, { current, candidate }]) => [id, { current, candidate }]),
      ),
    }),
  }));
}

/** Why the guard has undone a change, as a clause. */
export const WARNING_TEXTS: Readonly<Record<Warning, string>> = {
  backlog: "a backlog was growing",
  slo: "a service-level objective was missed",
  level: "the tuned metric had got worse",
  constraint: "a constraint was broken",
  model: "the agents' models were ruined",
};

export function readRollbacks(nodes: readonly Node[]): readonly RollbackRow[] {
  const { rollbacks, trials } = readTuning(nodes);
  return rollbacks.map(({ proposal, changes, cause, atUs }) => {
    const trial = trials.find((one) => one.number === cause);
    const failed =
      trial === undefined ? "has failed its probation" : resultText(loopOn(nodes) as Loop, trial);
    const reason = `${changeText({ changes })} ${typeof cause === "number" ? failed : `was undone, because ${WARNING_TEXTS[cause]}`}`;
    return { proposal, values: valuesOf(changes), restored: valuesOf(changes, "baseValue"), atUs, reason };
  });
}
