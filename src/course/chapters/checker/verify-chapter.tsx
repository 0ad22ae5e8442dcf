/** Runs a chapter's figures and programs, and lists where its text disagrees with them. */

import { runInNewContext } from "node:vm";
import { renderToStaticMarkup } from "react-dom/server";
import { fileNameOf } from "#beam/world/attachments.ts";
import { describeAction } from "#beam/world/input.ts";
import { retiredParametersNote } from "#beam/world/migration.ts";
import { type Parameters, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { figureSpec } from "#dashboard/parts/figures/spec.ts";
import { PictureWidth } from "#dashboard/parts/picture/picture.tsx";
import { isElixirFile } from "#elixir/project/files.ts";
import { runProgram } from "#worker/program/run-program.ts";
import { codeIn } from "#worker/user-code.ts";
import { readOutput } from "#worker/views/output-view.ts";
import type { Block, Chapter, Claim, FigureBlock, Goal, Program, Report } from "../model/chapter.ts";
import { blocksOf, claimsOf, figuresOf } from "../model/contents.ts";
import { type Facts, factsOf } from "../model/facts.ts";
import { figureOfAgents, hasAgents, withCodeText } from "../model/figure-code.ts";
import { withValues } from "../model/goal.ts";
import { whyFalse } from "../model/judge-claim.ts";
import { AGENTS_RUN, judgeCondition, type Verdict, verdictText } from "../model/judge-goal.ts";
import { isSameOutput } from "../model/output.ts";
import { createReport } from "../model/read-chapter.ts";
import { COLUMN_PX } from "../model/still.ts";
import { figureOptions, listNotes, WHOLE_PAGE_CAUSE } from "../ui/figure-options.ts";
import { markOutdated, type ReferenceRuns } from "../ui/outdated-goal.ts";
import { type FigureReading, type HeadlessFigure, openFigure, type SharedRun } from "./figure-run.ts";
import { readRunKey, shareRun } from "./shared-runs.ts";

const PROGRAM_TIMEOUT_S = 60;
const STORY_SHOWN_MAX = 40;
const NEEDS_ALLOW_CODE =
  "this TypeScript would run with your rights. Read it, and add --allow-code if you trust it. The page runs it in a sandbox.";

interface VerifyOptions {
  readonly isBuiltIn?: boolean;
  /** Whether TypeScript may run, which has the rights of this process. Elixir is interpreted, and has none. */
  readonly allowsCode?: boolean;
  readonly onFacts?: ((figure: FigureBlock, atUs: number, facts: Facts) => void) | undefined;
  /** Takes a line for each value of a goal's controls. */
  readonly onAttempt?: ((text: string, figure: FigureBlock) => void) | undefined;
  /** Takes each note and warning, neither of which is a mistake. */
  readonly onRemark?: Report | undefined;
  readonly onMetInMiddle?: (block: FigureBlock) => void;
  readonly onEnd?: (block: FigureBlock, figure: HeadlessFigure) => void;
  readonly shared?: SharedRun;
}

const drawPicture = ({ picture }: FigureReading): string =>
  renderToStaticMarkup(<PictureWidth value={COLUMN_PX}>{picture}</PictureWidth>);

async function factsIn(reading: FigureReading, figure: HeadlessFigure): Promise<Facts> {
  return factsOf(
    { facts: await figure.facts(), run: reading.run },
    reading.outcome.text,
    drawPicture(reading),
  );
}

/**
 * Pages take their default for a value that they do not know. So a word is ignored if nonsense gives the same figure,
 * unless the page's data has that word, as it has for the default itself.
 */
function isIgnored(name: string, figure: HeadlessFigure): boolean {
  const { params, assigns } = figure.read();
  const value = params[name];
  let isRead = false;
  const drawWith = (given: unknown): string | undefined => {
    const get = (): unknown => {
      isRead = true;
      return given;
    };
    const reading = figure.readWith(Object.defineProperty({ ...params }, name, { get }));
    return reading && reading.action.label + reading.outcome.text + drawPicture(reading);
  };
  const drawn = drawWith(value);
  if (!isRead || typeof value !== "string") return !isRead;
  return drawn === drawWith("?") && !JSON.stringify(assigns).includes(JSON.stringify(value));
}

/** What an author needs to write a claim. */
export function describeFacts(
  { id }: FigureBlock,
  atUs: number,
  { outcome, shows, story, charts, results, violated }: Facts,
): string {
  return [
    `figure ${id} at ${atUs / 1e6} s`,
    `  outcome: ${outcome}`,
    `  shows: ${shows.join(" | ")}`,
    ...(story.length > STORY_SHOWN_MAX ? [`  (${story.length - STORY_SHOWN_MAX} earlier sentences)`] : []),
    ...story.slice(-STORY_SHOWN_MAX).map((sentence) => `  story: ${sentence}`),
    `  chart: ${JSON.stringify(charts)}`,
    ...results.map(({ id, title, unit, value }) => {
      const text = value === null ? "no value" : `${Number(value.toPrecision(6))} ${unit}`.trim();
      return `  result: ${id} = ${text} (${title})`;
    }),
    `  invariants: ${violated.join(", ") || "hold"}\n`,
  ].join("\n");
}

/** A model's own invariant may be meant to break, but its callbacks are not meant to fail. */
function reviewCode(
  line: number,
  reading: FigureReading,
  report: Report,
  onRemark: Report | undefined,
): void {
  const { violation } = reading.run.invariants[AGENTS_RUN] ?? {};
  if (violation) report(line, violation.text);
  for (const note of listNotes(reading.assigns)) onRemark?.(line, `warning: ${note}`);
}

async function verifyRun(
  block: FigureBlock,
  claims: readonly Claim[],
  report: Report,
  { isBuiltIn, allowsCode, onFacts, onEnd, onRemark, shared }: VerifyOptions,
): Promise<{ readonly scenario: Scenario; readonly verdicts: readonly Verdict[] } | undefined> {
  const options = await figureOptions(block, isBuiltIn);
  const refuseClaims = (): undefined => {
    for (const { line } of claims) report(line, WHOLE_PAGE_CAUSE);
    return undefined;
  };
  if (!options.ok && options.error.isWholePage) return refuseClaims();
  if (!options.ok) return void report(options.error.line, options.error.cause);
  // The file's name decides how it runs, and a `set:` or `control:` line can give any block's text another name.
  const code = codeIn(options.value.parameters);
  if (code && !isElixirFile(fileNameOf(code)) && !allowsCode)
    return void report(block.code?.line ?? block.line, NEEDS_ALLOW_CODE);
  const figure = await openFigure(options.value, shared);
  if (block.link !== undefined && !figure.hasPicture()) return refuseClaims();
  await figure.press(0);
  const endUs = figure.endUs();
  const timeOf = ({ check }: Pick<Claim, "check">): number => check.atUs ?? endUs;
  const conditions = block.goal?.conditions ?? [];
  const factsByTime = new Map<number, Facts>();
  for (const atUs of [...new Set([...claims.map(timeOf), ...conditions.map(timeOf), endUs])].sort(
    (a, b) => a - b,
  )) {
    await shared?.waitForTurn(atUs);
    const reading = figure.seek(atUs);
    const run = figure.simulation();
    const facts = await factsIn(reading, figure);
    factsByTime.set(atUs, facts);
    onFacts?.(block, atUs, facts);
    for (const { line, check, words } of claims.filter((claim) => timeOf(claim) === atUs)) {
      const cause = whyFalse(check, words, facts);
      if (cause !== undefined) report(line, cause);
    }
    if (atUs !== endUs) continue;
    onEnd?.(block, figure);
    for (const { action, reason } of run.skipped)
      report(block.line, `“${describeAction(action, run.world.actions)}” is skipped: ${reason}`);
    const violated = facts.violated.find((id) => reading.run.invariants[id]?.violation);
    if (block.code !== undefined) reviewCode(block.code.line, reading, report, onRemark);
    else if (violated !== undefined && figure.spec.defects.length === 0 && !(block.link && code))
      report(block.line, `the run violates the invariant ${violated} without a seeded bug`);
  }
  const verdicts = conditions.map((one) => judgeCondition(one, factsByTime.get(one.atUs) as Facts));
  for (const { condition, mistake } of verdicts) if (mistake !== undefined) report(condition.line, mistake);
  return { scenario: figure.simulation().world.scenario, verdicts };
}

async function verifyFigure(
  block: FigureBlock,
  claims: readonly Claim[],
  report: Report,
  options: VerifyOptions,
): Promise<void> {
  const { isBuiltIn = false, allowsCode = false, onAttempt, onRemark, onMetInMiddle } = options;
  const { goal } = block;
  const first = await verifyRun(block, claims, report, options);
  if (first === undefined || goal === undefined) return;
  await verifyGoal({
    block,
    goal,
    report,
    isBuiltIn,
    onAttempt: onAttempt && ((text) => onAttempt(text, block)),
    onRemark,
    onMetInMiddle,
    scenario: first.scenario,
    atStart: first.verdicts,
    attempt: async (changed, reportOfRun) =>
      (
        await verifyRun(changed, [], reportOfRun, { isBuiltIn, allowsCode, onRemark }).catch((error: Error) =>
          reportOfRun(block.code?.line ?? block.line, error.message),
        )
      )?.verdicts ?? [],
  });
}

/** Node can stop code only by wall time. A program that a busy machine has kept from its processor time starts again with more. */
async function outputOf(code: string, wallS = 1.25 * PROGRAM_TIMEOUT_S): Promise<string> {
  const limited = (run: () => number): number =>
    runInNewContext("run()", { run }, { timeout: wallS * 1_000 });
  const before = process.threadCpuUsage();
  try {
    return (await runProgram(code, undefined, limited)).output;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    const { user, system } = process.threadCpuUsage(before);
    if ((user + system) / 1e6 < PROGRAM_TIMEOUT_S) return outputOf(code, 4 * wallS);
    return `(stopped after ${PROGRAM_TIMEOUT_S} s of processor time without an end)`;
  }
}

async function verifyAgents(
  { line, code, output }: Program,
  report: Report,
  { onRemark }: VerifyOptions,
): Promise<void> {
  const onEnd = (_block: FigureBlock, figure: HeadlessFigure): void => {
    const printed = readOutput(figure.simulation());
    if (output.trim() !== "" && !isSameOutput(printed, output)) report(line, `this code prints:\n${printed}`);
  };
  await verifyRun(figureOfAgents(code, line), [], report, { onEnd, onRemark }).catch((error: Error) =>
    report(line, error.message),
  );
}

async function verifyProgram(program: Program, report: Report, options: VerifyOptions): Promise<void> {
  const { line, code, output } = program;
  if (hasAgents(code)) return verifyAgents(program, report, options);
  const printed = await outputOf(code);
  if (!isSameOutput(printed, output)) report(line, `this code prints:\n${printed}`);
}

type Runnable = Extract<Block, { kind: "figure" | "elixir" | "exercise" }>;

async function verifyCode(block: Runnable, report: Report, options: VerifyOptions): Promise<void> {
  if (block.kind === "elixir") await verifyProgram(block, report, options);
  if (block.kind !== "exercise" || block.coding === undefined) return;
  const { starter, solution } = block.coding;
  await verifyProgram(solution, report, options);
  if (isSameOutput(await outputOf(starter), solution.output))
    report(block.line, "the starter already prints what the solution does");
}

/** What can be checked apart from the rest of a chapter: the figures of one run, or one program. */
export interface ChapterPart {
  /** Places in `listRunnable`. */
  readonly blocks: readonly number[];
  /** That of the first. */
  readonly line: number;
  /** How far its run goes, as a guess at its cost. */
  readonly untilUs: number;
}

export interface Finding {
  /** Of the warnings about retired parameters, only a chapter's first is shown. */
  readonly kind: "mistake" | "remark" | "retired";
  readonly line: number;
  readonly cause: string;
}

function listRunnable(chapter: Chapter): readonly Runnable[] {
  const withCode = blocksOf(chapter).flatMap((block) =>
    block.kind === "elixir" || (block.kind === "exercise" && block.coding) ? block : [],
  );
  return [...figuresOf(chapter), ...withCode];
}

export async function listParts(chapter: Chapter, isBuiltIn?: boolean): Promise<readonly ChapterPart[]> {
  const parts = new Map<string | number, ChapterPart>();
  for (const [at, block] of listRunnable(chapter).entries()) {
    const figure = block.kind === "figure" ? block : undefined;
    const key = (figure && (await readRunKey(figure, isBuiltIn))) ?? at;
    const { blocks = [], line = block.line, untilUs = 0 } = parts.get(key) ?? {};
    parts.set(key, { blocks: [...blocks, at], line, untilUs: Math.max(untilUs, figure?.untilUs ?? 0) });
  }
  return [...parts.values()];
}

export async function verifyPart(
  chapter: Chapter,
  part: ChapterPart,
  given: VerifyOptions,
): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  const reportAs =
    (kind: Finding["kind"]): Report =>
    (line, cause) =>
      void findings.push({ kind, line, cause });
  const report = reportAs("mistake");
  const options = { ...given, onRemark: reportAs("remark") };
  const onEnd = (block: FigureBlock, figure: HeadlessFigure): void => {
    options.onEnd?.(block, figure);
    for (const [name, value] of block.link === undefined ? Object.entries(block.params) : [])
      if (isIgnored(name, figure))
        report(block.line, `the page ${figure.spec.page} cannot show “${name} = ${value}” in this figure`);
    const note = retiredParametersNote(figure.simulation().world.scenario.parameters, block.parameters);
    if (note !== undefined) reportAs("retired")(block.line, `warning: ${note}`);
  };
  const verify = (block: Runnable, shared: SharedRun): Promise<void> => {
    if (block.kind !== "figure") return verifyCode(block, report, options);
    const claims = claimsOf(chapter).filter(({ figure }) => figure === block.id);
    return verifyFigure(block, claims, report, { ...options, onEnd, shared }).catch((error: Error) =>
      report(block.code?.line ?? block.line, error.message),
    );
  };
  const blocks = listRunnable(chapter).filter((_, at) => part.blocks.includes(at));
  await shareRun(blocks.map((block) => (shared) => verify(block, shared)));
  return findings;
}

