/** The interface of a CLI subcommand, and option parsing. */

import { parseArgs } from "node:util";
import { describeError, err, nearestName, ok, type Result } from "#beam/base/index.ts";
import { parseDuration } from "./duration.ts";

export interface CommandBody {
  readonly usage: string;
  /** Set it if the command seldom trains a model, because the SIMD arithmetic loads the whole platform. */
  readonly skipsSimd?: true;
  /** Exit code: 0 success, 1 the run failed, 2 the command was wrong. */
  readonly run: (args: readonly string[]) => Promise<number>;
}

/** What the overview lists. Only the body of the subcommand that runs is loaded. */
export interface Subcommand<Body = CommandBody> {
  readonly name: string;
  readonly summary: string;
  readonly load: () => Promise<Body>;
}

export interface ParsedOptions {
  readonly positional: readonly string[];
  readonly values: ReadonlyMap<string, string>;
  readonly flags: ReadonlySet<string>;
}

export interface OptionSpec {
  /** Options that take one value. */
  readonly values: readonly string[];
  /** Options that take comma-separated values and may be repeated; the repeats are joined with commas. */
  readonly lists?: readonly string[];
  /** Options that may be repeated, and whose one value may have commas; the repeats are joined with line breaks. */
  readonly repeated?: readonly string[];
  readonly flags: readonly string[];
  /** Whether one positional argument, the scenario, is allowed. */
  readonly takesScenario?: boolean;
  /** More positional arguments are allowed if this accepts them all. */
  readonly takesSeveral?: (word: string) => boolean;
}

/** Wherever one of these is among the `values`, `--name` sets it to `yes` and `--no-name` to `no`. */
const SWITCHES: readonly string[] = ["header"];

/**
 * Reads `--name value`, `--name=value` and `--flag`. Every argument is either used or refused by name. Commander would need
 * these checks too: it takes `--json` as the value in `--seed --json`, and the last of `--seed 1 --seed 2`.
 */
