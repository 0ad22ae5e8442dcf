/**
 * The format of a lesson: one question that the learner answers by predicting, running and comparing.
 *
 * A `Lesson` is text and data, and is loaded by the page. Its `LessonMeasure` runs simulations, and is loaded by pool
 * workers. Neither imports the other.
 *
 * Invariants
 * - Every number shown is measured or follows from a formula: texts hold `{figure}`, never the value.
 * - Every text exists in English. A lesson has German for all of its texts or for none.
 */

import type { FaultRate, FigureValue, Measured } from "../../../analysis/experiments/order.ts";
import type { Run } from "../../../analysis/run/run.ts";
import type { Action, InputRecord } from "../../../engine/world/input.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";

/** `{wait}` stands for the figure `wait` with its unit. */
export type Text = { readonly en: string; readonly de?: string };

/** A run that can be opened: what a link holds. */
export interface LessonRun {
  readonly scenario: string;
  readonly seed: number;
  readonly parameters?: Parameters;
  readonly inputs?: readonly InputRecord[];
  readonly defects?: readonly string[];
  /** The time at which it opens paused, and the time at which playback stops. */
  readonly fromUs: number;
  readonly untilUs: number;
  /** Virtual seconds per second while it plays; slow enough to follow. */
  readonly speed: number;
  /** The page that shows it best. */
  readonly page: string;
  readonly selection?: string;
}

/** A figure that the lesson states. */
export interface Figure {
  readonly title: Text;
  /** Shown after the number; empty for a plain count. */
  readonly unit: string;
  /** The expected value at every reference seed: a range (at every point of a curve), or the exact answer. */
  readonly band: readonly [number, number] | { readonly is: string | readonly string[] };
  /** Stated as the mean over all reference seeds with its 95 % interval, instead of the value of one run. */
  readonly mean?: { readonly band: readonly [number, number] };
  /** Like `mean` but with the median, for figures with large outliers. */
  readonly median?: { readonly band: readonly [number, number] };
  /** The closed-form value, drawn beside the measured one, and the formula in words. */
  readonly theory?: { readonly value: number | readonly number[]; readonly text: Text };
}

interface GateBase {
  /** Id of the figure that is predicted. */
  readonly figure: string;
  readonly question: Text;
}

export interface Option {
  readonly id: string;
  /** The entity to click in the picture, if there is one and it differs from the id: `<n1.14>`. */
  readonly target?: string;
  readonly text: Text;
}

/** A numeric prediction. `tolerance` is the largest error that counts as correct, in the figure's unit. */
export interface NumberGate extends GateBase {
  readonly kind: "number";
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly tolerance: number;
}

/** A single-choice question. The figure is the id of the correct option. */
export interface ChoiceGate extends GateBase {
  readonly kind: "choice";
  readonly options: readonly Option[];
}

/** A multiple-choice question. The figure is the list of correct ids, in the order of the options. */
export interface PickGate extends GateBase {
  readonly kind: "pick";
  /** False where a click in the picture acts on an option instead of selecting it. */
  readonly isInPicture?: false;
  readonly options: readonly Option[];
}

/** Draw the curve: a height at each x. `tolerance`: the mean distance that still counts as right. */
export interface CurveGate extends GateBase {
  readonly kind: "curve";
  readonly x: { readonly title: Text; readonly values: readonly number[] };
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly tolerance: number;
}

export type Gate = NumberGate | ChoiceGate | PickGate | CurveGate;

/** The predictions by figure id. Skipped questions are absent. */
export type Guesses = Readonly<Record<string, FigureValue>>;

/** A wrong idea that some predictions come from, and a short run that shows why it cannot be true. */
export interface Misconception {
  readonly id: string;
  readonly isBehind: (guesses: Guesses) => boolean;
  readonly text: Text;
  readonly counterExample: LessonRun & {
    /** Tells the learner what to look at. */
    readonly look: Text;
  };
}

