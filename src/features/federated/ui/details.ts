/** Below the Federation picture: the limits of Krum in this run, and each agent's shard and last update. */

import { percentText } from "../../../engine/base/index.ts";
import {
  defineTable,
  formatCell,
  listActionForms,
  type PanelList,
  type Sections,
} from "../../../web/parts/panel-types.ts";
import type { FederatedData } from "../view/federated-view.ts";

function formatNorm(norm: number): string {
  if (norm === 0) return "0";
  return norm < 0.01 || norm >= 1_000 ? norm.toExponential(1) : norm.toFixed(2);
}

export function declareWarnings({ warnings }: FederatedData): PanelList {
  return [warnings.length > 0 && { title: "Limits of Krum in this run", text: warnings }];
}

export function declareDetails({
  summary: { round, coordinator, aggregator, poisoned, stragglers, dropoutPercent },
  clients,
}: FederatedData): Sections {
  const server =
    coordinator === null ? "Waiting for a Raft leader" : `The server runs on ${coordinator}, the Raft leader`;
  return {
    "Updates, rules, stragglers and dropouts": () => [
      {
        title: `Round ${round}`,
        hint: `${server}. Update norm: how far an update moves the weights (L2). Weights used: the share of it that the rule kept`,
        controls: [
          ...listActionForms({ set_aggregator: "Aggregation rule" }, { values: { rule: aggregator } }),
          ...listActionForms({ poison_updates: "Poisoned agents" }, { values: { agents: poisoned } }),
          ...listActionForms({ delay_updates: "Stragglers" }, { values: { agents: stragglers } }),
          ...listActionForms({ drop_updates: "Dropout" }, { values: { percent: dropoutPercent } }),
        ],
        table: defineTable({
          rows: clients,
          id: (row) => row.agent,
          columns: {
            Agent: (row) => row.agent,
            Behaviour: (row) => row.behaviour ?? "not running",
            "Largest classes": (row) => row.skew,
            Rows: (row) => row.rows,
            "Update norm": ({ update }) =>
              update ? formatCell(update.norm, formatNorm) : { value: null, text: "missed" },
            "Weights used": ({ update }) => formatCell(update?.usedShare, percentText),
          },
          empty: "No agent has started yet.",
        }),
      },
    ],
  };
}
