/** Reads a variable's path through a run: its versions, the controller's moves and ranges, and the values that were tried. */

import { isYourProposal } from "#analysis/run/proposers.ts";
import type { Run } from "#analysis/run/run.ts";
import { readSoloTrials } from "#analysis/trials/comparisons.ts";
import { readObservedTrials } from "#analysis/trials/observed-trials.ts";
import { SECOND_US } from "#beam/base/index.ts";
import {
  readMoves,
  readRangeVersions,
  readTeam,
  readTuning,
  type TelemetrySample,
} from "#mabeam/platform/index.ts";
import { isProbation, TRIALS_KEPT, type Trial } from "#mabeam/tuning/model/index.ts";
import { findProposal, type Variable, variableOf } from "#mabeam/variables/index.ts";
import type {
  ControllerMove,
  LiveTrials,
  RangeSpan,
  Variable as ShownVariable,
  Step,
  TrialMark,
  TuningData,
} from "./assigns.ts";

/** Moves that are further apart are separate steps. */
const SERIES_GAP_S = 5;

interface TimedTrial extends TrialMark, Pick<Trial, "epoch" | "proposal"> {}

/** Probations and holdbacks watch a value that was chosen already, so they are left out. */
function readTeamTrials(run: Run, name: string): readonly TimedTrial[] {
  return readObservedTrials(run).flatMap((trial) => {
    const { changes, epoch, proposal, startedUs, endedUs } = trial;
    const change = changes.find(({ variable }) => variable === name);
    if (change === undefined || startedUs === null || isProbation(trial)) return [];
    return {
      atS: startedUs / SECOND_US,
      value: change.value,
      toS: endedUs && endedUs / SECOND_US,
      epoch,
      proposal,
    };
  });
}

/** It covers all variables, because a run's losses are not counted by variable. */
export function readLiveTrials(run: Run): LiveTrials {
  const { trials, trialCount } = readTuning(run.world.nodes);
  const spans = readObservedTrials(run)
    .filter((trial) => trial.source === "live" && !isProbation(trial))
    .flatMap(({ startedUs, endedUs }) =>
      startedUs === null ? [] : { fromS: startedUs / SECOND_US, toS: endedUs && endedUs / SECOND_US },
    );
  // A trial that is cancelled before its start leaves no record, so a gap in the numbers does not mean that the log is full.
  const keptUs = trialCount > TRIALS_KEPT ? (trials[0]?.startedUs ?? run.world.nowUs) : 0;
  return { sinceS: Math.max(keptUs, run.samples[0]?.atUs ?? 0) / SECOND_US, spans };
}

function findCause(run: Run, { proposal: id, rollback }: Variable["history"][number]): Step["cause"] {
  if (rollback !== null) return rollback.reason === "warning" ? "undo" : "rollback";
  if (id === null) return "start";
  const proposal = findProposal(readTeam(run.world.nodes), id);
  if (proposal?.isForced) return "forced";
  if (proposal?.isInForce) return "adopted";
  if (proposal?.proposer === "person") return isYourProposal(run, id) ? "user" : "script";
  return "agents";
}

function findActivationS({ scoreboard }: Run, name: string, version: number): number | undefined {
  const activation = scoreboard.activations.find((one) => one.variable === name && one.version === version);
  return activation && activation.atUs / SECOND_US;
}

function startAt(value: Step["value"], version = 1): Step {
  return { id: `${version}`, atS: 0, value, cause: "start", triedCount: 0, proposal: null, moves: [] };
}

function readVersions(run: Run, { spec, history }: Variable, trials: readonly TimedTrial[]): readonly Step[] {
  const oldest = run.scoreboard.activations.find((one) => one.variable === spec.name)?.version ?? 0;
  const steps: Step[] = [];
  for (const record of history) {
    const { version, value, proposal } = record;
    const atS = findActivationS(run, spec.name, version);
    // A version without a time is older than the scoreboard's memory, or so new that its event is still to come.
    if (atS === undefined && steps.length > 0 && version > oldest) continue;
    if (atS === undefined || version === 1) {
      steps[0] = startAt(value, version);
      continue;
    }
    const sinceS = steps.at(-1)?.atS ?? 0;
    const epoch = trials.findLast((one) => one.proposal === proposal)?.epoch;
    const rivals = trials.filter((one) => one.epoch === epoch && one.atS >= sinceS && one.atS <= atS);
    const triedCount = new Set(rivals.map((one) => one.value)).size;
    steps.push({
      id: `${version}`,
      atS,
      value,
      proposal,
      triedCount,
      cause: findCause(run, record),
      moves: [],
    });
  }
  return steps;
}

