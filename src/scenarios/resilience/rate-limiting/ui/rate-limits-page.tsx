/** The three algorithms side by side. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Card, Page } from "../../../../web/parts/page.tsx";
import { StatCards } from "../../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../../web/parts/table.tsx";
import type { GatewayRow } from "../view/rate-limits-view.ts";

const COLUMNS: readonly Column<GatewayRow>[] = [
  { title: "Algorithm", value: (row) => row.algorithm },
  { title: "Node", value: (row) => row.node },
  { title: "Burst size", value: (row) => row.burstSize, numeric: true },
  { title: "Allowed", value: (row) => row.allowed, numeric: true },
  { title: "Refused", value: (row) => row.refused, numeric: true },
];

export function PageComponent({ assigns: { rows }, selection, select }: PageProps<"rate-limits">): ReactNode {
  const stats = rows.map(({ algorithm, peak, limit }) => ({
    label: algorithm,
    value: `${peak} requests`,
    detail: `most allowed within 1 s; the limit is ${limit}`,
  }));
  return (
    <Page label="Rate limits">
      <StatCards label="Largest burst allowed" stats={stats} />
      <Card title="Requests">
        <Table
          label="Gateways"
          columns={COLUMNS}
          rows={rows}
          rowId={(row) => row.node}
          selected={selection}
          onSelect={(row) => select(row.node)}
          empty="No gateway is running."
        />
      </Card>
    </Page>
  );
}
