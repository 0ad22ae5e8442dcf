// @module-tag slow
// The cards and the picture's legend away from the preset's path: after a second cause, and on a user's table.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { manifest } from "../manifest.ts";
import { createAgentsExtension } from "../view/agents-extension.ts";
import { answersText, cardsOf } from "./story.ts";

const [{ id, preset }] = manifest.scenarios;
const SMALL = { ...preset, nodes: 1, agentsPerNode: 2 };

function at(run: Run, seconds: number) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return createAgentsExtension()(run, {});
}

test("a fall after the stop is not blamed on forgetting alone if the handwriting has changed too", () => {
  const run = new Run(optionsFor(id, 1, SMALL));
  const fallAt = (seconds: number) => {
    const together = { ...at(run, seconds).together, accuracyAtStop: 0.9 };
    return cardsOf(together, { shows: "classes", target: null, rows: [] })[2].detail;
  };
  for (const [seconds, kind] of [
    [1, "start_sharing"],
    [1.5, "stop_sharing"],
  ] as const) {
    at(run, seconds);
    giveInput(run.world, { kind, target: "network" });
  }
  expect(fallAt(2)).toMatch(/forgets the other digits/);
  giveInput(run.world, { kind: "change_handwriting", target: "network" });
  expect(fallAt(2.1)).toMatch(/the handwriting has changed too/);
});

test("a regression has no classes that an agent trains on, and no cells to watch", () => {
  const { trainsOn, together } = at(openOnTable(id, { ...SMALL, target: "body_mass_g" }), 1);
  expect(trainsOn).toBeUndefined();
  expect(cardsOf(together, { shows: "r2", target: "body_mass_g", rows: [] })[1].detail).not.toMatch(/cells/);
});

test("a tie between two answers to a drawing names no winner", () => {
  expect([answersText([7, 7, 1]), answersText([7, 1, 7, 1])]).toEqual([
    "2 of 3 agents read a 7.",
    "The agents disagree.",
  ]);
});