function readRanges(run: Run, name: string, versions: readonly Step[]): readonly RangeSpan[] {
  const timed = readRangeVersions(run.world.nodes, name).flatMap((one) => {
    const fromS = findActivationS(run, one.boundName, one.version);
    return fromS === undefined ? [] : { ...one, fromS };
  });
  return timed.flatMap(({ range, fromS, proposal }, at) => {
    if (range?.variable !== name) return [];
    const { sign, bound } = range;
    const toS = timed[at + 1]?.fromS ?? null;
    const known = versions.filter(({ atS }) => atS <= (toS ?? Infinity));
    const start = sign * Math.min(...known.map(({ value }) => sign * Number(value)));
    return { sign, bound, start, fromS, toS, proposal };
  });
}

/** The controller's value can also end without a move or a version. No log has that, so it is read from the samples. */
function readControllerMoves(run: Run, name: string, versions: readonly Step[]): readonly ControllerMove[] {
  const moves = readMoves(run.world.nodes)
    .filter(({ variable, from, value }) => variable === name && from !== value)
    .map(({ atUs, from, value, cause }) => ({ atS: atUs / SECOND_US, from, value, cause }));
  return moves.flatMap((move, at): readonly ControllerMove[] => {
    const agreed = Number(versions.findLast(({ atS }) => atS <= move.atS)?.value);
    const nextVersion = versions.find(({ atS }) => atS > move.atS);
    const untilS = Math.min(moves[at + 1]?.atS ?? Infinity, nextVersion?.atS ?? Infinity);
    const release = run.samples.find(
      ({ atUs, telemetry }) =>
        atUs / SECOND_US > move.atS &&
        atUs / SECOND_US < untilS &&
        (telemetry as TelemetrySample).values[name] === agreed,
    );
    return release === undefined || agreed === move.value
      ? [move]
      : [move, { atS: release.atUs / SECOND_US, from: move.value, value: agreed, cause: "released" }];
  });
}

function continuesSeries(last: ControllerMove | undefined, move: ControllerMove): boolean {
  if (last === undefined || last.cause === "released" || move.cause === "released") return false;
  return move.atS - last.atS < SERIES_GAP_S && move.value > move.from === last.value > last.from;
}

function joinSteps(
  versions: readonly Step[],
  moves: readonly ControllerMove[],
  ranges: readonly RangeSpan[],
): readonly Step[] {
  const path: Step[] = [];
  for (const one of [...versions, ...moves].toSorted((a, b) => a.atS - b.atS)) {
    const last = path.at(-1);
    if ("id" in one) {
      const isPinned = one.cause === "forced" && last?.cause === "controller" && last.value === one.value;
      path.push(isPinned ? { ...one, cause: "pinned" } : one);
      continue;
    }
    const earlier = continuesSeries(last?.moves.at(-1), one) ? path.pop() : undefined;
    path.push({
      id: earlier?.id ?? `move-${Math.round(1_000 * one.atS)}`,
      atS: one.atS,
      value: one.value,
      cause: "controller",
      triedCount: 0,
      proposal: ranges.findLast(({ fromS }) => fromS <= one.atS)?.proposal ?? null,
      moves: [...(earlier?.moves ?? []), one],
    });
  }
  return path;
}

export function readPath(
  run: Run,
  { name, value: present }: ShownVariable,
): Pick<TuningData, "path" | "approved" | "trials"> {
  const variable = variableOf(readTeam(run.world.nodes), name);
  // A setting that nobody has proposed yet has no variable in the log.
  if (variable === undefined) return { path: [startAt(present)], approved: [], trials: [] };
  const trials = readTeamTrials(run, name);
  const versions = readVersions(run, variable, trials);
  const approved = readRanges(run, name, versions);
  const solos = readSoloTrials(run, variable).map(({ atUs, value }) => ({
    atS: atUs / SECOND_US,
    value,
    toS: atUs / SECOND_US,
  }));
  return {
    path: joinSteps(versions, readControllerMoves(run, name, versions), approved),
    approved,
    trials: [...solos, ...trials.map(({ atS, value, toS }) => ({ atS, value, toS }))],
  };
}