/** Opens runs for `measure`, with the scenario's data files; a run that an invariant stops is a failed lesson. */
export type OpenRun = (run: Pick<LessonRun, "scenario" | "parameters" | "inputs" | "defects">) => Run;

/** A search through the seeds of the lesson's run for one that breaks an invariant. */
export interface LessonSeedSearch {
  /** Id of the seeded bug. */
  readonly seededBug: string;
  /** Id of the checker that must fail. */
  readonly checker: string;
  readonly strikes: FaultRate;
  /** Maximum number of seeds, starting at the lesson's own. */
  readonly count: number;
}

/** The result of a seed search. */
export interface SeedSearchMetrics {
  /** Number of seeds tried, including the failing one. */
  readonly seeds: number;
  /** Null if no seed failed. */
  readonly found: {
    readonly inputs: number;
    /** Returns the run with as few inputs as still violate the invariant, stopped at the violation. */
    readonly shrink: () => Run;
  } | null;
}

/** Runs a seed search for `measure`, as the page does but in one thread. */
export type SearchSeeds = (search: LessonSeedSearch & Pick<LessonRun, "scenario">) => SeedSearchMetrics;

/** The simulation code of a lesson. */
export interface LessonMeasure {
  /** The id of its lesson. */
  readonly id: string;
  /** Returns a value for each of the lesson's `figures`. If `needed` is given, it may leave out the others. */
  readonly measure: (open: OpenRun, searchSeeds: SearchSeeds, needed?: readonly string[]) => Measured;
  /** By misconception id: whether the counter-example, at its end, shows what its text claims. Checked by tests. */
  readonly counterExamples: Readonly<Record<string, (run: Run) => boolean>>;
}

export interface Lesson {
  /** Also part of its address: `lesson=two-halves`. */
  readonly id: string;
  /** Lists are sorted by it. It is never shown. */
  readonly number: number;
  /** The section of the course that teaches the same. Such a lesson has no card in the chapter. */
  readonly repeats?: { readonly chapter: string; readonly section: string };
  readonly minutes: number;
  /** The lesson is offered first after one of these actions, and in every run of its scenario. */
  readonly after: readonly Action["kind"][];
  /** Names the subject in the field's terms. */
  readonly title: Text;
  readonly subtitle?: Text;
  /** English search terms and synonyms, the most defining first. */
  readonly keywords?: readonly string[];
  readonly question: Text;
  /** What one needs to know to make a prediction: two or three sentences. */
  readonly setting: Text;
  readonly run: LessonRun;
  /** The time and page to show during predictions, if the run's own would reveal an answer. */
  readonly predict?: Partial<Pick<LessonRun, "fromUs" | "page">>;
  /** A value that nodes change during the run, shown beside it. `figure` holds the millisecond at which each does. */
  readonly nodeValues?: {
    readonly title: Text;
    readonly nodes: readonly string[];
    readonly before: number;
    readonly after: number;
    readonly figure: string;
  };
  /** Captions shown during playback, each from its time on. */
  readonly captions: readonly { readonly atUs: number; readonly text: Text }[];
  readonly gates: readonly Gate[];
  readonly figures: Readonly<Record<string, Figure>>;
  /** Tests measure with all of these, and so does the page for figures that are means. The first is the run's seed. */
  readonly seeds: readonly number[];
  /** Seed searches that the learner can start with one button, in this order. */
  readonly hunts?: readonly { readonly text: Text; readonly hunt: LessonSeedSearch }[];
  /** One idea per paragraph. */
  readonly explanation: readonly Text[];
  readonly misconceptions: readonly Misconception[];
  /** What to try next, each a run to play with. `violates`: the invariant that the run is meant to break. */
  readonly variations: readonly {
    readonly text: Text;
    readonly run: LessonRun;
    readonly violates?: string;
  }[];
  /** Introduces the incident exercises, where the lesson prepares for them. */
  readonly incident?: Text;
  /** The same idea in a few lines of runnable Elixir, with a note on what to look for. */
  readonly elixir: { readonly code: string; readonly text: Text };
}
