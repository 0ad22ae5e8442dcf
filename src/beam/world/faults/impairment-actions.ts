/** Actions that impair links: loss, delay, duplication, reordering, flapping and clogging. */

import type { Control } from "../controls.ts";
import type { LinkQuality } from "../link-impairment.ts";
import type { LinkState } from "../link-state.ts";
import type { ActionOf, Quality } from "./action.ts";
import { type ActionSpec, type Affected, defineAction, numberField } from "./action-spec.ts";
import { setCuts, waysOf } from "./partition-actions.ts";

const MS = 1_000;
const PPM_OF_PERCENT = 10_000;

const optional = { optional: true };
const ms = { unit: "ms", optional: true };
const percent = { unit: "%", optional: true };
const QUALITY = [
  numberField("delayMs", "Added latency", [0, 50, 60_000], ms),
  numberField("tailMs", "Mean heavy-tail latency", [0, 20, 10_000], ms),
  numberField("lossPercent", "Packet loss", [0, 10, 100], percent),
  numberField("burst", "Mean loss burst length", [1, 4, 1_000], optional),
  numberField("duplicatePercent", "Duplication", [0, 20, 100], percent),
  numberField("replayMs", "Maximum delay of a duplicate", [0, 500, 600_000], ms),
  numberField("reorderMs", "Reordering window", [0, 30, 60_000], ms),
];

const inNetwork = { family: "network", target: "link", fields: [] } as const;

export const IMPAIRMENT_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...inNetwork,
    kind: "loss",
    role: "fault",
    title: "Packet loss",
    what: "Each message is dropped with this probability.",
    fault: ({ target, percent }, world) =>
      percent === 0
        ? undefined
        : {
            mark: `loses ${percent}%`,
            ended: () => `The link ${target} stopped losing messages`,
            still: `the link ${target} still loses messages`,
            cure: `End the loss on ${target}`,
            stands: () =>
              hasLink(world, target, ({ model }) => model.lossPpm === Math.round(percent * PPM_OF_PERCENT)),
          },
    fields: [numberField("percent", "Packet loss", [0, 30, 100], { unit: "%" })],
    phrases: [{ words: "{target} loses {percent}%" }],
    aliases: [{ words: "lose {percent}% on {target}" }, { words: "lose {target} = {percent}%" }],
    end: ({ target }) => ({ kind: "loss", target, percent: 0 }),
    apply(world, { target, percent }) {
      for (const [from, to] of waysOf(world, target))
        world.network.setLoss(from, to, Math.round(percent * PPM_OF_PERCENT));
    },
    describe: ({ target, percent }) => `lose ${percent}% on link ${target}`,
    narration: {
      en: ({ percent }, who, target) => `${who} made link ${target} drop ${percent}% of its messages`,
    },
  }),
  defineAction({
    ...inNetwork,
    kind: "link_quality",
    role: "fault",
    title: "Degraded link",
    what: "Any combination of added latency, tail latency, burst loss, duplication and reordering.",
    fault: ({ target }, world) => ({
      mark: "degraded",
      began: () => `The link ${target} was degraded`,
      ended: () => `The link ${target} was reset`,
      still: `the link ${target} is still degraded`,
      cure: `Reset the link ${target}`,
      stands: () => hasLink(world, target, ({ impairment }) => impairment !== undefined),
    }),
    fields: QUALITY,
    needsOne: true,
    phrases: [{ words: "disturb {target}" }],
    clauses: {
      delayMs: ["delay ", " ms"],
      tailMs: ["tail ", " ms"],
      lossPercent: ["loss ", "%"],
      burst: ["bursts of ", ""],
      duplicatePercent: ["copies ", "%"],
      replayMs: ["replay within ", " ms"],
      reorderMs: ["reordering ", " ms"],
    },
    end: ({ target }) => ({ kind: "calm_link", target }),
    apply(world, action) {
      for (const [from, to] of waysOf(world, action.target))
        world.network.setQuality(from, to, qualityOf(action));
    },
  }),
  defineAction({
    ...inNetwork,
    kind: "calm_link",
    role: "cure",
    title: "Reset a link",
    what: "Restores the link's default latency and loss.",
    phrases: [{ words: "calm {target}" }],
    apply(world, { target }) {
      for (const [from, to] of waysOf(world, target)) world.network.setQuality(from, to, undefined);
    },
  }),
  defineAction({
    ...inNetwork,
    kind: "calm_all",
    role: "cure",
    title: "Reset all links",
    what: "Restores every link's default latency and loss.",
    target: "world",
    phrases: [{ words: "calm every link" }],
    apply: ({ network }) => network.reset(),
  }),
  defineAction({
    ...inNetwork,
    kind: "flap_link",
    role: "fault",
    title: "Flapping link",
    what: "The link is repeatedly cut and healed.",
    fault: ({ target }, world) => ({
      mark: "flaps",
      effect: "flap",
      began: () => `The link ${target} began to go down and up`,
      ended: () => `The link ${target} became steady`,
      still: `the link ${target} still flaps`,
      cure: `Steady the link ${target}`,
      cureAction: { kind: "steady_link", target },
      stands: () => world.controls.snapshot().some(({ control }) => isFlapOf(world, target, control)),
    }),
    fields: [
      numberField("periodMs", "Flap period", [1, 400, 60_000], { unit: "ms" }),
      numberField("count", "Repetitions", [1, 10, 1_000], { whole: true }),
    ],
    phrases: [{ words: "flap {target} every {periodMs} ms, {count} times" }],
    inputCount: ({ count }) => 2 * count,
    fitWithin(action, leftMs) {
      const periodMs = Math.min(action.periodMs, leftMs);
      return {
        ...action,
        periodMs,
        count: Math.max(1, Math.min(action.count, Math.floor(leftMs / periodMs))),
      };
    },
    apply: flap,
  }),
  defineAction({
    ...inNetwork,
    kind: "clog_link",
    role: "fault",
    title: "Clogged link",
    what: "The link buffers all messages until it is unclogged, and drops those beyond its capacity.",
    fault: ({ target }, world) => ({
      mark: "clogged",
      began: () => `The link ${target} began to hold back its messages`,
      ended: () => `The link ${target} was unclogged`,
      still: `the link ${target} is still clogged`,
      cure: `Unclog ${target}`,
      stands: () => hasLink(world, target, ({ clog }) => clog !== undefined),
    }),
    fields: [
      numberField("capacity", "Capacity in messages", [0, 100, 100_000], { whole: true, optional: true }),
    ],
    phrases: [{ words: "clog {target}" }],
    clauses: { capacity: ["room for ", " signals"] },
    end: ({ target }) => ({ kind: "unclog_link", target }),
    apply(world, { target, capacity = Number.MAX_SAFE_INTEGER }) {
      for (const [from, to] of waysOf(world, target)) world.network.clog(from, to, capacity);
    },
  }),
  defineAction({
    ...inNetwork,
    kind: "unclog_link",
    role: "cure",
    title: "Unclog a link",
    what: "Delivers the buffered messages in order.",
    phrases: [{ words: "unclog {target}" }],
    apply(world, { target }) {
      for (const [from, to] of waysOf(world, target)) world.transport.unclog(from, to);
    },
  }),
  defineAction({
    ...inNetwork,
    kind: "steady_link",
    role: "cure",
    title: "Steady a link",
    what: "A flapping link stops going down, and delivers messages again.",
    phrases: [{ words: "steady {target}" }],
    apply(world, { target }, inputSeq) {
      world.controls.drop((control) => isFlapOf(world, target, control));
      setCuts(world, waysOf(world, target), false, inputSeq);
    },
  }),
];

