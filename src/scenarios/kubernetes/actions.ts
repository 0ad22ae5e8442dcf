/** What a user would do with kubectl. Parsers load this file for every scenario, so it imports only names of the model. */

import { sendFromOutside } from "#beam/kernel/index.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { whyLostBy } from "#beam/world/faults/request-action.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { extraNodeOf } from "#mabeam/platform/index.ts";
import {
  CONTROL_PLANE,
  type Command,
  KUBECTL,
  KUBERNETES,
  PODS_MAX,
  PROBES,
  type Probe,
} from "./model/names.ts";

type Workers = { readonly worker: number; readonly last?: number };

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    roll_out_pods: { readonly probe?: Probe };
    drain_workers: Workers;
    uncordon_workers: Workers;
    set_disruption_budget: { readonly maxUnavailable?: number };
  }
}

function kubectl({ nodes }: Affected, command: Command, inputSeq: number): void {
  const node = extraNodeOf(nodes, KUBERNETES);
  if (node?.up === true) sendFromOutside(node, CONTROL_PLANE, [KUBECTL, command, inputSeq], inputSeq);
}

const toControlPlane = {
  family: "node",
  role: "order",
  target: "world",
  reportsOutcome: true,
  whyLost: (world: Affected, _: unknown, inputSeq: number) =>
    whyLostBy(world, CONTROL_PLANE, [KUBECTL, inputSeq]),
  whySkipped: ({ nodes }: Affected) =>
    extraNodeOf(nodes, KUBERNETES)?.names.has(CONTROL_PLANE) === true
      ? undefined
      : "the control plane is not running",
} as const;

function onWorkers(verb: "drain" | "uncordon") {
  return {
    ...toControlPlane,
    fields: [
      numberField("worker", "Worker", [1, 1, PODS_MAX], { whole: true }),
      numberField("last", "Last worker", [1, 3, PODS_MAX], { whole: true, optional: true }),
    ],
    phrases: [{ words: `${verb} workers {worker} to {last}` }, { words: `${verb} worker {worker}` }],
    whyMalformed: ({ worker, last = worker }: Workers) =>
      last < worker ? "name the lower worker first" : undefined,
    whyInvalid: ({ nodes, features = [] }: Scenario, { worker, last = worker }: Workers) => {
      const workers = nodes - features.filter(({ extraNode }) => extraNode !== undefined).length;
      return last <= workers ? undefined : `there is no worker ${last}; workers are 1 to ${workers}`;
    },
    apply: (world: Affected, { worker, last = worker }: Workers, inputSeq: number) =>
      kubectl(world, { verb, first: worker, last }, inputSeq),
    narration: {
      en: ({ worker, last = worker }: Workers, who: string) =>
        `${who} asked to ${verb} ${last > worker ? `workers ${worker} to ${last}` : `worker ${worker}`}`,
    },
  };
}

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toControlPlane,
    kind: "roll_out_pods",
    title: "Rolling update",
    what: "Replaces the pods one by one, from the highest ordinal, optionally with another readiness probe.",
    fields: [choiceField("probe", "Readiness probe", PROBES, true)],
    phrases: [
      { words: "update the pods without a probe", when: { probe: "none" } },
      { words: "update the pods with the {probe} probe" },
      { words: "update the pods" },
    ],
    apply: (world, { probe = null }, inputSeq) => kubectl(world, { verb: "roll_out", probe }, inputSeq),
    narration: { en: (_, who) => `${who} started a rolling update` },
  }),
  defineAction({
    ...onWorkers("drain"),
    kind: "drain_workers",
    title: "Drain workers",
    what: "Cordons the workers and evicts their pods, as far as the disruption budget allows.",
    end: (action) => ({ ...action, kind: "uncordon_workers" }),
  }),
  defineAction({
    ...onWorkers("uncordon"),
    kind: "uncordon_workers",
    title: "Uncordon workers",
    what: "Ends their drain, and lets pods be scheduled on them again.",
  }),
  defineAction({
    ...toControlPlane,
    kind: "set_disruption_budget",
    title: "Disruption budget",
    what: "Sets maxUnavailable of the PodDisruptionBudget, or deletes the budget.",
    fields: [
      numberField("maxUnavailable", "maxUnavailable", [0, 1, PODS_MAX], { whole: true, optional: true }),
    ],
    phrases: [
      { words: "set the disruption budget to {maxUnavailable}" },
      { words: "delete the disruption budget" },
    ],
    apply: (world, { maxUnavailable = null }, inputSeq) =>
      kubectl(world, { verb: "budget", maxUnavailable }, inputSeq),
    narration: {
      en: ({ maxUnavailable: most }, who) =>
        `${who} ${most === undefined ? "deleted the disruption budget" : `set the disruption budget to ${most}`}`,
    },
  }),
];
