/**
 * A stress world for finding differences between sharded and unsharded runs. Every node messages the others, compares pids
 * and references by identity, monitors and links across nodes, and occasionally exits, which takes its node down.
 */

import fc from "fast-check";
import {
  type Context,
  enterLoop,
  exit,
  isTagged,
  type Module,
  Pid,
  Ref,
  type Term,
} from "../../../engine/kernel/index.ts";
import { actionsOf } from "../../../engine/world/faults/core-actions.ts";
import type { Action, InputRecord } from "../../../engine/world/input.ts";
import type { Parameters, Scenario } from "../../../engine/world/scenario.ts";
import { VARIABLE_ACTIONS } from "../../../platform/mabeam/variables/index.ts";
import { actionOf, type Targets } from "../sim/any-action.ts";

const STORM_NODES = 6;

type StormState = {
  readonly echoes: readonly Ref[];
  readonly known: readonly Pid[];
  readonly watched: readonly Ref[];
  readonly heard: { readonly [what: string]: number };
};

const KEEP = 6;

/** Adds to a list of bounded length. */
function keep<T>(list: readonly T[], item: T): readonly T[] {
  return [...list.slice(-KEEP + 1), item];
}

function count(state: StormState, what: string): StormState {
  return { ...state, heard: { ...state.heard, [what]: (state.heard[what] ?? 0) + 1 } };
}

/** Folds a number into an order-sensitive checksum, because a burst brings too many to store. */
function add(state: StormState, what: string, number: number): StormState {
  return {
    ...state,
    heard: { ...state.heard, [what]: (31 * (state.heard[what] ?? 0) + number) % 1_000_003 },
  };
}

/** Performs one randomly chosen step, each of which sends something to another node. */
function injection(ctx: Context, state: StormState, haltPerMille: number): StormState {
  const node = (ctx.node + ctx.drawBetween("to", 1, STORM_NODES - 1)) % STORM_NODES;
  const to = { name: "storm", node };
  const pid = state.known[ctx.drawBetween("pid", 0, KEEP - 1)];
  if (ctx.drawBetween("halt", 1, 1_000) <= haltPerMille) exit("struck");
  switch (ctx.drawBetween("what", 0, 6)) {
    case 0:
      if (pid !== undefined) ctx.link(pid);
      return state;
    case 1:
      return { ...state, watched: keep(state.watched, ctx.monitor(to)) };
    case 2: {
      const [oldest, ...rest] = state.watched;
      if (oldest !== undefined) ctx.demonitor(oldest);
      return { ...state, watched: rest };
    }
    case 3:
      return { ...state, watched: keep(state.watched, ctx.request(to, "$ask", { when: ctx.now() / 7 })) };
    case 4:
      if (pid !== undefined) ctx.send(pid, ["hello", ctx.self, new Float64Array([ctx.now(), -0, 0.1])]);
      return state;
    default: {
      const ref = ctx.makeRef();
      ctx.send(to, ["echo", ctx.self, ref]);
      return { ...state, echoes: keep(state.echoes, ref) };
    }
  }
}

function storm(haltPerMille: number): Module {
  return {
    name: "storm",
    functions: {
      start(ctx: Context) {
        ctx.trapExit(true);
        ctx.register("storm", ctx.self);
        ctx.monitorNodes(true);
        ctx.spawn(["taker", "start", []], { link: true });
        ctx.send(ctx.self, "strike");
        return enterLoop("storm", { echoes: [], known: [], watched: [], heard: {} });
      },
    },
    loop: {
      name: "storm",
      handle(ctx: Context, state: StormState, message: Term): StormState {
        if (message === "strike") {
          ctx.sendAfter(ctx.drawBetween("again", 150, 900), ctx.self, "strike");
          return injection(ctx, state, haltPerMille);
        }
        if (!Array.isArray(message)) return state;
        const [tag, first, second] = message as readonly Term[];
        if (isTagged(message, "echo")) {
          ctx.send(first as Pid, ["echoed", second]);
          // Deduplicates by identity, so a pid that was not interned would change the state.
          const known = state.known.filter((pid) => pid !== first);
          return count({ ...state, known: keep(known, first as Pid) }, "echo");
        }
        if (isTagged(message, "echoed"))
          return count(state, state.echoes.includes(first as Ref) ? "echoed" : "echoed late");
        if (isTagged(message, "$ask")) {
          const [, ref] = first as readonly [Pid, Ref];
          ctx.send(ref, [ref, second]);
          return count(state, "asked");
        }
        if (isTagged(message, "DOWN"))
          return count(state, state.watched.includes(first as Ref) ? "down" : "down late");
        if (tag instanceof Ref)
          return count(state, state.watched.includes(tag) ? "answered" : "answered late");
        if (typeof first === "number") return add(state, String(tag), first);
        return count(state, `${String(tag)} ${first instanceof Pid ? state.known.includes(first) : first}`);
      },
    },
  };
}

