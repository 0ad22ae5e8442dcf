/** Runs one scenario on a fresh node and returns its trace. */

import {
  type Blocking,
  become,
  type Context,
  createCode,
  EVENT_KIND,
  type FunctionResult,
  type Module,
  Node,
  type NodeOptions,
  receive,
  SIGNAL,
  type Term,
} from "#beam/kernel/index.ts";
import { OTP_MODULES } from "#beam/otp/index.ts";
import { agentFixture } from "./agent-operations.ts";
import { checkScenario } from "./check-scenario.ts";
import { ACTOR, command, isCommand } from "./command.ts";
import {
  type JsonRecord,
  type Op,
  ops,
  type Scenario,
  type ScenarioTrace,
  type StepTrace,
  text,
} from "./json.ts";
import { MS_US } from "./operation.ts";
import { runOperations } from "./operations.ts";
import { raiseJson } from "./raise-json.ts";
import { serverModule } from "./server-fixture.ts";
import { supervisorModules } from "./supervisor-fixture.ts";
import { NODE_INDEX } from "./terms.ts";
import { World } from "./world.ts";

/** More events than any scenario causes, so a run that exceeds it is in an infinite loop. */
const EVENTS_MAX = 200_000;

/** Extra time that a step waits when handlers have a cost. It is far below the scenarios' resolution of 1 ms. */
const SLACK_US = 20;

/** Defaults to one scheduler and handlers that take no time. */
export type Machine = Pick<NodeOptions, "schedulers" | "handlerCostUs">;

export function runScenario(scenario: Scenario, machine: Machine = {}): ScenarioTrace {
  checkScenario(scenario);
  const world = new World();
  const code = createCode([
    ...OTP_MODULES,
    actorModule(world),
    serverModule(world),
    ...supervisorModules(world),
    taskFixture(world),
    agentFixture(world),
  ]);
  const node = new Node({ index: NODE_INDEX, seed: 1, code, traceCapacity: 1 << 10, ...machine });
  world.node = node;
  const actors = scenario.actors.map((actor) =>
    typeof actor === "string"
      ? { name: actor, trap: false }
      : { name: actor.name, trap: actor.trap === true },
  );
  node.boot([ACTOR, "root", [actors]], 0);
  settle(node, world, 0);
  world.takeStep();
  const steps: StepTrace[] = [];
  for (const step of scenario.steps) {
    let untilUs = node.nowUs;
    if (step.advance !== undefined) untilUs += step.advance * MS_US;
    else {
      const pid = world.pids.get(step.p ?? "");
      if (pid !== undefined && node.find(pid) !== undefined) {
        node.arrivals.push(SIGNAL.message, pid, undefined, command(step.ops ?? []), 0);
      }
    }
    settle(node, world, untilUs);
    steps.push(world.takeStep());
  }
  return { steps: world.withoutFailedStarts(steps) };
}

/** Runs all events due up to `untilUs`, and logs process exits. */
function settle(node: Node, world: World, untilUs: number): void {
  const slackUs = node.handlerCostUs > 0 ? SLACK_US : 0;
  for (let events = 0; node.nextTimeUs() <= Math.max(untilUs, node.nowUs + slackUs); events++) {
    if (events > EVENTS_MAX) throw new Error("the scenario does not come to rest");
    const before = node.trace.seq;
    node.step();
    for (let seq = before + 1; seq <= node.trace.seq; seq++) {
      const record = node.trace.read(seq);
      if (record?.kind !== EVENT_KIND.exited) continue;
      const pid = world.pidOfSerial(record.actor);
      if (pid !== undefined) world.logExit(pid, record.payload);
    }
  }
  node.idleUntil(untilUs);
}

/** Actors: plain processes that execute a scenario's operations. Commands do not count as messages to them. */
function actorModule(world: World): Module {
  function* start(ctx: Context, label: string, how: JsonRecord): Blocking<FunctionResult> {
    world.nameProcess(label, ctx.self);
    if (how["trap"] === true) ctx.trapExit(true);
    yield* runOperations(ctx, world, how["ops"] as readonly Op[]);
    return how["end"] === true ? undefined : become(ACTOR, "wait", []);
  }

  function* wait(ctx: Context): Blocking<FunctionResult> {
    const command = (yield* receive(isCommand)) as { readonly $command: readonly Op[] };
    yield* runOperations(ctx, world, command.$command);
    return become(ACTOR, "wait", []);
  }

  /** The node's root process: it spawns the scenario's actors and then idles. */
  function* root(ctx: Context, actors: readonly Term[]): Blocking<FunctionResult> {
    for (const actor of actors) {
      const { name, trap } = actor as { readonly name: string; readonly trap: boolean };
      world.nameProcess(name, ctx.spawn([ACTOR, "start", [name, { trap, ops: [] }]], { label: name }));
    }
    yield* receive(() => false);
    return undefined;
  }

  return { name: ACTOR, functions: { start: start as never, wait: wait as never, root: root as never } };
}

// The work of a scenario's task: it takes its label, carries out its operations, and answers or raises.

function taskFixture(world: World): Module {
  function* run(ctx: Context, task: JsonRecord): Blocking<Term> {
    world.nameProcess(text(task, "as") ?? "", ctx.self);
    if (task["trap"] === true) ctx.trapExit(true);
    yield* runOperations(ctx, world, ops(task));
    if (task["raise"] !== undefined) raiseJson(world, task["raise"]);
    return world.decode(task["v"] ?? "ok");
  }
  return { name: "fixture_task", functions: { run: run as never } };
}
