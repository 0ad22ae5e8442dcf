/** The Tests page: what the test runners of all nodes are doing, and their results. */

import type { LiveView } from "../../../host/live-view.ts";
import { readTests, SUITES, TEST_RUNNER } from "../../../platform/cluster/index.ts";

export function createTestsView(): LiveView<"tests"> {
  return {
    name: "tests",
    render({ world }) {
      const runners = world.nodes
        .filter(({ up, names }) => up && names.has(TEST_RUNNER))
        .map((node) => ({ node: node.name, ...readTests(node) }));
      return {
        suites: SUITES,
        nodes: runners.map(({ node }) => node),
        queue: runners.flatMap(({ node, queue }) => queue.map((suite) => `${suite} on ${node}`)),
        results: runners
          .flatMap(({ node, results }) => results.map((result) => ({ ...result, node })))
          .sort((a, b) => b.atUs - a.atUs),
      };
    },
  };
}
