/**
 * The gen_server "protocol_engine". On the Raft leader's node it starts a session for each open proposal, and submits
 * each session's conclusion until the log has closed the proposal.
 *
 * It keeps nothing that it cannot derive again: after a crash of a session, of the engine or of the leader, a new session
 * starts on whatever is still open.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Ref,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  defineServer,
  defineSupervisor,
  namedServer,
  namedSupervisor,
  noreply,
  started,
  taskSupervisor,
} from "#beam/otp/index.ts";
import {
  type Answered,
  CONSENSUS,
  handleLogMessage,
  type LogClient,
  openLog,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { localView, RAFT_LOG, TICK_US } from "../coordination/index.ts";
import {
  type ConcludeCommand,
  findProposal,
  type Notice,
  type Proposal,
  type VariablesState,
  variableOf,
} from "../variables/index.ts";
import { rangeOf } from "./amendment.ts";
import { TRUSTS_PARTIAL_TALLY } from "./bugs.ts";
import { TALLY_FACTS } from "./coordinator-lies.ts";
import { stateOf } from "./messages.ts";
import { isConclusive } from "./pbft-tally.ts";
import { PROTOCOL_SESSION, sessionModule } from "./run-session.ts";
import { hasSafeguards, hasStandby } from "./safeguards.ts";
import { SESSION_RESULT, type SessionResult, type SessionSpec, STANDBY } from "./session.ts";
import type { ProtocolSettings } from "./settings.ts";

export const PROTOCOL_ENGINE = "protocol_engine";
const PROTOCOL_SUPERVISOR = "protocol_sup";
const SESSION_SUPERVISOR = "protocol_sessions";

/** Seeded bug: the engine starts no session. */
const STARTS_NO_SESSION = "protocol_session_not_started";

const RESUBMIT_US = 1_000_000;
/** By then a standby has its result, unless it has crashed. */
const STANDBY_RESULT_US = 4_000_000;

type Entry = Pick<Proposal, "id" | "number"> & {
  readonly monitor: Ref;
  /** After a refusal, a new session starts at `submitUs`. */
  readonly result: SessionResult | { readonly status: "refused" } | null;
  readonly submitUs: number;
};

type EngineState = {
  readonly settings: ProtocolSettings;
  readonly log: LogClient;
  /** One for each open proposal that has had a session here. */
  readonly sessions: readonly Entry[];
};

export interface EngineHooks {
  /** Called when a session has started. It may call `wait`, which holds up the engine until the session is over. */
  afterStart<R>(ctx: Context, wait: () => Blocking<R>): Blocking<R | undefined>;
  /** A protocol does not amend the variable beyond this. */
  ceilingOf(view: VariablesState, variable: string): number | undefined;
}

function tick(ctx: Context, state: EngineState): EngineState {
  ctx.sendAfter(TICK_US, ctx.self, "tick");
  const isDueAgain = ({ result, submitUs }: Entry): boolean =>
    result?.status === "refused" && ctx.now() >= submitUs;
  const sessions = state.sessions.filter((entry) => stateOf(ctx, entry) === "open" && !isDueAgain(entry));
  return submitDue(ctx, { ...state, sessions, log: tickLog(ctx, state.log).log });
}

/** Concluding twice is harmless. */
function submitDue(ctx: Context, state: EngineState): EngineState {
  let { log } = state;
  const sessions = state.sessions.map((entry) => {
    if (entry.result?.status !== "decided" || ctx.now() < entry.submitUs) return entry;
    const { verdict, values, ballots, result } = entry.result.conclusion;
    const command: ConcludeCommand = {
      kind: "conclude",
      proposal: entry.id,
      verdict,
      values,
      votes: ballots,
      result,
    };
    log = submitOnce(ctx, log, command, hasSafeguards(ctx) ? entry.id : undefined);
    return { ...entry, submitUs: ctx.now() + RESUBMIT_US };
  });
  return { ...state, log, sessions };
}

function onAnswer(ctx: Context, state: EngineState, { command, answer }: Answered): EngineState {
  if (!isTagged(answer, "refused") || answer[1] !== "uncertified") return state;
  const sessions = state.sessions.map((entry): Entry => {
    const { id, number } = entry;
    if (id !== (command as ConcludeCommand).proposal) return entry;
    const reason = String(answer[2]);
    reportError(ctx, "authentication_failed", `The Raft log refuses a verdict: ${reason}`, {
      correlation: id,
    });
    ctx.observe(TALLY_FACTS, number, { refuser: RAFT_LOG, reason });
    record(ctx, "protocol.tally_refused", { proposal: id, number, by: RAFT_LOG, reason });
    return { ...entry, result: { status: "refused" } };
  });
  return { ...state, sessions };
}

/** The replicas cannot tell a withheld ballot from a silent agent. So if the missing ones matter, the standby asks for them. */
function withResult(ctx: Context, entry: Entry, result: SessionResult, isOfStandby: boolean): Entry {
  const proposal = findProposal(localView(ctx), entry.id);
  const isSuspect = !isOfStandby && hasStandby(ctx, proposal) && !ctx.hasDefect(TRUSTS_PARTIAL_TALLY);
  if (!isSuspect || result.status !== "decided") return { ...entry, result, submitUs: 0 };
  const electors = proposal?.electorate.length ?? 0;
  if (isConclusive({ electors, votes: result.conclusion.ballots })) return { ...entry, result, submitUs: 0 };
  const reason = "the missing ballots could turn the verdict";
  ctx.observe(TALLY_FACTS, entry.number, { refuser: PROTOCOL_ENGINE, reason });
  return { ...entry, result: { status: "refused" }, submitUs: ctx.now() + STANDBY_RESULT_US };
}

