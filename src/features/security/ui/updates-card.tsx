/** Forged updates in the rounds of federated learning or AutoML, and what came of them. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { FORGER } from "../model/names.ts";
import type { ForgedUpdatesReading } from "../readings.ts";

function outcomeOf({ forgedCounted, forgedDenied }: ForgedUpdatesReading): string {
  return forgedCounted > 0 ? "counted" : forgedDenied > 0 ? "denied" : "waiting";
}

const COLUMNS: readonly Column<ForgedUpdatesReading>[] = [
  {
    title: "Outcome",
    value: outcomeOf,
    render: (row) =>
      row.forgedCounted > 0 ? <span className="security-bad">forgery counted</span> : outcomeOf(row),
    widthPx: 172,
  },
  {
    title: "Forged updates",
    value: (row) => `${row.forgedCounted} counted, ${row.forgedDenied} denied`,
    widthPx: 160,
  },
  { title: "Real updates", value: (row) => `${row.realCounted} counted`, widthPx: 140 },
  { title: "Round", value: (row) => `${row.protocol}, step ${row.step}`, widthPx: 230 },
];

interface UpdatesProps extends Pick<PageProps<"security">, "act"> {
  readonly attacks: readonly ForgedUpdatesReading[];
}

export function UpdatesCard({ attacks, act }: UpdatesProps): ReactNode {
  return (
    <Card
      title="Forged updates"
      hint={`${FORGER} answers the next round in every agent's name, with negated weights`}
    >
      <div className="control-row security-controls">
        <Button onPress={() => act({ kind: "forge_updates", target: "network" })}>Forge updates</Button>
      </div>
      <Table
        label="Attacked rounds"
        columns={COLUMNS}
        rows={attacks.toReversed()}
        rowId={(row) => `${row.protocol} ${row.step}`}
        visibleRowsMax={4}
        empty="No update has been forged yet."
      />
    </Card>
  );
}
