/**
 * Leaderless Paxos (Lamport, "The Part-Time Parliament", 1998; "Paxos Made Simple", 2001). Sales are agreed on one after the
 * other, and any replica may propose for each. A majority is enough; two concurrent proposers pre-empt each other.
 *
 * Invariants
 * - An acceptor keeps its promises, even across restarts, so a chosen value stays chosen.
 * - A replica proposes for the first sale whose outcome it does not know, so all ledgers have the same order.
 */

import { type Draft, unreachable } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { type Book, entered, settled } from "./ledger.ts";
import type { AgreementConfig, AgreementInput, AgreementProtocol } from "./protocol.ts";
import { anyOther, backOffUs, isMajority, type Turn, takeTurn, tellOthers } from "./turn.ts";

/** What survives a crash. */
type Ledger = {
  /** The requests of each sale that is chosen. */
  readonly sales: readonly Book[];
  /** What this replica has promised and accepted for the next one. */
  readonly acceptor: Acceptor;
};

/** A proposal for the next sale: first promises are collected, then acceptances. */
type Attempt = {
  readonly ballot: Ballot;
  readonly phase: "prepare" | "accept";
  readonly value: Book;
  /** The highest ballot in which any acceptor that promised had already accepted a value. */
  readonly seen: Ballot;
  readonly by: readonly number[];
};

export type PaxosState = {
  readonly config: AgreementConfig;
  readonly ledger: Ledger;
  readonly book: Book;
  readonly waiting: Book;
  readonly attempt: Attempt | null;
  /** The highest competing ballot seen in a rejection. */
  readonly met: Ballot;
  /** When to give up an attempt, or to begin another. */
  readonly tryUs: number;
  /** When to send a peer the next heartbeat, with the number of sales known here. */
  readonly beatUs: number;
};

type PaxosTurn = Turn<PaxosState>;

export const PAXOS: AgreementProtocol<PaxosState> = {
  name: "paxos",
  create(config, durable, nowUs) {
    const ledger = (durable as Ledger | undefined) ?? { sales: [], acceptor: FRESH_ACCEPTOR };
    const book = ledger.sales.reduce((sofar, sale) => entered(sofar, sale, config.stock), [] as Book);
    return {
      config,
      ledger,
      book,
      waiting: [],
      attempt: null,
      met: 0,
      tryUs: nowUs,
      beatUs: nowUs + config.beatUs,
    };
  },
  step: (state, input, moment) => takeTurn(state, moment, (turn) => act(turn, input)),
  soldOf: ({ book }) => book.length,
  bookOf: ({ book }) => book,
  durableOf: ({ ledger }) => ledger,
  dueUs({ attempt, waiting, tryUs, beatUs }) {
    return attempt !== null || waiting.length > 0 ? Math.min(tryUs, beatUs) : beatUs;
  },
};

