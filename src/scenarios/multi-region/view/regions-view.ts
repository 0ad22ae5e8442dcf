/** Reads the client's measurements and the nodes' sites into what the Regions page shows. */

import type { Run } from "#analysis/run/run.ts";
import type { Sample } from "#analysis/run/samples.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { type QuorumStatus, readQuorumStatus } from "#foundation/consensus/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import {
  candidatePlacements,
  type Layout,
  nearestFirst,
  type Placement,
  readLayout,
  type Site,
} from "../layout.ts";
import { WRITE_CLIENT } from "../model/names.ts";
import { chooseNode } from "../model/write-client.ts";
import { clientNode, type Figures, readFigures, readWrites } from "../readings.ts";
import { readWriteHistory, type WriteHistory } from "./write-history.ts";

/** While no Raft server runs, nobody can say who votes. */
const VOTERS_AT_START = 5;

export interface NodeRow extends Site {
  readonly node: string;
  readonly isUp: boolean;
  readonly isLeader: boolean;
  readonly isVoter: boolean;
  /** In the largest group of voters that reach each other, if none has a quorum. */
  readonly isInQuorum: boolean;
}

interface Route {
  readonly roundTripMs: number;
  /** Whether a running node at one end reaches one at the other. */
  readonly isOpen: boolean;
}

export interface RegionsData extends Figures, WriteHistory {
  readonly quorum: { readonly voters: number; readonly reached: number; readonly hasQuorum: boolean };
  /** Between each two regions that have nodes. */
  readonly links: readonly (Route & { readonly ends: readonly [string, string] })[];
  /** Where the client sends its writes. */
  readonly entry: Route & { readonly region: string };
  readonly clientRegion: string;
  readonly client: "writing" | "failing" | "down";
  readonly scenario: string;
  readonly nodes: readonly NodeRow[];
  readonly placements: readonly Placement[];
  readonly inputs: readonly InputRecord[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly regions: { readonly data: RegionsData | null };
  }
}

function readNodes(
  { world: { nodes } }: Run,
  { sites }: Layout,
  quorum: QuorumStatus | undefined,
): readonly NodeRow[] {
  return sites.flatMap((site, index) => {
    const node = nodes[index];
    if (node === undefined) return [];
    return {
      ...site,
      node: node.name,
      isUp: node.up,
      isLeader: quorum?.leader === index,
      isVoter: quorum?.voters.includes(index) ?? index < VOTERS_AT_START,
      isInQuorum: quorum?.members.includes(index) ?? node.up,
    };
  });
}

function readRoutes(
  { world: { nodes, network, nowUs } }: Run,
  layout: Layout,
): Pick<RegionsData, "links" | "entry"> {
  const { sites, clientRegion, roundTripMs } = layout;
  const reaches = (a: number, b: number): boolean =>
    nodes[a]?.up === true && nodes[b]?.up === true && !network.isCut(a, b);
  const nodesIn = (region: string): readonly number[] =>
    [...sites.keys()].filter((node) => sites[node]?.region === region);
  const regions = [...new Set(sites.map(({ region }) => region))];
  const links = regions.flatMap((a, index) =>
    regions.slice(index + 1).map((b) => ({
      ends: [a, b] as const,
      roundTripMs: roundTripMs(a, b),
      isOpen: nodesIn(a).some((from) => nodesIn(b).some((to) => reaches(from, to))),
    })),
  );
  const nearest = nearestFirst(layout);
  const reachable = nearest.filter((node) => reaches(clientNode(nodes)?.index ?? -1, node));
  const node = chooseNode(
    reachable,
    readWrites(nodes).avoided.filter(({ untilUs }) => untilUs > nowUs),
  );
  const region = sites[node ?? nearest[0] ?? 0]?.region ?? clientRegion;
  return {
    links,
    entry: { region, roundTripMs: roundTripMs(clientRegion, region), isOpen: node !== undefined },
  };
}

function readPage(run: Run, layout: Layout, history: WriteHistory): RegionsData {
  const { nodes, network } = run.world;
  const isClientUp = clientNode(nodes)?.names.has(WRITE_CLIENT) === true;
  const status = readQuorumStatus(run.world);
  const rows = readNodes(run, layout, status);
  const voters = rows.filter(({ isVoter }) => isVoter);
  const reached = voters.filter(({ isInQuorum }) => isInQuorum).length;
  return {
    ...readFigures(nodes, layout, network),
    ...readRoutes(run, layout),
    ...history,
    quorum: {
      voters: voters.length,
      reached,
      hasQuorum: status ? status.state !== "lost" : 2 * reached > voters.length,
    },
    clientRegion: layout.clientRegion,
    client: isClientUp ? (readWrites(nodes).isFailing ? "failing" : "writing") : "down",
    scenario: run.world.scenario.id,
    nodes: rows,
    placements: candidatePlacements(layout),
    inputs: run.world.givenInputs(),
  };
}

export function createRegionsView(): LiveView<"regions"> {
  let layout: ReturnType<typeof readLayout> | undefined;
  let last: { readonly sample: Sample | undefined; readonly history: WriteHistory } | undefined;
  return {
    name: "regions",
    render(run) {
      layout ??= readLayout(run.world.parameters);
      if (!layout.ok) return { data: null };
      const sample = run.samples.at(-1);
      if (last === undefined || last.sample !== sample)
        last = { sample, history: readWriteHistory(run.samples) };
      return { data: readPage(run, layout.value, last.history) };
    },
  };
}
