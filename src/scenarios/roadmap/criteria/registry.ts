/** The criteria on the process registry. */

import { registryContract, registryStorm, registrySwitch } from "../experiments/registry.ts";
import { type Criterion, defineCriterion } from "./criterion.ts";

const DELEGATION = "registry_delegation";
const CACHE = "registry_cache";
const ZERO = { comparison: "=", value: 0 } as const;

function total(counts: readonly (number | null)[]): number | null {
  return counts.reduce<number | null>(
    (sum, count) => (sum === null || count === null ? null : sum + count),
    0,
  );
}

export const REGISTRY_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    id: "backend_delegation",
    title: "Registry requests that reach the backend",
    method:
      "The platform runs under a lookup storm. Requests are counted at the registry's API, and again where they arrive at the backend. One with a wrong answer does not count as arrived.",
    phase: 1,
    kind: "simulated",
    unit: "% of operations",
    target: { comparison: "=", value: 100 },
    flags: [DELEGATION],
    defects: ["registry_lookup_bypasses_backend"],
    experiment: registryStorm,
    sample: ({ requests, arrived, stale, failed }) =>
      requests ? (100 * Math.max(0, Number(arrived) - Number(stale) - Number(failed))) / requests : null,
    combine: "min",
    details: [
      { reading: "requests", title: "Counted at the API", unit: "requests", combine: "sum" },
      { reading: "arrived", title: "Counted at the backend", unit: "requests", combine: "sum" },
    ],
    shownAt: { seconds: 5.7, page: "registry" },
  }),
  defineCriterion({
    id: "optimised_backend",
    title: "Optimised backend with a cache",
    method:
      "The cache hit rate under 2,000 lookups of 20 changing names. The storm checks every answer, and one stale or failed answer fails the criterion.",
    phase: 1,
    kind: "simulated",
    unit: "% cache hits",
    target: { comparison: ">=", value: 70 },
    flags: [DELEGATION, CACHE],
    defects: ["registry_stale_cache", "registry_lookup_bypasses_backend"],
    experiment: registryStorm,
    sample: ({ hitRate, stale, failed }) => (total([stale, failed]) === 0 ? hitRate : null),
    combine: "min",
    details: [
      { reading: "lookups", title: "Lookups", unit: "lookups", combine: "sum" },
      { reading: "stale", title: "Stale answers", unit: "answers", combine: "sum" },
    ],
    shownAt: { seconds: 5.7, page: "registry" },
  }),
  defineCriterion({
    id: "switch_under_load",
    title: "Legacy hybrid registry replaced under load",
    method:
      "Under a lookup storm the backend is switched twice and rolled back once. Counts failed lookups, lost entries and steps that did not happen.",
    phase: 1,
    kind: "simulated",
    unit: "failures",
    target: ZERO,
    flags: [DELEGATION],
    defects: ["registry_cuts_over_early"],
    experiment: registrySwitch,
    sample: ({ failed, lost, undone }) => total([failed, lost, undone]),
    combine: "sum",
    details: [
      { reading: "failed", title: "Failed lookups", unit: "lookups", combine: "sum" },
      { reading: "lost", title: "Lost entries", unit: "entries", combine: "sum" },
      { reading: "compared", title: "Compared reads", unit: "lookups", combine: "sum" },
      { reading: "switchMs", title: "Time to the cut-over", unit: "ms", combine: "max" },
    ],
    shownAt: { seconds: 2, page: "registry" },
  }),
  defineCriterion({
    id: "no_unused_backend",
    title: "No unused backend",
    method:
      "Counts the backends in the platform's code that answer no operation in a run that asks for each in turn.",
    phase: 1,
    kind: "static",
    unit: "unused backends",
    target: ZERO,
    flags: [DELEGATION, CACHE],
    standIn:
      "The roadmap asks for zero compiler warnings about backends that nothing calls. The simulated platform is written in TypeScript, so backends that answer nothing stand in for them.",
    experiment: registrySwitch,
    sample: ({ unused }) => unused,
    combine: "max",
    shownAt: { seconds: 5.2, page: "registry" },
  }),
  defineCriterion({
    id: "architectural_consistency",
    title: "Zero architectural inconsistency",
    method:
      "Six drills try to provoke the legacy registry's faults on each backend, a clean-up is killed, and a process registers while the server is suspended. Counts every departure from the registry's contract.",
    phase: "global",
    kind: "simulated",
    unit: "inconsistencies",
    target: ZERO,
    flags: [DELEGATION, "registry_direct_writes", "supervised_namespace_cleanup"],
    defects: ["registry_two_holders"],
    experiment: registryContract,
    sample: ({ reproduced, violations, leftBehind, blocked }) =>
      total([reproduced, violations, leftBehind, blocked]),
    combine: "sum",
    details: [
      {
        reading: "reproduced",
        title: "Drills that reproduced a fault or did not end",
        unit: "drills",
        combine: "sum",
      },
      { reading: "violations", title: "Registry invariants violated", unit: "invariants", combine: "sum" },
      {
        reading: "leftBehind",
        title: "Reported as cleaned up, but alive",
        unit: "processes",
        combine: "sum",
      },
      {
        reading: "blocked",
        title: "Registrations that waited for the server",
        unit: "registrations",
        combine: "sum",
      },
    ],
    shownAt: { seconds: 1.3, page: "registry" },
  }),
];
