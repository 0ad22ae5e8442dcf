/** The service-level objectives, with how fast each uses its error budget. */

import { type ReactNode, useMemo } from "react";
import { percentText } from "../../../engine/base/index.ts";
import type { ObjectiveRow } from "../../../platform/cluster/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Status } from "../../shared/ui/page-elements.tsx";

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

export function ObjectivesTable({ objectives }: { readonly objectives: readonly ObjectiveRow[] }): ReactNode {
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