export function parseOptions(args: readonly string[], spec: OptionSpec): Result<ParsedOptions> {
  const { lists = [], repeated = [], takesScenario = false, takesSeveral } = spec;
  const switches = SWITCHES.filter((name) => spec.values.includes(name)).flatMap((name) => [
    name,
    `no-${name}`,
  ]);
  const valued = [...spec.values, ...lists, ...repeated].filter((name) => !switches.includes(name));
  const known = [...valued, ...spec.flags, ...switches];
  const options = Object.fromEntries(valued.map((name) => [name, { type: "string" as const }]));
  // Not strict: the tokens are checked below, with messages that name the nearest option.
  const { tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  const positional: string[] = [];
  const values = new Map<string, string>();
  const flags = new Set<string>();
  for (const token of tokens) {
    if (token.kind === "option-terminator") continue;
    if (token.kind === "positional") {
      // The shell has split `--vary size=1, 2, 4`. Without a scenario before it, the 2 would be taken for one.
      const before = tokens[tokens.indexOf(token) - 1];
      const isRestOfList =
        before?.kind === "option" &&
        repeated.includes(before.name) &&
        before.value?.includes("=") &&
        (before.value.endsWith(",") || /^(,|-?[\d.]+,?$)/.test(token.value));
      if (isRestOfList)
        return err(
          `unexpected argument "${token.value}"; write the values of --${before.name} with commas and without spaces, as in NAME=1,2,4`,
        );
      const isAnother = takesSeveral !== undefined && [...positional, token.value].every(takesSeveral);
      if (!takesScenario || (positional.length > 0 && !isAnother))
        return err(strayWord(token.value, args[token.index - 1], known));
      positional.push(token.value);
      continue;
    }
    const { name, value } = token;
    if (spec.flags.includes(name) || switches.includes(name)) {
      if (value !== undefined) return err(`--${name} takes no value; got "${value}"`);
      flags.add(name);
      continue;
    }
    if (!valued.includes(name)) return err(unknownOption(args[token.index] ?? name, known));
    if (value === undefined || (!token.inlineValue && value.startsWith("--")))
      return err(`--${name} needs a value`);
    const earlier = values.get(name);
    if (earlier === undefined || earlier === value) values.set(name, value);
    else if (lists.includes(name)) values.set(name, `${earlier},${value}`);
    else if (repeated.includes(name)) values.set(name, `${earlier}\n${value}`);
    else return err(`--${name} is given twice, as "${earlier}" and "${value}"; it takes one value`);
  }
  for (const name of SWITCHES.filter((one) => switches.includes(one))) {
    const [isOn, isOff] = [flags.delete(name), flags.delete(`no-${name}`)];
    if (isOn && isOff) return err(`give either --${name} or --no-${name}`);
    if (isOn || isOff) values.set(name, isOn ? "yes" : "no");
  }
  return ok({ positional, values, flags });
}

function strayWord(word: string, before: string | undefined, known: readonly string[]): string {
  const isUnit = /^(us|ms|s|min)$/.test(word) && /\d$/.test(before ?? "");
  return `unexpected argument "${word}"; ${isUnit ? `write the time without a space: ${before}${word}` : `the options are: ${listOf(known)}`}`;
}

function listOf(known: readonly string[]): string {
  return [...new Set(known)].map((name) => `--${name}`).join(", ") || "none";
}

function unknownOption(argument: string, known: readonly string[]): string {
  const written = argument.replace(/=.*/s, "");
  if (written === "--seeds" && known.includes("seed"))
    return "there is no option --seeds here; --seed N chooses one seed, and mabeam campaign and mabeam measure run several";
  const nearest = nearestName(written.replace(/^-+/, ""), known);
  if (nearest === undefined) return `there is no option ${written}; this subcommand has none`;
  return `there is no option ${written}; did you mean --${nearest}? Known: ${listOf(known)}`;
}

export interface NumberSpec {
  readonly initial: number;
  readonly min: number;
  readonly max?: number;
}

/** The whole-number options that `specs` names, or a refusal for the first that is fractional or out of range. */
export function wholeNumbers<Name extends string>(
  values: ParsedOptions["values"],
  specs: Readonly<Record<Name, NumberSpec>>,
): Result<Record<Name, number>> {
  const numbers: Record<string, number> = {};
  for (const [name, { initial, min, max }] of Object.entries<NumberSpec>(specs)) {
    const text = values.get(name);
    const value = text === undefined ? initial : parseNumber(text);
    if (!Number.isSafeInteger(value) || value < min || value > (max ?? value)) {
      const range = max === undefined ? `, ${min} or more` : ` from ${min} to ${max}`;
      return err(`--${name} must be a whole number${range}; got "${text ?? initial}"`);
    }
    numbers[name] = value;
  }
  return ok(numbers as Record<Name, number>);
}

/** As `Number`, except that blank text is NaN instead of 0. */
export function parseNumber(text: string): number {
  return text.trim() === "" ? Number.NaN : Number(text);
}

/** A time option in µs. Measurements pass `minUs`, since they divide by the time. */
export function durationOption(
  values: ParsedOptions["values"],
  name: string,
  initial: string,
  minUs = 0,
): Result<number> {
  const duration = parseDuration(values.get(name) ?? initial);
  if (!duration.ok) return err(`--${name}: ${duration.error}`);
  return duration.value >= minUs ? duration : err(`--${name} must be at least ${minUs}us`);
}

/** Says which of the given options the chosen mode does not use; `when` completes "has no effect …". */
export function noteUnused({ values, flags }: ParsedOptions, names: readonly string[], when: string): void {
  for (const name of names) if (values.has(name) || flags.has(name)) note(`--${name} has no effect ${when}`);
}

/** On standard error, so that standard output stays machine-readable. */
export function note(message: string): void {
  process.stderr.write(`note: ${message}\n`);
}

export function messageOf(error: unknown): string {
  return describeError(error);
}

export function fail(message: string): number {
  // A misplaced argument is quoted, and may be a server's address with a password or token.
  process.stderr.write(`${message.replace(/(:\/\/|"(?=[^\s"/]+:[^/]))[^\s]*@/g, "$1***@")}\n`);
  return 2;
}

/** A file or column name may hold spaces or characters that a shell would act on. */
export function shellWord(text: string): string {
  return /^[\w.,:=/@+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
