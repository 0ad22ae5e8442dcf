/** A compiled project as the code and the first process of a scenario's nodes. */

import type { Mfa, Module, Node } from "../../engine/kernel/index.ts";
import { externalFun } from "../runtime/closures.ts";
import { NODE_STORE } from "../runtime/dictionary.ts";
import { atCompileTime, CALLS_MAX } from "../runtime/execution.ts";
import { activate, type Definition } from "../runtime/modules.ts";
import { createElixirCode, spawnable } from "../runtime/processes.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { textOf } from "../terms/binaries.ts";
import { type Binary, isSmall, moduleText, type Tuple } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import type { CompiledProject } from "./compile-project.ts";
import { callProject } from "./mix.ts";

/** The library's part of this, in library/projects/simulation.ex. */
export const APPLICATION = "elixir_application";

export const NODES_MAX = 100;
const NODES = 3;

export interface Application {
  readonly code: readonly Module[];
  readonly boot: Mfa;
  /** How many nodes run it unless the user says otherwise. */
  readonly nodes: number;
  /** The OTP applications that each node starts. */
  readonly names: readonly string[];
  /** The functions `invariant_NAME` of the module with `use MABEAM.Simulation`. */
  readonly invariants: readonly Definition[];
  /** What was assumed, as sentences. */
  readonly notes: readonly string[];
}

function planOf(project: CompiledProject, file: string): Tuple {
  const { program, applications, withCallback, hasExpressions } = project;
  const modules = [...program.modules.keys()].filter((name) => name.startsWith("Elixir."));
  const apps = applications.map((app) => [app, withCallback.includes(app)]);
  const args = [listOf(modules), listOf(apps), hasExpressions];
  const before = activate(program);
  try {
    return atCompileTime(() => callProject(file, "plan", args, APPLICATION)) as Tuple;
  } finally {
    activate(before);
  }
}

/** Throws a `CompileError` in `file` if there is nothing to run. */
export function applicationOf(project: CompiledProject, file: string): Application {
  const { program, main, hasExpressions } = project;
  const [plan, simulation, given, guessed] = planOf(project, file);
  const refuse = (message: string): never => {
    const place = { file: project.files.get(simulation as string) ?? file, line: 1 };
    throw new CompileError("ArgumentError", [{ ...place, message }]);
  };
  const names = (itemsOf((plan as Tuple)[0]) ?? []) as string[];
  const nodes = given ?? (hasExpressions && names.length === 0 ? 1 : NODES);
  if (!isSmall(nodes) || nodes < 1 || nodes > NODES_MAX)
    return refuse(`:nodes must be a whole number from 1 to ${NODES_MAX}`);
  const functions = [...(program.modules.get(simulation as string)?.functions.values() ?? [])];
  const invariants = functions.filter(({ name }) => name.startsWith("invariant_"));
  for (const { name, arity, kind } of invariants)
    if (kind !== "def" || arity > 1 || invariants.filter((other) => other.name === name).length > 1)
      refuse(
        `${name}/${arity}: an invariant is one public function with no argument, or with one for its memory`,
      );
  const started = ((itemsOf(guessed) ?? []) as string[]).map(moduleText).join(", ");
  return {
    code: [...createElixirCode({ program, callsMax: CALLS_MAX }).values()],
    boot: spawnable(externalFun(APPLICATION, "boot", 2), [main, plan]),
    nodes,
    names,
    invariants,
    notes:
      started === ""
        ? []
        : [
            `there is no application, so each node starts ${started}, with [] for an argument; to choose, define children/0 in a module with use MABEAM.Simulation`,
          ],
  };
}

/** Why the node's application did not start or has ended, or why its workload has crashed. */
export function failureOn(node: Node): string | undefined {
  const row = node.up ? (node.tables.get(NODE_STORE)?.get("failure") as Tuple | undefined) : undefined;
  return row && textOf(row[1] as Binary);
}
