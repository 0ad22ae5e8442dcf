/** Tuning in edition 1: each agent searches and votes on its own measurements, and nothing watches a change. */

import { isTagged } from "../../../../engine/kernel/index.ts";
import { queueJob } from "../../model/jobs.ts";
import { measureChanges } from "../compare.ts";
import { isSearchOn, type Strategy } from "../strategy.ts";
import { NEXT_TRIAL, searchVariables, tryNext } from "./search.ts";

export const PER_AGENT: Strategy = {
  onTick: (ctx, agent) => (isSearchOn(ctx) ? searchVariables(ctx, agent) : agent),
  onMessage: (ctx, message, agent) =>
    isTagged(message, NEXT_TRIAL) ? tryNext(ctx, agent, String(message[1])) : undefined,
  evaluate(ctx, agent, proposal) {
    const comparison = measureChanges(ctx, agent, proposal);
    const flops = typeof comparison === "string" ? 0 : comparison.flops;
    return queueJob(ctx, agent, flops, { kind: "vote", proposal, comparison });
  },
};
