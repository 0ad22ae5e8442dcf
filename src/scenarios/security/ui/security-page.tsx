/** The Security page: forged votes with and without signatures, the audit log, and the roles. */

import { type ReactNode, useState } from "react";
import { decodeFile, tooManyBytes } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import {
  type CardPanel,
  defineTable,
  flagCell,
  listActionForms,
  type PanelList,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import {
  AUDIT_FILE_BYTES_MAX,
  type AuditEntry,
  describeRequest,
  hashOfEntry,
  type Verdict,
  verifyAuditFile,
  writeAuditFile,
} from "#foundation/security/audit/index.ts";
import { ADMIN, FORGER, ROLES } from "../model/names.ts";
import { PERMISSIONS, type Permission } from "../model/policy.ts";
import type { SecurityData } from "../view/security-view.ts";
import { attackOf, nextStep, outcomeOf } from "./attack.ts";
import { SecurityPicture } from "./security-picture.tsx";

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
  const { data } = page.assigns;
  const declareAudit = useAuditCard();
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
      <PanelSections of={declareDetails(data, page, declareAudit)} />
    </Page>
  );
}

// The audit log as a table: an edit of an entry in a copy, whose hash is really computed again, the download, and the check of a file.

const short = (hash: string): string => hash.slice(0, 8);

/** As someone would who covers their tracks: the outcome is reversed. */
function editEntry(entry: AuditEntry): AuditEntry {
  const changed = { ...entry, outcome: entry.outcome === "denied" ? "allowed" : "denied" } as const;
  return { ...changed, hash: hashOfEntry(changed) };
}

async function verifyFile(file: File): Promise<Verdict> {
  const unreadable = (message: string): Verdict => ({ status: "unreadable", entry: null, message });
  if (file.size > AUDIT_FILE_BYTES_MAX) return unreadable(tooManyBytes(AUDIT_FILE_BYTES_MAX));
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return unreadable("the file cannot be read");
  const text = decodeFile(new Uint8Array(bytes));
  return text.ok ? verifyAuditFile(text.value) : unreadable(text.error);
}

function useAuditCard(): (audit: readonly AuditEntry[]) => CardPanel {
  const [editedHash, setEditedHash] = useState<string | null>(null);
  const [checked, setChecked] = useState<CardPanel["status"]>();
  const onFile = async (file: File): Promise<void> => {
    const { status, message } = await verifyFile(file);
    setEditedHash(null);
    setChecked({ text: `${file.name}: ${message}`, isBad: status !== "intact" });
  };
  const onSelect = ({ hash }: AuditEntry): void => {
    setChecked(undefined);
    setEditedHash(hash === editedHash ? null : hash);
  };
  return (audit) => {
    const original = audit.find(({ hash }) => hash === editedHash);
    const copy = original && editEntry(original);
    const shown = (entry: AuditEntry): AuditEntry => (entry === original && copy ? copy : entry);
    const save = (): void =>
      saveFile("audit.jsonl", new Blob([writeAuditFile(audit)], { type: "application/jsonl" }));
    return {
      title: "Audit log",
      hint: "Each entry holds the hash of the one before. Select an entry to reverse its outcome in a copy of the log",
      controls: [
        { label: (audit[0]?.number ?? 1) > 1 ? "Download the newest entries" : "Download", onPress: save },
        { label: "Verify a file…", inputLabel: "Audit log file", onFile },
      ],
      status:
        original && copy
          ? {
              text: `#${copy.number} was edited, so the chain breaks: ${short(copy.hash)} ≠ ${short(original.hash)}`,
              isBad: true,
            }
          : checked,
      table: defineTable({
        // Oldest first, so that the entries stand still while the log grows.
        rows: audit,
        id: (entry) => entry.hash,
        selected: editedHash,
        onSelect,
        columns: {
          Entry: (entry) => entry.number,
          Previous: (entry) => flagCell(short(entry.previous), entry.previous === editedHash),
          Hash: (entry) => flagCell(short(shown(entry).hash), entry === original),
          Outcome: (entry) => flagCell(shown(entry).outcome, shown(entry).outcome === "denied"),
          Principal: (entry) => entry.principal,
          Request: describeRequest,
          Reason: (entry) => entry.reason,
        },
        empty: "Nothing has been requested yet.",
      }),
    };
  };
}

