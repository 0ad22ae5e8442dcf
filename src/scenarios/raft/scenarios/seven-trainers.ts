/**
 * seven-trainers: seven nodes train one model together, a step every 20 ms, and the batch size is to change. Either the change is
 * broadcast and each trainer applies it on arrival, or it is a replicated log entry with the time at which it takes effect.
 *
 * No trainer uses an old size, because the log also records the time. A trainer continues only while the newest time that it has
 * read from the log is at most `LEASE_US` old, and a change must take effect more than `LEASE_US` after the preceding time entry.
 * So any trainer that may still train at that moment has already read the change.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { inviteToKillLeader } from "#analysis/run/invitations.ts";
import { type Context, type EventsOf, emit, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { CORE_MODULES, defineServer, defineSupervisor, noreply, started } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, VariableAction } from "#beam/world/scenario.ts";
import {
  CONSENSUS,
  CONSENSUS_ACTIONS,
  consensusModule,
  RAFT_CHECKERS,
  type StateMachine,
  submitAsync,
  subscribe,
} from "#foundation/consensus/index.ts";
import { VARIABLE_ACTIONS } from "#mabeam/variables/index.ts";
import { manifest } from "../manifest.ts";

const NODES = 7;
const FIRST_SIZE = 64;
const SIZE_MAX = 65_536;
const STEP_US = 20_000;
const LEASE_US = 400_000;
/** A margin for the entry to reach all nodes: longer than a commit takes when there is a leader. */
const NOTICE_US = 200_000;
/** One after the other, each node writes the time into the log. */
const TIME_EVERY_STEPS = 3;
const ASK_AGAIN_US = 100_000;
const HEARTBEAT_US = 60_000;
const MACHINE = "batch_size_machine";
/** The name that proposals are sent to. */
const TRAINER = "variables";
const VARIABLE = "batch_size";

/** The newest time in the log, and the last change with the time at which it takes effect. */
type BatchSize = { readonly timeUs: number; readonly size: number; readonly fromUs: number };

const machine: StateMachine<BatchSize> = {
  name: MACHINE,
  initial: { timeUs: 0, size: FIRST_SIZE, fromUs: 0 },
  apply(state, { command }) {
    const [kind, value, fromUs] = command as readonly [string, number, number];
    if (kind === "time") {
      const next = { ...state, timeUs: Math.max(state.timeUs, value) };
      return { state: next, answer: "ok", notices: [next] };
    }
    if (kind !== "change") return { state, answer: "bad_command", notices: [] };
    if (fromUs <= state.timeUs + LEASE_US) return { state, answer: "too_late", notices: [] };
    const next = { ...state, size: value, fromUs };
    return { state: next, answer: "agreed", notices: [next] };
  },
};

/** What one trainer knows and has done. */
export type Trainer = {
  readonly isAgreed: boolean;
  readonly size: number;
  /** What it has read in the log. */
  readonly known: BatchSize;
  readonly sequence: number;
  /** The latest steps with their batch size, which is 0 for a skipped step. */
  readonly steps: readonly (readonly [step: number, size: number])[];
  readonly answer: Term;
};

const STEPS_KEPT = 100;

