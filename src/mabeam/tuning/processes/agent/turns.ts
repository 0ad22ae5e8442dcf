/** Which agent plans the next live trial and proposes a candidate that has won. One that lets its turn pass loses it. */

import type { Context } from "#beam/kernel/index.ts";
import { localView } from "../../../coordination/index.ts";
import { agentsUp } from "../../../variables/index.ts";
import { interestOf, interestStateOf } from "../../interests/index.ts";
import { type LoopView, loopOf, TUNING } from "../../model/index.ts";

const TURN_US = 1_000_000;

export function plannerOf(ctx: Context, view: LoopView): string | undefined {
  const agents = agentsUp(localView(ctx));
  const last = view[TUNING].trials.findLast(
    ({ purpose, endedUs }) => purpose === "search" && endedUs !== null,
  );
  // The agent whose candidate has won proposes it. After any other trial the next agent has a try.
  const first = agents.findIndex(({ agent }) => agent === last?.by) + (last?.verdict === "better" ? 0 : 1);
  const passed = Math.floor(Math.abs(ctx.systemTimeUs() - (last?.endedUs ?? 0)) / TURN_US);
  const { pastLimit } = interestStateOf(view[TUNING]);
  const isUrgent = ({ agent }: { readonly agent: string }): boolean =>
    pastLimit.includes(interestOf(loopOf(ctx), view[TUNING], agent)?.id ?? "");
  const urgent = pastLimit.length === 0 ? [] : agents.filter(isUrgent);
  // The others wait for an interest that is past its limit, so its agents get every second turn.
  const [queue, turn] =
    urgent.length === 0 ? [agents, passed] : [passed % 2 === 1 ? urgent : agents, Math.floor(passed / 2)];
  return queue[(Math.max(0, first) + turn) % queue.length]?.agent;
}
