/** Reads the controls and the goal of a figure, and gives the figure for the values that a reader has chosen. */

import type { Parameters } from "#beam/world/scenario.ts";
import type { Condition, Control, FigureBlock, Report } from "./chapter.ts";
import { NUMBER, readCheck } from "./check.ts";
import { type Field, type Fields, parametersOf, parameterValue } from "./fields.ts";
import { PLAY_LABEL } from "./figure-code.ts";
import { readInline, wordsOf } from "./prose.ts";

export const GOAL_KEYS = {
  optional: ["because"],
  repeated: ["control", "ends", "goal", "check", "measure", "solution"],
} as const;

const CONTROLS_MAX = 2;
const CONDITIONS_MAX = 3;
const VALUES_MAX = 20;
const PLACEHOLDER = /\$([a-z]\w*)/gi;

/** Other ways to write the four comparisons of a claim. The negated forms come first, because they contain the others. */
const COMPARISONS: readonly (readonly [pattern: RegExp, replacement: string])[] = Object.entries({
  "at most": "not? more than|up to|within|≤|<=",
  "at least": "not? (?:fewer|less) than|≥|>=",
  "less than": "fewer than|below|under|<",
  "more than": "greater than|above|over|>",
}).map(([standard, others]) => [
  new RegExp(String.raw`(?:\b|(?=[≤≥<>]))(?:${others})\s*(?=${NUMBER})`, "gi"),
  ` ${standard} `,
]);
const OR_BEYOND = new RegExp(String.raw`(${NUMBER})(\s?[^\s\d]*) or (?:(more)|fewer|less)\b`, "gi");

/** A condition's words as its check reads them. Without this, "fewer than 3" would ask for exactly 3. */
export function wordsToCheck(words: string): string {
  return COMPARISONS.reduce(
    (text, [pattern, replacement]) => text.replace(pattern, replacement),
    words.replace(OR_BEYOND, (_, number, unit, more) => `at ${more ? "least" : "most"} ${number}${unit}`),
  )
    .replace(/ +/g, " ")
    .trim();
}

function placeholdersIn(text: string): readonly string[] {
  return [...text.matchAll(PLACEHOLDER)].map(([, name = ""]) => name);
}

/** A control that the plan names is no parameter of the scenario. */
export function withValues(block: FigureBlock, values: Parameters): FigureBlock {
  const { plan } = block.goal ?? block;
  const inPlan = plan.flatMap(({ text }) => placeholdersIn(text));
  const settings = Object.entries({ ...block.parameters, ...values });
  return {
    ...block,
    parameters: Object.fromEntries(settings.filter(([name]) => !inPlan.includes(name))),
    plan: plan.map(({ line, text }) => ({
      line,
      text: text.replace(PLACEHOLDER, (_, name: string) => String(values[name])),
    })),
  };
}

type Pair = readonly [first: Field, second: Field | undefined];

/** Each line with the key `first`, and the line with the key `second` that belongs to it. */
function pairsOf(fields: Fields, first: string, second: string, report: Report): readonly Pair[] {
  const all = fields.all(first, second).map((one) => ({ ...one, text: one.text.replaceAll("\n", " ") }));
  return all.flatMap((field, i): readonly Pair[] => {
    if (field.key === first) return [[field, all[i + 1]?.key === second ? all[i + 1] : undefined]];
    if (all[i - 1]?.key !== first) report(field.line, `each “${second}:” comes after its own “${first}:”`);
    return [];
  });
}

function whyUnusable(values: Control["values"]): string | undefined {
  if (values.length < 2 || values.length > VALUES_MAX)
    return `a control needs 2 to ${VALUES_MAX} values, with commas between them`;
  if (values.some((value) => typeof value === "string" && /^-?[\d.]+ /.test(value)))
    return "write the values without a unit, and put the unit into the label";
  if (values.some((value, i) => typeof value === "number" && value <= Number(values[i - 1])))
    return "list the numbers from the lowest to the highest, and write 1000 without a comma";
  return new Set(values).size < values.length ? "a value is listed twice" : undefined;
}

function readControl([{ text, line }, givenEnds]: Pair, report: Report): Control | undefined {
  const [, label, name, list = ""] = /^(.+): *([\w.]+) *=(.*)$/.exec(text) ?? [];
  if (label === undefined || name === undefined)
    return void report(line, "write a control such as “Timeout (ms): timeoutMs = 100, 500, 2000”");
  const items = (all: string): readonly string[] => all.split(",").flatMap((item) => item.trim() || []);
  const values = items(list).map(parameterValue);
  const problem = whyUnusable(values);
  if (problem !== undefined) return void report(line, problem);
  const ends = givenEnds === undefined ? ["", ""] : items(givenEnds.text);
  if (ends.length !== 2)
    report(givenEnds?.line ?? line, "“ends” needs two labels, with a comma between them");
  return { line, name, label, values, ends: [ends[0] ?? "", ends[1] ?? ""] };
}

