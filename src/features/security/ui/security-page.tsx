/** The Security page: forged votes with and without signatures, the audit log, and the roles. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { FORGER } from "../model/names.ts";
import type { ForgeryReading } from "../readings.ts";
import type { SecurityData } from "../view/security-view.ts";
import { AccessForms, RolesCard } from "./access-cards.tsx";
import { attackOf, nextStep, outcomeOf } from "./attack.ts";
import { AuditCard } from "./audit-card.tsx";
import { AuditChain } from "./audit-chain.tsx";
import { SecurityPicture } from "./security-picture.tsx";
import { UpdatesCard } from "./updates-card.tsx";
import "./security-page.css";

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
  { title: "Proposal", value: (row) => `${row.proposal}: ${row.change}`, widthPx: 330 },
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
      label: "Audit entries",
      value: `${auditEntries}`,
      detail: auditHead === null ? "" : `head ${auditHead.slice(0, 8)}`,
      hint: auditHead ?? undefined,
    },
  ];
}

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"security">): TopicParts | null {
  if (data === null) return null;
  const { label, actions } = nextStep(data);
  const onPress = (): void => {
    for (const action of actions) act(action);
  };
  return {
    outcome: outcomeOf(data),
    action: { label, onPress },
    picture: <SecurityPicture {...{ data, act, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"security">): ReactNode {
  const { assigns, act } = page;
  const { data } = assigns;
  if (data === null)
    return (
      <EmptyState
        title="No Raft server is running"
        reason="The policy and the audit log are part of the replicated state."
      />
    );
  return (
    <Page label="Security">
      <PageTopic of={topicOf} page={page} />
      <Details title="The audit log and its hash chain">
        <AuditChain audit={data.audit} />
        <AuditCard audit={data.audit} />
      </Details>
      <Details title="All attacks">
        <StatCards label="Summary" stats={statsOf(data)} />
        <Card
          title="Forged votes"
          hint={`${FORGER} can also edit the agents' signed votes on their way. Counting may stop at a majority.`}
          action={<Button onPress={() => act(attackOf(data, "tamper_votes"))}>Tamper with votes</Button>}
        >
          <Table
            label="Forged proposals"
            columns={COLUMNS}
            rows={data.forgeries.toReversed()}
            rowId={(row) => `${row.proposal}`}
            visibleRowsMax={4}
            empty="No vote has been forged yet."
          />
        </Card>
        {data.hasRounds ? <UpdatesCard attacks={data.forgedUpdates} act={act} /> : null}
      </Details>
      <Details title="Roles and requests">
        <RolesCard principals={data.principals} />
        <AccessForms data={data} act={act} />
      </Details>
    </Page>
  );
}
