/** Running a test suite on a node of the running platform. */

import { type Node, sendFromOutside } from "#beam/kernel/index.ts";
import { type ActionSpec, type Affected, choiceField, defineAction } from "#beam/world/faults/action-spec.ts";
import { nodeIndexOf } from "#beam/world/faults/targets.ts";
import { hasRoomForTests } from "./read-tests.ts";
import { SUITES, TEST_RUNNER } from "./result.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    run_tests: { readonly suite: string };
  }
}

function runnerNode({ nodes, scenario }: Affected, target: string): Node | undefined {
  const node = nodes[nodeIndexOf(target, scenario.nodes) ?? -1];
  return hasRoomForTests(node) ? node : undefined;
}

export const RUN_TESTS: ActionSpec = defineAction({
  kind: "run_tests",
  family: "process",
  role: "order",
  title: "Run tests",
  what: "A suite of tests runs against the services of this node, after those that are waiting.",
  target: "node",
  fields: [choiceField("suite", "Suite", SUITES)],
  phrases: [{ words: "run the {suite} tests on {target}" }],
  whySkipped: (world, { target }) =>
    runnerNode(world, target) === undefined
      ? `the test runner of ${target} is down, or its queue is full`
      : undefined,
  apply(world, { target, suite }, inputSeq) {
    const node = runnerNode(world, target);
    if (node !== undefined) sendFromOutside(node, TEST_RUNNER, ["run", suite], inputSeq);
  },
  narration: { en: ({ suite }, who, target) => `${who} ran the ${suite} tests on ${target}` },
});
