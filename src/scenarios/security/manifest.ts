/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "security",
  title: "Security",
  platformFeature: {
    id: "security",
    title: "Security",
    summary: "Signs, verifies and audits proposals, votes and updates.",
  },
  scenarios: [
    {
      id: "security",
      title: "Access control, signatures and audit log",
      chapter: "agents",
      summary:
        "Roles and Ed25519 signatures guard the agents' proposals and votes. An insider forges votes: switch signatures off, and they count.",
      question: "An insider forges the agents' votes. What happens if nobody checks the signatures?",
      keywords: [
        "security",
        "signed votes",
        "RBAC",
        "Ed25519",
        "audit",
        "hash chain",
        "authentication",
        "authorisation",
      ],
      position: 96,
      defaultSpeed: 1,
      opensWith: "security",
      provides: ["platform"],
    },
  ],
  pages: [
    {
      id: "security",
      title: "Security",
      hint: "Forged votes, roles and the audit log",
      icon: "M10 2.5l6 2.5v5c0 3.5-2.5 6-6 7.5-3.5-1.5-6-4-6-7.5V5z",
    },
  ],
} as const satisfies FolderManifest;
