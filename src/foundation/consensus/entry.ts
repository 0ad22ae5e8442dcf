/**
 * Entries of the replicated log.
 *
 * An entry is named by (index, term): a term has one leader, a leader never writes one index twice, so equal names
 * mean equal entries (Raft paper §5.3, log matching).
 */

import type { Term } from "#beam/kernel/index.ts";

/** A quorum is a majority of `voters` and, during joint consensus, also a majority of `outgoing` (§6). */
export type Configuration = {
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
  /** This joint configuration ends only on an explicit request. */
  readonly isHeld?: true;
};

/** First entry of every leader: what lets it commit the entries of earlier terms (§8). */
export type NoopEntry = { readonly kind: "noop"; readonly index: number; readonly term: number };

/** The place of a command among those that must take effect in order; see `ordering.ts`. */
export type Order = {
  /** The user's input that it stands for; 0 for a process's own command. */
  readonly inputSeq: number;
  readonly stream: string;
  readonly serial: number;
  /** It is deferred until the command with this serial has been applied. */
  readonly after: number;
  /** The state machine may defer it too. */
  readonly canWait: boolean;
  /** The client has found no command for the request. The entry only refuses it. */
  readonly refusal: string | null;
};

/** A client's command; (session, sequence) names it across retries. */
export type CommandEntry = {
  readonly kind: "command";
  readonly index: number;
  readonly term: number;
  readonly session: string;
  readonly sequence: number;
  readonly command: Term;
  /** Log time at which the client gave the command its id. It is the same on every retry. */
  readonly issuedUs: number;
  /** What the leader's clock showed when it took the command. The largest so far is the log's own time. */
  readonly timeUs: number;
  readonly $order?: Order;
};

/** The configuration from this entry on; in force as soon as it is in the log (§6). */
export type ConfigurationEntry = {
  readonly kind: "configuration";
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
};

export type LogEntry = NoopEntry | CommandEntry | ConfigurationEntry;

/** A configuration and the index of its entry, which is 0 for the initial configuration. */
export type ConfigurationAt = {
  readonly configuration: Configuration;
  readonly configurationIndex: number;
};

/** A snapshot replaces the entries up to `index`, so that they can be dropped from the log (§7). */
export type Snapshot = ConfigurationAt & {
  readonly index: number;
  readonly term: number;
  /** The state that the entries produced. It is opaque to the Raft core. */
  readonly data: Term;
};

/** What a client asks to be replicated. */
export type Proposal = Pick<CommandEntry, "session" | "sequence" | "command" | "issuedUs" | "$order">;
