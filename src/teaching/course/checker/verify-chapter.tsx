/** Runs a chapter's figures and programs, and lists where its text disagrees with them. */

import { runInNewContext } from "node:vm";
import { renderToStaticMarkup } from "react-dom/server";
import { isElixirFile } from "../../../elixir/project/files.ts";
import { fileNameOf } from "../../../engine/world/attachments.ts";
import { describeAction } from "../../../engine/world/input.ts";
import { retiredParametersNote } from "../../../engine/world/migration.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import { codeIn } from "../../../host/user-code.ts";
import { readOutput } from "../../../host/views/output-view.ts";
import { PictureWidth } from "../../../web/picture/picture.tsx";
import { runProgram } from "../host/run-program.ts";
import type { Chapter, Claim, FigureBlock, Program, Report } from "../model/chapter.ts";
import { blocksOf, claimsOf, figuresOf } from "../model/contents.ts";
import { type Facts, factsOf } from "../model/facts.ts";
import { figureOfAgents, hasAgents } from "../model/figure-code.ts";
import { whyFalse } from "../model/judge-claim.ts";
import { AGENTS_RUN, judgeCondition, type Verdict } from "../model/judge-goal.ts";
import { isSameOutput } from "../model/output.ts";
import { createReport } from "../model/read-chapter.ts";
import { COLUMN_PX } from "../model/still.ts";
import { figureOptions, listNotes, WHOLE_PAGE_CAUSE } from "../ui/figure-options.ts";
import { type FigureReading, type HeadlessFigure, openFigure } from "./figure-run.ts";
import { verifyGoal } from "./verify-goal.ts";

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
  readonly onAttempt?: ((text: string) => void) | undefined;
  /** Takes each note and warning, neither of which is a mistake. */
  readonly onRemark?: Report | undefined;
  readonly onMetInMiddle?: (block: FigureBlock) => void;
  readonly onEnd?: (block: FigureBlock, figure: HeadlessFigure) => void;
}

async function factsIn(reading: FigureReading, figure: HeadlessFigure): Promise<Facts> {
  const { picture, outcome, run } = reading;
  const markup = renderToStaticMarkup(<PictureWidth value={COLUMN_PX}>{picture}</PictureWidth>);
  return factsOf({ facts: await figure.facts(), run }, outcome.text, markup);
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
  { isBuiltIn, allowsCode, onFacts, onEnd, onRemark }: VerifyOptions,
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
  const figure = await openFigure(options.value);
  if (block.link !== undefined && !figure.hasPicture()) return refuseClaims();
  await figure.press(0);
  const endUs = figure.endUs();
  const timeOf = ({ check }: Pick<Claim, "check">): number => check.atUs ?? endUs;
  const conditions = block.goal?.conditions ?? [];
  const factsByTime = new Map<number, Facts>();
  for (const atUs of [...new Set([...claims.map(timeOf), ...conditions.map(timeOf), endUs])].sort(
    (a, b) => a - b,
  )) {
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
    ...{ block, goal, report, isBuiltIn, onAttempt, onRemark, onMetInMiddle },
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

function programsOf(chapter: Chapter): readonly Program[] {
  return blocksOf(chapter).flatMap((block) =>
    block.kind === "elixir" ? block : block.kind === "exercise" ? (block.coding?.solution ?? []) : [],
  );
}

async function outputOf(code: string): Promise<string> {
  const limited = (run: () => number): number =>
    runInNewContext("run()", { run }, { timeout: PROGRAM_TIMEOUT_S * 1_000 });
  try {
    return (await runProgram(code, undefined, limited)).output;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    return `(stopped after ${PROGRAM_TIMEOUT_S} s without an end)`;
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

async function verifyPrograms(chapter: Chapter, report: Report, options: VerifyOptions): Promise<void> {
  for (const program of programsOf(chapter)) {
    const { line, code, output } = program;
    if (hasAgents(code)) {
      await verifyAgents(program, report, options);
      continue;
    }
    const printed = await outputOf(code);
    if (!isSameOutput(printed, output)) report(line, `this code prints:\n${printed}`);
  }
  for (const block of blocksOf(chapter)) {
    if (block.kind !== "exercise" || block.coding === undefined) continue;
    const { starter, solution } = block.coding;
    if (isSameOutput(await outputOf(starter), solution.output))
      report(block.line, "the starter already prints what the solution does");
  }
}

export async function verifyChapter(
  chapter: Chapter,
  options: VerifyOptions = {},
): Promise<readonly string[]> {
  const { report, list } = createReport(chapter.file);
  let hasWarned = false;
  const onEnd = (block: FigureBlock, figure: HeadlessFigure): void => {
    options.onEnd?.(block, figure);
    const note = retiredParametersNote(figure.simulation().world.scenario.parameters, block.parameters);
    if (note === undefined || hasWarned) return;
    hasWarned = true;
    options.onRemark?.(block.line, `warning: ${note}`);
  };
  for (const block of figuresOf(chapter)) {
    const claims = claimsOf(chapter).filter(({ figure }) => figure === block.id);
    await verifyFigure(block, claims, report, { ...options, onEnd }).catch((error: Error) =>
      report(block.code?.line ?? block.line, error.message),
    );
  }
  await verifyPrograms(chapter, report, options);
  return list();
}
