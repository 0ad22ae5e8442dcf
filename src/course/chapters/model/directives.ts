/** Reads the fenced blocks of a chapter that are more than code: figures, predictions, Elixir, labs and exercises. */

import { migratePageId } from "#analysis/retired-pages.ts";
import { editDistance, nearestName } from "#beam/base/index.ts";
import {
  migrateLessonCard,
  migrateLessonCode,
  migrateLessonQuestion,
} from "../../migrations/model/migrate-lessons.ts";
import type { Question } from "../../questions/model/question.ts";
import type { Block, Claim, FigureBlock, FigureCode, LabBlock, Program, Report } from "./chapter.ts";
import { readCheck } from "./check.ts";
import { type Field, type Fields, parametersOf, readFields } from "./fields.ts";
import { CODE_ENDING, CODE_SCENARIO, hasAgents, PLAY_LABEL } from "./figure-code.ts";
import { GOAL_KEYS, withGoal } from "./goal.ts";
import { isRelative } from "./hosted-files.ts";
import { listingOf, readInline, wordsOf } from "./prose.ts";

export interface Fence {
  /** The words after the backticks. */
  readonly words: readonly string[];
  readonly body: string;
  readonly line: number;
}

export interface Reader {
  readonly report: Report;
  /** Takes the block that comes next, if it is a fence that begins with these words. */
  readonly take: (...words: readonly string[]) => Fence | undefined;
  /** The texts of the code files that came with the chapter, by their names. */
  readonly code: ReadonlyMap<string, string>;
}

const SEED_MAX = 4_294_967_295;
/** As many as a live class takes. */
const OPTIONS_MAX = 10;
const GIVEN_ALONE =
  "“elixir given” comes right after the “elixir run” block of a figure that has no “scenario:”";

function idOf({ words: [kind, id = "", ...more], line }: Fence, report: Report): string {
  if (!/^[a-z0-9][\w-]*$/i.test(id) || more.length > 0)
    report(line, `“${kind}” must be followed by one id of letters, digits and hyphens`);
  return id;
}

/**
 * A figure without a `scenario` runs **its own code**, which is in the blocks right after it, in this order. The code is
 * [a team of agents](docs/agents.md) or a service, and runs in the sandbox. For TypeScript, write `ts` in place of `elixir`.
 *
 * | block | contents |
 * |---|---|
 * | `elixir run` | the code that the reader can edit |
 * | `elixir given` | optional: the rest of the file, which is folded away and cannot be edited |
 * | `elixir solution` | optional: code that meets the figure's goal in place of the first block. The goal then needs no `control` |
 *
 * @format Chapter
 */
function readCode({ take }: Reader): FigureCode | undefined {
  const first = take("elixir", "run") ?? take("ts", "run") ?? take("typescript", "run");
  if (first === undefined) return undefined;
  const [name = ""] = first.words;
  const [given, solution] = [take(name, "given")?.body, take(name, "solution")?.body];
  return { line: first.line, language: name === "elixir" ? name : "ts", text: first.body, given, solution };
}

/**
 * With `code: FILE`, a figure runs **a file** of Elixir or TypeScript, which several figures can name and the reader cannot edit.
 * Its path leads from the chapter, and must stay in the course's folder. The figure's button only plays the run and its `plan`.
 *
 * Links, **Download** and published sites carry the file's text at the end of the chapter, as a fenced block `attached FILE`.
 * It counts towards the chapter's 200,000 characters. A file beside the chapter replaces that copy.
 *
 * @format Chapter
 */
function readCodeFile({ text: file, line }: Field, { report, code }: Reader): FigureCode | undefined {
  if (!CODE_ENDING.test(file) || !isRelative(file) || file.includes("\n"))
    return void report(line, "“code” must name one .ex, .exs or .ts file, by its path from the chapter");
  return { line, language: /\.ts$/i.test(file) ? "ts" : "elixir", file, text: code.get(file) ?? "" };
}

const KEYS_IN_LINK = ["scenario", "code", "seed", "page", "set", "show", "bug", "plan"];

