// Sudden changes of the landing page's traffic, and how many requests may be late or fail in them.
import { traffic } from "./days.mjs";

/**
 * @typedef {object} SurgePlan
 * @property {string} id
 * @property {readonly string[]} lines
 * @property {readonly string[]} set parameters that differ from the preset
 * @property {number} [batchSize] the initial one, if it is not the preset's
 * @property {readonly { untilS: number, declared: number, learnt: number }[]} periods each begins where the one before it
 *   ends, and has a limit for each form of the pre-approved range
 * @property {boolean} [isOverUntuned] whether the limits come on top of the count with tuning=off
 */

/** Steady traffic, and training that is cheap to simulate. */
export const LIGHT = [
  "trafficPattern=steady",
  "examplesPerTask=16",
  "networkVariables=off",
  "drawnDigits=off",
  "initialHiddenUnits=16",
  "learningRate=0.05",
  "trialEveryTasks=1000",
  "taskEveryMs=1000",
];

/**
 * The limits that are not round are the worst of ten seeds in release 0.8.0.
 *
 * @type {readonly SurgePlan[]}
 */
export const SURGE_PLANS = [
  {
    id: "two-surges",
    lines: [traffic(10, 1_000), traffic(30, 100), traffic(55, 1_000)],
    set: LIGHT,
    periods: [
      { untilS: 55, declared: 500, learnt: 2_379 },
      { untilS: 70, declared: 500, learnt: 500 },
    ],
  },
  {
    id: "spikes",
    lines: [20, 44, 68].flatMap((atS) => [traffic(atS, 600), traffic(atS + 8, 100)]),
    set: LIGHT,
    batchSize: 8,
    periods: [{ untilS: 80, declared: 1_858, learnt: 1_858 }],
  },
  {
    id: "ramp",
    lines: Array.from({ length: 15 }, (_, step) => traffic(10 + 2 * step, 150 + 50 * step)),
    set: LIGHT,
    periods: [{ untilS: 48, declared: 500, learnt: 1_787 }],
  },
  {
    id: "mild-surge",
    lines: [traffic(20, 300), "at 27 s: crash n2 for 5 s"],
    set: [],
    periods: [{ untilS: 60, declared: 300, learnt: 300 }],
    isOverUntuned: true,
  },
];
