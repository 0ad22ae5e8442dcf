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
import { type ActionSpec, type Affected, choiceField, defineAction, numberField } from "./action-spec.ts";
import { nodeIndexOf } from "./targets.ts";

export const STORAGE_FATES = ["lost_unsynced", "kept", "torn", "corrupt", "wiped"] as const;
const STORAGE = choiceField("storage", "What is left of the disk", STORAGE_FATES, true);
const DISK_CLAUSE = { storage: ["disk ", ""] } as const;

const ofNode = { family: "node", target: "node", fields: [] } as const;

export const NODE_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...ofNode,
    kind: "crash_node",
    role: "fault",
    title: "Crash a node",
    what: "All its processes are gone at once; of its disk remains what was durable, or less.",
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
    narration: {
      en: (_, who, target) => `${who} crashed ${target}`,
      de: (_, who, target) => `${who} ${target} abstürzen lassen`,
    },
  }),
  defineAction({
    ...ofNode,
    kind: "restart_node",
    role: "cure",
    title: "Restart a node",
    what: "The node starts again with what its disk holds.",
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
    narration: {
      en: (_, who, target) => `${who} restarted ${target}`,
      de: (_, who, target) => `${who} ${target} neu gestartet`,
    },
  }),
  defineAction({
    ...ofNode,
    kind: "pause_node",
    role: "fault",
    title: "Pause a node",
    what: "Nothing runs on the node and what arrives waits, as in a long collector stall; afterwards it knows nothing of it.",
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
    narration: {
      en: (_, who, target) => `${who} paused ${target}`,
      de: (_, who, target) => `${who} ${target} angehalten`,
    },
  }),
  defineAction({
    ...ofNode,
    kind: "resume_node",
    role: "cure",
    title: "Resume a node",
    what: "The node goes on with everything that has waited.",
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
    narration: {
      en: (_, who, target) => `${who} resumed ${target}`,
      de: (_, who, target) => `${who} ${target} weiterlaufen lassen`,
    },
  }),
  defineAction({
    ...ofNode,
    kind: "clock",
    role: "fault",
    title: "Bad clock",
    what: "The node's time of day is off, or its clock runs fast or slow, and its timers with it.",
    fields: [
      numberField("offsetMs", "Time of day ahead by", [-86_400_000, 500, 86_400_000], {
        unit: "ms",
        optional: true,
      }),
      numberField("driftPpm", "Runs faster by", [-900_000, 100_000, 9_000_000], {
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
    what: "Everything that costs time takes so many times as long.",
    fields: [numberField("factor", "Times as long", [1, 10, 1_000])],
    phrases: [{ words: "slow {target} by {factor}" }],
    end: ({ target }) => ({ kind: "slow_node", target, factor: 1 }),
    apply: (world, { target, factor }, inputSeq) => slowDown(nodeNamed(world, target), factor, inputSeq),
  }),
  defineAction({
    ...ofNode,
    kind: "storage",
    family: "storage",
    role: "fault",
    title: "Bad disk",
    what: "The disk is full, read-only, slow, or stuck: then nothing that was written becomes durable, and nothing sent after it leaves.",
    fields: [
      choiceField("state", "The disk is", ["full", "read_only", "stuck", "slow", "ok"]),
      numberField("syncMs", "A write is durable after", [0, 20, 60_000], { unit: "ms", optional: true }),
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
    crossesNodes: true,
  }),
];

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