function act(turn: PaxosTurn, input: AgreementInput): void {
  const { next, moment, answers } = turn;
  switch (input.kind) {
    case "start":
      break;
    case "tick":
      tick(turn);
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
  const told = settled(next.waiting, next.book, next.config.stock);
  next.waiting = told.waiting;
  answers.push(...told.answers);
  if (next.attempt === null && next.waiting.length > 0 && next.tryUs <= moment.nowUs) prepare(turn);
}

function tick(turn: PaxosTurn): void {
  const { next, moment, messages } = turn;
  const { config, ledger } = next;
  if (next.attempt !== null && next.tryUs <= moment.nowUs) giveUp(turn);
  if (next.beatUs > moment.nowUs) return;
  next.beatUs = moment.nowUs + config.beatUs;
  const to = anyOther(config, moment.random);
  if (to !== undefined) messages.push({ to, body: ["known", ledger.sales.length] });
}

/** Retries after a random backoff, because two proposers that retry together would pre-empt each other for ever. */
function giveUp({ next, moment }: PaxosTurn): void {
  next.attempt = null;
  next.tryUs = backOffUs(next, moment);
}

/** Phase 1: asks the acceptors to promise this ballot and to report any value that they have accepted. */
function prepare(turn: PaxosTurn): void {
  const { next, moment } = turn;
  const { members, node, answerUs } = next.config;
  const round = Math.floor(Math.max(next.ledger.acceptor.promised, next.met) / members.length) + 1;
  const ballot = round * members.length + members.indexOf(node);
  next.attempt = { ballot, phase: "prepare", value: next.waiting, seen: 0, by: [] };
  next.tryUs = moment.nowUs + answerUs;
  askAll(turn, "prepare", next.attempt);
}

/** Sends the request to all acceptors, starting with this replica's own. */
function askAll(turn: PaxosTurn, phase: Attempt["phase"], { ballot, value }: Attempt): void {
  const { next } = turn;
  const body = [phase, next.ledger.sales.length, ballot, phase === "accept" ? value : []] as const;
  tellOthers(turn, body);
  heard(turn, next.config.node, voteOn(next, body));
}

type Question = readonly [phase: Attempt["phase"], sale: number, ballot: Ballot, value: Book];
type Vote = readonly [
  vote: "promised" | "accepted" | "refused",
  sale: number,
  ballot: Ballot,
  accepted: Ballot,
  value: Book,
];

const AWAITED = { prepare: "promised", accept: "accepted" } as const;

/** The acceptor's role. A rejection carries the higher ballot that was promised. */
function voteOn(next: Draft<PaxosState>, [phase, sale, ballot, value]: Question): Vote {
  const { ledger, config } = next;
  const { acceptor } = ledger;
  const isForgetful = phase === "accept" && config.defects.includes("agreement_promise_forgotten");
  const bound = isForgetful ? { ...acceptor, promised: 0 } : acceptor;
  const after = phase === "prepare" ? promise(bound, ballot) : accept(bound, ballot, value);
  if (after === undefined) return ["refused", sale, acceptor.promised, 0, []];
  next.ledger = { ...ledger, acceptor: after };
  return [AWAITED[phase], sale, ballot, acceptor.accepted, acceptor.value];
}

function receive(turn: PaxosTurn, from: number, body: readonly Term[]): void {
  const { next, messages } = turn;
  const { sales } = next.ledger;
  const [kind, sale] = body as readonly [string, number];
  if (kind === "chosen") learn(turn, sale, body[2] as readonly Book[]);
  else if (sale < sales.length) messages.push({ to: from, body: ["chosen", sale, sales.slice(sale)] });
  // A replica that is behind catches up first, because it has no acceptor state for a later sale.
  else if (sale > sales.length) messages.push({ to: from, body: ["known", sales.length] });
  else if (kind === "prepare" || kind === "accept") {
    messages.push({ to: from, body: voteOn(next, body as Question) });
  } else if (kind !== "known") heard(turn, from, body as Vote);
}

function heard(turn: PaxosTurn, from: number, [vote, , ballot, accepted, value]: Vote): void {
  const { next } = turn;
  const { attempt, config, ledger } = next;
  if (vote === "refused") {
    next.met = Math.max(next.met, ballot);
    if (attempt !== null && ballot > attempt.ballot) giveUp(turn);
    return;
  }
  const isAwaited = attempt?.ballot === ballot && vote === AWAITED[attempt.phase];
  if (!isAwaited || attempt.by.includes(from)) return;
  const by = [...attempt.by, from];
  const isNewer = attempt.phase === "prepare" && accepted > attempt.seen;
  const counted = { ...attempt, by, ...(isNewer ? { seen: accepted, value } : {}) };
  next.attempt = counted;
  if (!isMajority(config, by.length)) return;
  if (attempt.phase === "prepare") {
    // Phase 2: a value that may already have been chosen is proposed again.
    next.attempt = { ...counted, phase: "accept", by: [] };
    askAll(turn, "accept", next.attempt);
    return;
  }
  const news = [ledger.sales.length, [counted.value]] as const;
  tellOthers(turn, ["chosen", ...news]);
  learn(turn, ...news);
}

/** Appends newly chosen sales. Those beyond a gap are requested with the next heartbeat. */
function learn({ next, moment }: PaxosTurn, from: number, chosen: readonly Book[]): void {
  const { config, ledger } = next;
  const news = chosen.slice(ledger.sales.length - from);
  if (from > ledger.sales.length || news.length === 0) return;
  next.ledger = { sales: [...ledger.sales, ...news], acceptor: FRESH_ACCEPTOR };
  next.book = news.reduce((book, sale) => entered(book, sale, config.stock), next.book);
  next.attempt = null;
  next.met = 0;
  next.tryUs = moment.nowUs;
}

// A Paxos acceptor for one decision: its promise and its last accepted value.
//
// Invariant: it accepts nothing in a ballot below its promise, which is what prevents two values from being chosen.

/** Greater ballots are newer; each belongs to one replica. 0: none. */
export type Ballot = number;

type Acceptor = {
  readonly promised: Ballot;
  readonly accepted: Ballot;
  readonly value: Book;
};

const FRESH_ACCEPTOR: Acceptor = { promised: 0, accepted: 0, value: [] };

/** Returns undefined unless the ballot is higher than the one already promised. */
function promise(acceptor: Acceptor, ballot: Ballot): Acceptor | undefined {
  return ballot > acceptor.promised ? { ...acceptor, promised: ballot } : undefined;
}

/** Returns undefined if a higher ballot has been promised. */
function accept(acceptor: Acceptor, ballot: Ballot, value: Book): Acceptor | undefined {
  return ballot >= acceptor.promised ? { promised: ballot, accepted: ballot, value } : undefined;
}
