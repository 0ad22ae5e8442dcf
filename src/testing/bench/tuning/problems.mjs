// Users' variables with known optima, and one run of the platform on them.
import { Run } from "#analysis/run/run.ts";
import { openScenario, settingsOf } from "#api/options.ts";
import { definePlatform } from "#api/platform.ts";
import { readVariableValues } from "#mabeam/platform/index.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { defineFeature } from "../../../index.ts";

/** @typedef {import("#mabeam/variable-definition/index.ts").TuningContext} TuningContext */
/** @typedef {Readonly<Record<string, any>>} Point */

/**
 * @typedef {object} Problem
 * @property {readonly object[]} variables definitions without their measure
 * @property {(point: Point, context: TuningContext) => number} measure
 * @property {(point: Point) => number} regret the true distance from the best at the end of a run, as a share
 */

/** @param {() => number} random */
const gauss = (random) => Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());

/** Noise that differs by value, as that of a real benchmark does. @type {(x: number, random: () => number) => number} */
function ownNoise(x, random) {
  for (let skip = 2 * (Math.floor(x * 1e6) % 97); skip > 0; skip--) random();
  return gauss(random);
}

/** @type {(name: string, initial: number) => object} */
const unit = (name, initial) => ({ name, type: "float", min: 0, max: 1, initial });
/** @type {(name: string, max: number, initial: number) => object} */
const whole = (name, max, initial) => ({ name, type: "integer", min: 1, max, initial });

/** @param {Point} point */
const throughput = ({ workers, connections }) =>
  Math.min(workers, connections, 40) - 0.1 * (workers + connections);

/** @satisfies {Record<string, Problem>} */
const PROBLEMS = {
  noisy: {
    variables: [unit("x", 0.05)],
    measure: ({ x }, { random }) => 1 + 2 * (x - 0.7) ** 2 + 0.1 * ownNoise(x, random),
    regret: ({ x }) => 2 * (x - 0.7) ** 2,
  },
  "small-gain": {
    variables: [{ name: "codec", type: "choice", choices: ["old", "new"], initial: "old" }],
    measure({ codec }, { random }) {
      const [a, b] = [gauss(random), gauss(random)];
      return codec === "old" ? 100 + 20 * a : 90 + 20 * b;
    },
    regret: ({ codec }) => (codec === "old" ? 10 / 90 : 0),
  },
  coupled: {
    variables: ["workers", "connections"].map((name) => ({ ...whole(name, 64, 4), direction: "maximize" })),
    measure: throughput,
    regret: (point) => 1 - throughput(point) / 32,
  },
};

const STEP_US = 250_000;

/**
 * @param {{ problem: keyof typeof PROBLEMS, seed: number, seconds: number, parameters: Point, stopsAtBest?: boolean }} input
 */
export async function solve({ problem, seed, seconds, parameters, stopsAtBest = false }) {
  await loadSimd();
  /** @type {Problem} */
  const { variables, measure, regret } = PROBLEMS[problem];
  const names = variables.map((one) => /** @type {Point} */ (one)["name"]);
  let calls = 0;
  /** @type {(value: unknown, context: TuningContext) => number} */
  const counted = (_value, context) => {
    calls++;
    return measure(Object.fromEntries(names.map((name) => [name, context.variables[name]])), context);
  };
  const feature = defineFeature({
    id: "problem",
    variables: /** @type {any} */ (variables.map((one) => ({ ...one, measure: counted }))),
  });
  const options = { seed, until: seconds, parameters };
  const run = new Run({
    ...settingsOf(await openScenario(definePlatform({ features: [feature] }), parameters), options),
    isLean: true,
  });
  const pointNow = () =>
    Object.fromEntries(readVariableValues(run.world.nodes).map(({ name, value }) => [name, value]));
  let lastRegret = Number.NaN;
  for (
    let atUs = 2_000_000;
    atUs <= seconds * 1_000_000 && !(stopsAtBest && lastRegret === 0);
    atUs += STEP_US
  ) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    lastRegret = regret(pointNow());
  }
  return {
    calls,
    regret: lastRegret,
    endedS: run.world.nowUs / 1_000_000,
    violation: run.checks.firstViolation?.checker,
  };
}

/** @param {number} share */
export function percent(share) {
  return String(Number((100 * share).toPrecision(2)));
}
