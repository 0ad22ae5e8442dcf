/** Writes the pictures of Kino (library/packages/kino.ex) to the console's transcript. */

import type { Term } from "#beam/kernel/index.ts";
import type { ConsoleFigure } from "#beam/world/console.ts";
import { MACHINE } from "../runtime/machine.ts";
import { activeProgram } from "../runtime/modules.ts";
import { writeOutput } from "../runtime/output.ts";
import type { Tuple } from "../terms/kinds.ts";
import { listArgument, textArgument } from "./arguments.ts";
import { delegateModule, type NativeModule } from "./native-module.ts";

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

/** Code that looks for Kino at compile time must not find the stand-ins. */
export function isKinoAbsent(module: string): boolean {
  return (
    module.startsWith("Elixir.Kino.") && MACHINE.context === undefined && !activeProgram().modules.has(module)
  );
}

const KINO_MODULE: NativeModule = {
  name: "elixir_kino",
  functions: { "draw/2": (text, figure) => writeOutput("stdio", text, figureOf(figure as Tuple)) },
};

/** The `Kino.Input` functions that take a label and optional options. */
const KINO_INPUTS =
  "text textarea password number url checkbox range utc_datetime utc_time date color image audio file";

export const KINO_MODULES: readonly NativeModule[] = [
  KINO_MODULE,
  delegateModule("Elixir.Kino.DataTable", "elixir_kino", { "new/1": "data_table", "new/2": "data_table" }),
  delegateModule("Elixir.Kino.Process", "elixir_kino", {
    "sup_tree/1": "sup_tree",
    "sup_tree/2": "sup_tree",
    "render_sup_tree/1": "render_sup_tree",
    "render_sup_tree/2": "render_sup_tree",
    "render_seq_trace/1": "render_seq_trace",
    "render_seq_trace/2": "render_seq_trace",
    "render_seq_trace/3": "render_seq_trace",
  }),
  delegateModule("Elixir.Kino.Input", "elixir_kino_input", {
    ...Object.fromEntries(
      KINO_INPUTS.split(" ").flatMap((name) => [1, 2].map((arity) => [`${name}/${arity}`, name])),
    ),
    "select/2": "select",
    "select/3": "select",
    "read/1": "read",
  }),
];
