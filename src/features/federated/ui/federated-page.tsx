/** The Federation page: attack the global model, and compare aggregation rules. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { Action } from "../../../host/protocol.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field, FieldValue } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { useRerun } from "../../../web/parts/use-rerun.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { AGGREGATORS } from "../model/names.ts";
import type { ClientRow, FederatedData } from "../view/federated-view.ts";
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
    value: (row) => row.norm,
    render: ({ norm }) => (norm === null ? "missed" : formatNorm(norm)),
    numeric: true,
    widthPx: 120,
  },
  {
    title: "Weights used",
    value: (row) => row.usedShare,
    render: ({ usedShare }) => (usedShare === null ? "–" : percentText(usedShare)),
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

const EXPERIMENTS = [
  ["No attack, mean", { poisoned: 0, aggregator: "mean" }],
  ["2 poisoned, mean", { poisoned: 2, aggregator: "mean" }],
  ["2 poisoned, trimmed mean", { poisoned: 2, aggregator: "trimmed_mean" }],
  ["2 poisoned, Multi-Krum", { poisoned: 2, aggregator: "multi_krum" }],
] as const;

function actionFor([name, value]: readonly [string, FieldValue]): Action {
  const target = "network";
  if (name === "aggregator") return { kind: "set_aggregator", target, rule: String(value) };
  if (name === "dropoutPercent") return { kind: "drop_updates", target, percent: Number(value) };
  return { kind: name === "poisoned" ? "poison_updates" : "delay_updates", target, agents: Number(value) };
}

function statsOf({ summary, isRegression, clients, updates, isShort }: FederatedData): readonly Stat[] {
  const { accuracy, coordinator, isStalled } = summary;
  return [
    {
      label: isRegression ? "Global model R²" : "Global model accuracy",
      value: isRegression ? accuracy.toFixed(3) : percentText(accuracy, 1),
      detail: "on the validation rows",
    },
    {
      label: "Round",
      value: String(summary.round),
      detail: isStalled ? "stalled: no round is being committed" : `aggregated by ${summary.aggregator}`,
      tone: isStalled ? "bad" : undefined,
    },
    {
      label: "Updates in time",
      value: `${summary.updates} of ${clients.length}`,
      detail: isShort ? "too few for Krum in the last round" : "in the last round",
      tone: isShort ? "warning" : undefined,
      trend: updates.slice(-60),
    },
    {
      label: "Coordinator",
      value: coordinator ?? "none",
      detail: coordinator === null ? "waiting for a Raft leader" : "follows the Raft leader",
      tone: coordinator === null ? "warning" : undefined,
    },
  ];
}

export function Lens({ assigns: { data }, act }: LensProps<"federated">): ReactNode {
  if (data !== null) return <Federation data={data} act={act} />;
  return (
    <EmptyState
      title="No federation is running"
      reason="It needs the scenario “Federated learning” and a running node."
    />
  );
}

function Federation({
  data,
  act,
}: {
  readonly data: FederatedData;
  readonly act: (action: Action) => void;
}): ReactNode {
  const { timeS, accuracy, isRegression, label } = data;
  const { aggregator, poisoned, stragglers, dropoutPercent } = data.summary;
  const { rerun, baseline } = useRerun({ label, timeS, curves: { accuracy } });
  return (
    <Page
      label="Federation"
      lead="Each agent trains the global model on its own skewed shard, and a coordinator combines their updates. Poisoned agents send scaled, sign-flipped ones."
    >
      <StatCards label="Summary" stats={statsOf(data)} />
      {data.warnings.length === 0 ? null : (
        <Card title="Limits of Krum in this run">
          {data.warnings.map((text) => (
            <p key={text} className="federated-warning">
              {text}
            </p>
          ))}
        </Card>
      )}
      <Card title="Compare" hint="Restarts with the same seed; the previous run stays in the chart">
        <div className="part-form-buttons">
          {EXPERIMENTS.map(([title, parameters]) => (
            <Button key={title} onPress={() => rerun(parameters)}>
              {title}
            </Button>
          ))}
        </div>
      </Card>
      <Grid>
        <TimeSeries
          title={isRegression ? "Validation R²" : "Validation accuracy"}
          unit={isRegression ? "" : "%"}
          timeS={timeS}
          lines={{ "Global model": accuracy }}
          baselines={baseline("accuracy")}
          markers={data.markers}
        />
        <Card title="Change this run" hint="A collapsed model may never recover">
          <Form
            label="Federation settings"
            fields={fieldsFor(data.teamSize)}
            values={{ aggregator, poisoned, stragglers, dropoutPercent }}
            submitLabel="Apply"
            onSubmit={(_all, changed) => Object.entries(changed).map(actionFor).forEach(act)}
          />
        </Card>
      </Grid>
      <Card title="Updates of the last round" hint="Weights used: the share of an update that the rule kept">
        <Table
          label="Updates"
          columns={COLUMNS}
          rows={data.clients}
          rowId={(row) => row.agent}
          empty="No agent has started yet."
        />
        <p className="part-hint">
          Update norm: how far an agent's update moves the weights (L2). Once the model has collapsed, it
          explodes with the weights, or falls to 0 where no gradient is left.
        </p>
      </Card>
    </Page>
  );
}
