/**
 * The contract of selling one stock at several places: what every protocol takes, gives and promises. One conformance suite holds
 * all to it (`agreement.conformance.test.ts`).
 *
 * A protocol is pure: state, input, moment in; next state, messages and answers out. The replica around it owns clock, disk and
 * network.
 *
 * Promised by every protocol
 * - A request is answered at most once, at the replica where it was made.
 * - While all replicas reach each other, every request is answered, and in the end all replicas know the same number of units sold.
 *
 * Promised by those that are `strict`: never are more units sold than there are, whatever crashes, gets lost or is cut off. The
 * others always answer at once, and may be wrong.
 */

import type { Term } from "../../../engine/kernel/index.ts";
import type { Book } from "./ledger.ts";
import type { ProtocolName } from "./protocol-names.ts";

/** Seeded bugs of this module, to show that the checkers find them. */
export const AGREEMENT_DEFECTS = [
  "agreement_silence_is_consent",
  "agreement_promise_forgotten",
  "agreement_leader_alone",
] as const;

export type AgreementDefect = (typeof AGREEMENT_DEFECTS)[number];

/** Times are µs of virtual time. */
export type AgreementConfig = {
  readonly node: number;
  /** Indexes of all nodes with a replica, in order; the own one among them. */
  readonly members: readonly number[];
  /** Units there are to sell. */
  readonly stock: number;
  /** How often replicas tell each other what they know. */
  readonly beatUs: number;
  /** How long answers of the others are waited for. */
  readonly answerUs: number;
  readonly defects: readonly AgreementDefect[];
};

export type AgreementInput =
  | { readonly kind: "start" }
  | { readonly kind: "tick" }
  /** Somebody here wants a unit. `request` names the wish, and no other one anywhere. */
  | { readonly kind: "sell"; readonly request: string }
  /** Whoever asked has left: nobody need try any longer. What is under way may still be sold. */
  | { readonly kind: "withdraw"; readonly request: string }
  | { readonly kind: "message"; readonly from: number; readonly body: readonly Term[] };

/** When a step happens, what the clock on the wall shows, and one draw (a uniform 32-bit number). */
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
  readonly isStrict: boolean;
  /** `durable` is what `durableOf` gave last time; `undefined` the first time. */
  readonly create: (config: AgreementConfig, durable: Term, nowUs: number) => S;
  readonly step: (state: S, input: AgreementInput, moment: AgreementMoment) => AgreementStep<S>;
  /** Units sold, as far as this replica knows. */
  readonly soldOf: (state: S) => number;
  /** Who got the units, in the order that was agreed on; empty where none is. */
  readonly bookOf: (state: S) => Book;
  /** What has to be on disk before the messages of a step leave: the same object as long as it is the same. */
  readonly durableOf: (state: S) => Term;
  /** When the next tick is wanted. */
  readonly dueUs: (state: S) => number;
}
