/** The connections of an Elixir cluster and the owners of its cluster-wide names, now and over time. */

/**
 * **Cluster → Nodes and names** draws the connections of an application or of a test's nodes, and one name of `:global`, `Horde.Registry` or Swarm at
 * a time. A node owns a name if its own copy of the registry gives a process on that node. Names without exactly one owner
 * come first. One that is gone stays listed if it was lost in a crash or during a fault.
 * The page draws up to {@value NODES_MAX} nodes and offers {@value NAMES_MAX} names. Owners are recorded by event. Connections have a resolution of
 * {@value ../../../../analysis/cluster/connection-history.ts#INTERVAL_US}, and the last {@value ../../../../analysis/cluster/connection-history.ts#STATES_MAX} changes are kept.
 *
 * @format Elixir cluster
 */

import { type ClusterState, clusterHistoryOf, type NodeState } from "#analysis/cluster/connection-history.ts";
import { readOutageWindow } from "#analysis/faults/fault.ts";
import { isVoluntary } from "#analysis/run/ownership-log.ts";
import { memoizeByObject, nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import type { NameLink, NameNode, NodeRole, Period } from "#worker/assigns/distribution.ts";
import { type LiveView, textParam } from "#worker/live-view.ts";
import { TESTS_SCENARIO } from "#worker/user-code.ts";
import {
  periodsOf as holderPeriodsOf,
  holdersOf,
  type RecordedName,
  recordedNames,
} from "#worker/views/name-lanes.ts";

const NODES_MAX = 7;
const NAMES_MAX = 50;
const FAULTS_MAX = 6;
const SPAN_US = 10_000_000;
const TEST_SPAN_US = 1_000_000;

const labelOf = ({ label, registry }: RecordedName): string =>
  registry === ":global" ? label : `${label} in ${registry}`;

const ownersOf = (name: RecordedName): string[] =>
  holdersOf(name)
    .map(({ node }) => node)
    .sort((a, b) => a - b)
    .map(nodeName);

/** Sessions and jobs give up their names all the time, so only a name that a fault may have cost counts as lost. */
function isListed({ holdings }: RecordedName, faultsUs: readonly number[]): boolean {
  return holdings.some(
    ({ start, end }) =>
      !end || !isVoluntary(end.cause) || faultsUs.some((us) => start.atUs < us && us <= end.atUs),
  );
}

const sidesOf = memoizeByObject(({ nodes }: ClusterState): number => {
  const unvisited = new Set(
    nodes.flatMap(({ status }, index) => (status === "up" || status === "paused" ? index : [])),
  );
  let count = 0;
  for (const first of unvisited) {
    count++;
    const side = [first];
    // A paused node has yet to hear that its peers have dropped it.
    for (const index of side)
      for (const peer of nodes[index]?.peers ?? [])
        if (nodes[peer]?.peers.includes(index) && unvisited.delete(peer)) side.push(peer);
  }
  return count;
});

function periodsOf<S extends { readonly fromUs: number }, T>(
  history: readonly S[],
  read: (state: S) => T,
): Period<T>[] {
  return history
    .map((state) => ({ fromUs: state.fromUs, value: read(state) }))
    .filter(({ value }, index, all) => value !== all[index - 1]?.value);
}

function nodeOf(
  node: Node,
  history: readonly ClusterState[],
  name: RecordedName | undefined,
  { scenario }: World,
): NameNode {
  const { index, localName } = node;
  const statuses = periodsOf(history, ({ nodes }) => nodes[index]?.status ?? "down");
  const own = name?.holdings.filter(({ pid }) => pid.node === index) ?? [];
  const handovers = own.flatMap(({ start, end }) =>
    [start, end ?? start].map(({ atUs }) => ({ fromUs: atUs })),
  );
  const changes = [...statuses, ...handovers].sort((a, b) => a.fromUs - b.fromUs);
  const roles = periodsOf(changes, ({ fromUs }): NodeRole => {
    const status = statuses.findLast((one) => one.fromUs <= fromUs)?.value ?? "absent";
    const isOwner = own.some(
      ({ start, end }) => start.atUs <= fromUs && (end === undefined || fromUs < end.atUs),
    );
    return status === "up" && isOwner ? "owner" : status;
  });
  const home = name && scenario.nameTables?.lookup(node, name.registry, name.key)?.node;
  return {
    id: nodeName(index),
    name: localName.replace(/@.*/, ""),
    role: roles.at(-1)?.value ?? "down",
    resolvesTo: home === undefined ? null : nodeName(home),
    history: roles,
  };
}

function shownIndices({ nodes }: ClusterState, name: RecordedName | undefined): number[] {
  const owners = name ? holdersOf(name).map(({ node }) => node) : [];
  const rank = (index: number): number => (owners.includes(index) ? -1 : (nodes[index]?.peers.length ?? 0));
  return [...nodes.keys()]
    .filter((index) => nodes[index]?.status !== "absent")
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, NODES_MAX)
    .sort((a, b) => a - b);
}

function linksAmong(indices: readonly number[], { nodes }: ClusterState, { network }: World): NameLink[] {
  const sees = (a: number, b: number): boolean => nodes[a]?.peers.includes(b) === true;
  return indices.flatMap((a, position) =>
    indices.slice(position + 1).map((b) => ({
      ends: [nodeName(a), nodeName(b)] as const,
      isConnected: sees(a, b) && sees(b, a),
      isCut: network.isBlocked(a, b),
    })),
  );
}

export function createDistributionView(): LiveView<"distribution"> {
  return {
    name: "distribution",
    render(run, _driving, params) {
      const { world } = run;
      const history = clusterHistoryOf(world);
      const now = history.at(-1) as ClusterState;
      const killsUs = run.notes.flatMap(({ killed, record }) => (killed ? record.atUs : []));
      const faultsUs = [
        ...killsUs.slice(-FAULTS_MAX),
        ...history.slice(-FAULTS_MAX).map(({ fromUs }) => fromUs),
      ];
      const listed = recordedNames(run).filter((name) => name.kind === "global" && isListed(name, faultsUs));
      const byLabel = new Map(listed.map((name) => [labelOf(name), name]));
      const names = [...byLabel]
        .map(([label, name]) => ({ label, owners: ownersOf(name) }))
        .sort(
          (a, b) =>
            Number(a.owners.length === 1) - Number(b.owners.length === 1) || (a.label < b.label ? -1 : 1),
        );
      const name = byLabel.get(textParam(params, "name")) ?? byLabel.get(names[0]?.label ?? "");
      const ownerCounts = name ? periodsOf(holderPeriodsOf(name), ({ holderCount }) => holderCount) : [];
      const shown = shownIndices(now, name);
      const having = (wanted: NodeState["status"]): string[] =>
        now.nodes.flatMap(({ status }, index) => (status === wanted ? nodeName(index) : []));
      return {
        nodes: shown.map((index) => nodeOf(world.nodes[index] as Node, history, name, world)),
        nodeCount: now.nodes.length - having("absent").length,
        links: linksAmong(shown, now, world),
        down: having("down"),
        paused: having("paused"),
        hasCut: now.nodes.some((_, a) => now.nodes.some((_, b) => a < b && world.network.isBlocked(a, b))),
        sides: periodsOf(history, sidesOf),
        names: names.slice(0, NAMES_MAX),
        nameCount: names.length,
        chosen: name ? { label: labelOf(name), owners: ownersOf(name), ownerCounts } : null,
        window: readOutageWindow(
          run,
          world.scenario.id === TESTS_SCENARIO ? Math.max(TEST_SPAN_US, world.nowUs) : SPAN_US,
          true,
        ),
      };
    },
  };
}
