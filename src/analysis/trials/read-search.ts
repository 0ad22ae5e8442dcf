/** The search on one variable, around a trial or a decision: now, or as it was when a past proposal was decided. */

import {
  type Evidence,
  readControl,
  readEvidence,
  readFeatureVariable,
  readProposableSettings,
  readProposals,
  readTeam,
  readTrialsOf,
  readTriedValues,
  readTuning,
  type TriedValues,
} from "#mabeam/platform/index.ts";
import { includesValues, type Trial, type Values, valuesOf } from "#mabeam/tuning/model/index.ts";
import { type Proposal, type Variable, type VariableSpec, variableOf } from "#mabeam/variables/index.ts";
import { variableNames } from "../narration/variable-wording.ts";
import type { Run } from "../run/run.ts";
import {
  comparedQuantity,
  readSoloTrials,
  rowsOfVotes,
  triedInComparisons,
  unpooled,
} from "./comparisons.ts";
import type { InPlay } from "./in-play.ts";
import { isSpoiled, readObservedTrials } from "./observed-trials.ts";
import type { Place, SearchData, SearchPoint, Standing } from "./search-data.ts";

type Focus = Pick<InPlay, "variable" | "trial" | "proposal">;

/** Older evidence would only hide the present one. */
const EARLIER_POINTS_MAX = 40;
const SOLO_ROWS_MAX = 10;

const STANDINGS: Readonly<Record<Proposal["state"], Standing>> = {
  open: "proposed",
  accepted: "accepted",
  active: "accepted",
  settled: "accepted",
  rolled_back: "rolled back",
  rejected: "rejected",
  expired: "undecided",
  withdrawn: "undecided",
  stale: "undecided",
};

function standingOf({ proposal, trial }: Focus): Standing {
  if (proposal === undefined) return trial?.verdict === null ? "on trial" : "tried";
  const standing = STANDINGS[proposal.state];
  return proposal.isForced && standing === "accepted" ? "forced" : standing;
}

/** A setting that nobody has proposed yet has no variable in the log. */
function variableNamed({ world: { nodes } }: Run, name: string): Variable | undefined {
  const known = variableOf(readTeam(nodes), name);
  const setting = known ? undefined : readProposableSettings(nodes).find((one) => one.name === name);
  return known ?? (setting && { ...setting, token: 0, isFrozen: false, history: [] });
}

/** A trial that was broken off and begun again says nothing. */
function trialsIn(run: Run, { proposal, trial }: Focus): readonly Trial[] {
  if (proposal === undefined)
    return readObservedTrials(run).filter((one) => one.number === trial?.number && !isSpoiled(one));
  const all = readTrialsOf(run.world.nodes, proposal.id);
  return all.filter((one, at) => one.purpose !== "vote" || all[at + 1]?.purpose !== "vote");
}

/**
 * Whether pages quote this one of a proposal's trials. A probation measures the same two values over other seconds, so the
 * figures that the agents voted on stand unless it has found harm.
 */
function isQuoted({ purpose, verdict }: Trial, all: readonly Trial[]): boolean {
  if (purpose !== "probation" || verdict === "suspect" || verdict === "harmful") return true;
  // Its two halves were measured under different conditions, so they compare nothing.
  if (verdict === "conditions_changed") return false;
  return all.every((one) => one.purpose === "probation" || one.pooled === null);
}

