/** A short, comparable record of a run's moments: its narrated events and their virtual times. */

import { createHash } from "node:crypto";
import { isNarrated } from "../../analysis/narration/narrate.ts";
import { openPlan, planOf, runPlan } from "../../cli/run-plan.ts";
import { loadSimd } from "../../host/load-simd.ts";

export interface DefaultRun {
  readonly events: number;
  readonly hash: string;
  /** By event name: how many there were, and a digest of their times and nodes. */
  readonly moments: Record<string, string>;
}

/** Runs a scenario with its default seed and parameters. */
export async function defaultRunOf(id: string, until: string): Promise<DefaultRun> {
  await loadSimd();
  const plan = await planOf({ positional: [id], values: new Map([["until", until]]), flags: new Set() });
  if (!plan.ok) throw new Error(plan.error);
  const run = openPlan(plan.value, { checks: false, isLean: true });
  const times = new Map<string, string[]>();
  run.onDomainEvent = ({ name, atUs, node }) => {
    if (!isNarrated(name, run.world.scenario.messages)) return;
    if (!times.has(name)) times.set(name, []);
    times.get(name)?.push(`${atUs}@${node}`);
  };
  runPlan(run, plan.value);
  const digest = (list: string[]): string =>
    createHash("sha256").update(list.join()).digest("hex").slice(0, 8);
  const moments = [...times].map(([name, list]) => [name, `${list.length} ${digest(list)}`]).sort();
  return { events: run.world.events, hash: run.world.hash(), moments: Object.fromEntries(moments) };
}