function handle(ctx: Context, message: Term, state: EngineState): EngineState {
  if (message === "tick") return tick(ctx, state);
  const step = handleLogMessage(ctx, state.log, message);
  if (step !== undefined)
    return step.answers.reduce((next, one) => onAnswer(ctx, next, one), { ...state, log: step.log });
  if (isTagged(message, SESSION_RESULT)) {
    const sessions = state.sessions.map((entry) =>
      entry.id === message[1]
        ? withResult(ctx, entry, message[2] as SessionResult, message[3] === STANDBY)
        : entry,
    );
    return submitDue(ctx, { ...state, sessions });
  }
  if (!isTagged(message, "DOWN")) return state;
  return {
    ...state,
    sessions: state.sessions.filter(({ monitor, result }) => monitor !== message[1] || result !== null),
  };
}

/** The notice of a new proposal may arrive before the node's copy of the variables has it. */
function nextProposal(ctx: Context, message: Term, { log, sessions }: EngineState): Proposal | undefined {
  if (!log.isLeader) return undefined;
  const noticed =
    isTagged(message, CONSENSUS) && message[1] === "notice" ? (message[3] as Notice).proposal : undefined;
  const known = message === "tick" ? localView(ctx).proposals : [];
  return (noticed === undefined ? known : [noticed]).find(
    (one) =>
      one.protocol !== undefined &&
      one.state === "open" &&
      stateOf(ctx, one) === "open" &&
      !sessions.some(({ id }) => id === one.id),
  );
}

function spawnSession(ctx: Context, spec: SessionSpec) {
  const options = {
    label: spec.isStandby ? "standby_session" : PROTOCOL_SESSION,
    shutdown: "brutal_kill",
  } as const;
  return taskSupervisor.startChild(ctx, SESSION_SUPERVISOR, [PROTOCOL_SESSION, "run", [spec]], options);
}

function* startSession(
  ctx: Context,
  hooks: EngineHooks,
  proposal: Proposal,
  state: EngineState,
): Blocking<EngineState> {
  if (ctx.hasDefect(STARTS_NO_SESSION)) return state;
  const { id, number, changes, deadlineTicks } = proposal;
  const view = localView(ctx);
  const ranges = changes.map(({ variable }) =>
    proposal.hasInterests ? null : rangeOf(variableOf(view, variable)?.spec, hooks.ceilingOf(view, variable)),
  );
  const spec: SessionSpec = { proposal, ranges, settings: state.settings, engine: ctx.self };
  if (hasStandby(ctx, proposal)) yield* spawnSession(ctx, { ...spec, isStandby: true });
  const child = yield* spawnSession(ctx, spec);
  if (child === "ignore" || child[0] !== "ok") return state;
  const monitor = ctx.monitor(child[1]);
  const next = {
    ...state,
    sessions: [...state.sessions, { id, number, monitor, result: null, submitUs: 0 }],
  };
  const isEnd = (message: Term): boolean =>
    (isTagged(message, SESSION_RESULT) && message[1] === id) ||
    (isTagged(message, "DOWN") && message[1] === monitor);
  const end = yield* hooks.afterStart(ctx, () => receiveWithin((deadlineTicks + 1) * TICK_US, isEnd));
  return Array.isArray(end) ? handle(ctx, end, next) : next;
}

/** one_for_all: a session whose engine is gone has nobody to hand its result to. */
const protocolSupervisor = defineSupervisor(PROTOCOL_SUPERVISOR, (_ctx, settings: ProtocolSettings) => [
  "ok",
  [
    { strategy: "one_for_all", intensity: 10, period: 5 },
    [
      {
        id: SESSION_SUPERVISOR,
        start: ["task_supervisor", "start_link", [{ name: SESSION_SUPERVISOR }]],
        type: "supervisor",
      },
      namedServer(PROTOCOL_ENGINE, settings),
    ],
  ],
]);

export function protocolEngineChild(settings: ProtocolSettings): ChildSpec {
  const name = PROTOCOL_SUPERVISOR;
  return namedSupervisor(name, settings);
}

/** The engine, its supervisor and its sessions; list them in a scenario's code. */
export function createProtocolModules(hooks: EngineHooks): readonly Module[] {
  const engine = defineServer<EngineState>(PROTOCOL_ENGINE, {
    init: (ctx, settings: ProtocolSettings) =>
      started(
        tick(ctx, { settings, log: openLog(ctx, PROTOCOL_ENGINE, { topics: ["opened"] }), sessions: [] }),
      ),
    handleInfo(ctx, message, before) {
      const state = handle(ctx, message, before);
      const proposal = nextProposal(ctx, message, state);
      return proposal === undefined ? noreply(state) : noreply(state, { continue: proposal });
    },
    *handleContinue(ctx: Context, proposal: Proposal, state: EngineState) {
      return noreply(yield* startSession(ctx, hooks, proposal, state));
    },
  });
  return [engine, protocolSupervisor, sessionModule];
}
