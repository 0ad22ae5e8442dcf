/**
 * Two-phase commit (Gray 1978) with presumed abort (Mohan and Lindsay 1983). The selling replica needs a yes from all others, so
 * one unresponsive replica blocks all, and a prepared replica is locked until it learns the outcome.
 *
 * Invariants
 * - A replica is prepared for one sale at a time, even across restarts, so two sales never share a unit.
 * - A replica's sales are numbered without gaps and complete in order.
 */

import { type Draft, unreachable } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { type Book, settled } from "./ledger.ts";
import type { AgreementConfig, AgreementInput, AgreementProtocol } from "./protocol.ts";
import { backOffUs, isMajority, othersOf, type Turn, takeTurn, tellOthers } from "./turn.ts";

type Sale = { readonly seller: number; readonly number: number; readonly requests: Book };

/** What survives a crash. */
type Ledger = {
  readonly book: Book;
  /** The sale for which this replica is prepared: it has voted yes and does not know the outcome. */
  readonly bound: Sale | null;
  /** For each member, the number of its latest completed sale. */
  readonly over: readonly number[];
  /** This replica's own decided sale, and the members that have not acknowledged it. */
  readonly owed: { readonly sale: Sale; readonly to: readonly number[] } | null;
};

export type TwoPhaseState = {
  readonly config: AgreementConfig;
  readonly ledger: Ledger;
  readonly waiting: Book;
  /** The members that have voted yes to this replica's sale; null if it has no undecided sale. */
  readonly yes: readonly number[] | null;
  /** When to stop collecting votes, to query a sale's outcome, or to retry. */
  readonly dueUs: number;
};

type TwoPhaseTurn = Turn<TwoPhaseState>;

export const TWO_PHASE_COMMIT: AgreementProtocol<TwoPhaseState> = {
  name: "two_phase_commit",
  create: (config, durable, nowUs) => ({
    config,
    ledger: (durable as Ledger | undefined) ?? {
      book: [],
      bound: null,
      over: config.members.map(() => 0),
      owed: null,
    },
    waiting: [],
    yes: null,
    dueUs: nowUs,
  }),
  step: (state, input, moment) => takeTurn(state, moment, (turn) => act(turn, input)),
  soldOf: ({ ledger }) => ledger.book.length,
  bookOf: ({ ledger }) => ledger.book,
  durableOf: ({ ledger }) => ledger,
  dueUs({ ledger, waiting, yes, dueUs }) {
    const isBusy = yes !== null || ledger.bound !== null || ledger.owed !== null || waiting.length > 0;
    return isBusy ? dueUs : Number.POSITIVE_INFINITY;
  },
};

function act(turn: TwoPhaseTurn, input: AgreementInput): void {
  const { next } = turn;
  switch (input.kind) {
    case "start":
      // Presumed abort: a sale of this replica that was undecided at the crash is aborted.
      if (next.ledger.bound?.seller === next.config.node) finish(turn, next.ledger.bound);
      break;
    case "tick":
      if (next.dueUs <= turn.moment.nowUs) tick(turn);
      break;
    case "sell":
      next.waiting = [...next.waiting, input.request];
      break;
    case "withdraw":
      next.waiting = next.waiting.filter((request) => request !== input.request);
      break;
    case "message":
      receive(turn, input.from, input.body);
      break;
    default:
      unreachable(input);
  }
  answer(turn);
  begin(turn);
}

function answer({ next, answers }: TwoPhaseTurn): void {
  const told = settled(next.waiting, next.ledger.book, next.config.stock);
  next.waiting = told.waiting;
  answers.push(...told.answers);
}

/** Starts one sale for all waiting requests, unless another replica's sale is in progress. */
function begin(turn: TwoPhaseTurn): void {
  const { next, moment } = turn;
  const { config, ledger, waiting } = next;
  const isFree = ledger.bound === null && ledger.owed === null && waiting.length > 0;
  if (!isFree || next.dueUs > moment.nowUs) return;
  const requests = waiting.slice(0, config.stock - ledger.book.length);
  const sale = { seller: config.node, number: overOf(next, config.node) + 1, requests };
  note(next, { bound: sale });
  next.dueUs = moment.nowUs + config.answerUs;
  tellOthers(turn, ["prepare", sale]);
  agreed(turn, config.node);
}

function agreed(turn: TwoPhaseTurn, by: number): void {
  const { next } = turn;
  const { members } = next.config;
  const yes = next.yes?.includes(by) === true ? next.yes : [...(next.yes ?? []), by];
  next.yes = yes;
  if (yes.length === members.length) decide(turn);
}