/** Takes the proposals that come from outside and tells another node of each. */
const TAKER: Module = {
  name: "taker",
  functions: {
    start(ctx: Context) {
      ctx.register("variables", ctx.self);
      return enterLoop("taker", 0);
    },
  },
  loop: {
    name: "taker",
    handle(ctx: Context, taken: number, message: Term): number {
      const node = (ctx.node + ctx.drawBetween("to", 1, STORM_NODES - 1)) % STORM_NODES;
      ctx.send({ name: "storm", node }, ["taken", taken, isTagged(message, "propose")]);
      return taken + 1;
    },
  },
};

/** `haltPerMille`: how many of a thousand faults end the first process of a node. */
export const STORM: Scenario = {
  id: "storm",
  title: "Storm",
  summary: "Every node writes to the others all the time.",
  nodes: STORM_NODES,
  link: { latencyUs: { kind: "shifted_exponential", shift: 1_000, mean: 300 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 1,
  handlerCostUs: 5,
  defaultSpeed: 1,
  parameters: [],
  resources: [],
  variables: [{ name: "rate", example: 1, takesAnyName: true, takesOnlyProposals: true }],
  actions: VARIABLE_ACTIONS,
  checkers: [],
  code: (parameters: Parameters) => [storm(Number(parameters["haltPerMille"])), TAKER],
  boot: () => ["storm", "start", []],
};

const nodeName = fc.integer({ min: 1, max: STORM_NODES }).map((number) => `n${number}`);
const linkName = fc.uniqueArray(nodeName, { minLength: 2, maxLength: 2 }).map(([a, b]) => `${a}-${b}`);

const TARGETS: Targets = {
  node: nodeName,
  link: linkName,
  process: fc.tuple(nodeName, fc.integer({ min: 1, max: 3 })).map(([name, serial]) => `<${name}.${serial}>`),
  module: fc.constantFrom("storm", "n2/storm", "<n3.1>"),
  world: fc.constant("network"),
  variable: fc.constant("rate"),
  agent: fc.constant("agent_01"),
};

/** The console is tested with entries that compile. */
const SPECS = actionsOf(STORM).specs.filter(({ kind }) => !kind.endsWith("console"));

const action: fc.Arbitrary<Action> = fc.oneof(
  { weight: 8, arbitrary: fc.oneof(...SPECS.map((spec) => actionOf(spec, TARGETS))) },
  { weight: 6, arbitrary: nodeName.map((target): Action => ({ kind: "restart_node", target })) },
  {
    weight: 3,
    arbitrary: fc
      .tuple(nodeName, fc.constantFrom("crash_node", "pause_node", "resume_node"))
      .map(([target, kind]): Action => ({ kind, target })),
  },
  {
    weight: 3,
    arbitrary: fc
      .tuple(nodeName, fc.integer({ min: 1, max: 3 }), fc.constantFrom("kill", "crash"))
      .map(
        ([name, serial, reason]): Action => ({ kind: "kill_process", target: `<${name}.${serial}>`, reason }),
      ),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(linkName, fc.constantFrom("cut_link", "heal_link"))
      .map(([target, kind]): Action => ({ kind, target })),
  },
  { weight: 1, arbitrary: linkName.map((target): Action => ({ kind: "loss", target, percent: 30 })) },
  {
    weight: 1,
    arbitrary: fc
      .uniqueArray(nodeName, { minLength: 1, maxLength: STORM_NODES - 1 })
      .map((group): Action => ({ kind: "partition", target: "network", group })),
  },
  { weight: 1, arbitrary: fc.constant<Action>({ kind: "heal_all", target: "network" }) },
);

/** Faults in order of time, several of them at one instant. */
export function stormInputs(untilUs: number): fc.Arbitrary<readonly InputRecord[]> {
  const input = fc.record({
    atUs: fc.integer({ min: 1, max: 40 }).map((step) => step * (untilUs / 40)),
    action,
  });
  return fc.array(input, { maxLength: 30 }).map((inputs) => inputs.toSorted((a, b) => a.atUs - b.atUs));
}
