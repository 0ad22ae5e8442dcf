/** Records the exchanges of a timeline's console entries, with one log for each branch. No checkpoint holds any of it. */

import type { EntryOutcome, QueuedRequest, Store } from "#analysis/console/entry-outcome.ts";
import { readTranscript, type TranscriptLine } from "#analysis/console/transcript.ts";
import type { Branch } from "#analysis/timeline/branch.ts";
import type { Exchanges } from "#analysis/timeline/exchanges.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import type { EventId, Node, Pid, Term } from "#beam/kernel/index.ts";
import { isMap, isTuple } from "../terms/kinds.ts";
import { mapGet } from "../terms/maps.ts";
import { asSeenFrom, countOf, entrySequence, killOf } from "./entry-sequence.ts";
import { type Exchange, ExchangeLog, type Step } from "./exchange-log.ts";
import { identityOf } from "./identities.ts";
import { isSameState, NodeObserver } from "./node-observer.ts";
import type { ServerTurn } from "./server-turns.ts";
import { termText } from "./step-text.ts";

export function observeExchanges(timeline: Timeline): Exchanges {
  const { world } = timeline.run;
  const { nodes } = world;
  const logs = new WeakMap<Branch, ExchangeLog>();
  /** By the index of their node, the transcripts at a branch's frontier when the run last left it. */
  const transcripts = new WeakMap<Branch, ReadonlyMap<number, readonly TranscriptLine[]>>();
  const logOf = (branch: Branch = timeline.branch): ExchangeLog => {
    let log = logs.get(branch);
    if (log === undefined) {
      log =
        branch.parent === undefined
          ? new ExchangeLog()
          : logOf(branch.parent).until(branch.forkSeqs, branch.fork.nowUs);
      logs.set(branch, log);
    }
    return log;
  };
  const all = (): Exchange[] => [...logOf().exchanges.values()];
  for (const node of nodes) node.signalObserver = new NodeObserver(node, nodes, logOf);
  return {
    counts: () =>
      Object.fromEntries(
        all().flatMap((exchange) => {
          const count = countOf(exchange);
          return count === undefined ? [] : [[exchange.entry, count]];
        }),
      ),
    sequenceOf(entry, isUnfolded) {
      const exchange = entry === "" ? logOf().newest : all().find((one) => one.entry === entry);
      return exchange && entrySequence(exchange, nodes, isUnfolded);
    },
    outcomeOf(entry) {
      const exchange = all().find((one) => one.entry === entry);
      return exchange && readEntryOutcome(exchange, nodes, world.nowUs);
    },
    kills: () => all().flatMap((exchange) => killOf(exchange, nodes) ?? []),
    laterLines(node, shown) {
      if (!timeline.isPast) return [];
      const ids = new Set(shown.map(({ id }) => id));
      const lines = transcripts.get(timeline.branch)?.get(node.index) ?? [];
      // An entry that is still queued comes again at its turn, so that its answer follows it.
      const queued = new Set(shown.flatMap(({ id, status }) => (status === "queued" ? id : [])));
      return lines.filter(({ id, atUs }) => queued.has(id) || (atUs >= world.nowUs && !ids.has(id)));
    },
    beforeJump() {
      if (timeline.isPast) return;
      const used = nodes.filter(({ index }) => all().some(({ node }) => node === index));
      transcripts.set(
        timeline.branch,
        new Map(used.map((node) => [node.index, readTranscript(nodes, node).lines])),
      );
    },
  };
}

// Finds what an entry's requests came to: a queue at one server, or data in a server's state or in a table.

/** A shorter time in the mailbox is the usual cost of a message, and no queue. */
const QUEUED_MIN_US = 10_000;
const REQUESTS_SHOWN = 5;
const TABLES_SHOWN = 2;
const ROWS_SHOWN = 2;
const TEXT_LENGTH_MAX = 60;

interface Request {
  readonly step: Step;
  /** Empty while it is in the mailbox. */
  readonly turns: readonly ServerTurn[];
}

type IsPast = (event: EventId) => boolean;

/** By server. A server takes its requests in the order of their arrival. */
function listRequests(exchange: Exchange, isPast: IsPast): readonly (readonly Request[])[] {
  const sent = exchange.steps.filter(
    (step) => (step.kind === "call" || step.kind === "cast") && isPast(step),
  );
  const turnsByServer = Map.groupBy(exchange.serverTurns.filter(isPast), ({ pid }) => pid);
  return [...Map.groupBy(sent, ({ to }) => String(to))].flatMap(([server, steps]) => {
    const handlings: ServerTurn[][] = [];
    for (const turn of turnsByServer.get(server) ?? []) {
      if (turn.isFirst) handlings.push([turn]);
      else if (handlings.at(-1)?.at(-1)?.isLast === false) handlings.at(-1)?.push(turn);
    }
    // Requests from several nodes may arrive in another order than they were sent.
    const isOrdered = steps.every(({ node }) => node === steps[0]?.node);
    const isOwn = steps.every(({ to }) => identityOf(exchange, to)?.isRuntime === false);
    if (!isOrdered || !isOwn || handlings.length === 0) return [];
    return [steps.map((step, at) => ({ step, turns: handlings[at] ?? [] }))];
  });
}

const nameOf = (exchange: Exchange, pid: Pid): string => identityOf(exchange, pid)?.name ?? String(pid);

