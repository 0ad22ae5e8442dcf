/**
 * The contract of the Elixir console. The engine has no Elixir, so a host installs the runtime in its thread before a world
 * applies a console input. A run without such an input does not depend on whether that was done.
 */

import { mistake } from "../base/index.ts";
import {
  type Code,
  createCode,
  type Module,
  type Node,
  type ObservationLog,
  withFallback,
} from "../kernel/index.ts";
import type { InputRecord } from "./faults/action.ts";

export { CONSOLE_TABLE } from "../kernel/index.ts";

/**
 * Characters of one entry.
 *
 * @limit Console
 */
export const ENTRY_LENGTH_MAX = 20_000;

/** The registered name of the process that takes a node's entries. */
export const CONSOLE_SERVER = "Elixir.IEx.Server";
/** The row of `CONSOLE_TABLE` which counts the node's entries. */
export const ENTRY_COUNT_ROW = "entries";
/** The label of the process that runs the entries. */
export const EVALUATOR_LABEL = "iex";

/** The domain event of everything in a transcript but output. Its data is a `ConsoleFact`. */
export const CONSOLE_EVENT = "console";

declare module "../kernel/events.ts" {
  interface DeclaredEvents {
    [CONSOLE_EVENT]: ConsoleFact;
  }
}

export type FigureProcess = {
  /** The top supervisor has 0. Each process follows its supervisor or a sibling's branch. */
  readonly depth: number;
  readonly label: string;
  readonly isSupervisor: boolean;
  /** As Elixir prints it, or why there is none. */
  readonly pid: string;
};

/** A picture that a notebook draws in place of an output's text. A sequence is that of the entry that wrote it. */
export type ConsoleFigure =
  | { readonly kind: "sequence" }
  | { readonly kind: "tree"; readonly processes: readonly FigureProcess[] }
  | {
      readonly kind: "table";
      readonly title: string;
      readonly head: readonly string[];
      readonly rows: readonly (readonly string[])[];
    };

export type ConsoleFact = {
  /** A `result` or an `error` ends the entry with its number. A result has no text if it is not to be shown. */
  readonly kind: "entry" | "result" | "error" | "notice" | "stdio" | "stderr";
  /** Of the entry, from 1 on each boot of the node; 0 for what belongs to none. */
  readonly number: number;
  readonly text: string;
  /** The serial of the process that wrote it. */
  readonly writer: number;
  /** Orders the facts of one node within an instant. */
  readonly order: number;
  readonly figure?: ConsoleFigure;
};

/** Both are filed by time. Output has its own log, so that a talkative process does not evict the entries. */
export const ENTRY_LOG: ObservationLog = { name: "console entries", keysKept: 600 };
export const OUTPUT_LOG: ObservationLog = { name: "console output", keysKept: 300 };
/** The texts of notices that are no part of the run, such as advice. Filed by time. */
export const REMARK_LOG: ObservationLog = { name: "console remarks", keysKept: 100 };
/** The ids of the console's proposals that the agents have rejected. Filed by time. */
export const REJECTION_LOG: ObservationLog = { name: "console rejections", keysKept: 20 };
/** `[variable, pid]` for each proposal that Elixir code has asked for. Filed by time. */
export const PROPOSER_LOG: ObservationLog = { name: "console proposers", keysKept: 256 };

/** What a notebook's cell takes from earlier cells, and gives to later ones: variables, modules, and aliases and imports. */
export type CellDependencies = {
  readonly uses: readonly string[];
  readonly defines: readonly (readonly [name: string, version: string])[];
};
/** Its facts are `{number, dependencies}`, for each entry that is a cell and has compiled. Filed by time. */
export const CELL_LOG: ObservationLog = { name: "console cells", keysKept: 500 };

/** A warning of the compiler. */
export type SourceWarning = { readonly file: string; readonly line: number; readonly message: string };
export type EntryLints = { readonly number: number; readonly lints: readonly SourceWarning[] };
/** Has the `EntryLints` of entries, such as an unused variable. They are no part of the run either. Filed by time. */
export const LINT_LOG: ObservationLog = { name: "console lints", keysKept: 300 };

/** As Elixir prints it, without the excerpt. */
export const warningText = ({ file, line, message }: SourceWarning): string =>
  `warning: ${message}\n  ${file}:${line}\n`;

export interface Completions {
  /** The end of the text, which a choice replaces. */
  readonly prefix: string;
  /** Sorted, and each begins with `prefix`. */
  readonly choices: readonly string[];
}

export interface ConsoleRuntime {
  /** The modules that consoles need and a scenario does not list. */
  readonly findModule: (name: string) => Module | undefined;
  /** `node` is up and not paused. */
  readonly evaluate: (nodes: readonly Node[], node: Node, text: string, inputSeq: number) => void;
  readonly interrupt: (node: Node, inputSeq: number) => void;
  /** Modules, functions, variables and registered names that can end `text`. It does not touch the node. */
  readonly complete: (node: Node, text: string) => Completions;
}

/** The kernel module whose callbacks are a `ConsoleSession`. */
export const CONSOLE_SESSION = "console_session";

/** What is known of a run that does what `iex -S mix` does. Its consoles start with their nodes. */
export interface ConsoleSession {
  /** The texts of the first node's first entries, each of which stands for a script. */
  readonly scriptEntries: readonly string[];
  /** The paths of the user's source files. */
  readonly files: ReadonlySet<string>;
  /** The compiler's warnings about those files that the run itself does not print. */
  readonly lints: readonly SourceWarning[];
  /** Likely next calls, after these entries have succeeded. It does not touch the node. */
  readonly suggest: (node: Node, entries: readonly string[]) => readonly string[];
}

export function consoleSessionOf({ code }: { readonly code: Code }): ConsoleSession | undefined {
  return code.get(CONSOLE_SESSION)?.callbacks as ConsoleSession | undefined;
}

let installed: ConsoleRuntime | undefined;

export function installConsole(runtime: ConsoleRuntime): void {
  installed = runtime;
}

export function consoleRuntime(): ConsoleRuntime {
  return installed ?? mistake("this run has console entries, so its host must load the console first");
}

/** The inputs need not have been validated. */
export function needsConsole(inputs: readonly Pick<InputRecord, "action">[]): boolean {
  return Array.isArray(inputs) && inputs.some((input) => input?.action?.kind === "console");
}

/** The code of a world's nodes. It has the console's modules from when `inputs` first has an entry. */
export function codeWithConsole(modules: readonly Module[], inputs: () => readonly InputRecord[]): Code {
  let isNeeded = false;
  return withFallback(createCode(modules), (name) => {
    isNeeded ||= needsConsole(inputs());
    return isNeeded ? installed?.findModule(name) : undefined;
  });
}
