/**
 * Two changes to the platform's supervision tree, made to the arguments of its children: only cloud nodes vote in Raft, so
 * that absent devices cannot cost the quorum, and an unreachable node keeps its agents, so that offline training is not lost.
 */

import type { Context, Module, Term } from "../../../engine/kernel/index.ts";

/** Thirty years. */
const NEVER_US = 1e15;

function adjust(term: Term, voters: number): Term {
  if (Array.isArray(term)) return term.map((item: Term) => adjust(item, voters));
  if (typeof term !== "object" || term === null || Object.getPrototypeOf(term) !== Object.prototype)
    return term;
  const record = term as { readonly [key: string]: Term };
  if ("failoverUs" in record) return { ...record, failoverUs: NEVER_US, graceUs: NEVER_US };
  const { members, learners } = record;
  if (Array.isArray(members) && Array.isArray(learners)) {
    const nodes: readonly Term[] = [...members, ...learners];
    return { ...record, members: nodes.slice(0, voters), learners: nodes.slice(voters) };
  }
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, adjust(value, voters)]));
}

export function pinToDevices(rootSupervisor: Module, cloudNodes: number): Module {
  const { init } = rootSupervisor.callbacks as { init(ctx: Context, args: Term): Term };
  return {
    ...rootSupervisor,
    callbacks: { init: (ctx: Context, args: Term) => adjust(init(ctx, args), cloudNodes) },
  };
}
