/**
 * Interventions as readable text for the address bar: `12.1:kill:n3;13:cut:n1-n2`.
 *
 * One entry is `seconds:verb:object`. A pid is written without its brackets (n3.17), so `kill:n3` kills the node and
 * `kill:n3.17` the process. A value follows after `=`. The verb `do` precedes any other kind and its fields.
 * A console entry is in base64url, because link repair would treat its spaces and percent signs as damage.
 *
 * Invariant: parse(write(inputs)) is deeply equal to inputs.
 */

/**
 * The field `do` lists actions as `SECONDS:VERB:OBJECT`, separated by semicolons.
 *
 * | action on | examples after `SECONDS:` |
 * |---|---|
 * | a node | `kill:n3`, `restart:n3`, `pause:n3`, `resume:n3` |
 * | a process, by pid | `kill:n3.17`, `crash:n3.17`, `exit:n3.17=shutdown`, `suspend:n3.17`, `resume:n3.17` |
 * | links | `cut:n1-n2`, `heal:n1-n2`, `heal:all`, `split:n1=n1,n2`, `lose:n1-n2=10` (per cent) |
 * | a variable | `set:learning_rate=0.05` |
 * | the console | `iex:n1=MSArIDE`, where the entry (`1 + 1`) is UTF-8 in base64url; `do:interrupt_console:n1` |
 * | anything else, by kind and fields | `do:slow_node:n3=factor~10` |
 *
 * A class's tally is `do:class_tally:network=round~1,question~Who%3F,students~3,counts~1%20n1%0A2%2A%20n2`. Its
 * `counts` have a line for each answer, with `*` after the count of a correct one.
 *
 * @format Link actions
 */

import { INPUT_LIMITS } from "#beam/base/index.ts";
import type { Action } from "#worker/protocol.ts";
import { fromBase64Url, toBase64Url } from "./base64url.ts";
import {
  isPid,
  parseName,
  parseTarget,
  parseValue,
  readsAsOther,
  type Scalar,
  splitOnce,
  writeName,
  writeTarget,
  writeValue,
} from "./codec-words.ts";
import { parseSeconds, writeSeconds } from "./virtual-time.ts";

/** The part of a journal's input that a link carries. */
export interface TimedAction {
  readonly atUs: number;
  readonly action: Action;
}

export type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string };

export const VERBS: readonly string[] = [
  "kill",
  "crash",
  "exit",
  "suspend",
  "resume",
  "restart",
  "pause",
  "cut",
  "heal",
  "split",
  "lose",
  "set",
  "do",
  "iex",
];
export const INPUTS_MAX: number = INPUT_LIMITS.inputs;
export const TOO_MANY_INPUTS: string = `A link can hold at most ${INPUTS_MAX.toLocaleString("en-US")} interventions.`;

export function writeInputs(inputs: readonly TimedAction[]): string {
  return inputs.map((input) => `${writeSeconds(input.atUs)}:${writeAction(input.action)}`).join(";");
}

export function parseInputs(text: string): Parsed<readonly TimedAction[]> {
  if (text === "") return { ok: true, value: [] };
  const parts = text.split(";");
  if (parts.length > INPUTS_MAX) return { ok: false, error: TOO_MANY_INPUTS };
  const inputs: TimedAction[] = [];
  for (const part of parts) {
    const parsed = parseInput(part);
    if (!parsed.ok) return parsed;
    const previous = inputs.at(-1);
    if (previous !== undefined && parsed.value.atUs < previous.atUs)
      return {
        ok: false,
        error: `“${part}” is earlier than the intervention before it; times must be in order.`,
      };
    inputs.push(parsed.value);
  }
  return { ok: true, value: inputs };
}

function parseInput(part: string): Parsed<TimedAction> {
  const [time = "", verb = "", ...rest] = part.split(":");
  const object = rest.join(":");
  const atUs = parseSeconds(time);
  if (atUs === null)
    return { ok: false, error: `“${part}” must start with a time in seconds, such as 12.1:kill:n3.` };
  if (!VERBS.includes(verb))
    return { ok: false, error: `“${verb}” in “${part}” is not an intervention; use ${VERBS.join(", ")}.` };
  const action = object === "" ? null : parseAction(verb, object);
  if (action === null)
    return { ok: false, error: `“${part}” has no target to ${verb}, as in ${example(verb)}.` };
  return { ok: true, value: { atUs, action } };
}

/** The verbs of those actions that a link names most often; every other is written by its kind and fields. */
function writeAction(action: Action): string {
  if (action.scripted || action.sincePressUs !== undefined) return `do:${writeFields(action)}`;
  const target = writeTarget(action.target);
  switch (action.kind) {
    case "kill_process":
      if (isPid(action.target)) return `${action.reason}:${target}`;
      break;
    case "exit_process":
      if (isPid(action.target)) return `exit:${target}=${writeName(action.reason)}`;
      break;
    case "heal_all":
      return "heal:all";
    case "loss":
      return `lose:${target}=${action.percent}`;
    case "propose":
      if (action.also !== undefined) break;
      return `set:${target}=${writeValue(action.value)}`;
    case "console":
      return `iex:${target}=${toBase64Url(new TextEncoder().encode(action.text))}`;
    case "partition":
      if (action.group !== undefined) return `split:${target}=${action.group.map(writeName).join(",")}`;
      break;
    default:
  }
  const isOfProcess = action.kind === "suspend_process" || action.kind === "resume_process";
  const isBare = Object.keys(action).length === 2 && isOfProcess === isPid(action.target);
  const verb = isBare ? BARE_VERBS[action.kind] : undefined;
  return verb === undefined ? `do:${writeFields(action)}` : `${verb}:${target}`;
}