/** `value` is a batch size; `fromUs` is when it takes effect. */
export const TRAINER_EVENTS = {
  "trainer.change_agreed": {
    description: "The new batch size was committed.",
    importance: 3,
    measurements: ["value", "fromUs"],
    metadata: ["variable"],
  },
  "trainer.change_refused": {
    description: "The new batch size could not be committed and will be retried.",
    importance: 3,
    measurements: ["value"],
    metadata: ["variable", "reason"],
  },
  "trainer.switched": {
    description: "A trainer switched to a new batch size.",
    importance: 2,
    measurements: ["value"],
    metadata: ["variable"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TRAINER_EVENTS> {}
}

/** The batch size that is used from now on. */
function used(ctx: Context, state: Trainer, size: number): number {
  if (size !== state.size) emit(ctx, "trainer.switched", { variable: VARIABLE, value: size });
  return size;
}

function submitNext(ctx: Context, state: Trainer, command: Term): Trainer {
  const session = `${ctx.nodeName}/${ctx.nodeIncarnation}/${ctx.self.serial}`;
  submitAsync(ctx, { session, sequence: state.sequence, command, tag: command, timeoutUs: LEASE_US });
  return { ...state, sequence: state.sequence + 1 };
}

function step(ctx: Context, state: Trainer): Trainer {
  const number = Math.round(ctx.now() / STEP_US);
  ctx.sendAfter((number + 1) * STEP_US - ctx.now(), ctx.self, "step");
  const { isAgreed, known } = state;
  const size = isAgreed && ctx.now() >= known.fromUs ? known.size : state.size;
  const mayTrain = !isAgreed || ctx.now() - known.timeUs <= LEASE_US;
  const steps = [...state.steps, [number, mayTrain ? size : 0] as const].slice(-STEPS_KEPT);
  const done = { ...state, size: used(ctx, state, size), steps };
  return isAgreed && number % (NODES * TIME_EVERY_STEPS) === ctx.node * TIME_EVERY_STEPS
    ? submitNext(ctx, done, ["time", ctx.now()])
    : done;
}

/** Handles a request to change the batch size. */
function change(ctx: Context, state: Trainer, size: number): Trainer {
  if (state.isAgreed) return submitNext(ctx, state, ["change", size, ctx.now() + LEASE_US + NOTICE_US]);
  for (let node = 0; node < NODES; node++) ctx.send({ name: TRAINER, node }, ["use", size]);
  return state;
}

/** Handles `["consensus", "answer", command, result]`, or the log's new state as a notification or in full. */
function heard(ctx: Context, state: Trainer, message: readonly Term[]): Trainer {
  const [, kind, about, told] = message;
  if (kind === "answer" && isTagged(about, "change")) {
    const [, size, fromUs] = about as readonly [string, number, number];
    if (isTagged(told, "ok") && told[1] === "agreed")
      emit(ctx, "trainer.change_agreed", { variable: VARIABLE, value: size, fromUs });
    else {
      // There is no leader, or the commit took too long. The proposer retries with a later time.
      emit(ctx, "trainer.change_refused", {
        variable: VARIABLE,
        value: size,
        reason: Array.isArray(told) ? (told as readonly Term[])[1] : told,
      });
      ctx.sendAfter(ASK_AGAIN_US, ctx.self, ["propose", VARIABLE, size]);
    }
    return { ...state, answer: told };
  }
  return kind === "notice" || kind === "state" ? { ...state, known: told as BatchSize } : state;
}

const trainer = defineServer<Trainer>("trainer", {
  init(ctx, isAgreed) {
    if (isAgreed === true) subscribe(ctx);
    ctx.sendAfter(STEP_US, ctx.self, "step");
    const nothing = { known: machine.initial, sequence: 0, steps: [], answer: null };
    return started({ isAgreed: isAgreed === true, size: FIRST_SIZE, ...nothing });
  },
  handleInfo(ctx, message, state) {
    if (message === "step") return noreply(step(ctx, state));
    if (isTagged(message, "propose")) return noreply(change(ctx, state, Number(message[2])));
    if (isTagged(message, "use")) return noreply({ ...state, size: used(ctx, state, Number(message[1])) });
    return noreply(isTagged(message, "consensus") ? heard(ctx, state, message) : state);
  },
});

const trainingRoot = defineSupervisor("training_root", (_ctx, isAgreed) => {
  const server = {
    machine: MACHINE,
    members: Array.from({ length: NODES }, (_, i) => i),
    heartbeatUs: HEARTBEAT_US,
    electionTimeoutMinUs: 4 * HEARTBEAT_US,
    electionTimeoutMaxUs: 8 * HEARTBEAT_US,
  };
  const start = (module: string, args: Term, name: string) =>
    ["gen_server", "start_link", [module, args, { name }]] as const;
  return [
    "ok",
    [
      { strategy: "rest_for_one", intensity: 5, period: 5 },
      [
        { id: CONSENSUS, start: start(CONSENSUS, server, CONSENSUS) },
        { id: "trainer", start: start("trainer", isAgreed, TRAINER) },
      ],
    ],
  ];
});

const MODULES: readonly Module[] = [
  ...CORE_MODULES,
  ROOT,
  trainingRoot,
  trainer,
  consensusModule,
  { name: MACHINE, callbacks: machine },
];

function checkChange(action: VariableAction): string | undefined {
  if (!("value" in action)) return undefined;
  const { value } = action;
  if (typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= SIZE_MAX)
    return undefined;
  return `${VARIABLE} must be a whole number from 1 to ${SIZE_MAX}; got ${JSON.stringify(value)}`;
}

const PARAMETERS = [
  { name: "agreed", title: "Use consensus instead of broadcast", initial: true },
] as const satisfies readonly ParameterSpec[];

type SevenTrainersParameters = ParametersOf<typeof PARAMETERS>;

export const sevenTrainers: Scenario<SevenTrainersParameters> = {
  ...summaryIn(manifest, "seven-trainers"),
  nodes: NODES,
  link: { latencyUs: { kind: "shifted_exponential", shift: 8_000, mean: 8_000 }, minUs: 8_000, lossPpm: 0 },
  schedulers: 1,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  variables: [{ name: VARIABLE, example: 2 * FIRST_SIZE, takesOnlyProposals: true, check: checkChange }],
  resources: [],
  actions: [...VARIABLE_ACTIONS, ...CONSENSUS_ACTIONS],
  checkers: [...RAFT_CHECKERS, ...SUPERVISION_CHECKERS],
  code: () => MODULES,
  boot: (_node, { agreed = true }) => ["root", "start", ["training_root", agreed]],
  invitation: inviteToKillLeader,
};