/** Returns the mistakes, each as `FILE:LINE: cause`, and passes the other findings to `onRemark`. */
export function reportFindings(
  file: string,
  findings: readonly Finding[],
  onRemark: Report | undefined,
): readonly string[] {
  const { report, list } = createReport(file);
  const firstRetired = findings.toSorted((a, b) => a.line - b.line).find(({ kind }) => kind === "retired");
  for (const finding of findings) {
    const { kind, line, cause } = finding;
    if (kind === "mistake") report(line, cause);
    else if (kind === "remark" || finding === firstRetired) onRemark?.(line, cause);
  }
  return list();
}

// Proves that a figure's goal is missed at the start and met by its solution, and that the scenario takes every value.

interface GoalCheck {
  readonly block: FigureBlock;
  readonly goal: Goal;
  readonly scenario: Scenario;
  readonly atStart: readonly Verdict[];
  /** Runs the figure with other values, and reports the mistakes of that run. */
  readonly attempt: (block: FigureBlock, report: Report) => Promise<readonly Verdict[]>;
  readonly report: Report;
  /** A built-in goal must also be a trade-off. */
  readonly isBuiltIn: boolean;
  /** If it is given, each value of each control is run and described. */
  readonly onAttempt: ((text: string) => void) | undefined;
  readonly onRemark: Report | undefined;
  /** If it is given, it is called for a goal that a click on the middle of a slider meets. */
  readonly onMetInMiddle: ((block: FigureBlock) => void) | undefined;
}

