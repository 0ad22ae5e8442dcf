// Days on which the best batch size moves: the one that the Tuning page plays, drawn ones and written ones.
import { DAY } from "#analysis/variants/day.ts";
import { createPrng } from "#beam/base/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";

/**
 * @typedef {object} Day
 * @property {string} title
 * @property {string} [scenario] one that brings its own plan; the landing run by default
 * @property {readonly string[]} lines its plan
 * @property {readonly number[]} endsS when each period ends
 */

const NODES = ["n1", "n2", "n3", "n4", "n5"];
const QUIET_S = 6;
const RAMP = { steps: 4, stepS: 2 };

/** @type {(atS: number, perSecond: number) => string} */
export const traffic = (atS, perSecond) => `at ${atS} s: generate ${perSecond} inference requests per second`;

/** @typedef {(min: number, max: number, step?: number) => number} Draw */
/** @typedef {{ title: string, lines: readonly string[], seconds: number }} Period */

/** @type {readonly ((atS: number, draw: Draw) => Period)[]} */
const PERIODS = [
  (atS, draw) => {
    const [perSecond, seconds] = [draw(600, 1_200, 100), draw(12, 24)];
    return { title: `peak of ${perSecond}`, lines: [traffic(atS, perSecond)], seconds };
  },
  (atS, draw) => {
    const [perSecond, seconds] = [draw(600, 1_200, 100), draw(14, 24)];
    const lines = Array.from({ length: RAMP.steps }, (_, step) =>
      traffic(atS + step * RAMP.stepS, (perSecond * (step + 1)) / RAMP.steps),
    );
    return { title: `ramp to ${perSecond}`, lines, seconds };
  },
  (atS, draw) => {
    const [perSecond, seconds] = [draw(100, 250, 25), draw(20, 40)];
    const lines = [
      traffic(atS, perSecond),
      ...NODES.map((node) => `at ${atS} s: slow ${node} by 2 for ${seconds} s`),
    ];
    return { title: `slow machines at ${perSecond}`, lines, seconds };
  },
  (atS, draw) => {
    const [perSecond, seconds, node] = [draw(100, 500, 50), draw(6, 12), NODES[draw(0, NODES.length - 1)]];
    const lines = [traffic(atS, perSecond), `at ${atS + 2} s: crash ${node} for ${seconds - 2} s`];
    return { title: `crash at ${perSecond}`, lines, seconds };
  },
];

/**
 * A quiet start, and then a sudden peak, a ramp, machines at half speed and a crash, in any order.
 *
 * @param {number} seed
 * @returns {Day}
 */
export function drawDay(seed) {
  const prng = createPrng("day", seed);
  /** @type {Draw} */
  const draw = (min, max, step = 1) => min + step * prng.nextBelow((max - min) / step + 1);
  const endsS = [QUIET_S];
  const periods = Array.from(shuffledIndices(PERIODS.length, prng)).flatMap((kind) => {
    const atS = endsS.at(-1) ?? 0;
    const period = PERIODS[kind]?.(atS, draw);
    endsS.push(atS + (period?.seconds ?? 0));
    return period ?? [];
  });
  return {
    title: periods.map(({ title }) => title).join(", "),
    lines: periods.flatMap(({ lines }) => lines),
    endsS,
  };
}

/** @type {(atS: number, seconds: number, factor: number, nodes?: readonly string[]) => string[]} */
const slow = (atS, seconds, factor, nodes = NODES) =>
  nodes.map((node) => `at ${atS} s: slow ${node} by ${factor} for ${seconds} s`);

/** @type {(atS: number, seconds: number, perSecond: number) => string[]} */
const peak = (atS, seconds, perSecond) => [traffic(atS, perSecond), traffic(atS + seconds, 100)];

/** @type {(atS: number) => string[]} */
const tooth = (atS) => [250, 400, 550, 700, 850, 100].map((rate, step) => traffic(atS + 3 * step, rate));

/**
 * Kinds of days that `drawDay` does not draw.
 *
 * @type {readonly Day[]}
 */
export const WRITTEN_DAYS = [
  {
    title: "two slow nodes, a peak, then all at a third of their speed",
    lines: [traffic(6, 250), ...slow(6, 18, 3, ["n2", "n4"]), ...peak(24, 14, 900), ...slow(42, 22, 3)],
    endsS: [6, 24, 38, 64],
  },
  {
    title: "machines slow down during a peak, and stay slow after it",
    lines: [...peak(8, 28, 650), ...slow(18, 18, 1.5), ...slow(38, 22, 2.5)],
    endsS: [8, 18, 36, 60],
  },
  {
    title: "five spikes of 3 s, then slow machines",
    lines: [
      ...[8, 16, 24, 32, 40].flatMap((atS) => peak(atS, 3, 1_000)),
      traffic(46, 175),
      ...slow(46, 18, 2),
    ],
    endsS: [8, 46, 64],
  },
  {
    title: "a sawtooth, with slow machines between its teeth",
    lines: [...tooth(6), ...slow(22, 16, 2.5), ...tooth(39), ...tooth(57)],
    endsS: [6, 21, 39, 75],
  },
  {
    title: "the leader crashes as a surge begins, and a partition in the next",
    lines: [
      "at 5 s: hand leadership over to n2",
      ...peak(10, 14, 800),
      "at 10300 ms: crash n2 for 8 s",
      ...slow(26, 16, 2),
      ...peak(44, 16, 800),
      "at 44500 ms: cut off n4, n5 for 6 s",
    ],
    endsS: [10, 24, 44, 60],
  },
  {
    title: "machines slow down step by step, then a peak that falls in steps",
    lines: [
      traffic(6, 150),
      ...[1.5, 2, 3, 4].flatMap((factor, step) => slow(6 + 8 * step, 7, factor)),
      ...[1_100, 800, 500, 200].map((rate, step) => traffic(38 + 7 * step, rate)),
    ],
    endsS: [6, 38, 66],
  },
];

/** @type {Day} */
export const GIVEN_DAY = {
  title: "two peaks and slow machines",
  scenario: DAY.scenario,
  lines: [],
  endsS: [DAY.seconds],
};
