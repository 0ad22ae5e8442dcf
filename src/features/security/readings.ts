/** The results of access control, for `--summary` and the page. */

import type { Node } from "../../engine/kernel/index.ts";
import type { Proposal } from "../../platform/mabeam/variables/index.ts";
import { FORGER } from "./model/names.ts";
import { readSecured } from "./model/state.ts";

export interface ForgeryReading {
  readonly proposal: number;
  readonly change: string;
  readonly forgedCounted: number;
  readonly forgedDenied: number;
  readonly realFor: number;
  readonly realAgainst: number;
  readonly outcome: Proposal["state"];
}

export interface SecurityReading {
  readonly signatures: "on" | "off";
  readonly allowed: number;
  readonly denied: number;
  readonly unverified: number;
  readonly auditEntries: number;
  readonly auditHead: string | null;
  /** The forger's proposals, oldest first. */
  readonly forgeries: readonly ForgeryReading[];
}

/** Null while no Raft server is running. */
export function readSecurity(nodes: readonly Node[]): SecurityReading | null {
  const state = readSecured(nodes);
  if (state === undefined) return null;
  const { security, audit, proposals } = state;
  const forgeries = proposals
    .filter(({ proposer }) => proposer === FORGER)
    .map(({ number, changes, votes, transitions, state: outcome }): ForgeryReading => {
      // No agent can have voted in the entry that opened the proposal.
      const openedAt = transitions[0]?.index;
      const real = votes.filter(({ index }) => index !== openedAt);
      return {
        proposal: number,
        change: changes.map(({ variable, value }) => `${variable} = ${value}`).join(", "),
        forgedCounted: votes.length - real.length,
        forgedDenied: audit.filter((one) => one.logIndex === openedAt && one.outcome === "denied").length,
        realFor: real.filter(({ decision }) => decision === "accept").length,
        realAgainst: real.filter(({ decision }) => decision === "reject").length,
        outcome: outcome === "active" || outcome === "settled" ? "accepted" : outcome,
      };
    });
  const last = audit.at(-1);
  const signatures = security.requiresSignatures ? "on" : "off";
  return {
    signatures,
    ...security.totals,
    auditEntries: last?.number ?? 0,
    auditHead: last?.hash ?? null,
    forgeries,
  };
}
