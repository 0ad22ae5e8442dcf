// Days on which the best batch size moves: the one that the Tuning page plays, and others that are drawn from a seed.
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

/** @type {Day} */
export const GIVEN_DAY = {
  title: "two peaks and slow machines",
  scenario: DAY.scenario,
  lines: [],
  endsS: [DAY.seconds],
};
