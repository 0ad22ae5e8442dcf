// @module-tag slow
// The pages of all features in a healthy run with two extra nodes, which are no members of the platform.

import { expect, test } from "vitest";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { listExtenders } from "./folders.ts";
import { FOLDER_VIEWS } from "./generated/views.ts";
import { FEATURE_SUMMARIES } from "./summaries.ts";

test("no page takes an extra node for a member that is in trouble", async () => {
  // These two cannot run with all the others.
  const features = FEATURE_SUMMARIES.map(({ id }) => id).filter(
    (id) => !["edge", "learning-together"].includes(id),
  );
  const parameters = { ...SMALL_SERVICE, with: features.join("+") };
  const { run, summaryAt } = playFeatures(parameters, "");
  summaryAt(4);
  expect(run.world.nodes).toHaveLength(5);
  // The pages that any scenario has list all nodes.
  const ofPlatform = ["overview", "agents", "team", "tuning", "data", "services", "alerts"];
  const loaders = listExtenders({ scenario: "platform", features: run.world.scenario.features }).flatMap(
    (folder) =>
      Object.entries(FOLDER_VIEWS[folder]?.views ?? {}).filter(
        ([name]) => !folder.startsWith("pages/") || ofPlatform.includes(name),
      ),
  );
  const pages = {};
  for (const [name, load] of loaders) pages[name] = (await load())().render(run, { playing: false }, {});
  const mentioning = Object.keys(pages).filter((name) => /\bn[45]\b/.test(JSON.stringify(pages[name])));
  expect(mentioning.sort()).toEqual(["overview"]);
  expect(JSON.stringify(pages.pools)).not.toContain("down or stalled");
  expect(pages.services.data.services.filter(({ status }) => status !== "healthy")).toEqual([]);
}, 60_000);