function settingsText(values: Parameters): string {
  return Object.entries(values)
    .map(([name, value]) => `${name} = ${value}`)
    .join(" and ");
}

/** The end of a mistake's text, which names the cause that the page gives its reader. Empty if no check is outdated. */
function adviseUpdate(verdicts: readonly Verdict[]): string {
  const texts = verdicts
    .filter(({ isOutdated }) => isOutdated)
    .map(({ condition }) => `“${condition.check.text}”`);
  return texts.length === 0
    ? ""
    : `; the goal needs an update, because the figure does not have the words ${texts.join(" and ")}; --facts prints its words`;
}

async function takesEveryValue({ block, goal, scenario, report, isBuiltIn }: GoalCheck): Promise<boolean> {
  for (const { name, values, line } of goal.controls)
    for (const value of values) {
      const options = await figureOptions(withValues(block, { ...goal.start, [name]: value }), isBuiltIn);
      const taken = options.ok ? resolveParameters(scenario, figureSpec(options.value).parameters) : options;
      if (taken.ok) continue;
      const cause = typeof taken.error === "string" ? taken.error : taken.error.cause;
      report(line, `the figure cannot run with ${name} = ${value}: ${cause}`);
      return false;
    }
  return true;
}

/** A count of zero and a `not` also hold for a text that no run has. Further values are run only until the text occurs. */
async function reportUnmatched(
  { goal, atStart, report, isBuiltIn, onRemark }: GoalCheck,
  verdictsWith: (changes: Parameters) => Promise<readonly Verdict[]>,
): Promise<void> {
  const others = goal.controls.flatMap(({ name, values }) => values.map((value) => ({ [name]: value })));
  const occursAnywhere = async (index: number): Promise<boolean> => {
    if (atStart[index]?.occurs) return true;
    for (const changes of [goal.start, goal.solution, ...others])
      if ((await verdictsWith(changes))[index]?.occurs) return true;
    return false;
  };
  for (const [index, { check, line }] of goal.conditions.entries()) {
    if ((check.kind !== "count" && !check.isNegated) || (await occursAnywhere(index))) continue;
    const cause = `no value that was tried makes “${check.text}” occur, so this condition tells none of them apart; --facts prints the figure's words`;
    if (isBuiltIn) report(line, cause);
    else onRemark?.(line, `warning: ${cause}`);
  }
}

