/** The Federation page: attack the global model, and compare aggregation rules. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import {
  defineTable,
  formatCell,
  listActionForms,
  type PanelList,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { PanelSections, Panels } from "#dashboard/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Action } from "#worker/protocol.ts";
import type { FederatedData } from "../view/federated-view.ts";
import { FederationPicture } from "./federation-picture.tsx";
import { nextStepOf, outcomeOf } from "./outcome.ts";
import "./federated.css";

export function topicOf(input: TopicInput<"federated">): TopicParts | null {
  const {
    assigns: { data },
    act,
    rerun,
    playing,
    drawTimeUs,
  } = input;
  const toggle = (target: string, isPoisoned: boolean): void =>
    act({ kind: isPoisoned ? "poison_client" : "restore_client", target });
  return (
    data && {
      outcome: outcomeOf(data),
      action: primaryActionOf(data, act, rerun),
      picture: <FederationPicture {...{ data, playing, drawTimeUs }} onToggle={toggle} />,
    }
  );
}

export function PageComponent(props: PageProps<"federated">): ReactNode {
  const { data } = props.assigns;
  if (data !== null)
    return (
      <Page label="Federation">
        <PageTopic of={topicOf} page={props} />
        <Panels of={declareWarnings(data)} />
        <PanelSections of={declareDetails(data)} />
      </Page>
    );
  return (
    <EmptyState
      title="No federation is running"
      reason="It needs the scenario “Federated learning” and a running node."
    />
  );
}

function primaryActionOf(
  data: FederatedData,
  act: (action: Action) => void,
  rerun: TopicInput<"federated">["rerun"],
): TopicAction {
  const { teamSize } = data;
  const attackers = Math.min(2, Math.ceil(teamSize / 5));
  const actions = {
    poison: {
      label: `Poison ${counted(attackers, "client")}`,
      onPress: () => act({ kind: "poison_updates", target: "network", agents: attackers }),
    },
    useMean: {
      label: "Use the plain mean",
      onPress: () => act({ kind: "set_aggregator", target: "network", rule: "mean" }),
    },
    restart: {
      label: "Start again with Multi-Krum",
      onPress: () => rerun({ aggregator: "multi_krum", meanBaseline: true, poisoned: attackers }),
    },
  };
  return actions[nextStepOf(data)];
}

// Below the Federation picture: the limits of Krum in this run, and each agent's shard and last update.

function formatNorm(norm: number): string {
  if (norm === 0) return "0";
  return norm < 0.01 || norm >= 1_000 ? norm.toExponential(1) : norm.toFixed(2);
}

function declareWarnings({ warnings }: FederatedData): PanelList {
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