function decide(turn: TwoPhaseTurn): void {
  const { next, moment } = turn;
  const { config, ledger } = next;
  const sale = ledger.bound as Sale;
  const to = othersOf(config);
  next.yes = null;
  sell(turn, sale);
  note(next, { owed: to.length === 0 ? null : { sale, to } });
  next.dueUs = moment.nowUs + config.answerUs;
  tellOthers(turn, ["commit", sale]);
  answer(turn);
}

function tick(turn: TwoPhaseTurn): void {
  const { next, moment, messages } = turn;
  const { config, ledger, yes } = next;
  const { bound, owed } = ledger;
  if (yes !== null) {
    const isTaken = config.defects.includes("agreement_silence_is_consent") && isMajority(config, yes.length);
    if (isTaken) decide(turn);
    else abort(turn);
    return;
  }
  if (owed !== null) for (const to of owed.to) messages.push({ to, body: ["commit", owed.sale] });
  if (bound !== null) messages.push({ to: bound.seller, body: ["what_became_of", bound] });
  if (owed !== null || bound !== null) next.dueUs = moment.nowUs + config.answerUs;
}

/** Aborts the sale and retries after a backoff, because two concurrent sales abort each other. */
function abort(turn: TwoPhaseTurn): void {
  const { next, moment } = turn;
  const sale = next.ledger.bound as Sale;
  next.yes = null;
  finish(turn, sale);
  tellOthers(turn, ["abort", sale]);
  next.dueUs = backOffUs(next, moment);
}

function receive(turn: TwoPhaseTurn, from: number, [kind, about]: readonly Term[]): void {
  const { next, messages } = turn;
  const sale = about as Sale;
  const { ledger } = next;
  const isCurrent = next.yes !== null && ledger.bound?.number === sale.number;
  switch (kind) {
    case "prepare":
      if (sale.number <= overOf(next, from)) return;
      if (ledger.bound === null) {
        note(next, { bound: sale });
        next.dueUs = turn.moment.nowUs + next.config.answerUs;
      }
      messages.push({ to: from, body: [isSame(next.ledger.bound, sale) ? "yes" : "no", sale] });
      break;
    case "yes":
      if (isCurrent) agreed(turn, from);
      break;
    case "no":
      if (isCurrent) abort(turn);
      break;
    case "commit":
      if (sale.number > overOf(next, from)) sell(turn, sale);
      messages.push({ to: from, body: ["done", sale] });
      break;
    case "abort":
      finish(turn, sale);
      break;
    case "done":
      confirmed(turn, from, sale);
      break;
    case "what_became_of":
      if (ledger.owed !== null && isSame(ledger.owed.sale, sale))
        messages.push({ to: from, body: ["commit", sale] });
      else if (!isSame(ledger.bound, sale)) messages.push({ to: from, body: ["abort", sale] });
  }
}

function confirmed({ next, moment }: TwoPhaseTurn, by: number, sale: Sale): void {
  const { owed } = next.ledger;
  if (owed === null || !isSame(owed.sale, sale)) return;
  const to = owed.to.filter((member) => member !== by);
  note(next, { owed: to.length === 0 ? null : { sale, to } });
  if (to.length === 0) next.dueUs = moment.nowUs;
}

function sell(turn: TwoPhaseTurn, sale: Sale): void {
  note(turn.next, { book: [...turn.next.ledger.book, ...sale.requests] });
  close(turn, sale);
}

/** Closes a sale without selling anything, unless it is already closed. */
function finish(turn: TwoPhaseTurn, sale: Sale): void {
  if (sale.number > overOf(turn.next, sale.seller)) close(turn, sale);
}

function close({ next, moment }: TwoPhaseTurn, sale: Sale): void {
  const { ledger, config } = next;
  const over = ledger.over.map((number, i) => (config.members[i] === sale.seller ? sale.number : number));
  if (!isSame(ledger.bound, sale)) {
    note(next, { over });
    return;
  }
  note(next, { over, bound: null });
  // Back off, because other replicas were also waiting for this sale to end.
  next.dueUs = backOffUs(next, moment);
}

function overOf({ config, ledger }: Pick<TwoPhaseState, "config" | "ledger">, member: number): number {
  return ledger.over[config.members.indexOf(member)] ?? 0;
}

function note(next: Draft<TwoPhaseState>, news: Partial<Ledger>): void {
  next.ledger = { ...next.ledger, ...news };
}

function isSame(a: Sale | null, b: Sale): boolean {
  return a !== null && a.seller === b.seller && a.number === b.number;
}
