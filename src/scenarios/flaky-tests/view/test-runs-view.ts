/** The newest runs and the totals of the test that sleeps, and of the one that waits for a message. */

import { mean } from "#beam/numeric/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { sleepsIn, TESTS_KEPT, testerOf } from "../model/tester.ts";

export interface Variant {
  readonly tests: number;
  readonly failed: number;
  /** The mean duration of the newest tests; null before the first. */
  readonly meanUs: number | null;
  /** For each of the newest tests, oldest first, how long the service took to be ready; null if the test did not wait so long. */
  readonly readyUs: readonly (number | null)[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** The one that sleeps comes first. */
    readonly "test-runs": { readonly variants: readonly Variant[] };
  }
}

export function createTestRunsView(): LiveView<"test-runs"> {
  return {
    name: "test-runs",
    render: ({ world }) => ({
      variants: (world.scenario.id === "true-tests" ? world.nodes.slice(0, 2) : []).map((node): Variant => {
        const { tests = 0, failed = 0, tookUs = [], plan } = testerOf(node) ?? {};
        const meanUs = tests === 0 ? null : Math.round(mean(tookUs));
        const readyUs =
          typeof plan?.sleepUs === "number" ? sleepsIn(world).readyUs : tookUs.slice(-TESTS_KEPT);
        return { tests, failed, meanUs, readyUs };
      }),
    }),
  };
}
