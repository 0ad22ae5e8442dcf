/** A node's copy of the loop's replicated state, and the way to its coordinator. */

import type { Context, Term } from "#beam/kernel/index.ts";
import type { AwaitedTrial } from "../../../coordination/index.ts";
import { isProbation, type LoopView, NO_TUNING, TUNER, TUNING } from "../../model/index.ts";
import type { ToCoordinator } from "./coordinator.ts";

export const VIEW_ROW = "view";

export const NO_VIEW: LoopView = { variables: {}, [TUNING]: NO_TUNING };

/** The tuning server's message to an agent: the loop may need something of it. */
export const NUDGE = "tuning_nudge";

export function loopView(ctx: Context): LoopView {
  return (ctx.tableExists(TUNER) && (ctx.tableGet(TUNER, VIEW_ROW) as LoopView | undefined)) || NO_VIEW;
}

/** The trial that the voters on a proposal wait for. */
export function awaitedTrial(ctx: Context, proposal: string): AwaitedTrial | undefined {
  const trial = loopView(ctx)[TUNING].trials.findLast(
    (one) => one.proposal === proposal && !isProbation(one),
  );
  if (trial === undefined) return undefined;
  const { source, rounds, agents, startedUs, endedUs } = trial;
  const isAsking = source !== "live" && rounds > 0 && endedUs === null;
  return { startedUs, endedUs, reporters: isAsking ? agents.map(({ agent }) => agent) : undefined };
}

/** It may be lost. */
export function tellCoordinator(ctx: Context, view: LoopView, message: ToCoordinator): void {
  const { coordinator: node } = view[TUNING];
  if (node !== null) ctx.send({ name: TUNER, node }, message as Term);
}
