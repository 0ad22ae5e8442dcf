/**
 * Entries of the replicated log.
 *
 * An entry is named by (index, term): a term has one leader, a leader never writes one index twice, so equal names
 * mean equal entries (Raft paper §5.3, log matching).
 */

import type { Term } from "../../../engine/kernel/index.ts";

/** Who decides: a majority of `voters`, and while `outgoing` is not empty also a majority of those (§6). */
export type Configuration = {
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
  /** A joint configuration that is left only when somebody says so. */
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
  /** Log time at which the client has named the command; the same whenever it asks again. */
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

/** A configuration and the entry that brought it; 0: the start of the cluster. */
export type ConfigurationAt = {
  readonly configuration: Configuration;
  readonly configurationIndex: number;
};

/** What stands for the entries up to `index`, so that they can leave the log (§7). */
export type Snapshot = ConfigurationAt & {
  readonly index: number;
  readonly term: number;
  /** What the entries have led to; only the server around the protocol looks into it. */
  readonly data: Term;
};

/** What a client asks to be replicated. */
export type Proposal = Pick<CommandEntry, "session" | "sequence" | "command" | "issuedUs" | "$order">;
