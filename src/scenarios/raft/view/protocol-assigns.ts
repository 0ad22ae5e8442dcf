/** Assigns of the picture of Raft's messages: a row for each server, and what happens at the instant shown. */

import type { RaftData } from "./raft-assigns.ts";

export const PROTOCOL_COLUMNS = 5;

/** The index and the term of a log entry; both are 0 before the first. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

export type Content =
  | { readonly kind: "RequestVote" | "PreVote"; readonly last: Position }
  | { readonly kind: "AppendEntries"; readonly previous: Position; readonly entries: number }
  | { readonly kind: "InstallSnapshot" | "TimeoutNow" }
  | { readonly kind: "vote reply" | "pre-vote reply"; readonly isYes: boolean }
  | { readonly kind: "append reply"; readonly isYes: boolean; readonly index: number };

export type ProtocolMessage = Content & {
  readonly from: string;
  readonly to: string;
  readonly term: number;
  readonly sentUs: number;
  readonly arrivesUs: number;
  readonly fate: "under way" | "delivered" | "lost";
};

export interface ProtocolEntry {
  /** Null if a snapshot has replaced the entry. */
  readonly term: number | null;
  /** The value that it writes, or else its kind. */
  readonly value: string;
  /** As far as this server knows. */
  readonly isCommitted: boolean;
}

export interface ProtocolRow {
  /** By column; null where it has no entry. */
  readonly entries: readonly (ProtocolEntry | null)[];
  readonly last: Position;
  /** The votes that have reached a candidate, its own included; null for any other server. */
  readonly votes: number | null;
  /** The newest request to this server, and its newest reply. */
  readonly request: ProtocolMessage | null;
  readonly reply: ProtocolMessage | null;
}

/** What one server does at the instant shown. */
export interface ServerStep {
  readonly server: string;
  readonly received: readonly ProtocolMessage[];
  readonly sent: readonly ProtocolMessage[];
  /** With how many votes it has just won. */
  readonly electedWith: number | null;
  /** The index up to which it has just learned that entries are committed. */
  readonly committed: number | null;
  readonly hasSteppedDown: boolean;
}

export interface ProtocolData {
  readonly raft: RaftData;
  /** The index of each column. */
  readonly columns: readonly number[];
  /** In the order of `raft.servers`. */
  readonly rows: readonly ProtocolRow[];
  readonly steps: readonly ServerStep[];
  /** The faults and repairs of this instant, in words. */
  readonly faults: readonly string[];
  /** The time of the run's next event, if it has one. */
  readonly nextUs: number | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly "raft-messages": { readonly data: ProtocolData | null };
  }
}
