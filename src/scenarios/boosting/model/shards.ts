/**
 * Who holds which shard. Agent i owns shard i; while it is away, the agent with the fewest shards takes it over.
 *
 * Holders affect only speed: an answer is a function of the shard and the committed trees, whoever computes it.
 */

import { agentName } from "#mabeam/platform/index.ts";
import type { AgentRecord } from "#mabeam/variables/index.ts";

/** By shard; null while no agent is running. */
export type Holders = readonly (string | null)[];

/** What the coordinator has seen of an agent. */
type Standing = {
  readonly incarnation: number;
  /** Crashes, refusals and missed deadlines since its last answer. */
  readonly failures: number;
  /** It gets no shard before this time, unless no other agent is left. */
  readonly backoffUntilUs: number;
};

export type Standings = { readonly [agent: string]: Standing };

const BACKOFF_US = 1_000_000;
const DOUBLINGS_MAX = 5;

export function withFailure(standings: Standings, agent: string, nowUs: number): Standings {
  const standing = standings[agent];
  if (standing === undefined || standing.backoffUntilUs > nowUs) return standings;
  const backoffUntilUs = nowUs + BACKOFF_US * (1 << Math.min(DOUBLINGS_MAX, standing.failures));
  return { ...standings, [agent]: { ...standing, failures: standing.failures + 1, backoffUntilUs } };
}

export function withAnswer(standings: Standings, agent: string): Standings {
  const standing = standings[agent];
  if (standing === undefined || standing.failures === 0) return standings;
  return { ...standings, [agent]: { ...standing, failures: 0 } };
}

/** Notes new agents, and counts a restart as a failure: the agent has lost its shard, and may crash again. */
export function following(before: Standings, running: readonly AgentRecord[], nowUs: number): Standings {
  let standings = before;
  for (const { agent, incarnation } of running) {
    const known = standings[agent];
    if (known?.incarnation === incarnation) continue;
    standings = { ...standings, [agent]: { incarnation, failures: 0, backoffUntilUs: 0 } };
    if (known !== undefined) standings = withFailure(standings, agent, nowUs);
  }
  return standings;
}

export function availableAgents(
  standings: Standings,
  running: readonly AgentRecord[],
  nowUs: number,
): readonly string[] {
  const names = running.map(({ agent }) => agent);
  const untilUs = (agent: string): number => standings[agent]?.backoffUntilUs ?? 0;
  const trusted = names.filter((agent) => untilUs(agent) <= nowUs);
  if (trusted.length > 0) return trusted;
  const soonestUs = Math.min(...names.map(untilUs));
  return names.filter((agent) => untilUs(agent) === soonestUs);
}

/** Keeps the identity of `before` if nothing changes. Shards go back to their owners only if `givesBack`. */
export function assignShards(
  before: Holders,
  shards: number,
  available: readonly string[],
  givesBack: boolean,
): Holders {
  const loads = new Map(available.map((agent) => [agent, 0]));
  const take = (agent: string | null | undefined): string | null => {
    const load = agent == null ? undefined : loads.get(agent);
    if (agent == null || load === undefined) return null;
    loads.set(agent, load + 1);
    return agent;
  };
  const kept = Array.from({ length: shards }, (_, shard) => {
    const [owner, holder] = [agentName(shard), before[shard]];
    return givesBack ? (take(owner) ?? take(holder)) : (take(holder) ?? take(owner));
  });
  const leastLoaded = (): string | undefined => [...loads].sort((a, b) => a[1] - b[1])[0]?.[0];
  const holders = kept.map((holder) => holder ?? take(leastLoaded()));
  const isSame = shards === before.length && holders.every((holder, shard) => holder === before[shard]);
  return isSame ? before : holders;
}
