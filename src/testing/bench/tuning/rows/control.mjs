// The tuned model against its control, which keeps the initial hyperparameters: in a federation, and after a drift of the data.
import { openPlan, planOf } from "#cli/run-plan.ts";
import { readAccuracy, readProposals } from "#mabeam/platform/index.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { printTable } from "../../../commands/measuring/table.ts";
import { act } from "../landing-run.mjs";

const TRAINING_S = 30;
/** By then the agents have tuned for the original handwriting. */
const DRIFT_AT_S = 15;
/** A single validation differs from the next by about half a point. */
const AVERAGED_S = 5;
/** Two equally good models differ by chance. This is 3 of the 600 validation rows, and less than one standard error. */
const TIE_POINTS = 0.5;

/** @typedef {{ scenario: string, options: Record<string, string>, isPreset: boolean, hasDrift?: boolean }} Case */

/** @type {Record<string, Case>} */
const CASES = {
  "platform --with federated": {
    scenario: "platform",
    options: { with: "federated" },
    isPreset: false,
  },
  "platform --preset --with federated": {
    scenario: "platform",
    options: { with: "federated" },
    isPreset: true,
  },
  "federated --preset": { scenario: "federated", options: {}, isPreset: true },
  "platform --preset, drift": { scenario: "platform", options: {}, isPreset: true, hasDrift: true },
};

/** @param {Case & { seed: number }} input */
export async function compareWithControl({ scenario, options, isPreset, hasDrift, seed }) {
  await loadSimd();
  const values = new Map(Object.entries({ ...options, seed: String(seed) }));
  const plan = await planOf({ positional: [scenario], values, flags: new Set(isPreset ? ["preset"] : []) });
  if (!plan.ok) throw new Error(plan.error);
  const run = await openPlan(plan.value, { isLean: true });
  const seconds = TRAINING_S + (hasDrift ? DRIFT_AT_S : 0);
  const readings = Array.from({ length: seconds }, (_, second) => {
    if (hasDrift && second === DRIFT_AT_S) act(run, ["change the handwriting"]);
    run.advance((second + 1) * 1_000_000, Number.POSITIVE_INFINITY);
    return readAccuracy(run.world.nodes);
  }).slice(-AVERAGED_S);
  /** @param {"accuracy" | "baseline"} model */
  const percentOf = (model) =>
    readings.reduce((sum, one) => sum + (100 * (one[model]?.mean ?? 0)) / AVERAGED_S, 0);
  const changes = readProposals(run.world.nodes)
    .filter(({ state }) => state === "settled")
    .flatMap((proposal) => proposal.changes.map(({ variable, value }) => `${variable}=${value}`));
  return {
    tuned: percentOf("accuracy"),
    untuned: percentOf("baseline"),
    changes: changes.reverse().join(", "),
    violation: run.checks.firstViolation?.checker,
  };
}

/** @type {import("./index.mjs").Row} */
export const control = {
  id: "control",
  title: "with federated, and after a change of handwriting",
  goal: `after ${TRAINING_S} s, accuracy over the last ${AVERAGED_S} s is no worse than the control's; within ${TIE_POINTS} points is a tie.`,
  jobs: [compareWithControl],
  async measure({ seeds, run }) {
    const results = await Promise.all(
      Object.entries(CASES).flatMap(([name, given]) =>
        seeds.map(async (seed) => ({
          name,
          seed,
          ...(await run(compareWithControl, { ...given, seed })),
        })),
      ),
    );
    printTable(
      results.map(({ name, seed, tuned, untuned, changes, violation }) => ({
        run: name,
        seed,
        "tuned, %": tuned.toFixed(2),
        "control, %": untuned.toFixed(2),
        "accepted changes": changes || "none",
        invariants: violation ?? "hold",
      })),
    );
    console.log();
    for (const name of Object.keys(CASES)) {
      const gains = results.filter((one) => one.name === name).map(({ tuned, untuned }) => tuned - untuned);
      const mean = gains.reduce((sum, gain) => sum + gain, 0) / gains.length;
      console.log(
        `${name}: mean gain ${mean.toFixed(2)} points, below the control on ${gains.filter((gain) => gain < 0).length} of ${gains.length}`,
      );
    }
    return seeds.map((seed) =>
      results.every(
        (one) => one.seed !== seed || (one.tuned >= one.untuned - TIE_POINTS && one.violation === undefined),
      ),
    );
  },
};
