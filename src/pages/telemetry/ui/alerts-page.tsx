/** The Alerts page: the objectives, the other alert rules, and every alert that they have fired. */

import type { ReactNode } from "react";
import type { AlertRecord } from "../../../platform/cluster/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { counted } from "../../../web/widgets/words.ts";
import { NoPlatform, Status, timeColumn } from "../../shared/ui/page-elements.tsx";
import { subjectOf } from "./health-outcome.ts";
import { ObjectivesTable } from "./objectives-table.tsx";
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
