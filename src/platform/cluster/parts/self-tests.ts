/** The functions of the test suites and of the registry's drills, by the name of their module. */

import type { Module } from "../../../engine/kernel/index.ts";
import { drillModule } from "../registry/drills.ts";
import { benchmarks } from "../test-suites/benchmarks.ts";
import { fixtureTests } from "../test-suites/fixtures.ts";
import { leakTests } from "../test-suites/leaks.ts";
import { waitingTests } from "../test-suites/waiting.ts";

export const SELF_TESTS: ReadonlyMap<string, Module["functions"]> = new Map(
  [benchmarks, drillModule, fixtureTests, leakTests, waitingTests].map(({ name, functions }) => [
    name,
    functions,
  ]),
);
