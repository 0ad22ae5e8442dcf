/** Prints values for the dashboard and the command line as `inspect` does, with the user's `Inspect` implementations. */

/**
 * The dashboard prints an application's values with your `Inspect` implementations, cut to
 * {@value ../../worker/views/inspect-process.ts#ELIXIR_STATE_TEXT} characters.
 *
 * @difference Values and printing
 */

import { formatTerm, type Node, Raise, type Term } from "#beam/kernel/index.ts";
import { CONSOLE_TABLE } from "#beam/world/console.ts";
import { CONSOLE_PROGRAMS, ROW } from "../runtime/console-state.ts";
import { ELIXIR, type Settings } from "../runtime/execution.ts";
import { activeProgram, type Program } from "../runtime/modules.ts";
import { withNodeNames } from "../runtime/node-names.ts";
import { textOf } from "../terms/binaries.ts";
import { type Binary, isBinary, isList, isTuple } from "../terms/kinds.ts";
import { observe } from "./observe.ts";

/** An `Inspect` implementation may loop for ever. */
const CALLS_MAX = 1_000_000;
/** An item takes at least this many characters, so more of them could not be shown. */
const ITEM_LENGTH_MIN = 3;

/** Views print the same state in every frame. */
const printed = new WeakMap<object, readonly [program: Program, limit: number, text: string]>();

function textFrom(program: Program, name: string, args: readonly Term[]): string | undefined {
  try {
    const text = observe("elixir_printing", name, args, { program, callsMax: CALLS_MAX });
    return isBinary(text) ? textOf(text as Binary) : undefined;
  } catch (thrown) {
    if (thrown instanceof Raise) return undefined;
    throw thrown;
  }
}

/** On one line, and not much longer than `limit` characters. Undefined for what is no Elixir value. */
export function printValue(
  term: Term,
  limit: number,
  program: Program = activeProgram(),
): string | undefined {
  const isObject = typeof term === "object" && term !== null;
  const known = isObject ? printed.get(term) : undefined;
  if (known?.[0] === program && known[1] === limit) return known[2];
  const limits = [Math.ceil(limit / ITEM_LENGTH_MIN), limit];
  const text =
    textFrom(program, "value", [term, true, ...limits]) ??
    textFrom(program, "value", [term, false, ...limits]);
  if (isObject && text !== undefined) printed.set(term, [program, limit, text]);
  return text;
}

/** With the modules that the node's console has defined. */
export function programOn(node: Node): Program | undefined {
  const id = node.tables.get(CONSOLE_TABLE)?.get(ROW.program);
  return (
    CONSOLE_PROGRAMS.get(id as string) ?? (node.code.get(ELIXIR)?.callbacks as Settings | undefined)?.program
  );
}

const isStartErrorTag = (tag: Term): boolean =>
  tag === "start_spec" || tag === "bad_start_spec" || tag === "supervisor_data";

/** The exception and its line, for a reason `{error, stacktrace}`, or the wording of a supervisor's start error. */
export function describeCrash(reason: Term, program: Program = activeProgram()): string | undefined {
  // An application adds the call of its `start/2` to the error.
  const [inner, call] = isTuple(reason) ? reason : [];
  if (isTuple(inner) && isStartErrorTag(inner[0]) && isTuple(call) && call[1] === "start")
    return describeCrash(inner, program);
  const isCrash = isTuple(reason) && reason.length === 2 && (isList(reason[1]) || isStartErrorTag(reason[0]));
  return isCrash ? textFrom(program, "crash", [reason]) : undefined;
}

/** Views ask for the same reason in every frame. */
const exitTexts = new WeakMap<object, string>();

/** Any exit reason, on one line. */
export function describeExit(reason: Term, node: Node): string {
  const key = Object(reason);
  const program = programOn(node) ?? activeProgram();
  const text =
    exitTexts.get(key) ??
    withNodeNames(node.clusterNames, () => textFrom(program, "exit_reason", [reason])) ??
    formatTerm(reason);
  exitTexts.set(key, text);
  return text;
}