/** Verbs of actions that have a kind and a target and nothing else. */
const BARE_VERBS: { readonly [K in Action["kind"]]?: string } = {
  suspend_process: "suspend",
  resume_process: "resume",
  crash_node: "kill",
  restart_node: "restart",
  pause_node: "pause",
  resume_node: "resume",
  cut_link: "cut",
  heal_link: "heal",
};

function parseAction(verb: string, object: string): Action | null {
  if (verb === "do") return parseFields(object);
  const [name = "", value] = splitOnce(object, "=");
  const target = parseTarget(name);
  if (target === null) return null;
  if (verb === "set") return value === undefined ? null : parseProposal(target, value);
  if (verb === "split") return value === undefined ? null : parsePartition(target, value);
  if (verb === "iex") return parseEntry(target, value);
  if (verb === "lose") return parseLoss(target, value);
  if (verb === "exit") return parseExit(target, value);
  if (value !== undefined) return null;
  const isProcess = isPid(target);
  const process = (action: Action): Action | null => (isProcess ? action : null);
  const node = (action: Action): Action | null => (isProcess ? null : action);
  switch (verb) {
    case "kill":
      return isProcess ? { kind: "kill_process", target, reason: "kill" } : { kind: "crash_node", target };
    case "crash":
      return process({ kind: "kill_process", target, reason: "crash" });
    case "suspend":
      return process({ kind: "suspend_process", target });
    case "resume":
      return isProcess ? { kind: "resume_process", target } : { kind: "resume_node", target };
    case "restart":
      return node({ kind: "restart_node", target });
    case "pause":
      return node({ kind: "pause_node", target });
    case "cut":
      return node({ kind: "cut_link", target });
    case "heal":
      return name === "all" ? { kind: "heal_all", target: "network" } : node({ kind: "heal_link", target });
    default:
      return null;
  }
}

function parseProposal(target: string, text: string): Action | null {
  const value = parseValue(text);
  return value === null ? null : { kind: "propose", target, value };
}

function parseEntry(target: string, packed: string | undefined): Action | null {
  const bytes = packed === undefined ? undefined : fromBase64Url(packed);
  if (bytes === undefined) return null;
  return { kind: "console", target, text: new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes) };
}

function parseLoss(target: string, text: string | undefined): Action | null {
  const percent = text !== undefined && readsAsOther(text) ? Number(text) : Number.NaN;
  return percent >= 0 && percent <= 100 ? { kind: "loss", target, percent } : null;
}

function parseExit(target: string, text: string | undefined): Action | null {
  const reason = text === undefined ? null : parseName(text);
  return reason === null || !isPid(target) ? null : { kind: "exit_process", target, reason };
}

function parsePartition(target: string, text: string): Action | null {
  const group = text === "" ? [] : text.split(",").map(parseName);
  return group.some((name) => name === null) ? null : { kind: "partition", target, group: group as string[] };
}

function example(verb: string): string {
  const objects: Readonly<Record<string, string>> = {
    kill: "kill:n3 or kill:n3.17",
    cut: "cut:n1-n2",
    heal: "heal:n1-n2 or heal:all",
    split: "split:n1=n1,n2",
    lose: "lose:n1-n2=10 (percent)",
    set: "set:learning_rate=0.05",
    exit: "exit:n3.17=shutdown",
    restart: "restart:n3",
    pause: "pause:n3",
    iex: "iex:n1=MSArIDE (base64url)",
    do: "do:slow_node:n3=factor~10",
  };
  return objects[verb] ?? `${verb}:n3.17`;
}

// Generic URL encoding, by kind and fields, for actions that have no verb of their own:
// `link_quality:n1%3En2=delayMs~50,lossPercent~5`, a list as `!n1!n2`, a list of lists as `*n1!n2*n3!n4`.
//
// This encoding knows no action kinds; the worker validates the fields.

type Field = Scalar | readonly string[] | readonly (readonly string[])[];

function writeFields(action: Action): string {
  const { kind, target, ...rest } = action as { kind: string; target: string } & Record<string, Field>;
  const fields = Object.entries(rest).map(([name, value]) => `${writeName(name)}~${writeField(value)}`);
  return `${writeName(kind)}:${writeTarget(target)}${fields.length === 0 ? "" : `=${fields.join(",")}`}`;
}

function parseFields(text: string): Action | null {
  const [kind, object = ""] = splitOnce(text, ":");
  const [name, list] = splitOnce(object, "=");
  const target = parseTarget(name);
  if (target === null || !/^[a-z][a-z0-9_]*$/.test(kind)) return null;
  const action: Record<string, unknown> = { kind, target };
  for (const part of list?.split(",") ?? []) {
    const [field, value = ""] = splitOnce(part, "~");
    const parsed = parseField(value);
    if (!/^[a-zA-Z]\w*$/.test(field) || parsed === null) return null;
    action[field] = parsed;
  }
  return action as unknown as Action;
}

function writeField(value: Field): string {
  if (!Array.isArray(value)) return writeValue(value as Scalar);
  if (value.every((item) => typeof item === "string"))
    return value.map((item) => `!${writeName(item)}`).join("");
  return value.map((items) => `*${(items as readonly string[]).map(writeName).join("!")}`).join("");
}

function parseField(text: string): Field | null {
  if (text.startsWith("!")) return parseNames(text.slice(1));
  if (!text.startsWith("*")) return parseValue(text);
  const lists = text.slice(1).split("*").map(parseNames);
  return lists.some((list) => list === null) ? null : (lists as (readonly string[])[]);
}

function parseNames(text: string): readonly string[] | null {
  const names = text.split("!").map(parseName);
  return names.some((name) => name === null) ? null : (names as string[]);
}
