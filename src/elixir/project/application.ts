/** A compiled project as the code and the first process of a scenario's nodes. */

/**
 * One module of an [application](docs/elixir-applications.md) may have `use MABEAM.Simulation`, with the options `nodes` and
 * `env`. The second gives each node environment variables before `runtime.exs` is read: `env: %{"TOKEN" => "test"}`.
 *
 * | it may define | meaning |
 * |---|---|
 * | `workload/0` | Runs in the process `:workload` on each node, once the application has started. After a crash or a failed call it starts again in 100 ms. An exception before any fault breaks `application_runs`. So does a second one on a node while `healthy_for?(2000)` holds. Repeated exits break it too, such as those of failed calls, unless they stop within 6 s of a fault. Neither rule applies after a console entry, or after a fault of a disk or a process other than a kill. |
 * | `request/0` | Makes one request, if `platform_feature/0` has `per_second`. Otherwise it is an ordinary function. |
 * | `children/0` | Child specifications, which each node starts under the supervisor `:root` (`:application_root` on the platform), after any application of `mix.exs`. |
 * | `invariant_NAME/0` | Holds if it returns `:ok`, `true` or `nil`. `{:error, message}`, `false` and an exception break it. |
 * | `invariant_NAME/1` | The same with a memory. It gets `nil` at first, and returns `{:ok, memory}` to change it. |
 *
 * @format Elixir simulation module #1
 */

import type { Mfa, Module } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { externalFun } from "../runtime/closures.ts";
import { atCompileTime, CALLS_MAX, type Settings } from "../runtime/execution.ts";
import { activate, type ElixirModule } from "../runtime/modules.ts";
import { createElixirCode, spawnable } from "../runtime/processes.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { isSmall, moduleText, type Tuple } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import type { CompiledProject } from "./compile-project.ts";
import { ENTRIES_FILE } from "./files.ts";
import { applicationRuns, checkerOf } from "./invariants.ts";
import { callProject } from "./mix.ts";
import { APPLICATION } from "./observe.ts";
import { findOwnFaults } from "./own-faults.ts";

/**
 * Nodes on which an application runs.
 *
 * @limit Elixir
 */
export const NODES_MAX = 100;
const NODES = 3;
const HOW_TO_CHOOSE =
  "to choose children and arguments, define children/0 in a module with use MABEAM.Simulation";

export interface Application {
  readonly code: (settings: Pick<Settings, "host" | "clusterNames">) => readonly Module[];
  /** The module with `use MABEAM.Simulation`. */
  readonly simulation: string | null;
  readonly boot: Mfa;
  /** How many nodes run it unless the user says otherwise. */
  readonly nodes: number;
  /** The OTP applications that each node starts. */
  readonly names: readonly string[];
  /** The calls that were guessed, such as `Cache.start_link([])`, because nothing says what to start. */
  readonly guesses: readonly string[];
  readonly checkers: readonly Checker[];
  /** Those of its `fault_NAME/0` and `cure_NAME/0`. */
  readonly actions: readonly ActionSpec[];
  /** What was left out, warned of or assumed, as sentences. */
  readonly notes: readonly string[];
}

/** The process that calls `request/0`, and sends `{:returned, id, ok?}` to the gateway of that name. */
export function serveRequest({ simulation }: Application, gateway: string, id: number): Mfa {
  return spawnable(externalFun(APPLICATION, "serve", 3), [simulation, gateway, id]);
}

/** Mix evaluates the top-level expressions of a project when it compiles, so they start nothing. */
const isScript = ({ hasExpressions, applications }: CompiledProject): boolean =>
  hasExpressions && applications.length === 0;

function planOf(project: CompiledProject, file: string): Tuple {
  const { program, applications, withCallback, foreignModules } = project;
  // mix.exs says what starts, so a module of lib/ that is unsupported stops only the code that calls it.
  const isCandidate = ({ name, file, unsupported }: ElixirModule): boolean =>
    name.startsWith("Elixir.") &&
    !foreignModules.has(name) &&
    (unsupported === undefined || withCallback.length === 0 || file?.endsWith(".exs") === true);
  // The entries of a console start their own servers, so none is guessed beside them.
  const isWanted = ({ file, behaviours, functions }: ElixirModule): boolean =>
    !project.ownFiles.has(ENTRIES_FILE) ||
    (file === ENTRIES_FILE && functions.has("workload/0")) ||
    behaviours?.includes("Elixir.Application") === true;
  const modules = [...program.modules.values()]
    .filter(isCandidate)
    .filter(isWanted)
    .map(({ name }) => name);
  const apps = applications.map((app) => [app, withCallback.includes(app)]);
  const args = [listOf(modules), listOf(apps), isScript(project)];
  const before = activate(program);
  try {
    return atCompileTime(() => callProject(file, "plan", args, APPLICATION)) as Tuple;
  } finally {
    activate(before);
  }
}

/** Undefined if there is nothing to run. Throws a `CompileError`, in `file` if it has no better place. */
export function applicationOf(project: CompiledProject, file: string): Application | undefined {
  const { program, main } = project;
  const [plan, simulation, given, guessed, variables] = planOf(project, file);
  const { hasConsole, applications, withCallback } = project;
  if (plan === null && hasConsole && applications.length > withCallback.length)
    return applicationOf({ ...project, withCallback: applications }, file);
  if (plan === null) return undefined;
  const refuse = (message: string): never => {
    const place = { file: project.files.get(simulation as string) ?? file, line: 1 };
    throw new CompileError("ArgumentError", [{ ...place, message }]);
  };
  const names = (itemsOf((plan as Tuple)[0]) ?? []) as string[];
  const nodes = given ?? (isScript(project) && names.length === 0 ? 1 : NODES);
  if (!isSmall(nodes) || nodes < 1 || nodes > NODES_MAX)
    return refuse(`:nodes must be a whole number from 1 to ${NODES_MAX}`);
  const functions = [...(program.modules.get(simulation as string)?.functions.values() ?? [])];
  const invariants = functions.filter(({ name }) => name.startsWith("invariant_"));
  for (const { name, arity, kind } of invariants)
    if (kind !== "def" || arity > 1 || invariants.filter((other) => other.name === name).length > 1)
      refuse(
        `${name}/${arity}: an invariant is one public function with no argument, or with one for its memory`,
      );
  const roots = (itemsOf(guessed) ?? []) as string[];
  const started = roots.map(moduleText).join(", ");
  const startOf = (name: string): string =>
    `${moduleText(name)}.start_link(${program.modules.get(name)?.functions.has("start_link/1") ? "[]" : ""})`;
  const faults = findOwnFaults(project, simulation as string);
  return {
    code: (settings) => [...createElixirCode({ program, callsMax: CALLS_MAX, ...settings }).values()],
    simulation: simulation as string | null,
    boot: spawnable(externalFun(APPLICATION, "boot", 3), [main, plan, variables]),
    nodes,
    names,
    guesses: simulation === null ? roots.map(startOf) : [],
    checkers: [applicationRuns, ...invariants.map((one) => checkerOf(one, program))],
    actions: faults.actions,
    notes: [
      ...project.notes,
      ...faults.notes,
      ...project.warnings.map((one) => `${one.file}:${one.line}: ${one.message}`),
      ...(started === ""
        ? []
        : [`there is no application, so each node starts ${started}; ${HOW_TO_CHOOSE}`]),
    ],
  };
}
