/** Regular expressions. Without the option `unicode`, pattern and subject are bytes. */

/**
 * In regular expressions, recursion, conditions, `(?|`, `(*VERB)` and `\X` are unsupported, and the Unicode tables are
 * JavaScript's. Catastrophic backtracking ends at a match limit close to PCRE's, and finds no further match. A compiled
 * pattern prints in another form.
 *
 * @difference Data modules
 */

import { error, type Term } from "#beam/kernel/index.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { encodeUtf8, stringOf, textOf } from "../terms/binaries.ts";
import { type Binary, isSmall } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { listArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";
import { compilePattern, type Pattern } from "./regex/instructions.ts";
import { Matcher, type Spans, STEPS_MAX, TooManySteps } from "./regex/matcher.ts";
import { InvalidPattern, UnsupportedPattern } from "./regex/parser.ts";

const OPTIONS = [
  ...["unicode", "ucp", "dotall", "multiline", "extended", "ungreedy", "caseless"],
  ...["dollar_endonly", "no_auto_capture"],
];
const PATTERNS_KEPT_MAX = 1000;
const patterns = new Map<string, Pattern>();

/** Throws an `InvalidPattern`. */
function patternOf(source: Binary, optionList: Term): Pattern {
  const given = listArgument(optionList).map(String);
  const key = `${given.join()} ${source.bytes}`;
  const known = patterns.get(key);
  if (known !== undefined) return known;
  for (const option of given)
    if (!OPTIONS.includes(option)) raiseUnsupported(`the option :${option} of regular expressions`);
  const isUnicode = given.includes("unicode");
  const text = isUnicode ? textOf(source) : source.bytes;
  try {
    const pattern = compilePattern(text, new Set(given));
    if (patterns.size === PATTERNS_KEPT_MAX) patterns.clear();
    patterns.set(key, pattern);
    return pattern;
  } catch (thrown) {
    if (thrown instanceof UnsupportedPattern)
      raiseUnsupported(`the syntax ${thrown.message} of regular expressions`);
    if (thrown instanceof InvalidPattern && isUnicode)
      throw new InvalidPattern(thrown.message, encodeUtf8(text.slice(0, thrown.at)).length);
    throw thrown;
  }
}

/** `{:ok, [{name, number}]}` or `{:error, {reason, position}}`. */
function compile(source: Term, options: Term): Term {
  try {
    const { names } = patternOf(source as Binary, options);
    return [
      "ok",
      listOf(names.flatMap((name, number) => (name === undefined ? [] : [[stringOf(name), number]]))),
    ];
  } catch (thrown) {
    if (!(thrown instanceof InvalidPattern)) throw thrown;
    return ["error", [listOf([...thrown.message].map((letter) => letter.charCodeAt(0))), thrown.at]];
  }
}

function groupsOf(spans: Spans): Term {
  const taken = spans.slice(0, spans.findLastIndex(([, end]) => end >= 0) + 1);
  return listOf(taken.map(([start, end]) => [start, end - start]));
}

/** For each match, `{position, length}` in bytes of its groups up to the last one that took part, or `{-1, 0}`. */
function run(regex: Term, subject: Term, offset: Term, isGlobal: Term): Term {
  const { source, opts } = regex as Readonly<Record<string, Term>>;
  const { bytes } = subject as Binary;
  if (!isSmall(offset) || offset < 0 || offset > bytes.length) return error("badarg");
  try {
    const pattern = patternOf(source as Binary, opts);
    if (pattern.isUnicode && encodeUtf8(textOf(subject as Binary)) !== bytes) error("badarg");
    return listOf(new Matcher(pattern, bytes).matches(offset, isGlobal === true).map(groupsOf));
  } catch (thrown) {
    if (thrown instanceof InvalidPattern) error("badarg");
    if (thrown instanceof TooManySteps)
      raiseUnsupported(`a search of more than ${STEPS_MAX / 1e6} million steps with a regular expression`);
    throw thrown;
  }
}

export const REGEX_MODULES: readonly NativeModule[] = [
  { name: "elixir", functions: { "compile_regex/2": compile, "run_regex/4": run } },
];
