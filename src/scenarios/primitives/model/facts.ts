/** What the processes leave for the Event store tab and the summary, filed by round. It outlives a crashed node. */

import type { Context, ObservationLog } from "#beam/kernel/index.ts";
import type { EventRef, ModelEvent } from "./causality.ts";

export const FACTS: ObservationLog = { name: "sync_facts", keysKept: 20 };

export type Fact =
  | { readonly kind: "opened"; readonly atUs: number; readonly members: readonly string[] }
  | { readonly kind: "arrived" | "released"; readonly atUs: number; readonly agent: string }
  | { readonly kind: "averaged"; readonly inputs: readonly EventRef[] }
  | { readonly kind: "abandoned" }
  | { readonly kind: "event"; readonly event: ModelEvent };

export function note(ctx: Context, round: number, fact: Fact): void {
  ctx.observe(FACTS, round, fact);
}