function readCondition(
  [goal, given]: Pair,
  measures: readonly Pair[],
  block: FigureBlock,
  report: Report,
): Condition | undefined {
  if (given === undefined) return void report(goal.line, "this “goal:” needs a “check:” on the next line");
  const words = wordsOf(readInline(goal.text, goal.line, report));
  const check = readCheck(given.text, wordsToCheck(words));
  if (!check.ok) return void report(given.line, check.error);
  const { atUs = block.untilUs } = check.value;
  if (atUs < block.fromUs || atUs > block.untilUs)
    report(given.line, "the time of this check is not between “from” and “until”");
  const measure = measures.find(([{ line }]) => line === given.line)?.[1]?.text;
  return { line: given.line, words, check: check.value, atUs, measure };
}

/** The value that the lines with this key give to each control. */
function valuesOf(fields: Fields, key: string, controls: readonly Control[], report: Report): Parameters {
  const chosen = new Map<string, Parameters[string]>();
  for (const field of fields.all(key))
    for (const [name, value] of Object.entries(parametersOf([field], report))) {
      const values = controls.find((control) => control.name === name)?.values;
      if (values !== undefined) chosen.set(name, value);
      else if (key === "solution") report(field.line, `there is no control “${name}”`);
      if (values?.includes(value) === false)
        report(field.line, `${value} is not among the control's values: ${values.join(", ")}`);
    }
  const purpose = key === "set" ? "at which the control starts" : "that meets the goal";
  for (const { name, line } of controls)
    if (!chosen.has(name)) report(line, `add “${key}: ${name} = …” with a value ${purpose}`);
  return Object.fromEntries(chosen);
}

/**
 * A figure with a **goal** has these further keys. Its button only plays the run and its `plan`.
 *
 * | key | value |
 * |---|---|
 * | `control` | one or two sliders, each as `LABEL: NAME = VALUE, VALUE, …` with 2 to 20 values. `NAME` is a parameter, unless a line of `plan` has `$NAME`, which the value then replaces |
 * | `ends` | optional, after its `control`: the labels of the slider's two ends, with a comma between them |
 * | `set`, `solution` | for each control, as `NAME = VALUE`: where it starts, and a value that meets the goal |
 * | `goal`, `check` | one to three pairs: a condition in words, and its check, as in a claim |
 * | `measure` | optional, after its `check`: the name of the number that the check reads, such as `Failed runs` |
 * | `because` | optional: a text that is shown once the goal is met, and printed with the answers |
 *
 * A condition can also compare with `fewer than`, `below`, `under`, `above`, `over`, `up to`, `within`, `no more than`,
 * `no fewer than`, `3 or more`, `3 or fewer`, `<`, `≤`, `>` and `≥`. A number without a comparison must be met exactly.
 *
 * The reader sees the number that each check reads. A condition's `# ms` or `# s` also reads a time that the figure gives in
 * the other unit. Claims and the printed picture use the starting values.
 *
 * @format Chapter
 */
export function withGoal(block: FigureBlock, fields: Fields, report: Report): FigureBlock {
  const isCoding = block.code?.solution !== undefined;
  if (!isCoding && fields.all(...GOAL_KEYS.optional, ...GOAL_KEYS.repeated).length === 0) return block;
  const sliders = pairsOf(fields, "control", "ends", report);
  const goals = pairsOf(fields, "goal", "check", report);
  const orCode =
    block.code === undefined || block.code.file || isCoding
      ? ""
      : `, or a block “${block.code.language} solution”`;
  if ((sliders.length === 0 && !isCoding) || sliders.length > CONTROLS_MAX)
    report(block.line, `a figure with a goal needs 1 or ${CONTROLS_MAX} lines of “control:”${orCode}`);
  if (goals.length === 0 || goals.length > CONDITIONS_MAX)
    report(
      block.line,
      `a figure with a ${isCoding ? "solution" : "control"} needs 1 to ${CONDITIONS_MAX} lines of “goal:”`,
    );
  const controls = sliders.flatMap((pair) => readControl(pair, report) ?? []);
  const measures = pairsOf(fields, "check", "measure", report);
  const conditions = goals.flatMap((pair) => readCondition(pair, measures, block, report) ?? []);
  if ((controls.length === 0 && !isCoding) || controls.length < sliders.length) return block;
  const names = controls.map(({ name }) => name);
  for (const [i, { name, line }] of controls.entries())
    if (names.indexOf(name) < i) report(line, `there is already a control “${name}”`);
  for (const { text, line } of block.plan)
    for (const name of placeholdersIn(text))
      if (!names.includes(name)) report(line, `there is no control “${name}”`);
  const start = valuesOf(fields, "set", controls, report);
  const solution = valuesOf(fields, "solution", controls, report);
  const goal = { controls, conditions, start, solution, plan: block.plan, because: fields.prose("because") };
  return withValues({ ...block, button: block.button ?? (block.code ? PLAY_LABEL : "Run it"), goal }, start);
}
