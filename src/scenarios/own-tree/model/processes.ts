/** The code of a user's tree: the simulator's own OTP supervisors over workers that only start, crash and depend. */

import {
  type Blocking,
  type Context,
  type EventsOf,
  emit,
  isTagged,
  type Mfa,
  type Module,
  Raise,
  receive,
  receiveWithin,
} from "#beam/kernel/index.ts";
import { ln } from "#beam/numeric/index.ts";
import {
  type ChildSpec,
  defineServer,
  defineSupervisor,
  dynamicSupervisor,
  noreply,
  PLATFORM_MODULES,
  type StartResult,
  started,
  startLink,
  stop,
  stopInit,
  supervisor,
} from "#beam/otp/index.ts";
import { type ProcessSpec, processesOf, type SupervisorSpec, type Tree, type WorkerSpec } from "./tree.ts";

export const TREE_EVENTS = {
  "tree.application_down": {
    description: "The root supervisor has exited, so the application is down.",
    importance: 3,
    measurements: [],
    metadata: [],
  },
  "tree.start_failed": {
    description: "A child failed to start while the application was starting.",
    importance: 3,
    measurements: [],
    metadata: [],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TREE_EVENTS> {}
}

export const TREE_BOOT: Mfa = ["application_master", "start", []];

const WORKER = "tree_worker";
const SUPERVISOR = "tree_supervisor";
const DRAW_STEPS = 1_000_000;

type Specs = ReadonlyMap<string, ProcessSpec>;

/** `crashesAtRandom` false leaves the crash rates out, so that a run comes to rest. */
export function treeModules(tree: Tree, crashesAtRandom: boolean): readonly Module[] {
  const specs: Specs = new Map(processesOf(tree).map(({ spec }) => [spec.id, spec]));
  const supervisorModule = defineSupervisor(SUPERVISOR, (_ctx, id: string) => {
    const { strategy, intensity, period, autoShutdown, children } = specs.get(id) as SupervisorSpec;
    const flags = {
      strategy: strategy === "dynamic" ? "one_for_one" : strategy,
      intensity,
      period,
      autoShutdown,
    };
    return ["ok", [flags, children.map(childSpecOf)]];
  });
  const master: Module = {
    name: "application_master",
    functions: {
      start: (ctx: Context) => runApplication(ctx, tree),
      start_child: (ctx: Context, id: string) => startProcess(ctx, specs.get(id) as ProcessSpec),
    },
  };
  return [...PLATFORM_MODULES, master, supervisorModule, workerModule(specs, crashesAtRandom)];
}

function childSpecOf({ id, type, restart, shutdown, significant }: ProcessSpec): ChildSpec {
  const start: Mfa = ["application_master", "start_child", [id]];
  const modules = [type === "worker" ? WORKER : SUPERVISOR];
  return { id, start, type, restart, shutdown, modules, ...(significant && { significant }) };
}

function* runApplication(ctx: Context, tree: Tree): Blocking<undefined> {
  ctx.trapExit(true);
  ctx.setLabel("application master");
  const result = yield* startProcess(ctx, tree);
  if (!isTagged(result, "ok")) {
    emit(ctx, "tree.start_failed", {});
    return undefined;
  }
  for (const { spec, parent } of processesOf(tree)) {
    if (parent?.strategy !== "dynamic" || ctx.whereis(parent.id) === undefined) continue;
    yield* dynamicSupervisor.startChild(ctx, parent.id, childSpecOf(spec));
  }
  yield* receive((message) => isTagged(message, "EXIT") && message[1] === result[1]);
  emit(ctx, "tree.application_down", {});
  return undefined;
}

function startProcess(ctx: Context, spec: ProcessSpec): Blocking<StartResult> {
  const name = spec.id;
  // Names are ours, not the application's: a predecessor that is still shutting down must not make the start fail.
  if (ctx.whereis(name) !== undefined) ctx.unregister(name);
  if (spec.type === "worker") return startLink(ctx, WORKER, name, { name });
  if (spec.strategy !== "dynamic") return supervisor.startLink(ctx, SUPERVISOR, name, { name });
  return dynamicSupervisor.startLink(ctx, { name, maxRestarts: spec.intensity, maxSeconds: spec.period });
}

function workerModule(specs: Specs, crashesAtRandom: boolean): Module {
  return defineServer<string>(WORKER, {
    *init(ctx, id: string) {
      const { startMs, dependsOn, crashesPerMinute } = specs.get(id) as WorkerSpec;
      if (startMs > 0) yield* receiveWithin(startMs * 1_000, () => false);
      const missing = dependsOn.find((name) => ctx.whereis(name) === undefined);
      if (missing !== undefined) return stopInit(["noproc", missing]);
      for (const name of dependsOn) ctx.monitor(name);
      if (crashesAtRandom && crashesPerMinute > 0)
        ctx.sendAfter(timeToCrashUs(ctx, crashesPerMinute), ctx.self, "crash");
      return started(id);
    },
    handleInfo(_ctx, message, id) {
      if (message === "crash") throw new Raise("error", "simulated_crash");
      return isTagged(message, "DOWN") ? stop("dependency_down", id) : noreply(id);
    },
  });
}

/** Exponential, so crashes are a Poisson process. Capped at a day to stay a valid timer. */
function timeToCrashUs(ctx: Context, crashesPerMinute: number): number {
  const uniform = ctx.drawBetween("crash", 1, DRAW_STEPS) / DRAW_STEPS;
  return Math.min(86_400_000_000, 1 + Math.round((-ln(uniform) * 60_000_000) / crashesPerMinute));
}