/** Of an even number of values, a click may hit either of the two in the middle. */
async function isMetInMiddle(
  { controls, start }: Goal,
  verdictsWith: (changes: Parameters) => Promise<readonly Verdict[]>,
): Promise<boolean> {
  for (const { name, values } of controls)
    for (const value of values.filter((_, i) => Math.abs(i - (values.length - 1) / 2) < 1))
      if ((await verdictsWith({ ...start, [name]: value })).every(({ isMet }) => isMet)) return true;
  return false;
}

async function verifyGoal(check: GoalCheck): Promise<void> {
  const { block, goal, atStart, attempt, report, isBuiltIn, onAttempt } = check;
  const { controls, start, solution } = goal;
  if (!(await takesEveryValue(check)) || atStart.some(({ mistake }) => mistake !== undefined)) return;
  const solvedCode = block.code?.solution;
  const known = new Map(solvedCode === undefined ? [[settingsText(start), atStart]] : []);
  const solved = withCodeText(block, solvedCode);
  const describe = (values: Parameters, code: string): string =>
    [settingsText(values), solvedCode === undefined ? "" : code].filter(Boolean).join(" and ");
  const verdictsWith = async (changes: Parameters, reportOfRun = report): Promise<readonly Verdict[]> => {
    const values = { ...start, ...solution, ...changes };
    const text = settingsText(values);
    const verdicts =
      known.get(text) ??
      (await attempt(withValues(solved, values), (line, cause) =>
        reportOfRun(line, `with ${describe(values, "the solution's code")}, ${cause}`),
      ));
    known.set(text, verdicts);
    return verdicts;
  };
  const runs: ReferenceRuns = { atStart: async () => atStart, withSolution: () => verdictsWith({}) };
  if (atStart.every(({ isMet }) => isMet)) {
    const advice = adviseUpdate(await markOutdated(atStart, runs));
    report(
      block.line,
      `the goal is already met at the start, with ${describe(start, "the code as it is")}${advice}`,
    );
  }
  const ofSolution = await verdictsWith({});
  for (const [index, verdict] of (await markOutdated(ofSolution, runs)).entries()) {
    const { condition, found } = verdict;
    if (ofSolution[index]?.isMet) continue;
    const cause = `the solution ${describe(solution, "code")} misses “${condition.words}”: ${found}`;
    report(condition.line, cause + adviseUpdate([verdict]));
  }
  for (const { name, values, line } of isBuiltIn ? controls : []) {
    const missed: number[] = [];
    for (const value of [...values.slice(0, 1), ...values.slice(-1)])
      missed.push((await verdictsWith({ [name]: value })).findIndex(({ isMet }) => !isMet));
    if (missed.includes(-1) || missed[0] === missed[1])
      report(line, "the two ends of a built-in control must miss the goal for different reasons");
  }
  await reportUnmatched(check, (changes) => verdictsWith(changes, () => undefined));
  if (check.onMetInMiddle && (await isMetInMiddle(goal, verdictsWith))) check.onMetInMiddle(block);
  if (onAttempt === undefined) return;
  if (solvedCode !== undefined)
    for (const [name, verdicts] of [
      ["at the start", atStart],
      ["with the solution", await verdictsWith({})],
    ] as const)
      onAttempt(`goal ${block.id} ${name}: ${verdicts.map(verdictText).join(" | ")}`);
  for (const { name, values } of controls)
    for (const value of values) {
      const verdicts = await verdictsWith({ [name]: value }, () => undefined);
      const settings = settingsText({ ...solution, [name]: value });
      onAttempt(`goal ${block.id} with ${settings}: ${verdicts.map(verdictText).join(" | ")}`);
    }
}
