/**
 * The interface and guarantees of a protocol that sells one stock from several replicas. One conformance suite tests all
 * protocols against it (`agreement.conformance.test.ts`).
 *
 * A protocol is a pure function from state, input and time to the next state, messages and answers. The replica that runs it
 * owns the clock, the disk and the network.
 *
 * Guarantees of every protocol
 * - A request is answered at most once, at the replica where it was made.
 * - While all replicas are connected, every request is answered, and they eventually agree on the number of units sold.
 *
 * A strict protocol also never oversells, whatever crashes, losses or partitions occur. The others always answer at once,
 * and may be wrong.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { Book } from "./ledger.ts";
import type { ProtocolName } from "./protocol-names.ts";

/** Seeded bugs of this module, to show that the checkers find them. */
export const AGREEMENT_BUGS = [
  "agreement_silence_is_consent",
  "agreement_promise_forgotten",
  "agreement_leader_alone",
] as const;

export type AgreementBug = (typeof AGREEMENT_BUGS)[number];

/** Times are µs of virtual time. */
export type AgreementConfig = {
  readonly node: number;
  /** The indexes of all nodes with a replica, in order, including this one. */
  readonly members: readonly number[];
  /** The number of units for sale. */
  readonly stock: number;
  /** How often replicas tell each other what they know. */
  readonly beatUs: number;
  /** How long to wait for replies from other replicas. */
  readonly answerUs: number;
  readonly defects: readonly AgreementBug[];
};

export type AgreementInput =
  | { readonly kind: "start" }
  | { readonly kind: "tick" }
  /** A local buyer wants a unit. `request` is a globally unique id. */
  | { readonly kind: "sell"; readonly request: string }
  /** The buyer has left, so the request need not be retried. An attempt in progress may still sell the unit. */
  | { readonly kind: "withdraw"; readonly request: string }
  | { readonly kind: "message"; readonly from: number; readonly body: readonly Term[] };

/** The virtual time of a step, the node's wall clock, and one uniform 32-bit random number. */
export type AgreementMoment = {
  readonly nowUs: number;
  readonly clockUs: number;
  readonly random: number;
};

export type Verdict = "sold" | "sold_out";
export type Answer = readonly [request: string, verdict: Verdict];
export type Outgoing = { readonly to: number; readonly body: readonly Term[] };

export type AgreementStep<S extends Term> = {
  readonly state: S;
  readonly messages: readonly Outgoing[];
  readonly answers: readonly Answer[];
};

export interface AgreementProtocol<S extends Term> {
  /** Also the name its replicas are registered under. */
  readonly name: ProtocolName;
  /** `durable` is what `durableOf` gave last time; `undefined` the first time. */
  readonly create: (config: AgreementConfig, durable: Term, nowUs: number) => S;
  readonly step: (state: S, input: AgreementInput, moment: AgreementMoment) => AgreementStep<S>;
  /** Units sold, as far as this replica knows. */
  readonly soldOf: (state: S) => number;
  /** The requests that got a unit, in the agreed order. Empty if the protocol agrees on no order. */
  readonly bookOf: (state: S) => Book;
  /** The state to persist before a step's messages are sent. Must return the same object while it is unchanged. */
  readonly durableOf: (state: S) => Term;
  /** When the next tick is wanted. */
  readonly dueUs: (state: S) => number;
}
