/** The Federation page: attack the global model, and compare aggregation rules. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { Action } from "../../../host/protocol.ts";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field, FieldValue } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { type Rerun, useRerun } from "../../../web/parts/use-rerun.ts";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { ScoreSeries } from "../../../web/report/score-series.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { counted } from "../../../web/widgets/words.ts";
import { AGGREGATORS } from "../model/names.ts";
import type { ClientRow, FederatedData } from "../view/federated-view.ts";
import { FederationPicture } from "./federation-picture.tsx";
import { nextStepOf, outcomeOf } from "./outcome.ts";
import "./federated.css";

function formatNorm(norm: number): string {
  if (norm === 0) return "0";
  return norm < 0.01 || norm >= 1_000 ? norm.toExponential(1) : norm.toFixed(2);
}

const COLUMNS: readonly Column<ClientRow>[] = [
  { title: "Agent", value: (row) => row.agent, widthPx: 100 },
  { title: "Behaviour", value: (row) => row.behaviour ?? "not running", widthPx: 150 },
  { title: "Rows", value: (row) => row.rows, numeric: true, widthPx: 70 },
  { title: "Largest classes", value: (row) => row.skew },
  {
    title: "Update norm",
    value: (row) => row.update?.norm ?? null,
    render: ({ update }) => (update === null ? "missed" : formatNorm(update.norm)),
    numeric: true,
    widthPx: 120,
  },
  {
    title: "Weights used",
    value: (row) => row.update?.usedShare ?? null,
    render: ({ update }) => (update === null ? "–" : percentText(update.usedShare)),
    numeric: true,
    widthPx: 120,
  },
];

const fieldsFor = (teamSize: number): readonly Field[] => [
  { name: "aggregator", label: "Aggregation rule", type: "choice", choices: AGGREGATORS },
  { name: "poisoned", label: "Poisoned agents", type: "integer", min: 0, max: teamSize },
  { name: "stragglers", label: "Stragglers", type: "integer", min: 0, max: teamSize },
  { name: "dropoutPercent", label: "Dropout (%)", type: "number", min: 0, max: 100 },
];

function actionFor([name, value]: readonly [string, FieldValue]): Action {
  const target = "network";
  if (name === "aggregator") return { kind: "set_aggregator", target, rule: String(value) };
  if (name === "dropoutPercent") return { kind: "drop_updates", target, percent: Number(value) };
  return { kind: name === "poisoned" ? "poison_updates" : "delay_updates", target, agents: Number(value) };
}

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
  if (data !== null) return <Federation {...props} data={data} />;
  return (
    <EmptyState
      title="No federation is running"
      reason="It needs the scenario “Federated learning” and a running node."
    />
  );
}

function Federation({ data, ...page }: PageProps<"federated"> & { readonly data: FederatedData }): ReactNode {
  const { act } = page;
  const { timeS, isRegression, label, teamSize } = data;
  const { aggregator, poisoned, stragglers, dropoutPercent } = data.summary;
  const accuracy = data.accuracy.map(
    (score) => score && Math.round(score * 1_000) / (isRegression ? 1_000 : 10),
  );
  const { rerun, baseline } = useRerun({ label, timeS, curves: { accuracy } });
  return (
    <Page label="Federation">
      <PageTopic of={topicOf} {...{ page, rerun }} />
      {data.warnings.length === 0 ? null : (
        <Card title="Limits of Krum in this run">
          {data.warnings.map((text) => (
            <p key={text} className="callout callout-warning">
              {text}
            </p>
          ))}
        </Card>
      )}
      <Details title="Rules, stragglers and dropouts">
        <Grid>
          <Card title="Change this run" hint="A collapsed model may never recover">
            <Form
              label="Federation settings"
              fields={fieldsFor(teamSize)}
              values={{ aggregator, poisoned, stragglers, dropoutPercent }}
              submitLabel="Apply"
              onSubmit={(_all, changed) => Object.entries(changed).map(actionFor).forEach(act)}
            >
              <Button
                hint="Same seed; this run stays in the chart"
                onPress={() => rerun({ aggregator, poisoned, stragglers, dropoutPercent })}
              >
                Restart with the applied settings
              </Button>
            </Form>
          </Card>
          <ScoreSeries
            title={isRegression ? "Validation R²" : "Validation accuracy"}
            unit={isRegression ? "" : "%"}
            timeS={timeS}
            lines={{ "Global model": accuracy }}
            baselines={baseline("accuracy")}
            markers={data.markers}
          />
        </Grid>
      </Details>
      <Details title="Updates of the last round">
        <Updates data={data} />
      </Details>
    </Page>
  );
}

function Updates({ data }: { readonly data: FederatedData }): ReactNode {
  const { coordinator } = data.summary;
  return (
    <Card
      title={`Round ${data.summary.round}`}
      hint={
        coordinator === null
          ? "Waiting for a Raft leader"
          : `The server runs on ${coordinator}, the Raft leader`
      }
    >
      <Table
        label="Updates"
        columns={COLUMNS}
        rows={data.clients}
        rowId={(row) => row.agent}
        empty="No agent has started yet."
      />
      <p className="part-hint">
        Update norm: how far an update moves the weights (L2). Weights used: the share of it that the rule
        kept.
      </p>
    </Card>
  );
}

function primaryActionOf(
  data: FederatedData,
  act: (action: Action) => void,
  rerun: Rerun["rerun"],
): TopicAction {
  const { teamSize } = data;
  const attackers = Math.min(2, Math.ceil(teamSize / 5));
  const actions = {
    poison: {
      label: `Poison ${counted(attackers, "client")}`,
      onPress: () => act(actionFor(["poisoned", attackers])),
    },
    useMean: { label: "Use the plain mean", onPress: () => act(actionFor(["aggregator", "mean"])) },
    restart: {
      label: "Start again with Multi-Krum",
      onPress: () => rerun({ aggregator: "multi_krum", meanBaseline: true, poisoned: attackers }),
    },
  };
  return actions[nextStepOf(data)];
}
