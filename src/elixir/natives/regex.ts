/** Runs regular expressions on JavaScript's engine. Without the option `unicode`, pattern and subject are bytes. */

import type { Term } from "../../engine/kernel/index.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { encodeUtf8, stringOf, textOf } from "../terms/binaries.ts";
import type { Binary } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { listArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";
import { type RegexOptions, translate, UnsupportedPattern } from "./regex-syntax.ts";

interface Pattern {
  readonly regex: RegExp;
  readonly names: readonly (string | undefined)[];
  readonly isUnicode: boolean;
}

const OPTIONS = ["unicode", "ucp", "dotall", "multiline", "extended", "ungreedy", "caseless"];
const INLINE_OPTIONS: Readonly<Record<string, string>> = {
  i: "caseless",
  m: "multiline",
  s: "dotall",
  x: "extended",
};
const PATTERNS_KEPT_MAX = 1000;
const patterns = new Map<string, Pattern>();

function unsupported(what: string): never {
  raiseUnsupported(`${what} of regular expressions`);
}

/** Throws JavaScript's `SyntaxError` for an invalid pattern. */
function patternOf(source: Term, optionList: Term): Pattern {
  const given = listArgument(optionList).map(String);
  const key = `${given.join()} ${(source as Binary).bytes}`;
  const known = patterns.get(key);
  if (known !== undefined) return known;
  for (const option of given) if (!OPTIONS.includes(option)) unsupported(`the option :${option}`);
  const isUnicode = given.includes("unicode");
  const text = isUnicode ? textOf(source as Binary) : (source as Binary).bytes;
  const [prefix = "", letters = ""] = /^\(\?([imsx]+)\)/.exec(text) ?? [];
  const all = [...given, ...[...letters].map((letter) => INLINE_OPTIONS[letter])];
  const options = Object.fromEntries(
    OPTIONS.map((name) => [name, all.includes(name)]),
  ) as unknown as RegexOptions;
  try {
    const [translated, names] = translate(text.slice(prefix.length), options);
    const pattern = {
      regex: new RegExp(translated, all.includes("caseless") ? "dgui" : "dgu"),
      names,
      isUnicode,
    };
    if (patterns.size === PATTERNS_KEPT_MAX) patterns.clear();
    patterns.set(key, pattern);
    return pattern;
  } catch (thrown) {
    if (thrown instanceof UnsupportedPattern) unsupported(`the syntax ${thrown.message}`);
    throw thrown;
  }
}

/** `{:ok, [{name, number}]}` or `:error`. */
function compile(source: Term, options: Term): Term {
  try {
    const { names } = patternOf(source, options);
    return [
      "ok",
      listOf(names.flatMap((name, number) => (name === undefined ? [] : [[stringOf(name), number]]))),
    ];
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return "error";
    throw thrown;
  }
}

/** For each match, `{position, length}` in bytes of its groups up to the last one that took part, or `{-1, 0}`. */
function run(regex: Term, subject: Term, offset: Term, isGlobal: Term): Term {
  const { source, opts } = regex as Readonly<Record<string, Term>>;
  const { regex: compiled, isUnicode } = patternOf(source, opts);
  const { bytes } = subject as Binary;
  const text = isUnicode ? textOf(subject as Binary) : bytes;
  const positions = text === bytes ? undefined : bytePositions(text);
  const inBytes = (index: number): number => positions?.[index] ?? index;
  compiled.lastIndex = positions?.indexOf(offset as number) ?? (offset as number);
  const matches: Term[] = [];
  for (const { indices = [] } of text.matchAll(compiled)) {
    const groups = indices.slice(0, indices.findLastIndex((span) => span !== undefined) + 1);
    matches.push(
      listOf(
        groups.map((span) =>
          span === undefined ? [-1, 0] : [inBytes(span[0]), inBytes(span[1]) - inBytes(span[0])],
        ),
      ),
    );
    if (!isGlobal) break;
  }
  return listOf(matches);
}

/** By index in the JavaScript string. */
function bytePositions(text: string): number[] {
  const positions = [0];
  for (const character of text) {
    const end = (positions.at(-1) as number) + encodeUtf8(character).length;
    positions.push(...(character.length === 2 ? [end, end] : [end]));
  }
  return positions;
}

export const REGEX_MODULES: readonly NativeModule[] = [
  { name: "elixir", functions: { "compile_regex/2": compile, "run_regex/4": run } },
];
