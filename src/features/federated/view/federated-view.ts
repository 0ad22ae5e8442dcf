/** The Federation page: the global model over time, and each agent's shard and last update. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import {
  type AgentState,
  featureSample,
  readServerState,
  readTeam,
} from "../../../platform/cluster/index.ts";
import { getDataset } from "../../../platform/mabeam/agents/index.ts";
import { manifest } from "../manifest.ts";
import { shardName } from "../model/client.ts";
import { type Behaviour, behaviourOf } from "../model/federation.ts";
import type { Shard } from "../model/partition.ts";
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
  /** Null if the last round had no update from it. */
  readonly norm: number | null;
  readonly usedShare: number | null;
}

export interface FederatedData {
  readonly summary: FederationSummary;
  readonly isRegression: boolean;
  readonly teamSize: number;
  readonly warnings: readonly string[];
  /** Whether the last round had fewer updates than its rule needs. */
  readonly isShort: boolean;
  /** The settings behind the curves: the first, and the last if they were changed. */
  readonly label: string;
  readonly clients: readonly ClientRow[];
  readonly timeS: readonly number[];
  /** In percent, or R². */
  readonly accuracy: readonly (number | null)[];
  readonly updates: readonly (number | null)[];
  readonly markers: readonly { readonly atS: number; readonly label: string }[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null in other scenarios, and while no Raft server is running. */
    readonly federated: { readonly data: FederatedData | null };
  }
}

const CLASSES_SHOWN = 3;

export function createFederatedView(): LiveView<"federated"> {
  return { name: "federated", render: (run) => ({ data: readPage(run) }) };
}

function readPage({ world: { nodes, parameters }, samples }: Run): FederatedData | null {
  const summary = summarizeFederation(nodes);
  if (summary === null) return null;
  const isRegression = getDataset(nodes[0] as Node, shardName(0)).targets !== undefined;
  const shown = shownSamples(samples);
  const timeS = timeOf(shown);
  const history = shown.map(({ custom }) => featureSample<FederationSummary | null>(custom, manifest.id));
  const markers = history.flatMap((one, i) => {
    const before = history[i - 1];
    if (!one || !before || labelOf(one) === labelOf(before)) return [];
    return { atS: timeS[i] as number, label: labelOf(one) };
  });
  const first = labelOf(history.find((one) => one !== null) ?? summary);
  const last = markers.at(-1);
  return {
    summary,
    isRegression,
    teamSize: teamSizeOf(parameters),
    warnings: krumWarnings(nodes, parameters),
    isShort: readFederation(nodes).agreed?.value.shortRounds?.last.round === summary.round,
    label: last === undefined ? first : `${first} (from ${last.atS} s: ${last.label})`,
    clients: readClients(nodes),
    timeS,
    accuracy: history.map((one) => one && Math.round(one.accuracy * 1_000) / (isRegression ? 1_000 : 10)),
    updates: history.map((one) => one?.updates ?? null),
    markers,
  };
}

function labelOf({ poisoned, aggregator }: FederationSummary): string {
  return `${poisoned} poisoned, ${aggregator}`;
}

function readClients(nodes: readonly Node[]): readonly ClientRow[] {
  const { agreed } = readFederation(nodes);
  const { roster, placement } = readTeam(nodes);
  return roster
    .filter(({ desired }) => desired !== "retired")
    .map(({ agent }) => {
      const node = nodes[placement.children.find(({ id }) => id === agent)?.node ?? -1];
      const spec = readServerState<AgentState>(node, agent)?.spec;
      const shard = node && spec && (getDataset(node, spec.config.dataset) as Shard);
      const contribution = agreed?.value.contributions.find((one) => one.agent === agent);
      return {
        agent,
        behaviour: spec && agreed ? behaviourOf(spec.index, spec.teamSize, agreed.settings) : null,
        rows: shard?.rows ?? null,
        skew: shard ? describeSkew(shard) : "",
        norm: contribution?.norm ?? null,
        usedShare: contribution?.usedShare ?? null,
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
    .map(([i, count]) => `${nameOf(i)}: ${Math.round((100 * count) / rows)}%`)
    .join(", ");
}
