/** A server on each node that keeps the latest calls, so that a traceback outlives the process that it ended. */

import { type Context, isTagged, type Module, type Node, type Pid, type Term } from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  defineServer,
  namedServer,
  noreply,
  serverStateOf,
  started,
} from "#beam/otp/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import { type Failure, functionIn, type Language, type Outcome, type State } from "./contract.ts";

const CALLS_KEPT = 20;

export type LoggedCall = {
  readonly caller: string;
  readonly pid: Pid;
  readonly atUs: number;
  readonly input: Term;
  /** The state that the call was given. */
  readonly state: State;
  readonly outcome: Outcome;
};

export type CallLog = {
  readonly calls: number;
  readonly failures: number;
  readonly failuresInRow: number;
  readonly stepsMax: number;
  /** Newest last. */
  readonly recent: readonly LoggedCall[];
  readonly lastFailure: (Failure & Pick<LoggedCall, "caller" | "atUs">) | null;
};

const logName = ({ id }: Language): string => `${id}_log`;

export function callLogChild(language: Language): ChildSpec {
  return namedServer(logName(language));
}

export function callLogModule(language: Language): Module {
  return defineServer<CallLog>(logName(language), {
    init: () =>
      started({ calls: 0, failures: 0, failuresInRow: 0, stepsMax: 0, recent: [], lastFailure: null }),
    handleInfo: (_ctx, message, log) =>
      noreply(isTagged(message, `${language.id}_call`) ? withCall(log, message[1] as LoggedCall) : log),
  });
}

function withCall(log: CallLog, call: LoggedCall): CallLog {
  const { caller, atUs, outcome } = call;
  const next = {
    ...log,
    calls: log.calls + 1,
    stepsMax: Math.max(log.stepsMax, outcome.steps),
    recent: [...log.recent, call].slice(-CALLS_KEPT),
  };
  if (outcome.ok) return { ...next, failuresInRow: 0 };
  const { error, line, traceback } = outcome;
  const lastFailure = { caller, atUs, error, line, traceback };
  return { ...next, failures: log.failures + 1, failuresInRow: log.failuresInRow + 1, lastFailure };
}

/** Calls go on while the log is down. */
export function logCall(ctx: Context, language: Language, call: LoggedCall): void {
  const log = ctx.whereis(logName(language));
  if (log !== undefined) ctx.send(log, [`${language.id}_call`, call]);
}

/** For observers; undefined while the node's log is down. */
export function readCallLog(node: Node): CallLog | undefined {
  const language = functionIn(node.code)?.language;
  const process = language && processAt(node, logName(language));
  return process === undefined ? undefined : (serverStateOf(process)?.state as CallLog | undefined);
}

export type CallTotals = Pick<CallLog, "calls" | "failures" | "stepsMax" | "lastFailure">;

/** Over the logs that are running, each since its start. */
export function readCallTotals(nodes: readonly Node[]): CallTotals {
  const logs = nodes.flatMap((node) => readCallLog(node) ?? []);
  const failures = logs.flatMap(({ lastFailure }) => lastFailure ?? []);
  return {
    calls: logs.reduce((sum, log) => sum + log.calls, 0),
    failures: logs.reduce((sum, log) => sum + log.failures, 0),
    stepsMax: Math.max(0, ...logs.map((log) => log.stepsMax)),
    lastFailure: failures.toSorted((a, b) => b.atUs - a.atUs)[0] ?? null,
  };
}
