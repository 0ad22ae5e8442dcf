/**
 * The session manager of a node. It submits users' requests to the log. On the Raft leader it also drives the sessions: it
 * sends their steps to agents, commits the results, and ends a session when it has its result or its deadline has passed.
 */

import type { Blocking, Context, Module, Term } from "../../../engine/kernel/index.ts";
import { defineServer, type NoreplyResult, noreply, started } from "../../../engine/otp/index.ts";
import {
  type CommandQueue,
  isQueued,
  NO_COMMANDS,
  queueCommand,
  readLocal,
  retryCommands,
  takeAnswer,
} from "../../../platform/foundation/consensus/index.ts";
import { childOf } from "../../../platform/foundation/distributed-supervision/index.ts";
import { statusOf, type TeamState } from "../../platform/index.ts";
import type { SessionData } from "../kinds/data.ts";
import { progressOf, WORKFLOWS } from "../kinds/index.ts";
import { type Assignment, assignSteps, type DueStep, type Worker } from "./assignments.ts";
import { emitOutcome } from "./events.ts";
import type { Command } from "./machine.ts";
import { envelope, type Message, messageIn } from "./messages.ts";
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
const DEMONSTRATION_GAP_US = 1_200_000;

export interface ManagerSetup {
  readonly data: SessionData;
  readonly deadlineMs: number;
  /** How many sessions start by themselves, one kind after the other. */
  readonly demonstrations: number;
}

export type Manager = {
  readonly serial: number;
  /** Of the newest state seen: a restarted consensus server replays older ones. */
  readonly index: number;
  readonly sessions: readonly Session[];
  /** When it drove `sessions`; null on a follower, and until it has acted on the latest tick or answer. */
  readonly drivenUs: number | null;
  readonly workers: readonly Worker[];
  readonly assignments: readonly Assignment[];
  readonly queue: CommandQueue;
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

function submit(ctx: Context, manager: Manager, command: Command, key?: string): Manager {
  return { ...manager, queue: queueCommand(ctx, manager.queue, [ML_SESSIONS, command], key) };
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
    if (outcome !== null || isQueued(manager.queue, endKey(id))) continue;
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
    due.push(...steps.filter(({ key }) => !isQueued(before.queue, key)));
  }
  const { assignments, lost } = assignSteps(ctx, manager.assignments, due, manager.workers);
  const skipped = { isSkipped: true, text: "skipped: the agent did not answer", output: null };
  return lost.reduce<Manager>((next, one) => commitStep(ctx, next, one, { ...skipped, agent: one.agent }), {
    ...manager,
    assignments,
  });
}

function* refresh(ctx: Context, before: Manager, setup: ManagerSetup): Blocking<Manager> {
  const read = yield* readLocal(ctx);
  const team = read?.state as TeamState | undefined;
  const state = team && sessionsIn(team);
  const idle = { ...before, drivenUs: null, assignments: [] };
  if (read === undefined || team === undefined || state === undefined || read.index < before.index)
    return idle;
  const seen = { index: read.index, sessions: state.sessions, workers: workersIn(team) };
  if (read.role !== "leader") return { ...idle, ...seen };
  const manager = drive(ctx, { ...before, ...seen }, setup.data);
  const { demonstrated: demonstration } = state;
  const isDue =
    ctx.now() >= (state.sessions.at(-1)?.startedUs ?? -DEMONSTRATION_GAP_US) + DEMONSTRATION_GAP_US;
  const isFull = state.sessions.filter(({ outcome }) => outcome === null).length >= KINDS.length;
  if (demonstration >= setup.demonstrations || !isDue || isFull) return manager;
  const session = newSession(ctx, manager, KINDS[demonstration % KINDS.length] as Kind, setup.deadlineMs);
  return submit(ctx, manager, { verb: "start", session, demonstration }, "demonstration");
}

function handle(ctx: Context, manager: Manager, message: Message, setup: ManagerSetup): Manager {
  switch (message.is) {
    case "start": {
      const session = newSession(ctx, manager, message.kind, message.deadlineMs ?? setup.deadlineMs);
      return submit(ctx, manager, { verb: "start", session, demonstration: null });
    }
    case "cancel":
      return submit(ctx, manager, {
        verb: "end",
        id: message.id,
        outcome: { status: "cancelled" },
        atUs: ctx.now(),
      });
    case "result": {
      const { key, ...fields } = message.result;
      const assignment = manager.assignments.find((one) => one.key === key);
      return assignment === undefined
        ? manager
        : commitStep(ctx, manager, assignment, { ...fields, isSkipped: false });
    }
    default:
      return manager;
  }
}

function tick(ctx: Context, manager: Manager): Manager {
  const serial = manager.serial + 1;
  ctx.sendAfter(TICK_US, ctx.self, envelope({ is: "tick", serial }));
  const { queue, abandoned } = retryCommands(ctx, manager.queue);
  for (const command of abandoned) emitOutcome(ctx, command, ["refused", "no_answer"]);
  return { ...manager, serial, queue };
}

const REFRESH = { continue: "refresh" };

function handleInfo(ctx: Context, term: Term, manager: Manager, setup: ManagerSetup): NoreplyResult<Manager> {
  const answered = takeAnswer(manager.queue, term);
  if (answered !== undefined) {
    emitOutcome(ctx, answered.command, answered.answer);
    return noreply({ ...manager, queue: answered.queue, drivenUs: null }, REFRESH);
  }
  const message = messageIn(term);
  if (message?.is === "tick" && message.serial === manager.serial)
    return noreply({ ...tick(ctx, manager), drivenUs: null }, REFRESH);
  return noreply(message === undefined ? manager : handle(ctx, manager, message, setup));
}

export function createSessionManager(setup: ManagerSetup): Module {
  return defineServer<Manager>(SESSION_MANAGER, {
    init(ctx: Context) {
      ctx.sendAfter(TICK_US, ctx.self, envelope({ is: "tick", serial: 0 }));
      const empty = { sessions: [], workers: [], assignments: [], queue: NO_COMMANDS };
      return started({ ...empty, serial: 0, index: 0, drivenUs: null }, REFRESH);
    },
    handleCast: (_ctx: Context, _request: Term, manager) => noreply(manager),
    handleInfo: (ctx, term, manager) => handleInfo(ctx, term, manager, setup),
    *handleContinue(ctx: Context, _step: Term, manager: Manager) {
      return noreply(yield* refresh(ctx, manager, setup));
    },
  });
}