function readQueue(
  exchange: Exchange,
  requests: readonly Request[],
  nowUs: number,
  isPast: IsPast,
): EntryOutcome | undefined {
  const [{ step: first }] = requests as [Request];
  const exits = new Map(
    exchange.steps.flatMap((one) =>
      one.kind === "exit" && isPast(one) ? [[String(one.from), one.atUs]] : [],
    ),
  );
  const wakes = Map.groupBy(exchange.wakes.filter(isPast), ({ pid }) => pid);
  // A branch that begins during a call has no record of its caller's next turn.
  const replyTo = (call: Step): number | undefined =>
    exchange.steps.find(
      (one) =>
        one.kind === "reply" && one.seq > call.seq && String(one.to) === String(call.from) && isPast(one),
    )?.atUs;
  const openUs = exits.get(String(first.to)) ?? nowUs;
  const all = requests.map(({ step, turns }, at): QueuedRequest => {
    const [sender, last] = [String(step.from), turns.at(-1)];
    const freeUs =
      step.kind === "cast"
        ? step.atUs
        : (wakes.get(sender)?.find(({ seq }) => seq > step.seq)?.atUs ?? exits.get(sender) ?? replyTo(step));
    return {
      number: at + 1,
      isCall: step.kind === "call",
      sentUs: step.atUs - first.atUs,
      beganUs: (turns[0]?.atUs ?? openUs) - first.atUs,
      endedUs: (last?.isLast ? last.atUs : openUs) - first.atUs,
      waitedUs: (freeUs ?? nowUs) - step.atUs,
      isWaiting: freeUs === undefined,
    };
  });
  if (all.length < 2 || all.every(({ sentUs, beganUs }) => beganUs - sentUs < QUEUED_MIN_US))
    return undefined;
  const calls = all.filter(({ isCall }) => isCall);
  const senders = requests
    .filter(({ step }) => calls.length === 0 || step.kind === "call")
    .map(({ step }) => step.from);
  const waitsUs = calls.map(({ waitedUs }) => waitedUs);
  return {
    kind: "queue",
    server: nameOf(exchange, first.to),
    senders: new Set(senders.map(String)).size,
    firstSender: nameOf(exchange, senders[0] ?? first.from),
    waitsUs: calls.length === 0 ? null : [Math.min(...waitsUs), Math.max(...waitsUs)],
    waiting: all.filter(({ isWaiting }) => isWaiting).length,
    unhandled: requests.filter(({ turns }) => turns.at(-1)?.isLast !== true).length,
    requests: all.toSpliced(REQUESTS_SHOWN - 1, Math.max(0, all.length - REQUESTS_SHOWN)),
  };
}

const hasWritten = ({ state, tables }: ServerTurn): boolean =>
  tables.length > 0 && (tables.some(({ isWritten }) => isWritten) || !isSameState(...state));

function readStorage(exchange: Exchange, { step, turns }: Request): EntryOutcome | undefined {
  const last = turns.at(-1);
  if (!last?.isLast || last.tables.length === 0) return undefined;
  const print = (term: Term): string =>
    asSeenFrom(exchange.node, termText(term, step.program, TEXT_LENGTH_MAX));
  const written = new Set(
    turns.flatMap(({ tables }) => tables.flatMap(({ name, isWritten }) => (isWritten ? String(name) : []))),
  );
  const [before, after] = last.state;
  const isStateChanged = !isSameState(before, after);
  // The first element of a request names the operation, and the second is most often its key.
  const key = isTuple(step.term) && step.term.length > 1 ? step.term[1] : undefined;
  const hasKey = (row: Term): boolean => key !== undefined && isTuple(row) && isSameState(row[0], key);
  const isKeyAdded =
    key !== undefined &&
    isMap(before) &&
    isMap(after) &&
    mapGet(before, key) === undefined &&
    mapGet(after, key) !== undefined;
  const server = nameOf(exchange, step.to);
  const tables = last.tables.map(({ name, size, rows }): Store => {
    const isChanged = written.has(String(name));
    const shown = [...rows.filter(hasKey), ...rows.filter((row) => !hasKey(row))].slice(0, ROWS_SHOWN);
    return {
      table: print(name),
      size,
      lines: shown.map(print),
      isChanged,
      hasKey: isChanged && rows.some(hasKey),
    };
  });
  // Any other write is routine, and the forecast of a crash says more.
  const isBypassed = isStateChanged && written.size === 0 && tables.some(({ size }) => size === 0);
  if (!isBypassed && !isKeyAdded && !tables.some((one) => one.hasKey)) return undefined;
  return {
    kind: "storage",
    server,
    key: key === undefined ? null : print(key),
    state: { table: null, size: 1, lines: [print(after)], isChanged: isStateChanged, hasKey: isKeyAdded },
    tables: tables.toSorted((a, b) => Number(b.isChanged) - Number(a.isChanged)).slice(0, TABLES_SHOWN),
  };
}

/** At the moment shown. A queue comes first, and otherwise the last request that wrote anything, if the program has tables. */
function readEntryOutcome(
  exchange: Exchange,
  nodes: readonly Node[],
  nowUs: number,
): EntryOutcome | undefined {
  if (exchange.truncatedAt !== undefined || exchange.serverTurns.length === 0) return undefined;
  const isPast: IsPast = ({ node, seq }) => seq <= (nodes[node]?.trace.seq ?? 0);
  const servers = listRequests(exchange, isPast);
  for (const requests of servers) {
    const queue = readQueue(exchange, requests, nowUs, isPast);
    if (queue !== undefined) return queue;
  }
  const last = servers
    .flat()
    .sort((a, b) => b.step.atUs - a.step.atUs || b.step.seq - a.step.seq)
    .find(({ turns }) => turns.some(hasWritten));
  return last && readStorage(exchange, last);
}