/**
 * With `link:`, a figure shows the run and the page of **a link** from Share → Copy link. **Add to my chapter** writes such figures.
 * The link takes the place of `scenario`, `seed`, `page`, `show`, `set`, `bug` and `plan`, and the figure can have no goal.
 * `from` is the link's moment unless it is given. The figure's button only plays the run.
 *
 * A page without a picture is shown whole, as an embed. So is a run with console entries or of a lab, and one that needs
 * a file which the link lacks. Such a figure can have no claims, and `chapter check` does not test it.
 *
 * @format Chapter
 */
function readLink(
  fields: Fields,
  report: Report,
): Pick<FigureBlock, "link" | "scenario" | "fromUs"> | undefined {
  const field = fields.one("link");
  if (field === undefined) return undefined;
  for (const { key, line } of fields.all(...KEYS_IN_LINK, ...GOAL_KEYS.optional, ...GOAL_KEYS.repeated))
    report(line, `a figure with “link:” cannot have “${key}:”`);
  const link = field.text.replaceAll("\n", "").replace(/^[^#]*/, "");
  if (link === "") report(field.line, "“link” must be a link to a run, from Share → Copy link");
  const atS = Number(/[?&]t=(\d+(?:\.\d+)?)/.exec(link)?.[1] ?? 0);
  const scenario = /^#\/run\/([^?]*)/.exec(link)?.[1] ?? "";
  return { link, scenario, fromUs: fields.timeUs("from") ?? Math.round(atS * 1e6) };
}

/**
 * A directive is a fenced block of `key: value` lines, in which an indented line continues the value above it. Text values
 * are Markdown and may have claims. **`figure ID`** has these keys:
 *
 * | key | value |
 * |---|---|
 * | `title`, `scenario`, `until` | required, unless `code`, `link` or code blocks take the place of `scenario`. `title` is its heading, and names its files. `scenario` may also be `example-shop` or `example-shop-repaired`, for that example project's diagnosis, or an Elixir example of [your own agents](docs/agents.md), such as `epidemic.ex` |
 * | `seed`, `from`, `speed` | 1, 0 s and 1 unless given; `speed` is in virtual seconds per second |
 * | `page` | the page whose picture is shown, if not the scenario's first |
 * | `show` | a setting of that page, such as `picture = search`. The page `decision-log` needs `picture = log`, and `telemetry` needs its rows, as in `rows = requests, latency, failed`. `tuning` takes `variable = NAME` and `fixed = VALUE`, and has its band and totals in the scenario `tuning-day` |
 * | `set`, `bug` | a parameter as `name = value`, on top of the scenario's preset, and a seeded bug; both can be repeated |
 * | `plan` | a line of a fault plan, such as `at 2 s: crash n1`; can be repeated |
 * | `button` | the label of a button that only plays the run and its `plan`, in place of the picture's own action |
 *
 * A line of `plan` that the run skips is a mistake, and so is a violated invariant in a figure that has neither a `bug` nor code.
 * Only a built-in chapter's plan may `evaluate` Elixir. The figures of any other chapter are drawn for paper when you press
 * its **Print** button; until then, the browser's own command prints them as they are on the screen.
 *
 * @format Chapter
 */
function readFigure(fence: Fence, reader: Reader): FigureBlock {
  const { report } = reader;
  const inline = /^(scenario|code|link):/m.test(fence.body) ? undefined : readCode(reader);
  const hasOwnRun = inline !== undefined || /^(code|link):/m.test(fence.body);
  const keys = {
    required: hasOwnRun ? ["title", "until"] : ["title", "scenario", "until"],
    optional: ["seed", "from", "speed", "page", "button", ...GOAL_KEYS.optional, "scenario", "code", "link"],
    repeated: ["set", "show", "bug", "plan", ...GOAL_KEYS.repeated],
  };
  const fields = readFields(fence.body, fence.line, keys, report);
  const lineOf = (key: string): number => fields.one(key)?.line ?? fence.line;
  const named = fields.one("code");
  if (named && fields.one("scenario")) report(named.line, "a figure has either “scenario:” or “code:”");
  const code = named ? readCodeFile(named, reader) : inline;
  const linked = readLink(fields, report);
  const [fromUs = 0, untilUs] = [linked?.fromUs ?? fields.timeUs("from"), fields.timeUs("until")];
  if (untilUs !== undefined && untilUs <= fromUs)
    report(lineOf("until"), "“until” must be later than “from”");
  const page = fields.text("page");
  const block: FigureBlock = {
    kind: "figure",
    id: idOf(fence, report),
    line: fence.line,
    title: wordsOf(fields.prose("title")),
    scenario: fields.text("scenario") ?? (code === undefined ? "" : CODE_SCENARIO),
    seed: fields.number("seed", 0, SEED_MAX, true) ?? 1,
    page: page && migratePageId(page),
    lines: { scenario: lineOf(linked ? "link" : "scenario"), page: lineOf("page") },
    parameters: parametersOf(fields.all("set"), report),
    params: parametersOf(fields.all("show"), report),
    defects: fields.all("bug").map(({ text }) => text),
    plan: fields.all("plan").map(({ text, line }) => ({ text: text.replaceAll("\n", " "), line })),
    fromUs,
    untilUs: untilUs ?? 0,
    speed: fields.number("speed", 0.01, 100) ?? 1,
    button: fields.text("button") ?? (named && PLAY_LABEL),
    ...(code && { code }),
  };
  return linked ? { ...block, ...linked } : withGoal(block, fields, report);
}

function orderOf(given: Field | undefined, count: number, report: Report): readonly number[] {
  const indices = Array.from({ length: count }, (_, i) => i);
  if (given === undefined) return indices;
  const order = given.text.split(/[\s,]+/).map((number) => Number(number) - 1);
  if (order.length !== count || !indices.every((index) => order.includes(index)))
    report(given.line, `“order” must list each number from 1 to ${count} once`);
  return order;
}

function optionIdsOf({ text, line }: Field, count: number, report: Report): readonly string[] {
  const ids = text.split(/[\s,]+/);
  if (ids.length !== count || new Set(ids).size !== count || !ids.every((id) => /^[\w-]+$/.test(id)))
    report(line, `“ids” must list ${count} different names of letters, digits and hyphens`);
  return ids;
}

function choiceOf(fields: Fields, line: number, report: Report): Question {
  const given = fields.all("option", "right");
  if (given.length < 2 || given.length > OPTIONS_MAX)
    report(line, `a question needs 2 to ${OPTIONS_MAX} lines of “option:” and “right:”, or an “answer:”`);
  else if (fields.one("right") === undefined) report(line, "“right:” is missing");
  const right = given.flatMap(({ key }, index) => (key === "right" ? index : []));
  const ids = fields.one("ids");
  return {
    kind: right.length > 1 ? "some" : "one",
    text: wordsOf(fields.prose("question")),
    options: given.map(({ text, line: at }) => wordsOf(readInline(text, at, report))),
    right,
    ...(ids && { ids: optionIdsOf(ids, given.length, report) }),
    order: orderOf(fields.one("order"), given.length, report),
  };
}

function numberOf(fields: Fields, line: number, report: Report): Question {
  const given = fields.text("answer") ?? "";
  const [, digits, decimals = "", unit = ""] = /^(-?\d[\d,]*(?:\.(\d+))?) *(.*)$/.exec(given) ?? [];
  const ends = /^(-?[\d,.]+) to (-?[\d,.]+)$/.exec(fields.text("range") ?? "") ?? [];
  const [answer = 0, min = 0, max = 0] = [digits, ends[1], ends[2]].map((text) =>
    Number(text?.replaceAll(",", "")),
  );
  if (!(min <= answer && answer <= max && min < max))
    report(
      fields.one("answer")?.line ?? line,
      "write an answer such as “520 ms”, and a range around it such as “0 to 1000”",
    );
  const tolerance = fields.number("tolerance", 0, max > min ? max - min : Number.POSITIVE_INFINITY) ?? 0;
  const step = Number(`1e-${decimals.length}`);
  return {
    kind: "number",
    text: wordsOf(fields.prose("question")),
    min,
    max,
    step,
    unit,
    right: { value: answer, tolerance },
  };
}

function proofOf(fields: Fields, report: Report): Claim | undefined {
  const given = fields.one("check");
  const words = fields.text("answer") ?? fields.text("right");
  if (given === undefined || words === undefined) return undefined;
  const check = readCheck(given.text, words);
  if (check.ok) return { line: given.line, figure: fields.text("figure") ?? "", words, check: check.value };
  report(given.line, check.error);
  return undefined;
}

const QUESTION_KEYS = {
  lesson: { required: ["lesson", "gate"], optional: ["figure", "because"] },
  answer: {
    required: ["question", "answer", "range"],
    optional: ["figure", "check", "tolerance", "because"],
  },
  choice: {
    required: ["question"],
    optional: ["figure", "check", "order", "ids", "because"],
    repeated: ["option", "right"],
  },
} as const;

/**
 * **`predict ID`** has one of two forms. Each may have `because`, a text that is shown with the answer.
 *
 * | form | keys |
 * |---|---|
 * | a choice | `question`, lines of `option` and `right`, `figure` and `check`. With several `right` lines, the reader must pick them all. An optional `order: 3, 1, 2` shows the third option first, and keeps stored answers valid. With `ids: yes, no, maybe`, an answer is stored under its option's name instead of its position |
 * | a number | `question`, `answer: 520 ms`, `range: 0 to 1000`, an optional `tolerance`, `figure` and `check` |
 *
 * A question that needs no run leaves out both `figure` and `check`.
 *
 * The figure's own block comes right after the prediction. It stays hidden until the reader has answered or skipped, and
 * so does the text after it, up to the last paragraph with a claim about it. If the next figure shows the same
 * scenario, that figure and its text stay hidden too.
 *
 * @format Chapter
 */
function readPrediction(fence: Fence, reader: Reader): Block {
  const { body, line } = fence;
  const { report, take } = reader;
  const form = (/^(lesson|answer):/m.exec(body)?.[1] ?? "choice") as keyof typeof QUESTION_KEYS;
  const fields = readFields(body, line, QUESTION_KEYS[form], report);
  const named = fields.one("figure");
  if (form !== "lesson" && (named === undefined) !== (fields.one("check") === undefined))
    report(line, `“${named === undefined ? "figure" : "check"}:” is missing`);
  const figure = named && take("figure", named.text);
  if (named !== undefined && figure === undefined)
    report(named.line, `the block “figure ${named.text}” must come right after this prediction`);
  const block = {
    kind: "predict",
    id: idOf(fence, report),
    line,
    figure: figure && readFigure(figure, reader),
    proof: proofOf(fields, report),
    because: fields.prose("because"),
  } as const;
  if (form === "lesson")
    return migrateLessonQuestion(block, fields.text("lesson") ?? "", fields.text("gate") ?? "");
  return { ...block, question: (form === "answer" ? numberOf : choiceOf)(fields, line, report) };
}

function programOf({ body, line }: Fence, { report, take }: Reader): Program {
  const output = take("output");
  if (output === undefined && !hasAgents(body))
    report(line, "an “output” block with what this code prints must come right after it");
  return { line, code: body, output: output?.body ?? "" };
}

/**
 * **`elixir run`** must be followed by an `output` block. A
 * plain `elixir` block is only shown, as is an `output` block anywhere else. Code with `use MABEAM.Agent` runs for 10 s
 * in a figure, and needs no `output` block.
 *
 * @format Chapter
 */
function readElixir(fence: Fence, reader: Reader): Block {
  const { words, body, line } = fence;
  const [, mode, lesson] = words;
  if (mode !== "run")
    reader.report(
      line,
      mode === "given"
        ? GIVEN_ALONE
        : "write “elixir run”; a starter and a solution come right after an exercise",
    );
  else if ((lesson === undefined) === (body.trim() === ""))
    reader.report(line, "“elixir run” needs code, and nothing after “run”");
  if (mode === "given") return { kind: "listing", text: body };
  const program = programOf(fence, reader);
  return lesson === undefined ? { kind: "elixir", ...program } : migrateLessonCode(program, lesson);
}

/**
 * **`exercise ID`** has `title` and `task`. It also has an `answer`, or is followed by the blocks `elixir starter`,
 * `elixir solution` and `output`; it is then done when the reader's code prints that output.
 *
 * @format Chapter
 */
function readExercise(fence: Fence, reader: Reader): Block {
  const { report, take } = reader;
  const { body, line } = fence;
  const fields = readFields(body, line, { required: ["title", "task"], optional: ["answer"] }, report);
  const starter = take("elixir", "starter");
  const solution = take("elixir", "solution");
  const program = solution && programOf(solution, reader);
  const coding = starter && program && { starter: starter.body, solution: program };
  if (coding === undefined && (starter ?? solution ?? !fields.one("answer")))
    report(
      line,
      "an exercise needs an “answer:”, or the blocks “elixir starter”, “elixir solution” and “output”",
    );
  if (program !== undefined && hasAgents(program.code))
    report(
      line,
      "an exercise checks only a script's output; for agents, write a figure with a goal",
      "warning",
    );
  const [title, task, answer] = [
    wordsOf(fields.prose("title")),
    fields.prose("task"),
    fields.prose("answer"),
  ];
  return { kind: "exercise", id: idOf(fence, report), line, title, task, answer, coding };
}

/**
 * **`lab ID`** is a card with an optional `text` and `minutes`. A lab links back
 * to its card, or to the `section` whose id the card gives.
 *
 * @format Chapter
 */
function readLab(fence: Fence, { report }: Reader): LabBlock {
  const fields = readFields(
    fence.body,
    fence.line,
    { required: [], optional: ["text", "minutes", "section"] },
    report,
  );
  const minutes = fields.number("minutes", 1, 1_000, true);
  return {
    kind: "lab",
    id: idOf(fence, report),
    line: fence.line,
    text: fields.prose("text"),
    minutes,
    section: fields.text("section"),
  };
}

/**
 * Chapters for releases up to 0.7.0 may name a **lesson**, which is now a section of the course. `lesson ID` is a card
 * that leads to that section. A prediction with `lesson` and `gate` asks that lesson's question, with the answer that
 * was last measured, and an empty `elixir run LESSON` has its code.
 *
 * @format Chapter
 */
function readLesson(fence: Fence, { report }: Reader): Block {
  const fields = readFields(fence.body, fence.line, { required: [], optional: ["text"] }, report);
  return migrateLessonCard(idOf(fence, report), fence.line, fields.prose("text"));
}

const DIRECTIVES: ReadonlyMap<string, (fence: Fence, reader: Reader) => Block> = new Map([
  ["figure", readFigure],
  ["predict", readPrediction],
  ["elixir", readElixir],
  ["exercise", readExercise],
  ["lesson", readLesson],
  ["lab", readLab],
]);

/** Whether a fence with these words after its backticks holds text for the reader, and no code. */
export function hasProseFields(info: string): boolean {
  const [name = ""] = info.split(/\s/);
  return name !== "elixir" && DIRECTIVES.has(name);
}

/** Whether a fence with these words after its backticks is a directive, or code that belongs to one. */
export function isOwnBlock(info: string): boolean {
  return hasProseFields(info) || /^(elixir|ts|typescript)\s+(run|given|starter|solution)\b/.test(info);
}

/** A fence with the name of a language, or with none, is a listing. */
export function readFence(fence: Fence, reader: Reader): Block | undefined {
  const { words, body, line } = fence;
  const [name = ""] = words;
  // Other tools put options after the language, such as title="a.ex" or {1,3}.
  const hasId = /^[\w-]+$/.test(words[1] ?? "");
  const nearest = nearestName(name, DIRECTIVES.keys()) ?? "";
  const read = name === "elixir" && !hasId ? undefined : DIRECTIVES.get(name);
  if (read !== undefined) return read(fence, reader);
  if (hasId && /^\w/.test(name)) {
    if (editDistance(name.toLowerCase(), nearest) <= nearest.length / 3)
      reader.report(line, `there is no directive “${name}”; did you mean “${nearest}”?`);
    else reader.report(line, `“${name}” is no directive, so this block is shown as code`, "warning");
  }
  return listingOf(name, body, line, reader.report);
}
