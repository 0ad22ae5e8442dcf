// Each debt's button on a running system: paid, then after a rollback to stage 0.

import { expect, test } from "vitest";
import { Run } from "../../../analysis/run/run.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { ensure } from "../../../engine/base/index.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import { createCallsView } from "../view/calls-view.ts";
import { createRegistryView } from "../view/registry-view.ts";
import { createTestsView } from "../view/tests-view.ts";
import { callsOutcome, registryOutcome, supervisionOutcome } from "./debt-outcomes.ts";

const PLAN = [1, 7].flatMap((s) => [
  `at ${s} s: reproduce split_stores on n1`,
  `at ${s} s: run the fixture tests on n1`,
]);

test("the news of each debt follows the stage and the latest probe", () => {
  const options = optionsFor("platform", 5, { nodes: 2, agentsPerNode: 1, trialEveryTasks: 0 });
  const inputs = scriptOf([...PLAN, "at 3 s: apply stage 0"].join("\n"), options.scenario.actions);
  const run = new Run({ ...options, inputs });
  const newsAt = (seconds: number): readonly string[] => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    const args = [run, { playing: false } as never, {}] as const;
    return [
      registryOutcome(ensure(createRegistryView().render(...args).data ?? undefined, "registry")),
      supervisionOutcome(ensure(createTestsView().render(...args).data ?? undefined, "tests")),
      callsOutcome(ensure(createCallsView().render(...args).data ?? undefined, "calls")),
    ].map(({ tone, text }) => `${tone}: ${text}`);
  };
  const like = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));
  expect(newsAt(0.9)).toEqual(
    like(/^neutral: On 2 of 2/, /^neutral: All \d+ processes/, /^neutral: None of the 12/),
  );
  expect(newsAt(2.9)).toEqual(like(/^good: .* passed 1 drill/, /^good: All 12 tests/, /^neutral/));
  expect(newsAt(6.9)).toEqual(
    like(
      /^warning: .* ignores its backend/,
      /^warning: No supervisor/,
      /^warning: 12 of 12 .* waits longest/,
    ),
  );
  expect(newsAt(9)).toEqual(
    like(/^bad: .* different holders/, /^bad: \d+ of 12 tests failed.* left 12 servers/, /^warning/),
  );
});

test("the registry's news reports lookups that bypass the backend", () => {
  const options = optionsFor("platform", 5, { nodes: 1, agentsPerNode: 1 });
  const run = new Run({ ...options, defects: ["registry_lookup_bypasses_backend"] });
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  const { data } = createRegistryView().render(run, { playing: false } as never, {});
  expect(registryOutcome(ensure(data ?? undefined, "registry")).text).toMatch(/never reached a backend/);
});
