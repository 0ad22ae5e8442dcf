/**
 * One command of a script, as a line of JSON. Two spellings mean the same:
 *
 *     {"cmd": "add-nodes", "args": "3 voters=(1, 2, 3) index=10", "input": ""}
 *     {"cmd": "add-nodes", "count": 3, "voters": [1, 2, 3], "index": 10}
 *
 * The first is how scripts for Raft libraries are recorded; what comes with them beside `cmd`, `args` and `input` (the name of
 * the script, what was observed) is passed over.
 */

import { err, ok, type Result } from "#beam/base/index.ts";

/** A parsed command, with its positional and named arguments. */
export interface ScriptLine {
  readonly command: string;
  readonly positional: readonly string[];
  readonly named: ReadonlyMap<string, readonly string[]>;
  /** Lines of text that came with it. */
  readonly input: readonly string[];
}

/** Names under which recorded scripts know a command. */
const ALIASES: Readonly<Record<string, string>> = {
  "propose-conf-change": "propose-change",
  "deliver-msgs": "deliver",
  "transfer-leadership": "transfer",
  "set-randomized-election-timeout": "set-election-timeout",
  "process-append-thread": "append-thread",
  "process-apply-thread": "apply-thread",
};

/** Fields of the second spelling that map to positional arguments. */
const IN_ORDER = ["id", "ids", "count", "to", "peer", "text", "tag", "at", "n"];

export function readScriptLine(text: string): Result<ScriptLine> {
  const parsed = parse(text);
  if (parsed === undefined) return err('not a JSON object with a "cmd"');
  const { cmd, args, input = "" } = parsed;
  const command = ALIASES[cmd as string] ?? (cmd as string);
  const lines = String(input)
    .split("\n")
    .filter((line) => line.trim() !== "");
  const given = typeof args === "string" ? fromText(args) : fromFields(parsed);
  return ok({ command, input: lines, ...given });
}

function parse(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    const isCommand =
      typeof value === "object" && value !== null && typeof Reflect.get(value, "cmd") === "string";
    return isCommand ? (value as Readonly<Record<string, unknown>>) : undefined;
  } catch {
    return undefined;
  }
}

type Arguments = Pick<ScriptLine, "positional" | "named">;

/** `1 2 drop=(3, 4) type=append`: words, names with a value, names with a list. */
function fromText(text: string): Arguments {
  const positional: string[] = [];
  const named = new Map<string, readonly string[]>();
  for (const [, name, list, value, word] of text.matchAll(/([\w-]+)=(?:\(([^)]*)\)|(\S+))|(\S+)/g)) {
    if (name === undefined) positional.push(word as string);
    else
      named.set(
        name,
        list === undefined ? [value as string] : list.split(",").flatMap((one) => one.trim() || []),
      );
  }
  return { positional, named };
}

function fromFields(fields: Readonly<Record<string, unknown>>): Arguments {
  const listOf = (value: unknown): string[] => (Array.isArray(value) ? value : [value]).map(String);
  const positional = IN_ORDER.flatMap((name) => (fields[name] === undefined ? [] : listOf(fields[name])));
  const named = new Map<string, readonly string[]>();
  for (const [name, value] of Object.entries(fields)) {
    if (!IN_ORDER.includes(name) && name !== "cmd" && name !== "input") named.set(name, listOf(value));
  }
  return { positional, named };
}
