/**
 * Sells through Raft: a replica forwards the request to the leader, which replicates it to a majority in one round. Nothing is
 * sold without a leader.
 */

import { type Draft, unreachable } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import {
  createRaft,
  type Durable,
  leaderOf,
  nextTickUs,
  type RaftInput,
  type RaftMessage,
  type RaftState,
  step,
} from "#foundation/consensus/index.ts";
import { type Book, entered, settled } from "./ledger.ts";
import type { AgreementConfig, AgreementInput, AgreementProtocol } from "./protocol.ts";
import { type Turn, takeTurn } from "./turn.ts";

export type LogState = {
  readonly config: AgreementConfig;
  readonly raft: RaftState;
  readonly book: Book;
  readonly waiting: Book;
  /** When to forward the waiting requests to the leader again. */
  readonly handUs: number;
};

type LogTurn = Turn<LogState>;

export const RAFT_LOG: AgreementProtocol<LogState> = {
  name: "raft_log",
  create(config, durable, nowUs) {
    const isAlone = config.defects.includes("agreement_leader_alone");
    const defects = isAlone ? (["raft_commit_without_quorum"] as const) : [];
    const fresh = createRaft({ id: config.node, members: config.members, defects });
    const raft = durable === undefined ? fresh : { ...fresh, durable: durable as Durable };
    return { config, raft, book: [], waiting: [], handUs: nowUs };
  },
  step: (state, input, moment) => takeTurn(state, moment, (turn) => act(turn, input)),
  soldOf: ({ book }) => book.length,
  bookOf: ({ book }) => book,
  durableOf: ({ raft }) => raft.durable,
  dueUs: ({ raft, waiting, handUs }) =>
    waiting.length > 0 ? Math.min(nextTickUs(raft), handUs) : nextTickUs(raft),
};

function act(turn: LogTurn, input: AgreementInput): void {
  const { next, moment } = turn;
  switch (input.kind) {
    case "start":
      take(turn, { kind: "restart", durable: next.raft.durable, commitIndex: 0 });
      break;
    case "tick":
      if (nextTickUs(next.raft) <= moment.nowUs) take(turn, { kind: "tick" });
      if (next.waiting.length > 0 && next.handUs <= moment.nowUs) handOn(turn, next.waiting);
      break;
    case "sell":
      next.waiting = [...next.waiting, input.request];
      handOn(turn, [input.request]);
      break;
    case "withdraw":
      next.waiting = next.waiting.filter((request) => request !== input.request);
      break;
    case "message":
      receive(turn, input.body);
      break;
    default:
      unreachable(input);
  }
}

function receive(turn: LogTurn, [kind, body]: readonly Term[]): void {
  if (kind === "raft") take(turn, { kind: "message", message: body as RaftMessage });
  else if (turn.next.raft.role.kind === "leader") propose(turn, body as Book);
}

/** Forwards requests to the leader and schedules a retry, because the leader may crash before it commits them. */
function handOn(turn: LogTurn, requests: Book): void {
  const { next, moment, messages } = turn;
  const leader = leaderOf(next.raft);
  next.handUs = moment.nowUs + next.config.answerUs;
  if (leader === next.config.node) propose(turn, requests);
  else if (leader !== null) messages.push({ to: leader, body: ["sell", requests] });
}

/** Proposes one log entry per request. The ledger ignores duplicates. */
function propose(turn: LogTurn, requests: Book): void {
  const { nowUs } = turn.moment;
  const proposals = requests.map((command) => ({ session: command, sequence: 0, command, issuedUs: nowUs }));
  take(turn, { kind: "propose", proposals });
}

/** One step of Raft. Its log is short here: no snapshot is ever taken. */
function take(turn: LogTurn, input: RaftInput): void {
  const { next, moment, messages } = turn;
  const { state, effects } = step(next.raft as RaftState, input, moment);
  next.raft = state;
  for (const { to, message } of effects.messages) messages.push({ to, body: ["raft", message] });
  const requests = effects.committed.flatMap((entry) =>
    entry.kind === "command" ? [String(entry.command)] : [],
  );
  if (requests.length > 0) book(turn, requests);
}

function book(
  { next, answers }: { next: Draft<LogState>; answers: LogTurn["answers"] },
  requests: Book,
): void {
  const { config } = next;
  next.book = entered(next.book, requests, config.stock);
  const told = settled(next.waiting, next.book, config.stock);
  next.waiting = told.waiting;
  answers.push(...told.answers);
}