// Below the Security picture: the audit log, what came of each attack, and the roles.

function describePermission({ actions, resources, except }: Permission): string {
  const what = actions === "any" ? "everything" : actions.join(", ");
  if (except !== undefined) return `${what} all but ${except.join(", ")}`;
  return resources === "any" ? what : `${what} ${resources.join(", ")}`;
}

function declareDetails(
  data: SecurityData,
  page: PageProps<"security">,
  declareAudit: (audit: SecurityData["audit"]) => CardPanel,
): Sections {
  return {
    "The audit log and its hash chain": () => [declareAudit(data.audit)],
    "All attacks": () => declareAttacks(data, page),
    "Roles and requests": () => [
      {
        title: "Roles",
        hint: `on the other pages you are the admin, whose user name is “${ADMIN}”`,
        controls: listActionForms(
          {
            propose_as: "Propose as a user",
            manage_agent_as: "Manage an agent as a user",
            grant_role: "Grant a role",
          },
          { targets: data.agents },
        ),
        facts: {
          columns: ["Role", "May", "Held by"],
          rows: ROLES.map((role) => [
            role,
            PERMISSIONS[role].map(describePermission).join("; ") || "nothing",
            data.principals.flatMap((one) => (one.role === role ? one.name : [])).join(", "),
          ]),
        },
      },
    ],
  };
}

function declareAttacks(data: SecurityData, { act }: PageProps<"security">): PanelList {
  const { allowed, denied, unverified, verified, hasRounds } = data;
  return [
    {
      title: "Summary",
      stats: [
        { label: "Requests allowed", value: `${allowed}`, detail: `${unverified} without verification` },
        { label: "Requests denied", value: `${denied}`, detail: "by signature or role" },
        {
          label: "Votes verified (Ed25519)",
          value: `${verified.votes}`,
          detail: `proposals: ${verified.proposals}${hasRounds ? `, updates: ${verified.updates}` : ""}`,
        },
      ],
    },
    {
      title: "Forged votes",
      hint: `${FORGER} can also edit the agents' signed votes on their way. Counting may stop at a majority.`,
      controls: [{ label: "Tamper with votes", onPress: () => act(attackOf(data, "tamper_votes")) }],
      table: defineTable({
        rows: data.forgeries.toReversed(),
        id: (row) => row.proposal,
        columns: {
          Outcome: ({ outcome, forgedCounted }) =>
            forgedCounted > 0 ? flagCell(`${outcome} by forgery`, true) : outcome,
          "Forged votes": (row) => `${row.forgedCounted} counted, ${row.forgedDenied} denied`,
          "Real votes": (row) => `${row.realFor} for, ${row.realAgainst} against`,
          Proposal: (row) => `${row.proposal}: ${row.change}`,
        },
        empty: "No vote has been forged yet.",
      }),
    },
    hasRounds && {
      title: "Forged updates",
      hint: `${FORGER} answers the next round in every agent's name, with negated weights`,
      controls: [
        { label: "Forge updates", onPress: () => act({ kind: "forge_updates", target: "network" }) },
      ],
      table: defineTable({
        rows: data.forgedUpdates.toReversed(),
        id: (row) => `${row.protocol} ${row.step}`,
        columns: {
          Outcome: ({ forgedCounted, forgedDenied }) =>
            forgedCounted > 0 ? flagCell("forgery counted", true) : forgedDenied > 0 ? "denied" : "waiting",
          "Forged updates": (row) => `${row.forgedCounted} counted, ${row.forgedDenied} denied`,
          "Real updates": (row) => `${row.realCounted} counted`,
          Round: (row) => `${row.protocol}, step ${row.step}`,
        },
        empty: "No update has been forged yet.",
      }),
    },
  ];
}
