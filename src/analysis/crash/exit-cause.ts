/**
 * Decides whether an exit follows from an earlier crash, and how.
 *
 * Invariant: it reads only the trace records that every checkpoint brings along, so a replay decides alike.
 */

import { SECOND_US } from "#beam/base/index.ts";
import {
  EVENT_KIND,
  type EventId,
  formatTerm,
  type Process,
  type Term,
  type TraceRecord,
} from "#beam/kernel/index.ts";
import { decideRestart, isRpcResult, isSupervisor } from "#beam/otp/index.ts";
import { traceCapacityOf } from "#beam/world/trace-capacity.ts";
import type { World } from "#beam/world/world.ts";
import { readWithCause } from "../narration/why.ts";
import { tailLengthOf } from "../run/trace-tails.ts";
import { type Crash, type Exit, exitIn, keyOf, liveProcess } from "./crash.ts";

export interface Ending {
  readonly process: Process;
  readonly reason: Term;
  /** The event in which it ended and the causes of that, newest first, back to a timer at most. */
  readonly causes: readonly TraceRecord[];
}

export type Attribution = Pick<Exit, "cause" | "by" | "budget" | "gaveUpUs">;

/** A younger process that is no server and exits normally is a task that has finished. */
const TASK_US = SECOND_US / 2;
/** A process may wait this long between the news of an exit and its own. After a longer wait, it follows its own schedule. */
const CLEAN_UP_US = SECOND_US / 10;
const REASON_LENGTH_MAX = 400;

/** Whether the reason is a normal exit, after which a transient child is not restarted. */
export function isOrderly(reason: Term): boolean {
  return decideRestart("transient", reason) === "let_go";
}

/** `:rpc` returns its result as an exit reason, which is no crash. */
export function isFailure(reason: Term): boolean {
  return !isOrderly(reason) && !isRpcResult(reason);
}

export function isFinishedTask({ loop, spawnedAtUs }: Process, reason: Term, nowUs: number): boolean {
  return reason === "normal" && loop === undefined && nowUs - spawnedAtUs < TASK_US;
}

/**
 * `exitSeq` is the record of the exit. Its own cause is another process's event if the last turn took time.
 * With `followsSpawns`, the chain goes on from a new process's first turn to the process that spawned it.
 */
export function recentCauses(
  world: World,
  { pid }: Process,
  exitSeq: number,
  followsSpawns = false,
): TraceRecord[] {
  const depth = Math.min(tailLengthOf(world), traceCapacityOf(world.nodes.length, true));
  const read = ({ node, seq }: EventId): TraceRecord | undefined => {
    const trace = world.nodes[node]?.trace;
    return trace !== undefined && trace.seq - seq < depth ? trace.read(seq) : undefined;
  };
  let record = read({ node: pid.node, seq: exitSeq - 1 });
  while (record !== undefined && record.actor !== pid.serial)
    record = read({ node: pid.node, seq: record.seq - 1 });
  const causes: TraceRecord[] = [];
  let hasWaited = false;
  while (record !== undefined && record.kind !== EVENT_KIND.timer_fired) {
    if (hasWaited && world.nowUs - record.timeUs > CLEAN_UP_US) break;
    hasWaited ||= record.kind === EVENT_KIND.timed_out;
    causes.push(record);
    record = record.cause && (followsSpawns ? readWithCause(record.cause, read) : read(record.cause));
  }
  return causes;
}

/**
 * Attributes an exit to an earlier crash if it came through a link, a monitor or a supervisor, or if the process used a pid,
 * name or table that was gone. An exit that a timer delays leaves no such trace, so finding it takes a replay.
 */
