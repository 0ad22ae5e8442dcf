// @module-tag slowest
/** Any two features either run together and both do their work, or are refused with a reason. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { whyInConflict } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { installTableReader } from "#worker/table-reader.ts";
import { FEATURE_SUMMARIES } from "./summaries.ts";

installTableReader();

/** Results in a feature's section of the summary, none of which a feature has that merely starts. */
const HAS_WORKED = {
  "agent-memory": ({ memory }) => memory.entries >= 2 && memory.trialsRun >= 1,
  "agent-pools": ({ pools }) => pools.jobs.completed >= 20,
  automl: ({ automl }) => automl?.best?.validationScore > 0.5,
  boosting: ({ boosting }) => boosting?.rounds.committed >= 2 && boosting.validationLoss > 0,
  classroom: ({ classroom }) => classroom.lastMeasuredProposal >= 1,
  "compute-market": ({ economy }) => economy?.agents.some(({ surplus }) => surplus > 0) === true,
  edge: ({ devices }) => devices.some(({ syncs, battery }) => syncs > 0 && battery < 1),
  federated: ({ federated }) => federated?.round >= 3 && federated.updates > 0 && federated.accuracy > 0.5,
  kubernetes: ({ kubernetes }) => kubernetes?.ready >= 3 && kubernetes.tasksPerSecond > 0,
  "learning-together": ({ together }) => together.tasks >= 20 && together.aloneAccuracy !== null,
  "ml-sessions": ({ sessions }) => sessions.filter(({ status }) => status === "completed").length >= 2,
  "multi-region": ({ regions }) => regions.acknowledged >= 10 && regions.costPerHour.transfer > 0,
  primitives: ({ primitives }) =>
    primitives?.lock.published >= 2 && primitives.clocks.ordered > 0 && primitives.budget.spent > 0,
  security: ({ security }) => security?.allowed >= 3 && security.auditEntries >= 3,
  serving: ({ serving }) => serving?.succeeded >= 50,
};

const SECONDS_MAX = 30;
/** Beside a dozen other features, the agents' second trial comes after 17 to 39 s, depending on the seed. */
const CROWDED_SECONDS_MAX = 45;
const PAIRS = FEATURE_SUMMARIES.flatMap((first, i) =>
  FEATURE_SUMMARIES.slice(i + 1).map((second) => [first, second]),
);
const ACCEPTED = PAIRS.filter((pair) => whyInConflict(pair) === undefined).map((pair) =>
  pair.map(({ id }) => id),
);

/** The features that have not done their work within the time. */
function idleFeatures(ids, options, secondsMax = SECONDS_MAX) {
  const run = new Run({ ...options, isLean: true });
  const { world } = run;
  const stillIdle = (idle) => {
    const summary = world.scenario.summarize(world.nodes, world);
    return idle.filter((id) => !HAS_WORKED[id](summary));
  };
  run.advance(1_000, Number.POSITIVE_INFINITY);
  let idle = stillIdle(ids);
  expect(idle).toEqual(ids);
  for (let second = 1; second <= secondsMax && idle.length > 0; second++) {
    run.advance(second * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    idle = stillIdle(idle);
  }
  return idle;
}

describe("features", { timeout: 300_000 }, () => {
  it("conflict in at most five pairs", () => {
    expect(FEATURE_SUMMARIES.map(({ id }) => id).sort()).toEqual(Object.keys(HAS_WORKED));
    expect(PAIRS.length - ACCEPTED.length).toBeLessThanOrEqual(5);
  });

  it.each(ACCEPTED)("%s and %s both work, with the platform's defaults", (...ids) => {
    expect(idleFeatures(ids, optionsFor("platform", 42, { with: ids.join("+") }))).toEqual([]);
  });

  /** Every accepted pair is part of one of these. */
  const largestSets = FEATURE_SUMMARIES.filter(({ exclusive }) => exclusive !== undefined).map((first) => {
    const set = [first];
    for (const one of FEATURE_SUMMARIES) if (one !== first && !whyInConflict([...set, one])) set.push(one);
    return set.map(({ id }) => id);
  });
  const penguins = new Uint8Array(readFileSync(new URL("../ml/learning/data/penguins.csv", import.meta.url)));

  it.each(largestSets.flatMap((ids) => ["species", "body_mass_g"].map((target) => [target, ids])))(
    "all work on a user's table, predicting %s: %j",
    (target, ids) => {
      const options = optionsFor("platform", 42, { with: ids.join("+"), data: "table.csv", target });
      const resources = { ...options.resources, "table.csv": penguins };
      expect(options.scenario.checkFiles(options.parameters, resources)).toBeUndefined();
      expect(idleFeatures(ids, { ...options, resources }, CROWDED_SECONDS_MAX)).toEqual([]);
    },
  );
});
