/** The debt of the registry: each node's backend, and the results of the test bench. */

import type { Run } from "../../../analysis/run/run.ts";
import { nodeName } from "../../../engine/base/index.ts";
import { formatTerm, type Node, type Term } from "../../../engine/kernel/index.ts";
import type { LiveView } from "../../../host/live-view.ts";
import {
  type BenchState,
  DRILL_RESULTS,
  memberNodes,
  REGISTRY_BENCH,
  readServerState,
} from "../../../platform/cluster/index.ts";
import { readClusterNames, readRegistryStatus } from "../../../platform/foundation/managed-registry/index.ts";
import { readRegistry } from "../../../platform/foundation/process-registry/index.ts";
import { AGENT_NAMES } from "../../../platform/mabeam/agents/index.ts";
import type { RegisteredName, RegistryData } from "./assigns.ts";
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
    names: nodes.flatMap(namesOn),
    backends: memberNodes(nodes).map((node) => ({
      node: node.name,
      status: readRegistryStatus(node) ?? null,
    })),
    replicas: memberNodes(nodes).flatMap((node) => {
      const homes = readClusterNames(node, AGENT_NAMES)?.map(({ key, pid }) => [key, nodeName(pid.node)]);
      return homes === undefined ? [] : { node: node.name, homes: Object.fromEntries(homes) };
    }),
    reports: reports.map(({ node, atUs, text }) => ({ node, atUs, text })),
    drills: drills.filter((drill, at) => drills.findIndex(({ fault }) => fault === drill.fault) === at),
  };
}

function namesOn(node: Node): readonly RegisteredName[] {
  return (readRegistry(node)?.entries ?? []).map(({ namespace, key, pid, metadata, registeredUs }) => {
    const pairs = Object.entries(metadata).map(([name, value]) => `${name}: ${plainText(value as Term)}`);
    return { node: node.name, namespace, key, pid: pid.toString(), registeredUs, metadata: pairs.join("; ") };
  });
}

function plainText(value: Term): string {
  if (Array.isArray(value)) return value.map(plainText).join(", ") || "none";
  return typeof value === "string" ? value : formatTerm(value);
}
