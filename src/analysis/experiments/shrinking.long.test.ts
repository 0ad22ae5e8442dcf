import { describe, expect, it } from "vitest";
import { findSeededBug } from "#catalog/seeded-bugs.ts";
import { runThatFinds } from "#testing/testkit/sim/bug-seeds.ts";
import { inCatalog, runTrial } from "#testing/testkit/sim/in-catalog.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { searchSeed } from "./seed-search.ts";
import { settleShrink, shrinkCandidates, shrinkHorizonUs, startShrink } from "./shrink-steps.ts";

describe("shrinking", () => {
  it.each([
    "supervisor_orphans_child",
    "supervisor_forgets_sibling",
    "raft_small_quorum",
    "raft_no_consistency_check",
  ])(
    "a run with %s needs at most ten inputs, or that of one of the next seeds that find it",
    { timeout: 600_000 },
    (id) => {
      let seed: number | undefined;
      let inputs = Number.POSITIVE_INFINITY;
      for (let story = 0; story < 4 && inputs > 10; story++) {
        seed = runThatFinds(id, seed === undefined ? undefined : seed + 1).options.seed;
        inputs = inputsNeeded(id, seed);
      }
      expect(inputs).toBeLessThanOrEqual(10);
    },
  );
});

/** Searches this seed, shrinks what is found, and sees it break again as it was told. */
function inputsNeeded(id: string, seed: number): number {
  const seededBug = findSeededBug(id);
  if (!seededBug.ok) throw new Error(seededBug.error);
  const { scenario, checker } = seededBug.value;
  const { resources } = optionsFor(scenario, seed);
  const run = { scenario, seed, parameters: {}, defects: [id] };
  const hunted = inCatalog(searchSeed)({ kind: "seed", ...run }, resources);
  if (!hunted.ok || hunted.value.violation === null) throw new Error("not found");
  const { parameters, inputs, violation, before } = hunted.value;
  expect(violation.checker).toBe(checker);
  expect(before?.atUs).toBe(violation.atUs - 1);
  let state = startShrink(inputs, violation);
  while (!state.isDone) {
    const candidates = shrinkCandidates(state, 2);
    const untilUs = shrinkHorizonUs(state);
    const tried = candidates.map((list) => runTrial({ ...run, parameters, inputs: list, untilUs }).violation);
    state = settleShrink(state, candidates, tried);
  }
  const again = runTrial({ ...run, parameters, inputs: state.inputs, untilUs: shrinkHorizonUs(state) });
  expect(again.violation).toEqual(state.violation);
  return state.inputs.length;
}
