/**
 * let-it-crash: the same three workers a, b, c under each of three strategies, and a fourth branch whose worker fails a second
 * after every start, under a supervisor with a limited restart intensity. Without inputs, only that worker crashes.
 * Without `crashLoop` it crashes only on the bad jobs that the user sends, and the root restarts its branch.
 *
 * Each c calls b ten times a second, using the pid that b had when c started. This shows what happens to a stale reference.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { isTagged, type Module, type Pid, Raise, type Term } from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  defineServer,
  defineSupervisor,
  noreply,
  PLATFORM_MODULES,
  reply,
  type Strategy,
  started,
  tryCall,
} from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { ACTIONS } from "../actions.ts";
import { manifest } from "../manifest.ts";
import { FAULTY, INTENSITY_PERIOD_S } from "../model/faulty.ts";
import { inviteToCrashWorker } from "./invitation.ts";

const STRATEGIES: readonly Strategy[] = ["one_for_one", "rest_for_one", "one_for_all"];
const ASKS_EVERY_US = 100_000;
const ANSWER_WITHIN_US = 50_000;
const BAD_JOB_EVERY_US = 1_000_000;

/** A worker's state: the process that it calls, and how many calls found that process dead. */
export type Colleague = { readonly friend: Pid | null; readonly inVain: number };

/** `args`: the name of the one it asks, or null. */
const colleague = defineServer<Colleague>("colleague", {
  init(ctx, args) {
    const friend = typeof args === "string" ? (ctx.whereis(args) ?? null) : null;
    ctx.sendAfter(ASKS_EVERY_US, ctx.self, "ask");
    return started({ friend, inVain: 0 });
  },
  handleCall: (_ctx, _request, _from, state) => reply("here", state),
  *handleInfo(ctx, message, state) {
    if (message !== "ask") return noreply(state);
    ctx.sendAfter(ASKS_EVERY_US, ctx.self, "ask");
    if (state.friend === null) return noreply(state);
    const answer = yield* tryCall(ctx, state.friend, "are_you_there", ANSWER_WITHIN_US);
    return noreply(answer.ok ? state : { ...state, inVain: state.inVain + 1 });
  },
});

/** Starts without complaint and fails after a while, each time: a restart does not cure it. With null it waits for bad jobs. */
const faulty = defineServer<number>(FAULTY, {
  init(ctx, afterUs) {
    if (afterUs !== null) ctx.sendAfter(afterUs as number, ctx.self, "fail");
    return started(0);
  },
  handleInfo(ctx, message, state) {
    // Timers that are addressed to the name outlive this process, and reach its successors.
    if (isTagged(message, "send_bad_jobs"))
      for (let i = 0; i < Number(message[1]); i++) ctx.sendAfter(i * BAD_JOB_EVERY_US, FAULTY, "bad_job");
    if (message === "bad_job") throw new Raise("error", "bad_job");
    if (message !== "fail") return noreply(state);
    throw new Raise("error", "bad_configuration");
  },
});

const team = defineSupervisor("team", (_ctx, args) => {
  const strategy = args as Strategy;
  const name = (id: string): string => `${strategy}_${id}`;
  const worker = (id: string, friend: Term): ChildSpec => ({
    id,
    start: ["gen_server", "start_link", ["colleague", friend, { name: name(id) }]],
  });
  const children = [worker("a", null), worker("b", null), worker("c", name("b"))];
  return ["ok", [{ strategy, intensity: 5, period: 5 }, children]];
});

type Budget = readonly [intensity: number, failsAfterUs: number | null];

const budget = defineSupervisor("budget", (_ctx, [intensity, failsAfterUs]: Budget) => {
  const options: Term = failsAfterUs === null ? { name: FAULTY } : {};
  const start = ["gen_server", "start_link", [FAULTY, failsAfterUs, options]] as const;
  return [
    "ok",
    [{ strategy: "one_for_one", intensity, period: INTENSITY_PERIOD_S }, [{ id: FAULTY, start }]],
  ];
});

const office = defineSupervisor("office", (_ctx, args: Budget) => {
  const branch = (id: string, module: string, given: Term): ChildSpec => ({
    id,
    type: "supervisor",
    shutdown: "infinity",
    start: ["supervisor", "start_link", [module, given, {}]],
  });
  const teams = STRATEGIES.map((strategy) => branch(strategy, "team", strategy));
  const limited = branch("budget", "budget", args);
  // With a crash loop it is temporary, so that it stays down after giving up and the result can be inspected.
  const last: ChildSpec = args[1] === null ? limited : { ...limited, restart: "temporary" };
  return ["ok", [{ strategy: "one_for_one", intensity: 3, period: 30 }, [...teams, last]]];
});

const MODULES: readonly Module[] = [...PLATFORM_MODULES, ROOT, office, team, budget, colleague, faulty];

const PARAMETERS = [
  { name: "intensity", title: "Max restarts in 5 s", initial: 3, min: 0, max: 1_000, isWhole: true },
  { name: "failsAfterMs", title: "Time from start to crash (ms)", initial: 1_000, min: 1, max: 60_000 },
  { name: "crashLoop", title: "The worker crashes after every start", initial: true },
] as const satisfies readonly ParameterSpec[];

export type LetItCrashParameters = ParametersOf<typeof PARAMETERS>;

export const letItCrash: Scenario<LetItCrashParameters> = {
  ...summaryIn(manifest, "let-it-crash"),
  nodes: 1,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 2,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  resources: [],
  checkers: SUPERVISION_CHECKERS,
  actions: ACTIONS,
  code: () => MODULES,
  boot: (_node, { intensity, failsAfterMs, crashLoop }) => [
    "root",
    "start",
    ["office", [Number(intensity), crashLoop === false ? null : Math.round(Number(failsAfterMs) * 1_000)]],
  ],
  invitation: inviteToCrashWorker,
};
