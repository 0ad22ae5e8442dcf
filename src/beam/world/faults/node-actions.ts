/** Actions on nodes and their disks: crashes, pauses, clock skew, slowness and storage faults. */

import { ensure } from "../../base/index.ts";
import {
  type Node,
  pauseNode,
  recoverDisk,
  resumeNode,
  type StorageFate,
  setClock,
  setDisk,
  slowDown,
} from "../../kernel/index.ts";
import { scheduleConnects, takeDown } from "../connections.ts";
import { clusterNodes } from "../scenario.ts";
import { type ActionSpec, type Affected, choiceField, defineAction, numberField } from "./action-spec.ts";
import { nodeIndexOf } from "./targets.ts";

const STORAGE_FATES = ["lost_unsynced", "kept", "torn", "corrupt", "wiped"] as const;
const STORAGE = choiceField("storage", "Disk state after the crash", STORAGE_FATES, true);
const DISK_CLAUSE = { storage: ["disk ", ""] } as const;

const ofNode = { family: "node", target: "node", fields: [] } as const;

export const NODE_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...ofNode,
    kind: "crash_node",
    role: "fault",
    title: "Crash a node",
    what: "All its processes stop at once. At most the data synced to disk survives.",
    fault: ({ target }, world) => ({
      mark: "down",
      effect: "crash",
      began: (machine) => `${machine} crashed`,
      still: `${target} is still down`,
      cure: `Restart ${target}`,
      stands: () => !nodeNamed(world, target).up,
    }),
    fields: [STORAGE],
    phrases: [{ words: "crash {target}" }],
    aliases: [{ words: "kill {target}" }],
    clauses: DISK_CLAUSE,
    end: ({ target }) => ({ kind: "restart_node", target }),
    whySkipped: (world, { target }) => whyDown(nodeNamed(world, target)),
    apply(world, { target, storage }, inputSeq) {
      const node = nodeNamed(world, target);
      if (!node.up) return;
      takeDown(world, node, inputSeq);
      if (storage !== undefined) recoverDisk(node, storage);
    },
    describe: ({ target, storage }) => `crash node ${target}${diskText(storage)}`,
    narration: { en: (_, who, target) => `${who} crashed ${target}` },
  }),
  defineAction({
    ...ofNode,
    kind: "restart_node",
    role: "cure",
    title: "Restart a node",
    what: "The node boots again from what is on its disk.",
    fields: [STORAGE],
    phrases: [{ words: "restart {target}" }],
    clauses: DISK_CLAUSE,
    whySkipped: (world, { target }) =>
      nodeNamed(world, target).up ? `${target} is up; crash it first` : undefined,
    apply(world, { target, storage }, inputSeq) {
      const node = nodeNamed(world, target);
      if (node.up) return;
      recoverDisk(node, storage ?? "lost_unsynced");
      world.bootNode(node, inputSeq);
      scheduleConnects(world, node, inputSeq);
    },
    describe: ({ target, storage }) => `restart node ${target}${diskText(storage)}`,
    narration: { en: (_, who, target) => `${who} restarted ${target}` },
  }),
  defineAction({
    ...ofNode,
    kind: "pause_node",
    role: "fault",
    title: "Pause a node",
    what: "Nothing runs on the node and incoming messages queue up, as in a long GC pause.",
    fault: ({ target }, world) => ({
      mark: "paused",
      effect: "pause",
      began: (machine) => `${machine} froze`,
      still: `${target} is still paused`,
      cure: `Resume ${target}`,
      stands: () => nodeNamed(world, target).up && nodeNamed(world, target).paused,
    }),
    phrases: [{ words: "pause {target}" }],
    end: ({ target }) => ({ kind: "resume_node", target }),
    whySkipped(world, { target }) {
      const node = nodeNamed(world, target);
      return whyDown(node) ?? (node.paused ? `${target} is already paused` : undefined);
    },
    apply(world, { target }, inputSeq) {
      const node = nodeNamed(world, target);
      if (node.up && !node.paused) pauseNode(node, inputSeq);
    },
    describe: ({ target }) => `pause node ${target}`,
    narration: { en: (_, who, target) => `${who} paused ${target}` },
  }),
  defineAction({
    ...ofNode,
    kind: "resume_node",
    role: "cure",
    title: "Resume a node",
    what: "The node continues and handles its queued messages.",
    phrases: [{ words: "resume {target}" }],
    whySkipped(world, { target }) {
      const node = nodeNamed(world, target);
      return whyDown(node) ?? (node.paused ? undefined : `${target} is not paused`);
    },
    apply(world, { target }, inputSeq) {
      const node = nodeNamed(world, target);
      if (node.up && node.paused) resumeNode(node, world.nowUs, inputSeq);
    },
    describe: ({ target }) => `resume node ${target}`,
    narration: { en: (_, who, target) => `${who} resumed ${target}` },
  }),
  defineAction({
    ...ofNode,
    kind: "clock",
    role: "fault",
    title: "Clock skew",
    what: "The node's wall clock is offset, or its clock and timers drift.",
    fault: ({ target, offsetMs, driftPpm }, world) =>
      offsetMs || driftPpm
        ? {
            mark: "clock skewed",
            began: () => `The clock of ${target} was skewed`,
            ended: () => `The clock of ${target} was reset`,
            still: `the clock of ${target} is still skewed`,
            cure: `Reset the clock of ${target}`,
            stands() {
              const { clock } = nodeNamed(world, target);
              return Boolean(clock?.offsetUs || clock?.driftPpm);
            },
          }
        : undefined,
    fields: [
      numberField("offsetMs", "Clock offset", [-86_400_000, 500, 86_400_000], {
        unit: "ms",
        optional: true,
      }),
      numberField("driftPpm", "Clock drift", [-900_000, 100_000, 9_000_000], {
        unit: "ppm",
        whole: true,
        optional: true,
      }),
    ],
    needsOne: true,
    phrases: [{ words: "set the clock of {target}" }],
    clauses: { offsetMs: ["offset ", " ms"], driftPpm: ["drift ", " ppm"] },
    end: ({ target }) => ({ kind: "clock", target, offsetMs: 0, driftPpm: 0 }),
    apply: (world, { target, driftPpm, offsetMs }, inputSeq) =>
      setClock(nodeNamed(world, target), { driftPpm, offsetUs: inUs(offsetMs) }, inputSeq),
  }),
  defineAction({
    ...ofNode,
    kind: "slow_node",
    role: "fault",
    title: "Slow node",
    what: "All computation on the node takes longer by this factor.",
    fault: ({ target, factor }, world) =>
      factor === 1
        ? undefined
        : {
            mark: slownessText(factor),
            began: (machine) => `${machine} was slowed down`,
            ended: (machine) => `${machine} returned to full speed`,
            still: `${target} is still slow`,
            cure: `Speed up ${target}`,
            stands: () => nodeNamed(world, target).slowness === factor,
          },
    fields: [numberField("factor", "Slowdown factor", [1, 10, 1_000])],
    phrases: [{ words: "slow {target} by {factor}" }],
    end: ({ target }) => ({ kind: "slow_node", target, factor: 1 }),
    apply: (world, { target, factor }, inputSeq) => slowDown(nodeNamed(world, target), factor, inputSeq),
  }),
  defineAction({
    ...ofNode,
    kind: "storage",
    family: "storage",
    role: "fault",
    title: "Disk fault",
    what: "The disk is full, read-only, slow or stuck. On a stuck disk no write becomes durable, and messages sent after a write are held back.",
    fault({ target, state }) {
      if (state === "ok") return undefined;
      const [disk, word] = [`disk of ${target}`, state.replace("_", "-")];
      return {
        mark: `disk ${word}`,
        began: () => `The ${disk} became ${word}`,
        ended: () => `The ${disk} was repaired`,
        still: `the ${disk} is still ${word}`,
        cure: `Repair the ${disk}`,
      };
    },
    fields: [
      choiceField("state", "Disk state", ["full", "read_only", "stuck", "slow", "ok"]),
      numberField("syncMs", "Sync latency", [0, 20, 60_000], { unit: "ms", optional: true }),
    ],
    phrases: [{ words: "disk of {target} is {state}" }],
    clauses: { syncMs: ["sync ", " ms"] },
    end: ({ target }) => ({ kind: "storage", target, state: "ok" }),
    whyMalformed: ({ state, syncMs }) =>
      state === "slow" && syncMs === undefined ? "storage needs syncMs when the disk is slow" : undefined,
    apply(world, { target, state, syncMs }, inputSeq) {
      const node = nodeNamed(world, target);
      setDisk(
        node,
        { mode: state === "slow" ? "ok" : state, syncUs: inUs(syncMs) ?? world.syncUs },
        inputSeq,
      );
    },
  }),
  defineAction({
    kind: "slow_machines",
    family: "node",
    role: "order",
    target: "world",
    title: "Slow the machines",
    what: "All computation on every node of the cluster takes longer by this factor.",
    keywords: ["slow", "throttle", "half speed"],
    fields: [numberField("factor", "Slowdown factor", [1, 2, 1_000])],
    phrases: [{ words: "slow every machine by {factor}" }],
    samples: [],
    end: ({ target }) => ({ kind: "slow_machines", target, factor: 1 }),
    fault: ({ factor }, world) =>
      factor === 1
        ? undefined
        : {
            mark: slownessText(factor),
            subject: "Machines",
            nodes: clusterNodes(world).map(({ name }) => name),
            began: () => "All machines were slowed down",
            ended: () => "The machines returned to full speed",
            still: "the machines are still slow",
            cure: "Speed up the machines",
            stands: () => clusterNodes(world).some(({ slowness }) => slowness === factor),
          },
    apply(world, { factor }, inputSeq) {
      for (const node of clusterNodes(world)) slowDown(node, factor, inputSeq);
    },
    narration: {
      en: ({ factor }, who) =>
        factor === 1
          ? `${who} restored the speed of all machines`
          : `${who} slowed all machines by a factor of ${factor}`,
    },
  }),
];

function slownessText(factor: number): string {
  return factor === 2 ? "at half speed" : `${factor}× slower`;
}

/** The target of an action on a node. It exists, because invalid actions are neither checked further nor applied. */
export function nodeNamed({ nodes }: Pick<Affected, "nodes">, name: string): Node {
  return ensure(nodes[nodeIndexOf(name, nodes.length) ?? -1], `${name} was not validated`);
}

function whyDown(node: Node): string | undefined {
  return node.up ? undefined : `${node.name} is down; restart it first`;
}

function diskText(storage: StorageFate | undefined): string {
  return storage === undefined ? "" : `, disk ${storage.replaceAll("_", " ")}`;
}

function inUs(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Math.round(ms * 1_000);
}
