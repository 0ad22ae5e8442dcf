/** The Federation page: the global model over time, and each agent's shard and last update. */

import type { Run } from "#analysis/run/run.ts";
import { percentText } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import { type AgentState, featureSample, readServerState, readTeam } from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { shownSamples, timeOf } from "#worker/views/scenario-series.ts";
import { manifest } from "../manifest.ts";
import { shardName } from "../model/client.ts";
import { type Behaviour, behaviourOf, type Contribution } from "../model/federation.ts";
import type { Aggregator } from "../model/names.ts";
import type { Shard } from "../model/partition.ts";
import type { Arrow } from "../model/projection.ts";
import { teamSizeOf } from "../model/team-size.ts";
import { type FederationSummary, readFederation, summarizeFederation } from "../readings.ts";
import { krumWarnings } from "../warnings.ts";

export interface ClientRow {
  readonly agent: string;
  /** Null without a process. */
  readonly behaviour: Behaviour | null;
  readonly rows: number | null;
  /** The largest classes of its shard, with their shares. */
  readonly skew: string;
  /** Rows of each class, or of each decile of the target. */
  readonly counts: readonly number[];
  /** Null if the last round had none from it. */
  readonly update: (Contribution & { readonly isRejected: boolean }) | null;
}

export interface FederatedData {
  readonly summary: FederationSummary;
  readonly isRegression: boolean;
  readonly teamSize: number;
  readonly warnings: readonly string[];
  /** The rule of the last round, and the step that it made; null before the first. */
  readonly last: { readonly rule: Aggregator; readonly step: Arrow } | null;
  readonly clients: readonly ClientRow[];
  /** The samples, and then the present, so that a chart ends on the summary's figure. */
  readonly timeS: readonly number[];
  readonly accuracy: readonly (number | null)[];
  readonly baselineAccuracy: readonly (number | null)[];
  readonly markers: readonly { readonly atS: number; readonly label: string }[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios, and while no Raft server is running. */
    readonly federated: { readonly data: FederatedData | null };
  }
}

const CLASSES_SHOWN = 3;

export function createFederatedView(): LiveView<"federated"> {
  return { name: "federated", render: (run) => ({ data: readPage(run) }) };
}

function readPage({ world: { nodes, parameters, nowUs }, samples }: Run): FederatedData | null {
  const summary = summarizeFederation(nodes);
  if (summary === null) return null;
  const isRegression = getDataset(nodes[0] as Node, shardName(0)).targets !== undefined;
  const nowS = Math.floor(nowUs / 100_000) / 10;
  const shown = shownSamples(samples).filter(({ atUs }) => atUs / 1_000_000 < nowS);
  const timeS = [...timeOf(shown), nowS];
  const history = [
    ...shown.map(({ custom }) => featureSample<FederationSummary | null>(custom, manifest.id)),
    summary,
  ];
  const { aggregator: rule, step } = readFederation(nodes).agreed?.value ?? {};
  const markers = history.flatMap((one, i) => {
    const before = history[i - 1];
    if (!one || !before || labelOf(one) === labelOf(before)) return [];
    const label =
      one.aggregator === before.aggregator ? `${one.poisoned} poisoned` : `switched to ${ruleOf(one)}`;
    // The change lies between two samples; the earlier one does not show its effect yet.
    return { atS: timeS[i - 1] as number, label };
  });
  return {
    summary,
    isRegression,
    teamSize: teamSizeOf(parameters),
    warnings: krumWarnings(nodes, parameters),
    last: rule && step ? { rule, step } : null,
    clients: readClients(nodes),
    timeS,
    accuracy: history.map((one) => one?.accuracy ?? null),
    baselineAccuracy: history.map((one) => one?.baselineAccuracy ?? null),
    markers,
  };
}

function ruleOf({ aggregator }: FederationSummary): string {
  return aggregator.replace("multi_", "Multi-").replace("krum", "Krum").replace("_", " ");
}

function labelOf(summary: FederationSummary): string {
  return `${summary.poisoned} poisoned, ${ruleOf(summary)}`;
}

function readClients(nodes: readonly Node[]): readonly ClientRow[] {
  const { agreed } = readFederation(nodes);
  const { roster, placement } = readTeam(nodes);
  const contributions = agreed?.value.contributions ?? [];
  // The median and the trimmed mean use a part of every update. Less than half the usual part counts as rejected.
  const usualShare = contributions.reduce((sum, { usedShare }) => sum + usedShare, 0) / contributions.length;
  return roster
    .filter(({ desired }) => desired !== "retired")
    .map(({ agent }) => {
      const node = nodes[placement.children.find(({ id }) => id === agent)?.node ?? -1];
      const spec = readServerState<AgentState>(node, agent)?.spec;
      const shard = node && spec && (getDataset(node, spec.config.dataset) as Shard);
      const contribution = contributions.find((one) => one.agent === agent);
      return {
        agent,
        behaviour: spec && agreed ? behaviourOf(spec.index, spec.teamSize, agreed.settings) : null,
        rows: shard?.rows ?? null,
        skew: shard ? describeSkew(shard) : "",
        counts: shard?.counts ?? [],
        update: contribution
          ? { ...contribution, isRejected: contribution.usedShare < usualShare / 2 }
          : null,
      };
    });
}

function describeSkew({ counts, rows, target }: Shard): string {
  const nameOf = (i: number): string =>
    target?.kind === "regression" ? `decile ${i + 1}` : (target?.classes[i] ?? String(i));
  return Array.from(counts.entries())
    .filter(([, count]) => count > 0)
    .sort(([, a], [, b]) => b - a)
    .slice(0, CLASSES_SHOWN)
    .map(([i, count]) => `${nameOf(i)}: ${percentText(count / rows)}`)
    .join(", ");
}
