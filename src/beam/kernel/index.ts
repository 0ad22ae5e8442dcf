/** Entry point of `kernel`: one simulated BEAM node, and the API for code that runs on it. */

export { andThen } from "./and-then.ts";
export type {
  Become,
  Blocking,
  Code,
  FunctionResult,
  Loop,
  Mfa,
  Module,
  ProcessFunction,
  Receive,
  Request,
} from "./code.ts";
export {
  answerTo,
  apply,
  become,
  createCode,
  enterLoop,
  findFunction,
  isBlocking,
  receive,
  receiveTagged,
  receiveWithin,
  Steps,
  TIMEOUT,
  untilAnswered,
  untilEvent,
  withFallback,
  work,
} from "./code.ts";
export {
  type ConsoleOrigin,
  findConsoleOrigin,
  isConsoleProcess,
  markConsoleProcess,
  REX,
} from "./console-effects.ts";
export type { Context, SpawnOptions } from "./context.ts";
export { DAMAGED, isDamaged } from "./damaged.ts";
export { fillBottomUp, isStackOverflow } from "./deep-terms.ts";
export { mixTerm, ORDER_FIELD } from "./digest.ts";
export type { DiskMode, StorageFate } from "./disk.ts";
export { getDoubleWritten, putDoubleWritten } from "./double-written-record.ts";
export { type DeclaredEvents, type Emit, type EventName, type EventsOf, emit } from "./events.ts";
export type { FaultPoint } from "./fault-points.ts";
export { FAULT_POINTS } from "./fault-points.ts";
export {
  CONSOLE_TABLE,
  disarmFromOutside,
  doubleFromOutside,
  failFromOutside,
  floodFromOutside,
  hangFromOutside,
  limitFromOutside,
  messageFromOutside,
  recoverDisk,
  setClock,
  setCondition,
  setDisk,
  slowDown,
  spawnFromOutside,
} from "./faults-from-outside.ts";
export { listAwaited, noteWaitingPlace, replayFrame, type WaitingPlace } from "./frame.ts";
export type { Limits } from "./limits.ts";
export type { NameChange, ProcessName } from "./name-observer.ts";
export { NODE_NAMES, Node } from "./node.ts";
export {
  breakLinksTo,
  crashNode,
  dropSignalsFrom,
  exitFromOutside,
  pauseNode,
  peerDown,
  peerUp,
  resumeFromOutside,
  resumeNode,
  sendFromOutside,
  setConnected,
  suspendFromOutside,
} from "./node-control.ts";
export type { NodeOptions } from "./node-options.ts";
export { type ObservationLog, readObservations } from "./observations.ts";
export type { AliasMode, Process } from "./process.ts";
export type { ProcessInfoItem } from "./process-info.ts";
export type { RaiseClass } from "./raise.ts";
export { error, exit, exitReasonOf, Raise, raiseThrow, STACK, traceRaises } from "./raise.ts";
export { keepAllResults, withinTurn } from "./replay-buffer.ts";
export type { AliasTag, TagForm } from "./reply-tag.ts";
export { createAliasTag, isAliasTag, readTagRef } from "./reply-tag.ts";
export { Rows } from "./rows.ts";
export type { RemoteSignal, SignalKind } from "./signal.ts";
export { SIGNAL } from "./signal.ts";
export type { SignalObserver } from "./signal-observer.ts";
export type { NodeSnapshot } from "./snapshot.ts";
export { restoreSnapshot, SNAPSHOT_CLASSES, takeSnapshot } from "./snapshot.ts";
export { snapshotBytes } from "./snapshot-size.ts";
export { mixNode, mixSignal } from "./state-digest.ts";
export { reportName } from "./table-context.ts";
export type { TableKey } from "./table-key.ts";
export type { Address, RemoteName, TableContents, Term, TypedField } from "./term.ts";
export {
  describeElixirCrash,
  formatElixir,
  formatTerm,
  installElixirPrinter,
  isTagged,
  Pid,
  Ref,
  readElixirTable,
} from "./term.ts";
export { type Timing, timerLeadUs } from "./timing.ts";
export type { EventId, EventKind, TraceRecord, TraceTail } from "./trace.ts";
export { EVENT_KIND, INPUT_NODE, Trace } from "./trace.ts";
export { bodiesUnderWay } from "./under-way.ts";
