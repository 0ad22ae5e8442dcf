/** Coverage and batteries. Parsers load this file for every scenario, so it imports only names of the model. */

import { sendFromOutside } from "#beam/kernel/index.ts";
import type { Control } from "#beam/world/controls.ts";
import { type ActionSpec, type Affected, defineAction, numberField } from "#beam/world/faults/action-spec.ts";
import { nodeNamed } from "#beam/world/faults/node-actions.ts";
import { setCuts, waysOf } from "#beam/world/faults/partition-actions.ts";
import { whyLostBy } from "#beam/world/faults/request-action.ts";
import type { EdgeParameters } from "./feature.ts";
import { SET_BATTERY } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    lose_coverage: NoFields;
    regain_coverage: NoFields;
    steady_coverage: NoFields;
    intermittent_coverage: { readonly offlineMs: number; readonly onlineMs: number; readonly count: number };
    set_battery: { readonly percent: number };
  }
}

/** A node that comes back does not reconnect others that are offline themselves, which is to say cut off from n1. */
function setOffline(world: Affected, name: string, isOffline: boolean, inputSeq: number): void {
  const node = nodeNamed(world, name);
  const others = world.nodes.filter(
    (other) => other !== node && (isOffline || node.index === 0 || !world.network.isCut(other.index, 0)),
  );
  setCuts(
    world,
    waysOf(
      world,
      others.map((other) => `${name}-${other.name}`),
    ),
    isOffline,
    inputSeq,
  );
}

function hasNoLink(world: Affected, name: string): boolean {
  const { index } = nodeNamed(world, name);
  return world.nodes.every((other) => other.index === index || world.network.isCut(index, other.index));
}

/** Whether it is a later step of the device's intermittent link. */
function isOutageOf(target: string, control: Control): boolean {
  return (
    control.kind === "effect" && control.action.target === target && control.action.kind.endsWith("_coverage")
  );
}

const ofNode = { family: "network", role: "order", target: "node", fields: [] } as const;
const DURATION_MS = [100, 5_000, 3_600_000] as const;

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...ofNode,
    kind: "lose_coverage",
    title: "Take a device offline",
    what: "Cuts all its links.",
    fault: ({ target }, world) => ({
      mark: "offline",
      effect: "partition",
      began: () => `${target} went offline`,
      still: `${target} is still offline`,
      cure: `Bring ${target} online`,
      stands: () => hasNoLink(world, target),
    }),
    phrases: [{ words: "take {target} offline" }],
    end: ({ target }) => ({ kind: "regain_coverage", target }),
    apply: (world, { target }, inputSeq) => setOffline(world, target, true, inputSeq),
    narration: { en: (_, who, target) => `${who} took ${target} offline` },
  }),
  defineAction({
    ...ofNode,
    kind: "regain_coverage",
    title: "Bring a device online",
    what: "Heals its links to the nodes that are online.",
    phrases: [{ words: "bring {target} online" }],
    apply: (world, { target }, inputSeq) => setOffline(world, target, false, inputSeq),
    narration: { en: (_, who, target) => `${who} brought ${target} online` },
  }),
  defineAction({
    ...ofNode,
    kind: "intermittent_coverage",
    title: "Intermittent link",
    what: "The device goes offline and online in turn.",
    fault: ({ target }, { controls }) => ({
      mark: "intermittent",
      still: `the link of ${target} is still intermittent`,
      cure: `Keep ${target} online`,
      cureAction: { kind: "steady_coverage", target },
      stands: () => controls.snapshot().some(({ control }) => isOutageOf(target, control)),
    }),
    fields: [
      numberField("offlineMs", "Time offline", DURATION_MS, { unit: "ms" }),
      numberField("onlineMs", "Time online", DURATION_MS, { unit: "ms" }),
      numberField("count", "Outages", [1, 3, 1_000], { whole: true }),
    ],
    phrases: [{ words: "give {target} {count} outages of {offlineMs} ms, {onlineMs} ms apart" }],
    // The times shrink before the count does, so that the link stays intermittent. The heal ends an only outage that is too long.
    fitWithin(action, leftMs) {
      const scale = Math.min(1, leftMs / (action.count * (action.offlineMs + action.onlineMs)));
      const scaled = (ms: number): number => Math.max(DURATION_MS[0], Math.floor(ms * scale));
      const [offlineMs, onlineMs] = [scaled(action.offlineMs), scaled(action.onlineMs)];
      const room = Math.floor((leftMs + onlineMs) / (offlineMs + onlineMs));
      return { ...action, offlineMs, onlineMs, count: Math.max(1, Math.min(action.count, room)) };
    },
    apply(world, action, inputSeq) {
      const { target, offlineMs, onlineMs, count } = action;
      const after = (ms: number): number => world.nowUs + Math.round(ms * 1_000);
      setOffline(world, target, true, inputSeq);
      world.controls.schedule(after(offlineMs), {
        kind: "effect",
        action: { kind: "regain_coverage", target },
        inputSeq,
      });
      if (count === 1) return;
      const next = { ...action, count: count - 1 };
      world.controls.schedule(after(offlineMs + onlineMs), { kind: "effect", action: next, inputSeq });
    },
    narration: { en: (_, who, target) => `${who} made the link of ${target} intermittent` },
  }),
  defineAction({
    kind: "set_battery",
    family: "process",
    role: "order",
    target: "agent",
    title: "Set a battery",
    what: "Drains or recharges the battery of an agent on a device.",
    fields: [numberField("percent", "Charge", [0, 100, 100], { unit: "%" })],
    phrases: [{ words: "set the battery of {target} to {percent}%" }],
    reportsOutcome: true,
    whyLost: (world, { target }, inputSeq) => whyLostBy(world, target, [SET_BATTERY, inputSeq]),
    whySkipped: ({ nodes, parameters }, { target }) =>
      nodes.slice(Number((parameters as EdgeParameters).cloudNodes)).some(({ names }) => names.has(target))
        ? undefined
        : `${target} is not running on a device`,
    apply({ nodes }, { target, percent }, inputSeq) {
      for (const node of nodes) sendFromOutside(node, target, [SET_BATTERY, percent, inputSeq], inputSeq);
    },
    narration: { en: ({ percent }, who, target) => `${who} set the battery of ${target} to ${percent}%` },
  }),
  defineAction({
    ...ofNode,
    kind: "steady_coverage",
    role: "cure",
    title: "Keep a device online",
    what: "Ends the outages of its intermittent link.",
    phrases: [{ words: "keep {target} online" }],
    apply(world, { target }, inputSeq) {
      world.controls.drop((control) => isOutageOf(target, control));
      setOffline(world, target, false, inputSeq);
    },
    narration: { en: (_, who, target) => `${who} ended the outages of ${target}` },
  }),
];
