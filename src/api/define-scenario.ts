/** Public API: a scenario from a supervision tree, with defaults for everything else. */

import { type Context, createCode, formatTerm, isTagged, receive, type Term } from "#beam/kernel/index.ts";
import { defineSupervisor, OTP_MODULES, type SupFlags, supervisor } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import type { LinkModel } from "#beam/world/link-state.ts";
import type { Scenario as EngineScenario, Parameters } from "#beam/world/scenario.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import type { Checker } from "./define-checker.ts";
import type { Module } from "./processes.ts";
import type { ChildSpec } from "./supervisors.ts";

const ROOT_SUPERVISOR = "scenario_root";
const NODES_MAX = 1_000;
const HANDLER_COST_US = 10;
/** A later failure to start may be the effect of an injected fault. */
const BOOT_US = 1_000;
const OPTIONS = [
  ...["id", "title", "summary", "nodes", "modules", "children", "supervisor", "parameters"],
  ...["checkers", "network", "laterProcesses"],
];

/** A node's first process. A tree that cannot start at all is a mistake in the definition, and must not pass as a healthy run. */
const BOOT: Module = {
  name: "scenario_boot",
  functions: {
    *start(ctx: Context, parameters: Term) {
      ctx.trapExit(true);
      ctx.setLabel("init");
      const result = yield* supervisor.startLink(ctx, ROOT_SUPERVISOR, parameters, { name: "root" });
      if (isTagged(result, "ok"))
        yield* receive((message) => isTagged(message, "EXIT") && message[1] === result[1]);
      else if (ctx.nodeIncarnation === 1 && ctx.now() < BOOT_US)
        throw new Error(`${ctx.nodeName} could not start its children: ${formatTerm(result, 400)}`);
      return undefined;
    },
  },
};

/**
 * A simulated cluster with its code and invariants, made by `defineScenario`. It holds no state, so it can be run any
 * number of times. Its members other than `id`, `title`, `summary` and `nodes` are internal.
 *
 * @example
 * const empty: Scenario = defineScenario({ id: "empty", nodes: 3, children: [] });
 * empty.nodes; // => 3
 */
export type Scenario = EngineScenario;

type Widened<P> = {
  readonly [Name in keyof P]: P[Name] extends number ? number : P[Name] extends string ? string : boolean;
};

interface ScenarioDefinition<P extends Parameters> {
  /** Its name in reports. */
  readonly id: string;
  readonly title?: string;
  readonly summary?: string;
  /** The number of nodes, named n1, n2 and so on. Default 1. */
  readonly nodes?: number;
  /** Every module of yours that a process starts. OTP's own are always present. */
  readonly modules?: readonly Module[];
  /** What the root supervisor of each node starts, in order. `node` counts from 0. */
  readonly children: readonly ChildSpec[] | ((node: number, parameters: Widened<P>) => readonly ChildSpec[]);
  /** The root supervisor's flags. Default: `one_for_one`, at most 10 restarts in 5 seconds. */
  readonly supervisor?: SupFlags;
  /** The parameters that a run may set, with their defaults. */
  readonly parameters?: P;
  /** Your invariants. Those of OTP's supervision are checked too. */
  readonly checkers?: readonly Checker[];
  /** One-way latency, uniform between two bounds (default 1000 to 3000 µs), and loss in parts per million (default 0). */
  readonly network?: { readonly latencyUs?: readonly [min: number, max: number]; readonly lossPpm?: number };
  /** Names that are registered only after boot. A fault plan that targets any other absent name is refused. */
  readonly laterProcesses?: readonly string[];
}

/**
 * Defines a scenario: on every node, a root supervisor starts `children`.
 *
 * @example
 * const scenario = defineScenario({
 *   id: "counters",
 *   nodes: 3,
 *   modules: [counter],
 *   parameters: { start: 0 },
 *   children: (node, { start }) => [serverChild(counter, start + node)],
 * });
 * (await runScenario(scenario, { parameters: { start: 10 } })).scenario; // => "counters"
 */
export function defineScenario<P extends Parameters = Record<never, never>>(
  definition: ScenarioDefinition<P>,
): Scenario {
  refuseUnknown("defineScenario", definition, OPTIONS);
  const {
    id,
    title = id,
    summary = "",
    modules = [],
    children,
    checkers = [],
    laterProcesses = [],
  } = definition;
  if (typeof id !== "string" || !(Array.isArray(children) || typeof children === "function"))
    throw new Error("defineScenario needs an id and children");
  const flags: SupFlags = { strategy: "one_for_one", intensity: 10, period: 5, ...definition.supervisor };
  const root = defineSupervisor(ROOT_SUPERVISOR, (ctx, parameters: Widened<P>) => [
    "ok",
    [flags, typeof children === "function" ? children(ctx.node, parameters) : children],
  ]);
  const code = [...createCode([...OTP_MODULES, BOOT, root, ...modules]).values()];
  const defaults: Parameters = definition.parameters ?? {};
  return {
    id,
    title,
    summary,
    defaultSpeed: 1,
    nodes: wholeNumber("nodes", definition.nodes ?? 1, 1, NODES_MAX),
    link: linkOf(definition.network),
    schedulers: 4,
    handlerCostUs: HANDLER_COST_US,
    parameters: Object.entries(defaults).map(([name, initial]) => ({ name, title: name, initial })),
    resources: [],
    checkers: [...checkers, ...SUPERVISION_CHECKERS],
    laterProcesses,
    code: () => code,
    boot: (_node, parameters) => [BOOT.name, "start", [parameters]],
  };
}

function linkOf(network: ScenarioDefinition<Parameters>["network"] = {}): LinkModel {
  refuseUnknown("network", network, ["latencyUs", "lossPpm"]);
  const { latencyUs = [1_000, 3_000], lossPpm = 0 } = network;
  const low = wholeNumber("latencyUs[0]", latencyUs[0], 1, 2 ** 31);
  const high = wholeNumber("latencyUs[1]", latencyUs[1], low, 2 ** 31);
  return {
    latencyUs: low === high ? { kind: "constant", value: low } : { kind: "uniform", low, high },
    minUs: low,
    lossPpm: wholeNumber("lossPpm", lossPpm, 0, 1_000_000),
  };
}