export function readSearch(run: Run, focus: Focus): SearchData | null {
  const { nodes, nowUs } = run.world;
  const { proposal } = focus;
  const variable = variableNamed(run, focus.variable);
  if (variable === undefined) return null;
  const { name } = variable.spec;
  const changes = proposal?.changes ?? focus.trial?.changes ?? [];
  const valuesIn = (field: "value" | "baseValue"): Values =>
    Object.fromEntries(changes.map((change) => [change.variable, change[field]]));
  const trials = trialsIn(run, focus);
  const untilUs = run.scoreboard.proposals.get(proposal?.id ?? "")?.decidedAtUs ?? nowUs;
  const solos = readSoloTrials(run, variable);
  const voted =
    proposal && trials.length === 0 ? rowsOfVotes(readProposals(nodes, 1, proposal.id)[0]?.votes ?? []) : [];
  const evidence: readonly Evidence[] =
    voted.length > 0
      ? [unpooled(comparedQuantity(variable), voted, "vote")]
      : trials.map((trial) => readEvidence(nodes, trial));
  const tried =
    readTriedValues(
      nodes,
      name,
      trials.filter((one) => isQuoted(one, trials)),
    ) ??
    triedInComparisons(run, {
      variable,
      solos,
      untilUs,
      agreed: { [name]: variable.value, ...valuesIn("baseValue") },
      team: evidence[0] && { values: valuesIn("value"), evidence: evidence[0] },
    });
  const controlled = readControl(nodes, name)?.value;
  const agreed = {
    [name]: variable.value,
    ...tried.agreed,
    ...(controlled != null && changes.length === 0 && { [name]: controlled }),
    ...valuesIn("baseValue"),
  };
  const second = changes.find((one) => one.variable !== name)?.variable ?? tried.coupled;
  const other = variableOf(readTeam(nodes), second ?? "");
  const specs: SearchData["specs"] =
    other && hasAxis(other.spec) && hasAxis(variable.spec) ? [variable.spec, other.spec] : [variable.spec];
  const placeOf = (values: Values): Place =>
    specs.map((spec) => values[spec.name] ?? agreed[spec.name] ?? spec.initial);
  const place = placeOf(valuesIn("value"));
  const latest = changes.length === 0 ? solos.filter(({ baseValue }) => baseValue === variable.value) : [];
  const value = latest.at(-1)?.value;
  const alone = [
    ...new Map(latest.filter((one) => one.value === value).map((one) => [one.name, one])).values(),
  ];
  return {
    specs,
    range: readFeatureVariable(nodes, name)?.range,
    titles: specs.map((spec) => variableNames(run.world.scenario).title(spec.name)),
    quantity: tried.quantity,
    isRelative: variable.spec.metric === undefined && tried.quantity.name === "validation loss",
    target: tried.target,
    ...datedIfOvertaken(run, name, trials.at(-1)),
    points: pointsOf(withoutSpoiled(run, tried, untilUs), specs, placeOf),
    base: { place: placeOf({}), isCurrent: agreed[name] === (controlled ?? variable.value) },
    candidate: changes.length === 0 ? null : { place, standing: standingOf(focus) },
    evidence:
      value === undefined
        ? evidence.map((one) => ({ ...one, place }))
        : [{ ...unpooled(tried.quantity, alone.slice(-SOLO_ROWS_MAX), "search"), place: [value] }],
  };
}

/** Leaves out each value whose newest trial up to `untilUs` a fault has spoiled, because its figure may be the fault's. */
function withoutSpoiled(run: Run, tried: TriedValues, untilUs: number): TriedValues {
  const trials = readObservedTrials(run).filter(
    (one) => one.source === "live" && one.verdict !== null && (one.startedUs ?? 0) <= untilUs,
  );
  const isKept = ({ values }: TriedValues["points"][number]): boolean => {
    const trial = trials.findLast(({ changes }) => includesValues(values, valuesOf(changes)));
    return trial === undefined || !isSpoiled(trial) || includesValues(tried.agreed, values);
  };
  return { ...tried, points: tried.points.filter(isKept) };
}

function datedIfOvertaken(
  { world }: Run,
  name: string,
  shown: Trial | undefined,
): Pick<SearchData, "asOfUs"> {
  const asOfUs = shown?.endedUs ?? Number.POSITIVE_INFINITY;
  const isLater = ({ startedUs, changes }: Trial): boolean =>
    (startedUs ?? 0) > asOfUs && changes.some(({ variable }) => variable === name);
  return readTuning(world.nodes).trials.some(isLater) ? { asOfUs } : {};
}

function hasAxis({ type }: VariableSpec): boolean {
  return type !== "string" && type !== "structured";
}

/** One present and one earlier point at most for each place. A point that was measured under other values of the remaining variables counts as earlier. */
function pointsOf(
  { points, agreed }: TriedValues,
  specs: SearchData["specs"],
  placeOf: (values: Values) => Place,
): readonly SearchPoint[] {
  const [present, earlier, elsewhere] = [0, 1, 2].map(() => new Map<string, SearchPoint>()) as [
    Points,
    Points,
    Points,
  ];
  for (const { values, ...point } of points) {
    const isElsewhere = Object.keys(values).some(
      (name) => name in agreed && values[name] !== agreed[name] && specs.every((spec) => spec.name !== name),
    );
    const place = placeOf(values);
    const group = isElsewhere ? elsewhere : point.isEarlier ? earlier : present;
    group.set(JSON.stringify(place), { ...point, place, isEarlier: group !== present });
  }
  const others = [...elsewhere].flatMap(([key, point]) =>
    present.has(key) || earlier.has(key) ? [] : point,
  );
  return [...[...others, ...earlier.values()].slice(-EARLIER_POINTS_MAX), ...present.values()];
}

type Points = Map<string, SearchPoint>;
