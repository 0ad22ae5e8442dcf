/** The search as agents' paired comparisons with the agreed value, which is how they search on training. */

import { median } from "#beam/numeric/index.ts";
import {
  type Effect,
  type Evaluation,
  type Evidence,
  type EvidenceRow,
  type Quantity,
  readFacts,
  readTeam,
  type SoloFact,
  soloLog,
  type TriedValue,
  type TriedValues,
  type VoteReading,
} from "#mabeam/platform/index.ts";
import type { Values } from "#mabeam/tuning/model/index.ts";
import { needsVote, type Variable, type VariableValue, variableOf } from "#mabeam/variables/index.ts";
import type { Run } from "../run/run.ts";

/** One agent's comparison of a candidate with the value of that moment. */
export interface SoloTrial extends EvidenceRow {
  readonly atUs: number;
  readonly value: VariableValue;
  readonly baseValue: VariableValue | undefined;
}

const MILLIONTHS = 1_000_000;
const DIVERGED: Effect = { before: 1, after: Infinity, size: Infinity, margin: null };

export function comparedQuantity({ spec }: Variable): Quantity {
  return { name: "validation loss", isMaximized: false, ...spec.metric, unit: "", isLog: false };
}

function effectOf({ currentLoss, proposedLoss, margin, metric }: Omit<Evaluation, "proposal">): Effect {
  const sign = metric?.isMaximized ? -1 : 1;
  const [before, after] = [sign * currentLoss + 0, sign * proposedLoss + 0];
  return { before, after, size: after - before, margin };
}

function soloEffect({ comparison }: SoloFact): Effect | undefined {
  if (comparison.measured !== undefined) return effectOf(comparison.measured);
  if (comparison.kind !== "scored") return undefined;
  const { baseLoss, score, margin } = comparison;
  if (baseLoss === undefined) return score < 0 ? DIVERGED : undefined;
  const [currentLoss, proposedLoss] = [baseLoss / MILLIONTHS, (baseLoss - score) / MILLIONTHS];
  return effectOf({ currentLoss, proposedLoss, margin: margin / MILLIONTHS });
}

/** Oldest first. */
export function readSoloTrials({ world }: Run, { spec, history }: Variable): readonly SoloTrial[] {
  return readFacts<SoloFact>(world.nodes, soloLog(spec.name)).flatMap(([atUs, fact]) => {
    const effect = soloEffect(fact);
    const baseValue = history.find(({ version }) => version === fact.baseVersion)?.value;
    return effect === undefined ? [] : { ...effect, name: fact.agent, atUs, value: fact.value, baseValue };
  });
}

/** Of agents who each judge alone. */
export function unpooled(
  quantity: Quantity,
  rows: readonly EvidenceRow[],
  purpose: "vote" | "search",
): Evidence {
  return { purpose, quantity, by: "agent", rows, pooled: null, verdict: null };
}

export function rowsOfVotes(votes: readonly VoteReading[]): readonly EvidenceRow[] {
  return votes.flatMap(({ agent, evaluation }) =>
    evaluation ? { name: agent, ...effectOf(evaluation) } : [],
  );
}

/** When the data, or another variable of the same kind, last changed before `untilUs`. */
function changedUs({ notes, scoreboard, world }: Run, { spec }: Variable, untilUs: number): number {
  const team = readTeam(world.nodes);
  const isTraining = spec.metric === undefined;
  const changes = scoreboard.activations.filter(({ variable }) => {
    const other = variableOf(team, variable)?.spec;
    const isSameKind = (other?.metric === undefined) === isTraining && needsVote(other ?? {});
    return variable !== spec.name && isSameKind;
  });
  const drifts = notes
    .map(({ record }) => record)
    .filter(({ action }) => isTraining && world.actions.find(action.kind)?.retunes === "training");
  return Math.max(0, ...[...changes, ...drifts].flatMap(({ atUs }) => (atUs < untilUs ? atUs : [])));
}

interface Compared {
  readonly variable: Variable;
  readonly solos: readonly SoloTrial[];
  readonly agreed: Values;
  /** The team's evidence on a proposal's values. */
  readonly team: { readonly values: Values; readonly evidence: Evidence } | undefined;
  readonly untilUs: number;
}

export function triedInComparisons(
  run: Run,
  { variable, solos, agreed, team, untilUs }: Compared,
): TriedValues {
  const { name, metric } = variable.spec;
  const isRelative = metric === undefined;
  const sinceUs = changedUs(run, variable, untilUs);
  const pointOf = (values: Values, { before, after, margin }: Effect, isEarlier: boolean): TriedValue => {
    const scale = isRelative ? 100 / (before || 1) : 1;
    const mean = scale * (isRelative ? after - before : after);
    const interval = margin ? ([mean - scale * margin, mean + scale * margin] as const) : null;
    return { values: { ...agreed, ...values }, mean, interval, isEarlier, breaksConstraint: false };
  };
  const shown = solos.filter((one) => one.atUs <= untilUs && (!isRelative || one.baseValue === agreed[name]));
  const { rows = [], pooled = null, quantity } = team?.evidence ?? {};
  // Without a pooled result there is no interval of the team, so its median is shown without one.
  const middle = (field: "before" | "after"): number => median(rows.map((row) => row[field]));
  const joint =
    pooled ??
    (rows.length === 0 ? null : { before: middle("before"), after: middle("after"), size: 0, margin: null });
  const own = comparedQuantity(variable);
  const ofTeam = team && joint && quantity?.name === own.name ? [pointOf(team.values, joint, false)] : [];
  const base = ofTeam.length > 0 ? joint : shown.findLast(({ baseValue }) => baseValue === agreed[name]);
  return {
    quantity: own,
    target: null,
    points: [
      ...shown.map((one) => pointOf({ [name]: one.value }, one, one.atUs < sinceUs)),
      ...(base ? [pointOf({}, { ...base, after: base.before, margin: null }, false)] : []),
      ...ofTeam,
    ],
    agreed,
    coupled: undefined,
  };
}
