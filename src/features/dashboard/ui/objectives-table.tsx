/** The service-level objectives, with how fast each uses its error budget. */

import type { ReactNode } from "react";
import type { ObjectiveReading } from "../../../platform/cluster/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Status } from "./page-elements.tsx";

function percent(share: number | null): string {
  return share === null ? "–" : `${Number((100 * share).toFixed(2))}%`;
}

function goodShare({ good, bad }: ObjectiveReading): number | null {
  return good + bad === 0 ? null : good / (good + bad);
}

function burnColumn(title: string, rate: (row: ObjectiveReading) => number | null): Column<ObjectiveReading> {
  const render = (row: ObjectiveReading): string => rate(row)?.toFixed(1).concat("×") ?? "–";
  return { title, value: rate, render, numeric: true, widthPx: 120 };
}

const COLUMNS: readonly Column<ObjectiveReading>[] = [
  { title: "Objective", value: ({ title }) => title, widthPx: 170 },
  {
    title: "State",
    value: ({ status }) => status,
    render: ({ status }) =>
      status === "met" ? status : <Status tone="bad">{status.replace("_", " ")}</Status>,
    widthPx: 96,
  },
  { title: "Goal", value: ({ goal }) => goal },
  {
    title: "Target",
    value: ({ target }) => target,
    render: ({ target }) => percent(target),
    numeric: true,
    widthPx: 88,
  },
  { title: "Actual", value: goodShare, render: (row) => percent(goodShare(row)), numeric: true, widthPx: 88 },
  burnColumn("Burn, short", ({ shortBurnRate }) => shortBurnRate),
  burnColumn("Burn, long", ({ longBurnRate }) => longBurnRate),
];

export function ObjectivesTable({
  objectives,
}: {
  readonly objectives: readonly ObjectiveReading[];
}): ReactNode {
  if (objectives.length === 0) return null;
  return (
    <Card title="Service-level objectives" hint="A burn rate of 1× uses the error budget exactly">
      <Table
        label="Objectives"
        columns={COLUMNS}
        rows={objectives}
        rowId={({ id }) => id}
        visibleRowsMax={8}
        empty=""
      />
    </Card>
  );
}
