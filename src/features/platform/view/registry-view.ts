/** The Registry page: each node's backend, the results of the test bench, and the registered names. */

import type { Run } from "../../../analysis/run/run.ts";
import { formatTerm, type Term } from "../../../engine/kernel/index.ts";
import type { LiveView } from "../../../host/live-view.ts";
import type { BenchState } from "../../../platform/cluster/index.ts";
import {
  memberNodes,
  REGISTRY_BENCH,
  readRegistryEntries,
  readServerState,
} from "../../../platform/cluster/index.ts";
import { readRegistryStatus } from "../../../platform/foundation/managed-registry/index.ts";
import type { RegistryData } from "./assigns.ts";
import { createPacedReading } from "./paced-reading.ts";

export function createRegistryView(): LiveView<"registry"> {
  const read = createPacedReading(readRegistry);
  return { name: "registry", render: (run, driving, params) => ({ data: read(run, driving, params) }) };
}

function readRegistry({ world: { nodes } }: Run): RegistryData {
  const entries = readRegistryEntries(nodes).map(({ metadata, ...entry }) => {
    const pairs = Object.entries(metadata).map(([key, value]) => `${key}: ${plainText(value as Term)}`);
    return { ...entry, metadata: pairs.join("; ") };
  });
  const backends = memberNodes(nodes).map((node) => ({
    node: node.name,
    status: readRegistryStatus(node) ?? null,
  }));
  const reports = nodes.flatMap((node) =>
    (readServerState<BenchState>(node, REGISTRY_BENCH)?.reports ?? []).map((one) => ({
      ...one,
      node: node.name,
    })),
  );
  return { entries, backends, reports: reports.sort((a, b) => b.atUs - a.atUs) };
}

function plainText(value: Term): string {
  if (Array.isArray(value)) return value.map(plainText).join(", ") || "none";
  return typeof value === "string" ? value : formatTerm(value);
}
