/**
 * One turn of a process: its code runs on one message, timeout or finished piece of work until it blocks or exits.
 *
 * If the turn consumed virtual time, the process occupies a scheduler for that long, and the signals it sent leave at the
 * end.
 *
 * Invariants
 * - Only `Raise` is caught here; any other exception is a programmer error and stops the run, unless the node `containsErrors`.
 * - A turn changes the state of one process; it affects others only through signals.
 */

import {
  type Blocking,
  type FunctionResult,
  isBlocking,
  type Loop,
  type Request,
  resume,
  TIMEOUT,
} from "./code.ts";
import { noteTurn } from "./console-effects.ts";
import { traceTurn } from "./effect-trace.ts";
import { enter, Frame, rebuildFrame } from "./frame.ts";
import { terminate } from "./lifecycle.ts";
import { restIfSpent } from "./limit-check.ts";
import type { Node } from "./node.ts";
import { type Process, STATUS } from "./process.ts";
import { exitReasonOf, Raise, SelfExit, STACK } from "./raise.ts";
import { endDeadline, startDeadline } from "./receive-timeout.ts";
import type { Pid, Term } from "./term.ts";
import { TIMED_CLASS } from "./timed-queue.ts";
import { EVENT_KIND, type EventKind } from "./trace.ts";

/** One event of a process: `kind` tells why it runs, `body` is the message if there is one. */
// biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
export function turn(
  node: Node,
  process: Process,
  kind: EventKind,
  from: Pid | undefined,
  causeNode: number,
  causeSeq: number,
  body: Term,
): void {
  const { frame } = process;
  if (node.hasConsole === true) noteTurn(node, process, from, body);
  const seq = node.record(kind, process, from, causeNode, causeSeq, body);
  if (node.effectTraces !== undefined) traceTurn(node, process, seq);
  openTurn(node, process, seq);
  try {
    if (frame === undefined) runHandler(node, process, body);
    else if (frame.started === false) begin(node, process, frame);
    else advance(node, process, frame, kind === EVENT_KIND.timed_out ? TIMEOUT : body);
  } catch (raised) {
    fail(node, process, raised);
  }
  closeTurn(node, process);
}

/** Marks the process as running in the event `seq`. */
export function openTurn(node: Node, process: Process, seq: number): void {
  process.handled++;
  node.ran = process;
  node.isRunning = true;
  node.currentSeq = seq;
  node.signalObserver?.turnBegan(process);
  // Written out, because `?.` and `??` would also test for null.
  const { rare } = process;
  node.spentUs = rare === undefined || rare.costUs === undefined ? node.handlerCostUs : rare.costUs;
}

/** Runs a loop's handler on a message. */
export function runHandler(node: Node, process: Process, message: Term): void {
  const { state } = process;
  node.replayBuffer.begin();
  const result: unknown = (process.loop as Loop).handle(node.context, state as never, message);
  // Unlike `===`, this needs no runtime call when both values are identical.
  if (Object.is(result, state)) return;
  if (isBlocking(result)) beginFrame(node, process, result, message);
  else process.state = result as Term;
}

/** Most turns end with nothing to do but to wait for a message that has not come yet. */
export function closeTurn(node: Node, process: Process): void {
  const { frame, mailbox } = process;
  node.isRunning = false;
  if (node.spentUs > 0) occupy(node, process);
  else if (
    (process.status & ~STATUS.trapping) !== 0 ||
    (mailbox !== undefined && mailbox.length > 0) ||
    (frame !== undefined && frame.waiting === undefined)
  )
    settle(node, process, true);
}

/** Ends a process that raised. Its frame is dropped, so that it cannot be run or replayed while it is still busy. */
export function fail(node: Node, process: Process, raised: unknown): void {
  if (raised instanceof Raise) process.end(exitReasonOf(raised));
  else if (raised instanceof SelfExit) process.end(raised.reason);
  // The exception's text differs between JavaScript engines, so it must not enter the run.
  else if (node.containsErrors?.() === true) process.end(["badarg", STACK]);
  else throw raised;
  process.frame = undefined;
}

/** Creates the frame for a handler that has returned blocking code. */
function beginFrame(node: Node, process: Process, code: Blocking<unknown>, body: Term): void {
  const frame = new Frame(undefined, [process.state, body]);
  node.replayBuffer.handTo(frame);
  process.frame = frame;
  frame.start(node.currentSeq);
  firstStep(node, process, frame, code);
  if (process.frame === frame) node.replayBuffer.checkWhole(process.label);
}

