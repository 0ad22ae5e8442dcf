/** Users' actions on the process registries: switching the backend, making it sick, and the jobs of the test bench. */

import { type Node, sendFromOutside } from "#beam/kernel/index.ts";
import type { ByEvent } from "#beam/world/domain-log.ts";
import { type ActionSpec, type Affected, choiceField, defineAction } from "#beam/world/faults/action-spec.ts";
import { nodeNamed } from "#beam/world/faults/node-actions.ts";
import { BACKEND_MONITOR, type Order, orderMessage } from "#foundation/registry/switching/index.ts";
import type { Job } from "./bench.ts";
import { DRILL_TITLES, LEGACY_FAULTS, type LegacyFault, SWITCHABLE_BACKENDS } from "./faults.ts";
import { REGISTRY_BENCH } from "./fixture.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    switch_registry: { readonly backend: (typeof SWITCHABLE_BACKENDS)[number] };
    roll_back_registry: NoFields;
    sicken_registry: NoFields;
    cure_registry: NoFields;
    registry_drill: { readonly fault: LegacyFault };
    lookup_storm: NoFields;
    clean_up_namespace: NoFields;
  }
}

type OnNode = { readonly target: string };

function order(nodes: readonly Node[], wanted: Order, inputSeq: number): void {
  for (const node of nodes)
    if (node.up) sendFromOutside(node, BACKEND_MONITOR, orderMessage(wanted), inputSeq);
}

function startJob(world: Affected, target: string, job: Job, inputSeq: number): void {
  const node = nodeNamed(world, target);
  if (node.up) sendFromOutside(node, REGISTRY_BENCH, ["job", job, inputSeq], inputSeq);
}

const everywhere = {
  family: "process",
  target: "world",
  whySkipped: ({ nodes }: Affected) =>
    nodes.some(({ up, names }) => up && names.has(BACKEND_MONITOR))
      ? undefined
      : "no node runs a backend monitor",
} as const;

function onNodeWith(process: string) {
  const whySkipped = (world: Affected, { target }: OnNode): string | undefined => {
    const node = nodeNamed(world, target);
    return node.up && node.names.has(process) ? undefined : `${process} is not running on ${target}`;
  };
  return { family: "process", target: "node", fields: [], whySkipped } as const;
}

const SWITCH_STEPS = {
  "registry.migration_started": ["detection", "The registry began to migrate"],
  "registry.cut_over": ["recovery", "The new backend took over"],
  "registry.rolled_back": ["recovery", "The migration was rolled back"],
} as const satisfies ByEvent<unknown>;

export const REGISTRY_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...everywhere,
    kind: "switch_registry",
    role: "fault",
    title: "Switch the registry backend",
    what: "Every node moves its names to this backend by dual write, compared reads and a cut-over.",
    fields: [choiceField("backend", "Backend", SWITCHABLE_BACKENDS)],
    phrases: [{ words: "set the registry backend to {backend}" }],
    steps: SWITCH_STEPS,
    apply: ({ nodes }, { backend }, inputSeq) => order(nodes, ["switch", backend, inputSeq], inputSeq),
    narration: { en: ({ backend }, who) => `${who} asked to switch the registry backend to ${backend}` },
  }),
  defineAction({
    ...everywhere,
    kind: "roll_back_registry",
    role: "order",
    title: "Roll back the registry backend",
    what: "Every node returns to the backend it had before its last switch.",
    fields: [],
    phrases: [{ words: "revert the registry backend" }],
    apply: ({ nodes }, _, inputSeq) => order(nodes, ["rollback", inputSeq], inputSeq),
    narration: { en: (_, who) => `${who} asked to roll back the registry backend` },
  }),
  defineAction({
    ...onNodeWith(BACKEND_MONITOR),
    kind: "sicken_registry",
    role: "fault",
    title: "Make the registry backend sick",
    what: "The active backend refuses new entries. The monitor fails over after three failed checks.",
    fault: ({ target }) => ({
      mark: "registry sick",
      process: `${target}:${BACKEND_MONITOR}`,
      still: `the registry backend of ${target} is still sick`,
      cure: `Cure the registry of ${target}`,
    }),
    phrases: [{ words: "make the registry backend of {target} sick" }],
    end: ({ target }) => ({ kind: "cure_registry", target }),
    steps: {
      "registry.health_changed": ["detection", "The backend failed its health check"],
      ...SWITCH_STEPS,
    },
    apply: (world, { target }, inputSeq) => order([nodeNamed(world, target)], ["sick", true], inputSeq),
    narration: { en: (_, who, target) => `${who} made the registry backend of ${target} sick` },
  }),
  defineAction({
    ...onNodeWith(BACKEND_MONITOR),
    kind: "cure_registry",
    role: "cure",
    title: "Cure the registry backend",
    what: "The sick backend accepts new entries again. A failover is not undone.",
    phrases: [{ words: "cure the registry backend of {target}" }],
    apply: (world, { target }, inputSeq) => order([nodeNamed(world, target)], ["sick", false], inputSeq),
    narration: { en: (_, who, target) => `${who} cured the registry backend of ${target}` },
  }),
  defineAction({
    ...onNodeWith(REGISTRY_BENCH),
    kind: "registry_drill",
    role: "order",
    title: "Reproduce a legacy registry fault",
    what: "A drill tries to provoke one fault of the legacy registry, and reports whether it could.",
    fields: [choiceField("fault", "Fault", Object.keys(LEGACY_FAULTS))],
    phrases: [{ words: "reproduce {fault} on {target}" }],
    apply: (world, { target, fault }, inputSeq) => startJob(world, target, ["drill", fault], inputSeq),
    narration: {
      en: ({ fault }, who, target) => `${who} ran the registry drill “${DRILL_TITLES[fault]}” on ${target}`,
    },
  }),
  defineAction({
    ...onNodeWith(REGISTRY_BENCH),
    kind: "lookup_storm",
    role: "order",
    title: "Run a lookup storm",
    what: "For five seconds a process looks up and changes its names, and checks every answer.",
    phrases: [{ words: "run a lookup storm on {target}" }],
    apply: (world, { target }, inputSeq) => startJob(world, target, ["storm"], inputSeq),
    narration: { en: (_, who, target) => `${who} started a lookup storm on ${target}` },
  }),
  defineAction({
    ...onNodeWith(REGISTRY_BENCH),
    kind: "clean_up_namespace",
    role: "order",
    title: "Clean up a test namespace",
    what: "Three processes start in a new namespace, and namespace_cleanup stops them within 200 ms.",
    phrases: [{ words: "clean up a test namespace on {target}" }],
    apply: (world, { target }, inputSeq) => startJob(world, target, ["cleanup"], inputSeq),
    narration: { en: (_, who, target) => `${who} asked to clean up a test namespace on ${target}` },
  }),
];
