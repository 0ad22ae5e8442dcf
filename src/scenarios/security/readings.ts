/** The results of access control, for `--summary` and the page. */

import type { Node } from "#beam/kernel/index.ts";
import type { AuditEntry } from "#foundation/security/audit/index.ts";
import type { Proposal } from "#mabeam/variables/index.ts";
import { NOT_PERMITTED } from "./model/access.ts";
import { FALSE_REASONS } from "./model/attacks.ts";
import { FORGER } from "./model/names.ts";
import type { Policy } from "./model/policy.ts";
import { readSecured, type SecuredState } from "./model/state.ts";
import { describeStep } from "./model/statements.ts";

export interface ForgeryReading {
  readonly proposal: number;
  readonly change: string;
  readonly forgedCounted: number;
  readonly forgedDenied: number;
  readonly realFor: number;
  readonly realAgainst: number;
  readonly outcome: Proposal["state"];
}

export interface ForgedUpdatesReading {
  /** The round protocol, such as `federation`. */
  readonly protocol: string;
  /** Counted from 1. */
  readonly step: number;
  readonly forgedCounted: number;
  readonly forgedDenied: number;
  readonly realCounted: number;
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
  readonly verified: Policy["verified"];
  /** The attacked steps that the audit log still covers, oldest first. */
  readonly forgedUpdates: readonly ForgedUpdatesReading[];
}

/** Denied for its signature, not for its principal's role. */
function isForgery({ outcome, reason }: AuditEntry): boolean {
  return outcome === "denied" && !reason.startsWith(NOT_PERMITTED);
}

function readForgedUpdates({ security, audit }: SecuredState): readonly ForgedUpdatesReading[] {
  const [oldest] = audit;
  const coveredFrom = oldest === undefined || oldest.number === 1 ? 0 : oldest.logIndex;
  return security.attackedSteps
    .filter(({ logIndex }) => logIndex >= coveredFrom)
    .map(({ name, step }) => {
      const entries = audit.filter(
        ({ action, resources, detail }) =>
          action === "update" && resources[0] === name && detail === describeStep(step),
      );
      const denied = entries.filter(isForgery);
      const allowed = entries.filter(({ outcome }) => outcome === "allowed");
      // The forged update of an agent arrives first, so the real one counts only after that was denied.
      const real = allowed.filter((one) => denied.some(({ principal }) => principal === one.principal));
      return {
        protocol: name,
        step: step + 1,
        forgedCounted: allowed.length - real.length,
        forgedDenied: denied.length,
        realCounted: real.length,
      };
    });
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
      const real = votes.filter(
        ({ index, reason }) =>
          index !== openedAt && reason !== FALSE_REASONS.forge && reason !== FALSE_REASONS.tamper,
      );
      const denied = audit.filter((one) =>
        one.logIndex === openedAt
          ? one.outcome === "denied"
          : isForgery(one) && one.action === "vote" && one.detail.endsWith(` proposal ${number}`),
      );
      return {
        proposal: number,
        change: changes.map(({ variable, value }) => `${variable} = ${value}`).join(", "),
        forgedCounted: votes.length - real.length,
        forgedDenied: denied.length,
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
    verified: security.verified,
    forgeries,
    forgedUpdates: readForgedUpdates(state),
  };
}

export interface SecuritySample {
  /** The number of the latest proposal that has passed on forged votes; 0 without one. */
  readonly lastForged: number;
}

export function takeSecuritySample(nodes: readonly Node[]): SecuritySample {
  const passed = readSecurity(nodes)?.forgeries.findLast(
    ({ forgedCounted, outcome }) =>
      forgedCounted > 0 && (outcome === "accepted" || outcome === "rolled_back"),
  );
  return { lastForged: passed?.proposal ?? 0 };
}

/** Counts the forged votes in the proposals that the log still holds. Null while no Raft server is running. */
export function countForgedVotes({
  nodes,
}: {
  readonly nodes: readonly Node[];
}): Record<"counted" | "denied", number> | null {
  const forgeries = readSecurity(nodes)?.forgeries;
  if (forgeries === undefined) return null;
  return {
    counted: forgeries.reduce((sum, one) => sum + one.forgedCounted, 0),
    denied: forgeries.reduce((sum, one) => sum + one.forgedDenied, 0),
  };
}
