/**
 * letters: three nodes send each other eight messages on a fixed, repeating schedule. Sender and receiver stamp each with their
 * own node's wall clock, and the clocks need not agree.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { nodeName } from "#beam/base/index.ts";
import { type Context, type EventsOf, emit, type Module, type Term } from "#beam/kernel/index.ts";
import {
  CORE_MODULES,
  defineServer,
  defineSupervisor,
  namedServer,
  noreply,
  started,
} from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";

const WRITER = "writer";
const MS = 1_000;

/** The send time, sender and receiver of each letter in a round. A letter takes just over 20 ms. */
const TIMETABLE: readonly { readonly atMs: number; readonly from: number; readonly to: number }[] = [
  { atMs: 100, from: 0, to: 1 },
  { atMs: 110, from: 2, to: 0 },
  { atMs: 140, from: 1, to: 2 },
  { atMs: 155, from: 0, to: 2 },
];
const ROUND_MS = 400;

/** Emitted by sender and receiver. `letter` is a global sequence number; `wall` is that node's wall clock in µs. */
export const LETTER_EVENTS = {
  "letter.sent": {
    description: "A message was sent.",
    importance: 2,
    measurements: ["letter", "wall"],
    metadata: ["peer"],
  },
  "letter.read": {
    description: "A message was received.",
    importance: 2,
    measurements: ["letter", "wall"],
    metadata: ["peer"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof LETTER_EVENTS> {}
}

function tell(ctx: Context, event: keyof typeof LETTER_EVENTS, letter: number, peer: number): void {
  emit(ctx, event, { letter, peer: nodeName(peer), wall: ctx.systemTimeUs() });
}

const writer = defineServer<number>(WRITER, {
  init(ctx) {
    for (const [i, { atMs, from }] of TIMETABLE.entries())
      if (from === ctx.node) ctx.sendAfter(atMs * MS, ctx.self, ["write", i]);
    return started(0);
  },
  handleInfo(ctx, message, count) {
    const [kind, letter = 0, from = 0] = message as readonly [string, number?, number?];
    if (kind === "letter") tell(ctx, "letter.read", letter, from);
    else {
      const entry = TIMETABLE[letter % TIMETABLE.length] as (typeof TIMETABLE)[number];
      tell(ctx, "letter.sent", letter, entry.to);
      ctx.send({ name: WRITER, node: entry.to }, ["letter", letter, ctx.node]);
      ctx.sendAfter(ROUND_MS * MS, ctx.self, ["write", letter + TIMETABLE.length]);
    }
    return noreply(count + 1);
  },
});

const office = defineSupervisor("post_office", () => [
  "ok",
  [{ strategy: "one_for_one", intensity: 3, period: 5 }, [namedServer(WRITER)]],
]);

const MODULES: readonly Module[] = [...CORE_MODULES, ROOT, office, writer];

export const letters: Scenario = {
  ...summaryIn(manifest, "letters"),
  nodes: 3,
  link: { latencyUs: { kind: "shifted_exponential", shift: 20_000, mean: 200 }, minUs: 20_000, lossPpm: 0 },
  schedulers: 1,
  handlerCostUs: 20,
  parameters: [],
  resources: [],
  checkers: SUPERVISION_CHECKERS,
  code: () => MODULES,
  boot: (): readonly ["root", "start", readonly Term[]] => ["root", "start", ["post_office", null]],
};
