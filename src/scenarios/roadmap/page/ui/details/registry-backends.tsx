/** The registry's backend on each node, the controls to switch it, and the test bench. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Form } from "#dashboard/parts/form.tsx";
import { Card, Grid } from "#dashboard/parts/page.tsx";
import { type Stat, StatCards } from "#dashboard/parts/stat-cards.tsx";
import { type Column, Table } from "#dashboard/parts/table.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { formatTime } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { RegistryStatus } from "#foundation/registry/switching/index.ts";
import { DRILL_TITLES, type LegacyFault, SWITCHABLE_BACKENDS } from "#mabeam/platform/index.ts";
import type { RegistryData } from "../../view/assigns.ts";

type Row = RegistryData["backends"][number];
type Props = Pick<PageProps<"registry">, "act" | "params" | "setParams"> & { readonly data: RegistryData };

const PHASES = {
  copying: "copying",
  comparing: "comparing reads",
  cut_over: "switched, still revertible",
} as const;

function hitRate(statuses: readonly RegistryStatus[]): number | null {
  const reads = sumBy(statuses, ({ cacheHits, cacheMisses }) => cacheHits + cacheMisses);
  return reads === 0 ? null : sumBy(statuses, ({ cacheHits }) => cacheHits) / reads;
}

function healthText(status: RegistryStatus | null): string {
  if (status === null) return "not running";
  if (status.active === "legacy") return "not monitored";
  const { status: verdict, reason } = status.health;
  return reason === "" ? verdict : `${verdict}: ${reason}`;
}

function migrationText({ migration, progress, compared }: RegistryStatus): string | null {
  if (migration === null) return null;
  const { from, to, phase, copied, total } = migration;
  const figure = phase === "copying" ? `${copied} of ${total}` : percentText(progress);
  return `${from} → ${to}: ${PHASES[phase]} ${figure}${phase === "comparing" ? `, ${compared} so far` : ""}`;
}

const COLUMNS: readonly Column<Row>[] = [
  { title: "Node", value: ({ node }) => node, widthPx: 68 },
  { title: "Backend", value: ({ status }) => status?.active ?? null, widthPx: 104 },
  {
    title: "Health",
    value: ({ status }) => healthText(status),
    render: ({ status }) => (
      <span className="roadmap-verdict" data-bad={status?.health.status !== "healthy"}>
        {healthText(status)}
      </span>
    ),
    widthPx: 280,
  },
  {
    title: "Entries",
    value: ({ status }) => status?.entries ?? null,
    render: ({ status }) =>
      status?.active === "partitioned" ? status.partitions.join(" + ") : (status?.entries ?? "–"),
    numeric: true,
    widthPx: 132,
  },
  {
    title: "Hit rate",
    value: ({ status }) => status && hitRate([status]),
    render: ({ status }) => percentText(status?.active === "optimised" ? hitRate([status]) : null),
    numeric: true,
    widthPx: 88,
  },
  { title: "Migration", value: ({ status }) => status && migrationText(status) },
];

const REPORT_COLUMNS: readonly Column<RegistryData["reports"][number]>[] = [
  { title: "Time", value: ({ atUs }) => atUs, render: ({ atUs }) => formatTime(atUs), widthPx: 104 },
  { title: "Node", value: ({ node }) => node, widthPx: 68 },
  { title: "Result", value: ({ text }) => text },
];

function statsOf(rows: readonly Row[]): readonly Stat[] {
  const statuses = rows.flatMap(({ status }) => status ?? []);
  const requests = sumBy(statuses, (status) => status.requests);
  const delegated = sumBy(statuses, (status) => status.delegated);
  const backends = [...new Set(statuses.map(({ active }) => active))];
  const healthy = statuses.filter(
    ({ active, health }) => active !== "legacy" && health.status === "healthy",
  ).length;
  const migrating = statuses.filter(({ migration }) => migration !== null).length;
  return [
    {
      label: "Backend",
      value: backends.length > 1 ? "mixed" : (backends[0] ?? "–"),
      detail: migrating === 0 ? "no migration" : `${counted(migrating, "node")} migrating`,
      tone: backends.includes("legacy") ? "warning" : undefined,
    },
    {
      label: "Cache hit rate",
      value: percentText(hitRate(statuses)),
      detail: counted(
        sumBy(statuses, ({ cacheHits }) => cacheHits),
        "hit",
      ),
      hint: "Only the optimised backend has a cache",
    },
    {
      label: "Healthy backends",
      value: `${healthy}\u00a0/\u00a0${rows.length}`,
      detail: `${counted(
        sumBy(statuses, ({ refused }) => refused),
        "write",
      )} refused`,
      tone: healthy < rows.length ? "warning" : undefined,
    },
    {
      label: "Delegated",
      value: percentText(requests === 0 ? null : delegated / requests),
      detail: `of ${counted(requests, "request")}`,
      hint: "Of the requests counted at the registry's API, the share that a backend counted too",
    },
  ];
}

export function RegistryBackends({ data, act, params, setParams }: Props): ReactNode {
  const { backends, reports } = data;
  const { node: target, status } =
    backends.find(({ node }) => node === params["node"]) ?? (backends[0] as Row);
  const other = SWITCHABLE_BACKENDS.find((name) => name !== status?.active) ?? "table";
  const isSick = status !== null && status.sick !== null;
  return (
    <>
      <StatCards label="Summary" stats={statsOf(backends)} />
      <Card title="Backends" hint="select a node for the test bench">
        <Table
          label="Backends"
          columns={COLUMNS}
          rows={backends}
          rowId={({ node }) => node}
          selected={target}
          onSelect={({ node }) => setParams({ ...params, node })}
          visibleRowsMax={6}
          empty="No node is running."
        />
      </Card>
      {reports.length > 0 && (
        <Card title="Test results" hint="newest first">
          <Table
            label="Test results"
            columns={REPORT_COLUMNS}
            rows={reports}
            rowId={({ node, atUs, text }) => `${node} ${atUs} ${text}`}
            visibleRowsMax={4}
            empty="No test has finished."
          />
        </Card>
      )}
      <Grid columnMinPx={340}>
        <Card title="Switch the backend" hint="on all nodes, under load">
          <Form
            label="Switch the backend"
            fields={[{ name: "backend", label: "New backend", type: "choice", choices: SWITCHABLE_BACKENDS }]}
            values={{ backend: other }}
            submitLabel="Switch"
            onSubmit={({ backend }) => {
              act({ kind: "switch_registry", target: "network", backend: backend as typeof other });
            }}
          >
            <Button onPress={() => act({ kind: "roll_back_registry", target: "network" })}>Roll back</Button>
          </Form>
        </Card>
        <Card title={`Test bench of ${target}`}>
          <div className="control-row roadmap-controls">
            <Button onPress={() => act({ kind: "lookup_storm", target })}>Lookup storm</Button>
            <Button onPress={() => act({ kind: "clean_up_namespace", target })}>Test clean-up</Button>
            <Button onPress={() => act({ kind: isSick ? "cure_registry" : "sicken_registry", target })}>
              {isSick ? "Repair the backend" : "Fail the backend"}
            </Button>
          </div>
        </Card>
      </Grid>
      <Card title="Drills" hint="each tries to make the registry contradict itself">
        <div className="control-row">
          {(Object.keys(DRILL_TITLES) as LegacyFault[]).map((fault) => (
            <Button key={fault} onPress={() => act({ kind: "registry_drill", target, fault })}>
              {DRILL_TITLES[fault]}
            </Button>
          ))}
        </div>
      </Card>
    </>
  );
}
