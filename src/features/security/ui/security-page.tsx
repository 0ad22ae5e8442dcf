/** The Security page: forged votes with and without signatures, the audit log, and the roles. */

import type { ReactNode } from "react";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { FORGER } from "../model/names.ts";
import type { ForgeryReading } from "../readings.ts";
import type { SecurityData } from "../view/security-view.ts";
import { AccessForms, RolesCard } from "./access-cards.tsx";
import { AuditCard } from "./audit-card.tsx";
import { UpdatesCard } from "./updates-card.tsx";
import "./security-page.css";

/** So low that training stops. The second is for when the first is in force already. */
const HARMFUL_RATES = [0.000_01, 0.000_02] as const;

function harmfulRate(values: SecurityData["values"]): number {
  return HARMFUL_RATES[values["learning_rate"] === String(HARMFUL_RATES[0]) ? 1 : 0];
}

const COLUMNS: readonly Column<ForgeryReading>[] = [
  {
    title: "Outcome",
    value: (row) => row.outcome,
    render: ({ outcome, forgedCounted }) =>
      forgedCounted > 0 ? <span className="security-bad">{outcome} by forgery</span> : outcome,
    widthPx: 172,
  },
  {
    title: "Forged votes",
    value: (row) => `${row.forgedCounted} counted, ${row.forgedDenied} denied`,
    widthPx: 160,
  },
  { title: "Real votes", value: (row) => `${row.realFor} for, ${row.realAgainst} against`, widthPx: 140 },
  { title: "Proposal", value: (row) => `${row.proposal}: ${row.change}`, widthPx: 230 },
];

function statsOf({
  signatures,
  allowed,
  denied,
  unverified,
  verified,
  hasRounds,
  auditEntries,
  auditHead,
  values,
}: SecurityData): readonly Stat[] {
  const isOn = signatures === "on";
  return [
    {
      label: "Signatures",
      value: isOn ? "On" : "Off",
      detail: isOn ? "Ed25519" : "any name is believed",
      tone: isOn ? undefined : "bad",
    },
    { label: "Requests allowed", value: `${allowed}`, detail: `${unverified} without verification` },
    { label: "Requests denied", value: `${denied}`, detail: "by signature or role" },
    {
      label: "Votes verified",
      value: `${verified.votes}`,
      detail: `proposals: ${verified.proposals}${hasRounds ? `, updates: ${verified.updates}` : ""}`,
    },
    {
      label: "Learning rate",
      value: values["learning_rate"] ?? "–",
      detail: `in force; the forger wants ${harmfulRate(values)}`,
    },
    {
      label: "Audit entries",
      value: `${auditEntries}`,
      detail: auditHead === null ? "" : `head ${auditHead.slice(0, 8)}`,
      hint: auditHead ?? undefined,
    },
  ];
}

export function Lens({ assigns: { data }, act }: LensProps<"security">): ReactNode {
  if (data === null)
    return (
      <EmptyState
        title="No Raft server is running"
        reason="The policy and the audit log are part of the replicated state."
      />
    );
  const state = data.signatures === "on" ? "off" : "on";
  const value = harmfulRate(data.values);
  return (
    <Page
      label="Security"
      lead="Every proposal, vote, update and order is checked for its signature and its sender's role, and recorded in a hash-chained audit log."
    >
      <StatCards label="Summary" stats={statsOf(data)} />
      <Card
        title="Forged votes"
        hint={`${FORGER} proposes a useless learning rate, and votes for it in every agent's name or edits their votes`}
      >
        <div className="security-controls">
          <Button onPress={() => act({ kind: "set_signatures", target: "network", state })}>
            Switch signatures {state}
          </Button>
          <Button
            variant="primary"
            onPress={() => act({ kind: "forge_votes", target: "learning_rate", value })}
          >
            Forge votes
          </Button>
          <Button onPress={() => act({ kind: "tamper_votes", target: "learning_rate", value })}>
            Tamper with votes
          </Button>
        </div>
        <Table
          label="Forged proposals"
          columns={COLUMNS}
          rows={data.forgeries.toReversed()}
          rowId={(row) => `${row.proposal}`}
          visibleRowsMax={4}
          empty="No vote has been forged yet."
        />
        {data.forgeries.some(({ forgedCounted }) => forgedCounted > 0) ? (
          <p className="part-hint">
            Counting may stop at a majority, so the remaining forged votes are not needed.
          </p>
        ) : null}
      </Card>
      {data.hasRounds ? <UpdatesCard attacks={data.forgedUpdates} act={act} /> : null}
      <AuditCard audit={data.audit} />
      <RolesCard principals={data.principals} />
      <AccessForms data={data} act={act} />
    </Page>
  );
}
