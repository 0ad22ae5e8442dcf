/** The view of the cluster page: membership, leadership and job placement, according to each node's services. */

import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import { readServices, type ServicesReading } from "#foundation/checkers/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import type {
  ClusterAssigns,
  ClusterJob,
  ClusterMemberStatus,
  ClusterNode,
  ClusterOpinion,
  ClusterSection,
  ClusterShare,
} from "./cluster-assigns.ts";
import { standingOf } from "./cluster-messages.ts";

/** Before this time, the services may not have started yet. */
const EARLY_US = 100_000;
const LEVELS = 10;

/** A node with what its services know. */
interface Watched {
  readonly node: Node;
  readonly services: ServicesReading;
}

export function createClusterView(): LiveView<"cluster"> {
  let hasServices = false;
  const locks = new Set<string>();
  return {
    name: "cluster",
    render(run) {
      const watched = clusterNodes(run.world).map((node) => ({ node, services: readServices(node) }));
      hasServices ||= watched.some(({ services }) =>
        Object.values(services).some((one) => one !== undefined),
      );
      const sharers = watched.map(({ node, services }) => ({ name: node.name, services }));
      const sections = sectionsOf(sharers, locks);
      return { ...render(run, watched, hasServices || run.world.nowUs < EARLY_US), sections };
    },
  };
}

function render(
  run: Run,
  watched: readonly Watched[],
  hasServices: boolean,
): Omit<ClusterAssigns, "sections"> {
  const nodes: Record<string, ClusterNode> = {};
  if (hasServices) for (const one of watched) nodes[one.node.name] = nodeOf(one, watched);
  const { scenario, network } = run.world;
  const all = clusterNodes(run.world);
  const hasAgents = scenario.features !== undefined;
  const jobs = hasAgents ? [] : jobsOf(watched);
  const order = hasServices ? all.map(({ name }) => name) : [];
  const cuts = all.flatMap((a) =>
    all.flatMap((b) => (a.index < b.index && network.isCut(a.index, b.index) ? `${a.name}-${b.name}` : [])),
  );
  const standing = standingOf(Object.values(nodes), jobs);
  return {
    hasServices,
    order,
    nodes,
    jobs,
    cuts,
    standing: hasAgents ? { ...standing, jobs: null } : standing,
  };
}

function nodeOf({ node, services }: Watched, watched: readonly Watched[]): ClusterNode {
  const opinions: Record<string, ClusterOpinion> = {};
  for (const other of watched) {
    const opinion = other.node === node ? undefined : opinionOf(other.services, node.index);
    if (opinion !== undefined) opinions[other.node.name] = opinion;
  }
  const { election, supervision } = services;
  return {
    id: node.name,
    status: node.up ? (node.paused ? "paused" : "up") : "down",
    opinions,
    election:
      election === undefined
        ? null
        : { leader: nameOf(election.leader), term: election.term, phase: election.phase },
    hasLease: supervision?.hasLease ?? null,
  };
}

function opinionOf({ membership, detector }: ServicesReading, of: number): ClusterOpinion | undefined {
  if (membership === undefined && detector === undefined) return undefined;
  const member: ClusterMemberStatus =
    membership?.members.find(({ node }) => node === of)?.status ?? "unknown";
  const peer = detector?.peers.find(({ node }) => node === of);
  const suspicion = peer === undefined ? null : Math.min(LEVELS, Math.floor(peer.level * LEVELS));
  return { member, suspicion };
}

function nameOf(node: number | null): string | null {
  return node === null ? null : nodeName(node);
}

/** Each job with its newest placement and all of its running copies. */
function jobsOf(watched: readonly Watched[]): readonly ClusterJob[] {
  const jobs = new Map<string, ClusterJob>();
  for (const { services } of watched) {
    for (const { id, node, epoch } of services.supervision?.children ?? []) {
      const known = jobs.get(id);
      if (known === undefined || epoch > known.epoch)
        jobs.set(id, { id, node: nameOf(node), epoch, copies: {} });
    }
  }
  return Array.from(jobs.values())
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .map((job) => ({ ...job, copies: copiesOf(job.id, watched) }));
}

function copiesOf(id: string, watched: readonly Watched[]): ClusterJob["copies"] {
  const copies: Record<string, "starting" | "running" | "stopping"> = {};
  for (const { node, services } of watched) {
    const phase = services.supervision?.copies.find((copy) => copy.id === id)?.phase;
    if (phase !== undefined && phase !== "finished" && phase !== "failed") copies[node.name] = phase;
  }
  return copies;
}

// Each node's view of the cluster's shared state: registered names, lock queues and counters.

interface Sharer {
  readonly name: string;
  readonly services: ServicesReading;
}

/** The non-empty sections. `locks` accumulates the locks seen so far, so that an idle lock keeps its row. */
function sectionsOf(sharers: readonly Sharer[], locks: Set<string>): readonly ClusterSection[] {
  for (const { services } of sharers) for (const { name } of services.claims ?? []) locks.add(name);
  const sections: readonly ClusterSection[] = [
    { title: "Registered names", hint: "as seen by each node", rows: rowsOf(sharers, namesOf) },
    {
      title: "Lock holder",
      hint: "with its fencing token; larger is newer",
      rows: rowsOf(sharers, turnsOf, locks),
    },
    {
      title: "Replicated counters",
      hint: "each node's current value",
      rows: rowsOf(sharers, countsOf),
    },
  ];
  return sections.filter(({ rows }) => rows.length > 0);
}

type Cells = readonly (readonly [row: string, cell: ClusterShare])[];

/** One row per thing that any node knows of, by its name. */
function rowsOf(
  sharers: readonly Sharer[],
  cellsOf: (services: ServicesReading) => Cells,
  known: Iterable<string> = [],
) {
  const rows = new Map<string, Record<string, ClusterShare>>(Array.from(known, (row) => [row, {}]));
  for (const { name, services } of sharers) {
    for (const [row, cell] of cellsOf(services)) {
      const cells = rows.get(row) ?? {};
      cells[name] = cell;
      rows.set(row, cells);
    }
  }
  return Array.from(rows, ([id, cells]) => ({ id, cells })).sort((a, b) => (a.id < b.id ? -1 : 1));
}

function namesOf({ names }: ServicesReading): Cells {
  return (names ?? []).map(({ key, node, isOwn }) => [
    key,
    { text: nodeName(node), label: isOwn ? key : null, isHere: isOwn },
  ]);
}

function turnsOf({ claims }: ServicesReading): Cells {
  return (claims ?? []).map(({ name, phase, token }) => {
    const isHere = phase === "held";
    if (isHere) return [name, { text: `holder, ${token}`, label: `holds ${name}, token ${token}`, isHere }];
    const [text, verb] = phase === "ending" ? ["releasing", "releases"] : ["waiting", "waits for"];
    return [name, { text, label: `${verb} ${name}`, isHere }];
  });
}

function countsOf({ counters }: ServicesReading): Cells {
  return (counters ?? []).map(({ name, value }) => [
    name,
    { text: String(value), label: `${name} = ${value}`, isHere: false },
  ]);
}
