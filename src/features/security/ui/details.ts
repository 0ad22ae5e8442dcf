/** Below the Security picture: the audit log, what came of each attack, and the roles. */

import type { PageProps } from "../../../web/page.ts";
import {
  type CardPanel,
  defineTable,
  flagCell,
  listActionForms,
  type PanelList,
  type Sections,
} from "../../../web/parts/panel-types.ts";
import { ADMIN, FORGER, ROLES } from "../model/names.ts";
import { PERMISSIONS, type Permission } from "../model/policy.ts";
import type { SecurityData } from "../view/security-view.ts";
import { attackOf } from "./attack.ts";

function describePermission({ actions, resources, except }: Permission): string {
  const what = actions === "any" ? "everything" : actions.join(", ");
  if (except !== undefined) return `${what} all but ${except.join(", ")}`;
  return resources === "any" ? what : `${what} ${resources.join(", ")}`;
}

export function declareDetails(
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
