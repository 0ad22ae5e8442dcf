/** Two cards of the Services page: the health of proposals and their participants, and the unsupervised processes. */

import type { ReactNode } from "react";
import { formatSeconds } from "../../../analysis/figures/numbers.ts";
import type { Census } from "../../../platform/cluster/index.ts";
import type { ProposalHealth } from "../../../platform/mabeam/coordination/index.ts";
import { Card, Grid } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Status } from "../../shared/ui/page-elements.tsx";

type Orphan = Census["orphans"][number];
type Suspicion = ProposalHealth["suspicions"][number];

const TONES = { healthy: undefined, ended: undefined, "at risk": "warning", stalled: "bad" } as const;

function describe({ agent, owes, delayUs, hasAnswered }: Suspicion): string {
  const what = owes === "vote" ? "vote" : "ack";
  return hasAnswered
    ? `${agent}: ${what} came late`
    : `${agent}: no ${what} after ${formatSeconds(delayUs / 1e6)}`;
}

const PROPOSAL_COLUMNS: readonly Column<ProposalHealth>[] = [
  { title: "No.", value: ({ number }) => number, numeric: true, widthPx: 60 },
  {
    title: "Health",
    value: ({ status }) => status,
    render: ({ status, state }) => (
      <Status tone={TONES[status]}>{status === "ended" ? state.replace("_", " ") : status}</Status>
    ),
    widthPx: 104,
  },
  {
    title: "Participants",
    value: ({ participants, suspicions }) =>
      suspicions.map(describe).join("; ") || `${participants}, none suspected`,
  },
];

const ORPHAN_COLUMNS: readonly Column<Orphan>[] = [
  { title: "Process", value: ({ label }) => label },
  { title: "Pid", value: ({ pid }) => pid, widthPx: 104 },
];

interface Props {
  readonly census: Census;
  readonly proposals: readonly ProposalHealth[];
  readonly selection: string | null;
  readonly select: (pid: string) => void;
}

export function SupervisionCards({
  census: { processes, orphans },
  proposals,
  selection,
  select,
}: Props): ReactNode {
  const suspicions = proposals.flatMap((proposal) => proposal.suspicions);
  const late = suspicions.filter(({ hasAnswered }) => hasAnswered).length;
  const coverage = Math.floor((100 * (processes - orphans.length)) / Math.max(1, processes));
  return (
    <Grid columnMinPx={440}>
      <Card
        title="Coordination health"
        hint={`${suspicions.length} suspected, of whom ${late} answered after all`}
      >
        <Table
          label="Health of proposals"
          columns={PROPOSAL_COLUMNS}
          rows={proposals}
          rowId={({ id }) => id}
          visibleRowsMax={6}
          empty="No proposal has been monitored. Monitoring starts at stage 4."
        />
      </Card>
      <Card title="Unsupervised processes" hint={`supervision covers ${coverage}% of ${processes} processes`}>
        <Table
          label="Unsupervised processes"
          columns={ORPHAN_COLUMNS}
          rows={orphans}
          rowId={({ pid }) => pid}
          selected={selection}
          onSelect={({ pid }) => select(pid)}
          visibleRowsMax={6}
          empty="Every process is supervised."
        />
      </Card>
    </Grid>
  );
}
