/** The Alerts page: the objectives, the other alert rules, and every alert that they have fired. */

import { type ReactNode, useMemo } from "react";
import { percentText } from "#beam/base/index.ts";
import type { AlertRecord, ObjectiveRow } from "#mabeam/platform/index.ts";
import type { PageProps } from "../../../page.ts";
import { Card, Page } from "../../../parts/page.tsx";
import { Details } from "../../../parts/picture/topic.tsx";
import { StatCards } from "../../../parts/stat-cards.tsx";
import { type Column, Table } from "../../../parts/table.tsx";
import { formatDuration } from "../../../parts/widgets/format.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { NoPlatform, Status, timeColumn } from "../../shared/ui/page-elements.tsx";
import { subjectOf } from "./health-outcome.ts";
import { PrometheusRules } from "./prometheus-rules.tsx";

const CONDITIONS: Readonly<Record<string, string>> = {
  no_leader: "a node keeps reporting no leader",
  proposal_stalled: "a proposal stays undecided",
  service_unhealthy: "a service fails its health check",
  agent_unresponsive: "an agent misses a health check",
  restart_storm: "a node restarts processes often",
  search_stalled: "agents cannot try or decide values",
  objective_no_data: "its measurements stop",
  circuit_open: "a circuit breaker is open",
  disk_refuses_writes: "a disk is full or read-only",
};

function isFiring({ resolvedAtUs }: AlertRecord): boolean {
  return resolvedAtUs === null;
}

function durationUs({ firedAtUs, resolvedAtUs }: AlertRecord): number | null {
  return resolvedAtUs === null ? null : resolvedAtUs - firedAtUs;
}

const COLUMNS: readonly Column<AlertRecord>[] = [
  { title: "Alert", value: ({ title }) => title, widthPx: 280 },
  {
    title: "State",
    value: (alert) => Number(isFiring(alert)),
    render: (alert) => (isFiring(alert) ? <Status tone="bad">firing</Status> : "resolved"),
    widthPx: 96,
  },
  { title: "Subject", value: subjectOf },
  timeColumn("Fired", ({ firedAtUs }) => firedAtUs),
  {
    title: "Lasted",
    value: durationUs,
    render: (alert) => formatDuration(durationUs(alert)),
    numeric: true,
    widthPx: 96,
  },
  { title: "Raised by", value: ({ nodes }) => nodes.join(", ") },
];

export function PageComponent(props: PageProps<"alerts">): ReactNode {
  const { assigns, select } = props;
  if (assigns.data === null) return <NoPlatform />;
  const { objectives, rules, history, isEvaluated } = assigns.data;
  const stats = rules.map(({ id, title }) => {
    const firing = history.filter((alert) => alert.rule === id && isFiring(alert)).length;
    const stat = { label: title, detail: `fires if ${CONDITIONS[id] ?? "a service reports it"}` };
    if (!isEvaluated) return { ...stat, value: "No data", tone: "warning" as const };
    return firing === 0
      ? { ...stat, value: "OK" }
      : { ...stat, value: `${firing} firing`, tone: "bad" as const };
  });
  return (
    <Page
      label="Alerts"
      lead={`Each node evaluates these rules. ${isEvaluated ? "An alert fires once and resolves by itself." : "No node is running, so there is no data."}`}
    >
      <ObjectivesTable objectives={objectives} />
      <StatCards label="Rules" stats={stats} />
      <Card title="History" hint={counted(history.length, "alert")}>
        <Table
          label="Alert history"
          columns={COLUMNS}
          rows={history.toSorted((a, b) => Number(isFiring(b)) - Number(isFiring(a)))}
          rowId={({ rule, subject, firedAtUs }) => `${rule} ${subject} ${firedAtUs}`}
          onSelect={({ subject, nodes }) => select(/^(n|agent_)\d+/.exec(subject)?.[0] ?? nodes[0] ?? null)}
          visibleRowsMax={8}
          empty={
            isEvaluated ? "No alert has fired. To see one, hang a service on the Services tab." : "No data."
          }
        />
      </Card>
      <Details title="Your own Prometheus rules">
        <PrometheusRules {...props} />
      </Details>
    </Page>
  );
}

// The service-level objectives, with how fast each uses its error budget.

function percent(share: number | null): string {
  return percentText(share, 2).replace(/\.?0+%$/, "%");
}

function goodShare({ good, bad }: ObjectiveRow): number | null {
  return good + bad === 0 ? null : good / (good + bad);
}

function burnColumn(title: string, rate: (row: ObjectiveRow) => number | null): Column<ObjectiveRow> {
  const render = (row: ObjectiveRow): string => rate(row)?.toFixed(1).concat("×") ?? "–";
  return { title, value: rate, render, numeric: true, widthPx: 136 };
}

/** An objective can be below its target before its alert fires, and after it has resolved. */
function stateOf(row: ObjectiveRow): string {
  if (row.status === "no_data" && goodShare(row) !== null) return "gap";
  if (row.status !== "met") return row.status.replace("_", " ");
  return (goodShare(row) ?? 1) < row.target ? "at risk" : "met";
}

/** "8 s", or `otherwise` if the objectives' windows differ. */
function windowText(windowsUs: readonly number[], otherwise: string): string {
  return new Set(windowsUs).size === 1 ? `${(windowsUs[0] ?? 0) / 1e6} s` : otherwise;
}

/** The first three fit a phone. */
function columnsOf(short: string, long: string): readonly Column<ObjectiveRow>[] {
  return [
    { title: "Objective", value: ({ title }) => title, widthPx: 144 },
    {
      title: "State",
      value: stateOf,
      render: (row) =>
        stateOf(row) === "met" ? (
          "met"
        ) : (
          <Status tone={row.status === "met" || row.status === "no_data" ? "warning" : "bad"}>
            {stateOf(row)}
          </Status>
        ),
      widthPx: 80,
    },
    {
      title: `Good, ${long}`,
      value: goodShare,
      render: (row) => percent(goodShare(row)),
      numeric: true,
      widthPx: 100,
    },
    {
      title: "Target",
      value: ({ target }) => target,
      render: ({ target }) => percent(target),
      numeric: true,
      widthPx: 88,
    },
    { title: "Definition", value: ({ goal }) => goal },
    burnColumn(`Burn rate, ${short}`, ({ shortBurnRate }) => shortBurnRate),
    burnColumn(`Burn rate, ${long}`, ({ longBurnRate }) => longBurnRate),
  ];
}

function ObjectivesTable({ objectives }: { readonly objectives: readonly ObjectiveRow[] }): ReactNode {
  const short = windowText(
    objectives.map(({ shortWindowUs }) => shortWindowUs),
    "short",
  );
  const long = windowText(
    objectives.map(({ longWindowUs }) => longWindowUs),
    "long",
  );
  const columns = useMemo(() => columnsOf(short, long === short ? "long" : long), [short, long]);
  if (objectives.length === 0) return null;
  return (
    <Card title="Service-level objectives" hint="The share of good events, against its target">
      <Table
        label="Objectives"
        columns={columns}
        rows={objectives}
        rowId={({ id }) => id}
        visibleRowsMax={8}
        empty=""
      />
      <p className="hint">
        The target leaves an error budget, which a burn rate of 1× uses exactly. An objective is at risk below
        its target, and missed when both burn rates are too high (by default 2×). A gap means that some node
        no longer gets its measurements.
      </p>
    </Card>
  );
}
