/** The candidates that agents ask for follow from the earlier trials. */

import { listRequestSlos } from "../../measure/index.ts";
import { isFree } from "../../memory/index.ts";
import {
  agreedValues,
  includesValues,
  isSameChange,
  type LiveStudy,
  studyOf,
  type Trial,
  type TrialChange,
  TUNING,
  type Values,
  valuesOf,
  winnersOf,
} from "../../model/index.ts";
import { bracketOf, isNumeric, lineBetween, positionOf } from "../../search/index.ts";
import { changeText } from "../node/narrate.ts";
import { areClocksClose, openedIn, SKEW_MAX_US, type Step, stepChecker } from "./observers.ts";

/** The search gives a candidate three trials. An agent that lags behind the log may ask for one more. */
const TRIES_MAX = 4;
/** A variable may be left out of the search after so many trials of its own under earlier conditions. */
const RESTING_TRIALS = 4;
/** Within this share of the end of its range, a step may be too small to be worth a trial. */
const ROOM_MIN = 0.05;
const LOSSES: readonly Trial["verdict"][] = ["worse", "harmful", "no_gain", "not_sure"];

/** Wide trials answer to a miss. */
function seeksGain({ isWide }: Trial): boolean {
  return isWide === undefined;
}

function isRepeatOf(tried: Trial, one: Trial): boolean {
  return (
    seeksGain(one) &&
    one.interest === tried.interest &&
    isSameChange(one.changes, tried.changes) &&
    includesValues(one.basis, tried.basis)
  );
}

/** The last of these trials, if it is the first to win from its values, has moved several variables, and is agreed or about to be. */
function jointWinner(earlier: readonly Trial[], step: Step): Trial | undefined {
  const [won, { before }] = [earlier.at(-1), step];
  if (won?.verdict !== "better" || won.changes.length < 2 || !seeksGain(won)) return undefined;
  const first = earlier.find(
    ({ verdict, basis }) => verdict === "better" && includesValues(basis, won.basis),
  );
  const values = valuesOf(won.changes);
  const isWaiting =
    winnersOf(before, before[TUNING].nowUs + SKEW_MAX_US).includes(won) && areClocksClose(step);
  return first === won && (isWaiting || includesValues(agreedValues(before, Object.keys(values)), values))
    ? won
    : undefined;
}

/** Whether the search has only its objective to follow: no interests, no target, no small steps, and no harm to avoid. */
function isUnhindered({ id, target, load }: LiveStudy, { before, loop }: Step): boolean {
  const { memory } = studyOf(before[TUNING], id);
  return (
    target === null &&
    memory !== undefined &&
    (load === null || listRequestSlos(loop).length === 0) &&
    [loop.interests, before[TUNING].harms, memory.failures, memory.misses.slos].every(
      ({ length }) => length === 0,
    )
  );
}

/** Whether each of the winner's variables can take a further step, and nothing has been tried that way. */
function hasRoomAhead(won: Trial, earlier: readonly Trial[], study: LiveStudy, { before }: Step): boolean {
  const { memory, observations } = studyOf(before[TUNING], study.id);
  const pointOf = ({ changes }: Trial): Values => ({ ...memory?.values, ...valuesOf(changes) });
  const centre = pointOf(won);
  const singles = before[TUNING].trials.flatMap(({ epoch, changes }) =>
    epoch !== won.epoch && changes.length === 1 ? changes : [],
  );
  const movable = study.variables
    .filter((one) => isFree(before, one) && one.candidates === undefined && one.validate === undefined)
    .flatMap(({ spec }) => (isNumeric(spec) ? [spec] : []))
    .filter((spec) => Math.abs(positionOf(spec, Number(centre[spec.name])) - 0.5) < 0.5 - ROOM_MIN)
    .filter(({ name }) => singles.filter(({ variable }) => variable === name).length < RESTING_TRIALS);
  const line = lineBetween(movable, { ...centre, ...valuesOf(won.changes, "baseValue") }, centre);
  const known = [...observations.map(({ values }) => values), ...earlier.map(pointOf)];
  const probes = known.map((values) => ({ values, gain: null, kind: "wall" as const }));
  return line !== undefined && bracketOf(line, centre, probes).ahead.length === 0;
}

function goesBeyond({ changes }: Trial, { variable, baseValue, value }: TrialChange): boolean {
  return (Number(valuesOf(changes)[variable]) - Number(value)) * (Number(value) - Number(baseValue)) > 0;
}

export const searchLearns = stepChecker<Trial>(
  {
    id: "tuning_search_learns",
    title:
      "Under the same conditions, the search gives up a candidate that never wins, and continues a joint step that has won.",
  },
  {
    subjects: (step) => openedIn(step).filter(seeksGain),
    problemWith(tried, step) {
      const earlier = step.before[TUNING].trials.filter(
        ({ study, epoch, purpose }) => study === tried.study && epoch === tried.epoch && purpose === "search",
      );
      const losses = earlier.filter((one) => LOSSES.includes(one.verdict) && isRepeatOf(tried, one)).length;
      if (losses >= TRIES_MAX)
        return `${tried.by} tries ${changeText(tried)} again, after ${losses} trials without a win`;
      const study = step.loop.studies.find(({ id }) => id === tried.study);
      const won = study && isUnhindered(study, step) ? jointWinner(earlier, step) : undefined;
      if (study === undefined || won === undefined || won.changes.every((one) => goesBeyond(tried, one)))
        return undefined;
      // A request that was planned before the win names an earlier candidate.
      const isLate = earlier.some(({ changes }) => isSameChange(changes, tried.changes));
      return !isLate && hasRoomAhead(won, earlier, study, step)
        ? `${tried.by} tries ${changeText(tried)}, and does not continue the winning step to ${changeText(won)}`
        : undefined;
    },
  },
);
