/** Writes the pictures of Kino (library/packages/kino.ex) to the console's transcript. */

import type { Term } from "../../engine/kernel/index.ts";
import type { ConsoleFigure } from "../../engine/world/console.ts";
import { hasRule } from "../editions.ts";
import { MACHINE } from "../runtime/machine.ts";
import { activeProgram } from "../runtime/modules.ts";
import { writeOutput } from "../runtime/output.ts";
import type { Tuple } from "../terms/kinds.ts";
import { listArgument, textArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

const textsOf = (list: Term): string[] => listArgument(list).map((item) => textArgument(item));

function figureOf([kind, ...parts]: Tuple): ConsoleFigure {
  if (kind === "table") {
    const [title, head, rows] = parts;
    return { kind, title: textArgument(title), head: textsOf(head), rows: listArgument(rows).map(textsOf) };
  }
  if (kind !== "tree") return { kind: "sequence" };
  const processes = (listArgument(parts[0]) as Tuple[]).map(([depth, label, type, pid]) => ({
    depth: Number(depth),
    label: textArgument(label),
    isSupervisor: type === "supervisor",
    pid: textArgument(pid),
  }));
  return { kind, processes };
}

/** Code that looks for Kino at compile time, or in a run of an older edition, must not find the stand-ins. */
export function isKinoAbsent(module: string): boolean {
  const rule = module === "Elixir.Kino.Input" ? "kinoInputs" : "extendedLibrary";
  return (
    module.startsWith("Elixir.Kino.") &&
    !hasRule(MACHINE.context, rule) &&
    !activeProgram().modules.has(module)
  );
}

export const KINO_MODULE: NativeModule = {
  name: "elixir_kino",
  functions: { "draw/2": (text, figure) => writeOutput("stdio", text, figureOf(figure as Tuple)) },
};
