/** The debt of supervision: each node's unsupervised processes, and what its test runner is doing. */

import type { Run } from "../../../analysis/run/run.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { memberNodes, readCensus, readTests, SUITES, TEST_RUNNER } from "../../../platform/cluster/index.ts";
import type { TestsData } from "./assigns.ts";
import { renderDebt } from "./debt-view.ts";

export function createTestsView(): LiveView<"tests"> {
  return { name: "tests", render: renderDebt(readSupervision) };
}

function readSupervision({ world }: Run, changedUs: number): TestsData {
  const runners = world.nodes
    .filter(({ up, names }) => up && names.has(TEST_RUNNER))
    .map((node) => ({ node: node.name, ...readTests(node) }));
  const results = runners
    .flatMap(({ node, results }) => results.map((result) => ({ ...result, node })))
    .sort((a, b) => b.atUs - a.atUs);
  return {
    census: memberNodes(world.nodes).map((node) => {
      const { processes, orphans } = readCensus([node]);
      return { node: node.name, isUp: node.up, processes, orphans: orphans.map(({ label }) => label) };
    }),
    suites: SUITES,
    nodes: runners.map(({ node }) => node),
    queue: runners.flatMap(({ node, queue }) => queue.map((suite) => ({ node, suite }))),
    results,
    fixture: results.find(({ suite, atUs }) => suite === "fixture" && atUs > changedUs) ?? null,
  };
}
