/**
 * The session manager of a node. It submits users' requests to the log. On the Raft leader it also drives the sessions: it
 * sends their steps to agents, commits the results, and ends a session when it has its result or its deadline has passed.
 */

import type { Blocking, Context, Module, Term } from "#beam/kernel/index.ts";
import { defineServer, type NoreplyResult, noreply, started } from "#beam/otp/index.ts";
import {
  handleLogMessage,
  isQueued,
  type LogClient,
  type LogStep,
  openLog,
  type Prepare,
  pollLog,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import { childOf } from "#foundation/distributed-supervision/index.ts";
import { statusOf, type TeamState } from "#mabeam/platform/index.ts";
import type { SessionData } from "../kinds/data.ts";
import { progressOf, WORKFLOWS } from "../kinds/index.ts";
import { type Assignment, assignSteps, type DueStep, type Worker, withDeclined } from "./assignments.ts";
import { emitOutcome } from "./events.ts";
import type { Command } from "./machine.ts";
import { envelope, messageIn, type Request, type StepResult } from "./messages.ts";
import {
  IGNORES_DEADLINE,
  KINDS,
  type Kind,
  ML_SESSIONS,
  SESSION_MANAGER,
  SKIPS_DEPENDENCY,
} from "./names.ts";
import type { Session, SessionsState, Step } from "./session.ts";

const TICK_US = 100_000;
const RETRY_US = 1_000_000;
const DEMONSTRATION_GAP_US = 1_200_000;

export interface ManagerSetup {
  readonly data: SessionData;
  readonly deadlineMs: number;
  /** How many sessions start by themselves, one kind after the other. */
  readonly demonstrations: number;
  /** Users' sessions do not start before this time, so that the agents have trained. */
  readonly warmUpUs: number;
}

export type Manager = {
  readonly serial: number;
  readonly sessions: readonly Session[];
  /** When it drove `sessions`; null on a follower, and until it has acted on the latest tick or answer. */
  readonly drivenUs: number | null;
  readonly workers: readonly Worker[];
  readonly assignments: readonly Assignment[];
  readonly log: LogClient;
};

export function sessionsIn(team: TeamState): SessionsState | undefined {
  return (team as TeamState & { readonly [ML_SESSIONS]?: SessionsState })[ML_SESSIONS];
}

export function endKey(id: number): string {
  return `end of ${id}`;
}

function workersIn(team: TeamState): readonly Worker[] {
  return team.roster
    .filter((member) => statusOf(team, member) === "running")
    .map(({ agent, home }) => ({ agent, node: childOf(team.placement, agent)?.node ?? home }));
}

function submit(ctx: Context, manager: Manager, command: Command, key: string): Manager {
  return { ...manager, log: submitOnce(ctx, manager.log, [ML_SESSIONS, command], key) };
}

function newSession(ctx: Context, { workers }: Manager, kind: Kind, deadlineMs: number) {
  const seed = ctx.draw("session seeds");
  // A team larger than the session takes turns.
  const first = seed % Math.max(1, workers.length);
  const rotated = [...workers.slice(first), ...workers.slice(0, first)].map(({ agent }) => agent);
  const participants = rotated.slice(0, WORKFLOWS[kind].participants[1]).sort();
  const startedUs = ctx.now();
  return { kind, seed, participants, startedUs, deadlineUs: startedUs + Math.round(1_000 * deadlineMs) };
}

function commitStep(
  ctx: Context,
  manager: Manager,
  assignment: Assignment,
  fields: Pick<Step, "agent" | "isSkipped" | "text" | "output">,
): Manager {
  const { key, id, stage, title, attempts } = assignment;
  const assignments = manager.assignments.filter((one) => one.key !== key);
  return submit(
    ctx,
    { ...manager, assignments },
    { verb: "step", id, step: { stage, title, attempts, ...fields } },
    key,
  );
}

function drive(ctx: Context, before: Manager, data: SessionData): Manager {
  const atUs = ctx.now();
  let manager: Manager = { ...before, drivenUs: atUs };
  const due: DueStep[] = [];
  for (const session of before.sessions) {
    const { id, kind, outcome, deadlineUs } = session;
    if (outcome !== null || isQueued(manager.log, endKey(id))) continue;
    const isOverdue = atUs >= deadlineUs && !ctx.hasDefect(IGNORES_DEADLINE);
    const progress = isOverdue
      ? ({ status: "timeout" } as const)
      : progressOf(session, data, ctx.hasDefect(SKIPS_DEPENDENCY));
    if ("status" in progress) {
      manager = submit(ctx, manager, { verb: "end", id, outcome: progress, atUs }, endKey(id));
      continue;
    }
    const { stage } = progress;
    const steps = progress.due.map((task) => ({
      key: `${id}/${stage}/${task.title}`,
      id,
      kind,
      stage,
      task,
    }));
    due.push(...steps.filter(({ key }) => !isQueued(before.log, key)));
  }
  const { assignments, lost } = assignSteps(ctx, manager.assignments, due, manager.workers);
  const skipped = { isSkipped: true, text: "skipped: the agent did not answer", output: null };
  return lost.reduce<Manager>((next, one) => commitStep(ctx, next, one, { ...skipped, agent: one.agent }), {
    ...manager,
    assignments,
  });
}

function* refresh(ctx: Context, before: Manager, setup: ManagerSetup): Blocking<Manager> {
  const polled = yield* pollLog(ctx, before.log);
  const team = polled?.read.state as TeamState | undefined;
  const state = team && sessionsIn(team);
  const idle = { ...before, drivenUs: null, assignments: [] };
  if (polled === undefined || team === undefined || state === undefined) return idle;
  const seen = { log: polled.log, sessions: state.sessions, workers: workersIn(team) };
  if (!polled.log.isLeader) return { ...idle, ...seen };
  const manager = drive(ctx, { ...before, ...seen }, setup.data);
  const { demonstrated: demonstration } = state;
  const isDue =
    ctx.now() >= (state.sessions.at(-1)?.startedUs ?? -DEMONSTRATION_GAP_US) + DEMONSTRATION_GAP_US;
  const isFull = state.sessions.filter(({ outcome }) => outcome === null).length >= KINDS.length;
  if (demonstration >= setup.demonstrations || !isDue || isFull) return manager;
  const session = newSession(ctx, manager, KINDS[demonstration % KINDS.length] as Kind, setup.deadlineMs);
  return submit(ctx, manager, { verb: "start", session, demonstration }, "demonstration");
}

function preparing(ctx: Context, manager: Manager, setup: ManagerSetup): Prepare {
  return ({ message }) => {
    const request = message as Request;
    if (request.is === "start" && ctx.now() < setup.warmUpUs) return undefined;
    const command: Command =
      request.is === "start"
        ? {
            verb: "start",
            session: newSession(ctx, manager, request.kind, request.deadlineMs ?? setup.deadlineMs),
            demonstration: null,
          }
        : { verb: "end", id: request.id, outcome: { status: "cancelled" }, atUs: ctx.now() };
    return { command: [ML_SESSIONS, command] };
  };
}

function withResult(ctx: Context, manager: Manager, { key, ...fields }: StepResult): Manager {
  const assignment = manager.assignments.find((one) => one.key === key);
  return assignment === undefined
    ? manager
    : commitStep(ctx, manager, assignment, { ...fields, isSkipped: false });
}

function onLog(ctx: Context, manager: Manager, { log, answers }: LogStep): Manager {
  for (const answered of answers) emitOutcome(ctx, answered);
  return { ...manager, log };
}

const REFRESH = { continue: "refresh" };

function handleInfo(ctx: Context, term: Term, manager: Manager, setup: ManagerSetup): NoreplyResult<Manager> {
  const prepare = preparing(ctx, manager, setup);
  const step = handleLogMessage(ctx, manager.log, term, prepare);
  if (step !== undefined) {
    const next = onLog(ctx, manager, step);
    return step.answers.length === 0 ? noreply(next) : noreply({ ...next, drivenUs: null }, REFRESH);
  }
  const message = messageIn(term);
  if (message?.is === "result") return noreply(withResult(ctx, manager, message.result));
  if (message?.is === "declined")
    return noreply({ ...manager, drivenUs: null, assignments: withDeclined(manager.assignments, message) });
  if (message?.is !== "tick" || message.serial !== manager.serial) return noreply(manager);
  const serial = manager.serial + 1;
  ctx.sendAfter(TICK_US, ctx.self, envelope({ is: "tick", serial }));
  return noreply(
    onLog(ctx, { ...manager, serial, drivenUs: null }, tickLog(ctx, manager.log, prepare)),
    REFRESH,
  );
}

export function createSessionManager(setup: ManagerSetup): Module {
  return defineServer<Manager>(SESSION_MANAGER, {
    init(ctx: Context) {
      ctx.sendAfter(TICK_US, ctx.self, envelope({ is: "tick", serial: 0 }));
      const log = openLog(ctx, SESSION_MANAGER, { retryUs: RETRY_US });
      const empty = { sessions: [], workers: [], assignments: [], log };
      return started({ ...empty, serial: 0, drivenUs: null }, REFRESH);
    },
    handleCast: (_ctx: Context, _request: Term, manager) => noreply(manager),
    handleInfo: (ctx, term, manager) => handleInfo(ctx, term, manager, setup),
    *handleContinue(ctx: Context, _step: Term, manager: Manager) {
      return noreply(yield* refresh(ctx, manager, setup));
    },
  });
}
