/** Reads the client's measurements and the nodes' sites into what the Regions page shows. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Sample } from "../../../analysis/run/samples.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { perSecond, shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { featureSample, readAgents } from "../../../platform/cluster/index.ts";
import { readServer } from "../../../platform/foundation/consensus/index.ts";
import { candidatePlacements, type Layout, type Placement, readLayout, type Site } from "../layout.ts";
import { MULTI_REGION, WRITE_CLIENT } from "../model/names.ts";
import { clientNode, type Figures, type RegionSample, readFigures, readWrites } from "../readings.ts";

type Lines = Readonly<Record<string, readonly (number | null)[]>>;

export interface NodeRow extends Site {
  readonly node: string;
  readonly isUp: boolean;
  readonly raftRole: string | null;
  readonly agents: string;
}

export interface RegionsData extends Figures {
  readonly client: "writing" | "failing" | "down";
  readonly scenario: string;
  readonly clientNode: string;
  readonly nodes: readonly NodeRow[];
  readonly placements: readonly Placement[];
  readonly inputs: readonly InputRecord[];
  readonly timeS: readonly number[];
  readonly latencyMs: Lines;
  readonly writes: Lines;
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly regions: { readonly data: RegionsData | null };
  }
}

function readNodes({ world: { nodes } }: Run, { sites }: Layout): readonly NodeRow[] {
  const agents = readAgents(nodes);
  return sites.flatMap((site, index) => {
    const node = nodes[index];
    if (node === undefined) return [];
    const here = agents.filter((one) => one.node === index);
    const names = here.map(({ agent, status }) => (status === "running" ? agent : `${agent} (${status})`));
    return {
      ...site,
      node: node.name,
      isUp: node.up,
      raftRole: readServer(node)?.role ?? null,
      agents: names.join(", "),
    };
  });
}

function readPage(run: Run, layout: Layout): RegionsData {
  const { nodes, network } = run.world;
  const shown = shownSamples(run.samples);
  const rateOf = (name: keyof RegionSample) =>
    perSecond(shown, ({ custom }: Sample) => featureSample<RegionSample>(custom, MULTI_REGION)[name]);
  const acknowledged = rateOf("acknowledged");
  const mean = rateOf("latencyUs").map((us, i) =>
    us && acknowledged[i] ? us / acknowledged[i] / 1_000 : null,
  );
  const isClientUp = clientNode(nodes)?.names.has(WRITE_CLIENT) === true;
  return {
    ...readFigures(nodes, layout, network),
    client: isClientUp ? (readWrites(nodes).isFailing ? "failing" : "writing") : "down",
    scenario: run.world.scenario.id,
    clientNode: clientNode(nodes)?.name ?? "",
    nodes: readNodes(run, layout),
    placements: candidatePlacements(layout),
    inputs: run.world.givenInputs(),
    timeS: timeOf(shown),
    latencyMs: { Mean: mean },
    writes: { Acknowledged: acknowledged, "Timed out": rateOf("failed") },
  };
}

export function createRegionsView(): LiveView<"regions"> {
  let layout: ReturnType<typeof readLayout> | undefined;
  return {
    name: "regions",
    render(run) {
      layout ??= readLayout(run.world.parameters);
      return { data: layout.ok ? readPage(run, layout.value) : null };
    },
  };
}
