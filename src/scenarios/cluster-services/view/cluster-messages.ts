/** Summarises a cluster in three sentences: membership, leadership and jobs. */

import { listed } from "#beam/base/index.ts";
import type { ClusterAssigns, ClusterJob, ClusterNode, ClusterOpinion } from "./cluster-assigns.ts";

export function standingOf(
  nodes: readonly ClusterNode[],
  jobs: readonly ClusterJob[],
): ClusterAssigns["standing"] {
  return { alive: aliveText(nodes), leader: leaderText(nodes), jobs: jobsText(nodes, jobs) };
}

/** Nodes that are suspected by the same peers are named together. */
function aliveText(nodes: readonly ClusterNode[]): string | null {
  if (nodes.every(({ opinions }) => Object.keys(opinions).length === 0)) return null;
  const doubted = new Map<string, string[]>();
  for (const node of nodes) {
    const [id, doubters] = [node.id, doubtersOf(node)];
    if (doubters.length > 0) doubted.set(listed(doubters), [...(doubted.get(listed(doubters)) ?? []), id]);
  }
  if (doubted.size === 0) return "Every node sees all the others as alive.";
  const texts = Array.from(doubted, ([by, whom]) => {
    return `${by} ${by.includes(" ") ? "suspect" : "suspects"} ${listed(whom)}`;
  });
  const isWrong = nodes.every(({ status }) => status === "up");
  return `${texts.join("; ")}.${isWrong ? " All nodes are up." : ""}`;
}

export function doubtersOf({ opinions }: ClusterNode): readonly string[] {
  return Object.keys(opinions).filter((by) => isDoubt(opinions[by]));
}

function isDoubt(opinion: ClusterOpinion | undefined): boolean {
  return opinion?.member === "suspect" || opinion?.member === "dead";
}

function leaderText(nodes: readonly ClusterNode[]): string | null {
  const voters = nodes.filter(({ election, status }) => election !== null && status === "up");
  if (nodes.every(({ election }) => election === null)) return null;
  const leaders = voters.filter(({ id, election }) => election?.leader === id);
  const lost = voters.filter(({ election }) => election?.leader === null).map(({ id }) => id);
  const leading = leaders.map(({ id, election }) => `${id} leads term ${election?.term}`);
  const first = leading.length === 0 ? "No leader" : leading.join(", and ");
  const rest = lost.length === 0 ? "" : `; ${listed(lost)} ${lost.length === 1 ? "has" : "have"} no leader`;
  return `${first}${rest}.`;
}

function jobsText(nodes: readonly ClusterNode[], jobs: readonly ClusterJob[]): string | null {
  if (nodes.every(({ hasLease }) => hasLease === null)) return null;
  if (jobs.length === 0) return "No jobs have been submitted yet.";
  const running = jobs.filter(({ copies }) => Object.values(copies).includes("running")).length;
  const without = nodes.filter(({ hasLease, status }) => hasLease === false && status === "up");
  const names = without.map(({ id }) => id);
  const idle = names.length === 0 ? "" : `; ${listed(names)} cannot run any without a lease from a majority`;
  return `${running} of ${jobs.length} jobs are running${idle}.`;
}