/** Resumes a frame with an answer and carries it to its next wait or its end. */
export function advance(node: Node, process: Process, frame: Frame, answer: unknown): void {
  const code = rebuildFrame(node, process, frame);
  frame.answer(answer);
  frame.waiting = undefined;
  frame.timedOut = false;
  frame.lastSeq = node.currentSeq;
  endDeadline(process);
  follow(node, process, frame, resume(code, frame.isSteps, answer));
}

/**
 * Runs a function's first turn. On a crowded node, a process that blocks at once drops its generator, which is two fifths of
 * its memory. The generator is rebuilt when a message arrives, as after a restore.
 */
function begin(node: Node, process: Process, frame: Frame): void {
  frame.start(node.currentSeq);
  const result = enter(node, process, frame);
  if (isBlocking(result)) {
    firstStep(node, process, frame, result);
    if (node.isCrowded && process.handled === 1 && node.spentUs === 0 && frame.answers.length === 0)
      frame.generator = undefined;
  } else finishFrame(node, process, frame, result);
}

function firstStep(node: Node, process: Process, frame: Frame, code: Blocking<unknown>): void {
  frame.hold(code);
  follow(node, process, frame, resume(code, frame.isSteps, undefined));
}

function follow(node: Node, process: Process, frame: Frame, step: IteratorResult<Request, unknown>): void {
  if (step.done === true) finishFrame(node, process, frame, step.value);
  else wait(node, process, frame, step.value);
}

function wait(node: Node, process: Process, frame: Frame, request: Request): void {
  frame.waitSerial = ++node.waitSerial;
  if (request.us !== undefined) {
    node.spentUs += request.us;
    return;
  }
  frame.waiting = request;
  const { timeoutUs } = request;
  if (timeoutUs !== undefined && timeoutUs !== Number.POSITIVE_INFINITY)
    startDeadline(node, process, frame, timeoutUs);
}

function finishFrame(node: Node, process: Process, frame: Frame, value: unknown): void {
  process.frame = undefined;
  if (frame.entry === undefined) {
    process.state = value as Term;
    return;
  }
  goOn(node, process, value as FunctionResult);
}

/** A function has returned: the process becomes another function or a loop, or ends; other values mean nothing. */
function goOn(node: Node, process: Process, next: FunctionResult): void {
  if (typeof next !== "object" || Array.isArray(next)) process.end("normal");
  else if ("become" in next) {
    const mfa = next.become;
    process.frame = new Frame(node.entries.get(mfa[0], mfa[1]), mfa[2]);
  } else if ("enterLoop" in next) {
    const loop = next.enterLoop;
    process.loop = typeof loop === "string" ? node.entries.loop(loop) : loop;
    process.state = next.state;
    node.dirtyProcesses.note(process.pid.slot);
  } else process.end("normal");
}

/** The process occupies a scheduler for the time it has spent. */
function occupy(node: Node, process: Process): void {
  const spentUs = node.slowness === 1 ? node.spentUs : Math.ceil(node.spentUs * node.slowness);
  const parts = process.parts();
  node.spentUs = 0;
  process.status |= STATUS.busy;
  parts.busyUs += spentUs;
  parts.busySerial++;
  node.freeSchedulers--;
  node.at(spentUs, TIMED_CLASS.finish, { kind: "finish", pid: process.pid, busySerial: parts.busySerial });
}

/** After a turn: exit, take the next message, or wait. `isAtOnce` means that nothing can have arrived since the turn began. */
export function settle(node: Node, process: Process, isAtOnce: boolean): void {
  const { status, frame } = process;
  if (status !== 0) {
    if ((status & STATUS.ending) !== 0) {
      // Null is a reason like any other: it is Elixir's `nil`.
      const reason = process.rare?.exitReason;
      terminate(node, process, reason === undefined ? "normal" : reason);
      return;
    }
    if ((status & STATUS.limited) !== 0 && restIfSpent(node, process)) return;
    if ((process.status & STATUS.suspended) !== 0) return;
  }
  if (frame === undefined) {
    if (process.mailbox !== undefined && process.mailbox.length > 0) node.makeReady(process);
    return;
  }
  if (frame.started && frame.generator === undefined) rebuildFrame(node, process, frame);
  const { waiting } = frame;
  if (!frame.started || waiting === undefined || frame.timedOut) node.makeReady(process);
  else if (!(isAtOnce && waiting.isFresh === true) && process.findMail(waiting) >= 0) node.makeReady(process);
}