export function attribute(world: World, crash: Crash, ending: Ending): Attribution | undefined {
  const { process, reason, causes } = ending;
  const response = crash.responses.get(keyOf(process.pid));
  if (response?.kind === "gave_up" || response?.kind === "auto_shutdown")
    return { cause: response.kind, budget: response.budget, gaveUpUs: response.gaveUpUs };
  if (
    (reason === "shutdown" || reason === "killed") &&
    isStopping(world, crash, liveProcess(world, process.parent))
  )
    return { cause: "supervisor", by: process.parent };
  const goneIn = (node: number, serial: number): Exit | undefined => {
    const exit = exitIn(crash, { node, serial });
    return exit?.successor?.pid.serial === serial ? undefined : exit;
  };
  // A child that traps exits follows its parent after `terminate`, which may take long.
  const parent = process.parent && goneIn(process.parent.node, process.parent.serial);
  if (parent !== undefined && process.trapExit && parent.reason === reason)
    return { cause: "link", by: parent.pid };
  for (const { kind, node, actor, peerNode, peer } of causes) {
    const isSignal = kind === EVENT_KIND.exit_signal;
    const source = isSignal
      ? goneIn(peerNode, peer)
      : kind === EVENT_KIND.exited
        ? goneIn(node, actor)
        : undefined;
    if (source !== undefined)
      return { cause: isSignal && actor === process.pid.serial ? "link" : "reaction", by: source.pid };
  }
  // A supervisor that fails to start stops the children that it has started.
  if (exitIn(crash, process.pid) !== undefined && liveProcess(world, process.parent)?.loop === undefined)
    return { cause: "supervisor", by: process.parent };
  // In a large crash, the news that reached the node's first process has left the trace by now.
  const last = crash.exits.at(-1) as Exit;
  if (world.nodes[last.pid.node]?.initPid === process.pid && world.nowUs - last.atUs <= CLEAN_UP_US)
    return { cause: "reaction", by: crash.exits[0].pid };
  const missed = isOrderly(reason) ? undefined : missedBy(crash, ending);
  return missed && { cause: "missing", by: missed.pid };
}

/** Whether this supervisor is stopping children because of the crash. */
function isStopping(world: World, crash: Crash, supervisor: Process | undefined): boolean {
  if (supervisor === undefined || !isSupervisor(supervisor)) return false;
  if ((crash.responses.get(keyOf(supervisor.pid))?.kind ?? "told") !== "told") return true;
  const above = liveProcess(world, supervisor.parent);
  return above === undefined
    ? exitIn(crash, supervisor.parent) !== undefined
    : isStopping(world, crash, above);
}

/** A call to a dead process, or a read of its table, has no causal chain back to its exit. Only the reason points there. */
function missedBy({ exits }: Crash, { process, reason }: Ending): Exit | undefined {
  const parts = new Set<Term>();
  const collect = (term: Term, depth: number): void => {
    parts.add(term);
    if (depth > 0 && typeof term === "object" && term !== null && !ArrayBuffer.isView(term))
      for (const part of Object.values(term).slice(0, 8)) collect(part, depth - 1);
  };
  collect(reason, 5);
  const local = exits.filter(({ pid }) => pid.node === process.pid.node);
  const isNamed = ({ address }: Exit): boolean => address !== undefined && parts.has(address);
  if (parts.has("noproc"))
    return (
      exits.find((exit) => parts.has(exit.pid) || isNamed(exit)) ??
      (parts.has("via")
        ? local.find(
            ({ address, label }) =>
              address !== undefined && formatTerm(reason, REASON_LENGTH_MAX).includes(label),
          )
        : undefined)
    );
  if (!parts.has("badarg") && !parts.has("Elixir.ArgumentError")) return undefined;
  const text = formatTerm(reason, REASON_LENGTH_MAX);
  // Only Elixir's errors say which call has failed.
  const mayBe = (call: RegExp): boolean => parts.has("$stack") || call.test(text);
  const [isTable, isName] = [mayBe(/\bets\b|unknown registry/i), mayBe(/\bsend\b|destination/)];
  return local.find(
    ({ successor, ownsTables, address }) =>
      !successor && ((isTable && ownsTables) || (isName && address !== undefined)),
  );
}
