/** What the test bench of each debt reads from the open run. */

import type { Node } from "../../../engine/kernel/index.ts";
import {
  type BenchState,
  DRILL_RESULTS,
  memberNodes,
  REGISTRY_BENCH,
  readCalls,
  readServerState,
  readTests,
  SUITES,
  TEST_RUNNER,
} from "../../../platform/cluster/index.ts";
import { readRegistryStatus } from "../../../platform/foundation/registry/managed/index.ts";
import type { Bench, RegistryData, TestsData } from "./assigns.ts";
import type { StepId } from "./steps.ts";

export function readBench(step: StepId, nodes: readonly Node[]): Bench | null {
  if (step === "registry") return { step, data: readRegistry(nodes) };
  if (step === "supervision") return { step, data: readSuites(nodes) };
  return step === "calls" ? { step, data: readCalls(nodes) } : null;
}

function readRegistry(nodes: readonly Node[]): RegistryData {
  const reports = nodes.flatMap((node) =>
    (readServerState<BenchState>(node, REGISTRY_BENCH)?.reports ?? []).map(({ atUs, summary }) => ({
      node: node.name,
      atUs,
      text: DRILL_RESULTS.find((drill) => drill.summary === summary)?.text ?? summary,
    })),
  );
  return {
    backends: memberNodes(nodes).map((node) => ({
      node: node.name,
      status: readRegistryStatus(node) ?? null,
    })),
    reports: reports.sort((a, b) => b.atUs - a.atUs),
  };
}

function readSuites(nodes: readonly Node[]): TestsData {
  const runners = nodes
    .filter(({ up, names }) => up && names.has(TEST_RUNNER))
    .map((node) => ({ node: node.name, ...readTests(node) }));
  return {
    suites: SUITES,
    nodes: runners.map(({ node }) => node),
    queue: runners.flatMap(({ node, queue }) => queue.map((suite) => ({ node, suite }))),
    results: runners
      .flatMap(({ node, results }) => results.map((result) => ({ ...result, node })))
      .sort((a, b) => b.atUs - a.atUs),
  };
}
