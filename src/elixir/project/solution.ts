/** A project that solves a lab, and the conversions between its terms and the lab's plain data. */

import type { Mfa, Module, Term } from "#beam/kernel/index.ts";
import { atCompileTime } from "../runtime/execution.ts";
import { activate } from "../runtime/modules.ts";
import { createElixirCode } from "../runtime/processes.ts";
import { textOf } from "../terms/binaries.ts";
import { atomNamed, type Binary, isTuple, type Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { fromPlain, toPlain } from "../terms/plain-data.ts";
import type { CompiledProject } from "./compile-project.ts";
import { callProject } from "./mix.ts";
import { describeCrash, printValue } from "./print-values.ts";

/** The library's part of this, in library/projects/lab.ex. */
const LAB = "elixir_lab";
/**
 * Calls that a process of an Elixir solution may make between two waits.
 *
 * @limit Labs
 */
const CALLS_MAX = 5_000_000;
const TEXT_LENGTH_MAX = 200;

export interface ElixirSolution {
  /** The id of the lab that it names. */
  readonly lab: string;
  readonly modules: readonly Module[];
  readonly start: (config: Term) => Mfa;
  /** The outermost array becomes a tuple, the others lists, and strings atoms. */
  readonly fromLab: (term: Term) => Term;
  readonly toLab: (term: Term) => Term;
  readonly format: (term: Term) => string;
}

/** Undefined if no module has `use MABEAM.Lab`. Throws a `CompileError`, in `file`. */
export function solutionOf({ program, main }: CompiledProject, file: string): ElixirSolution | undefined {
  const withProgram = <T>(act: () => T): T => {
    const before = activate(program);
    try {
      return act();
    } finally {
      activate(before);
    }
  };
  const names = [...program.modules.keys()].filter((name) => name.startsWith("Elixir."));
  const found = withProgram(() => atCompileTime(() => callProject(file, "find", [listOf(names)], LAB)));
  if (found === null) return undefined;
  const [module, id] = found as Tuple;
  const print = (term: Term): string => printValue(term, TEXT_LENGTH_MAX, program) ?? "an unprintable term";
  const nested = (term: Term): Term => fromPlain(term, atomNamed);
  return {
    lab: textOf(id as Binary),
    modules: [...createElixirCode({ program, callsMax: CALLS_MAX }).values()],
    start: (config) => [LAB, "start", [main, module, config]],
    fromLab: (term) => (isTuple(term) ? term.map(nested) : nested(term)),
    toLab: (term) => toPlain(term, print),
    format: (term) => withProgram(() => describeCrash(term)) ?? print(term),
  };
}
