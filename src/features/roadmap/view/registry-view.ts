/** The debt of the registry: each node's backend, and the results of the test bench. */

import type { Run } from "../../../analysis/run/run.ts";
import type { LiveView } from "../../../host/live-view.ts";
import {
  type BenchState,
  DRILL_RESULTS,
  memberNodes,
  REGISTRY_BENCH,
  readServerState,
} from "../../../platform/cluster/index.ts";
import { readRegistryStatus } from "../../../platform/foundation/registry/managed/index.ts";
import type { RegistryData } from "./assigns.ts";
import { renderDebt } from "./debt-view.ts";

export function createRegistryView(): LiveView<"registry"> {
  return { name: "registry", render: renderDebt(readPage) };
}

function readPage({ world: { nodes } }: Run, changedUs: number): RegistryData {
  const reports = nodes
    .flatMap((node) =>
      (readServerState<BenchState>(node, REGISTRY_BENCH)?.reports ?? []).map(({ atUs, summary }) => {
        const drill = DRILL_RESULTS.find((one) => one.summary === summary);
        return { node: node.name, atUs, text: drill?.text ?? summary, drill };
      }),
    )
    .sort((a, b) => b.atUs - a.atUs);
  const drills = reports.flatMap(({ atUs, drill }) => (drill !== undefined && atUs > changedUs ? drill : []));
  return {
    backends: memberNodes(nodes).map((node) => ({
      node: node.name,
      status: readRegistryStatus(node) ?? null,
    })),
    reports: reports.map(({ node, atUs, text }) => ({ node, atUs, text })),
    drills: drills.filter((drill, at) => drills.findIndex(({ fault }) => fault === drill.fault) === at),
  };
}