function hasLink(world: Affected, target: string, isHit: (link: LinkState) => boolean): boolean {
  return waysOf(world, target).some(([from, to]) => isHit(world.network.peek(from, to)));
}

/** Whether it is a later cut or heal of this link, however its ends were written. */
function isFlapOf(world: Affected, target: string, control: Control): boolean {
  if (control.kind !== "effect") return false;
  const [wanted, ways] = [waysOf(world, target).map(String), waysOf(world, control.action.target)];
  return ways.length > 0 && ways.every((way) => wanted.includes(String(way)));
}

function qualityOf(given: Quality): LinkQuality {
  return {
    delayUs: Math.round((given.delayMs ?? 0) * MS),
    tailUs: Math.round((given.tailMs ?? 0) * MS),
    lossPpm: Math.round((given.lossPercent ?? 0) * PPM_OF_PERCENT),
    burst: given.burst ?? 1,
    duplicatePpm: Math.round((given.duplicatePercent ?? 0) * PPM_OF_PERCENT),
    replayUs: Math.round((given.replayMs ?? 0) * MS),
    reorderUs: Math.round((given.reorderMs ?? 0) * MS),
  };
}

/** Cuts the link for the first half of each of `count` periods. */
function flap(world: Affected, { target, periodMs, count }: ActionOf<"flap_link">, inputSeq: number): void {
  for (let i = 0; i < count; i++) {
    const cutUs = world.nowUs + Math.round(i * periodMs * MS);
    const healUs = world.nowUs + Math.max(1, Math.round((i + 0.5) * periodMs * MS));
    if (i === 0) setCuts(world, waysOf(world, target), true, inputSeq);
    else world.controls.schedule(cutUs, { kind: "effect", action: { kind: "cut_link", target }, inputSeq });
    world.controls.schedule(healUs, { kind: "effect", action: { kind: "heal_link", target }, inputSeq });
  }
}
