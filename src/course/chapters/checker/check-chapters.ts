/** Checks a teacher's chapters: their names against the catalog, and their claims and programs against their runs. */

import { pluralize } from "#beam/base/index.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { GLOSSARY } from "#catalog/glossary.ts";
import { createPool, type Pool, type PoolOptions } from "#worker/worker-pool.ts";
import type { Chapter } from "../model/chapter.ts";
import { claimsOf, figuresOf } from "../model/contents.ts";
import { createReport, readChapter } from "../model/read-chapter.ts";
import { missingParts, unknownNames } from "./review-chapter.ts";
import { earlyUses } from "./terms.ts";
import {
  type ChapterPart,
  describeFacts,
  type Finding,
  listParts,
  reportFindings,
  verifyPart,
} from "./verify-chapter.tsx";

// The command line reaches the page's code only through the checker.
export { listFigureMistakes, listMissingFiles } from "../ui/figure-options.ts";

/** Plain data, as is its outcome, so that another thread can run it. */
interface CheckJob extends Pick<CheckOptions, "showsFacts" | "allowsCode"> {
  readonly chapter: Chapter;
  readonly part: ChapterPart;
}

interface CheckOutcome {
  readonly findings: readonly Finding[];
  /** What `--facts` prints, with the line of its figure. */
  readonly facts: readonly { readonly line: number; readonly text: string }[];
}

interface CheckOptions {
  /** The ids of the whole course. A term that an earlier chapter has explained counts as known. */
  readonly order: readonly string[];
  readonly showsFacts: boolean;
  readonly allowsCode: boolean;
  readonly print: (text: string) => void;
  /** Each thread runs `runCheckJob`. */
  readonly threads: PoolOptions<CheckJob, CheckOutcome, never>;
}

export async function runCheckJob({
  chapter,
  part,
  showsFacts,
  allowsCode,
}: CheckJob): Promise<CheckOutcome> {
  const facts: CheckOutcome["facts"][number][] = [];
  const findings = await verifyPart(chapter, part, {
    onFacts: showsFacts
      ? (figure, ...rest) => facts.push({ line: figure.line, text: describeFacts(figure, ...rest) })
      : undefined,
    onAttempt: showsFacts ? (text, { line }) => facts.push({ line, text }) : undefined,
    allowsCode,
  });
  return { findings, facts };
}

/** The longest runs are queued first, so that no thread begins one when the others are about to finish. */
function queueParts(
  chapter: Chapter,
  parts: readonly ChapterPart[],
  { run }: Pool<CheckJob, CheckOutcome>,
  { showsFacts, allowsCode }: CheckOptions,
): Promise<readonly CheckOutcome[]> {
  const outcomes = parts
    .toSorted((a, b) => b.untilUs - a.untilUs)
    .map((part) =>
      run({ chapter, part, showsFacts, allowsCode }).catch((error: Error): CheckOutcome => {
        return { findings: [{ kind: "mistake", line: part.line, cause: error.message }], facts: [] };
      }),
    );
  return Promise.all(outcomes);
}

/** Returns the number of mistakes. The rules of style of the built-in course give only notes. */
export async function checkChapters(own: readonly Chapter[], options: CheckOptions): Promise<number> {
  const { order, print } = options;
  const pool = createPool(options.threads);
  const queued = new Map<Chapter, Promise<readonly CheckOutcome[]>>();
  for (const chapter of own)
    queued.set(chapter, queueParts(chapter, await listParts(chapter), pool, options));
  const builtIn = await Promise.all(CHAPTERS.map(async ({ file, text }) => readChapter(file, await text())));
  const all = [...own, ...builtIn.flatMap((chapter) => (chapter.ok ? chapter.value : []))];
  const uses = earlyUses(
    order.flatMap((id) => all.find((chapter) => chapter.id === id) ?? []),
    GLOSSARY,
  );
  let count = 0;
  for (const [chapter, ending] of queued) {
    const { file } = chapter;
    const remarks = createReport(file);
    const outcomes = await ending;
    for (const { text } of outcomes.flatMap(({ facts }) => facts).sort((a, b) => a.line - b.line))
      print(text);
    const findings = outcomes.flatMap((outcome) => outcome.findings);
    const ofRuns = reportFindings(file, findings, remarks.report);
    const mistakes = [...unknownNames(chapter, all), ...ofRuns];
    const hidden = CHAPTERS.find(({ id }) => id === chapter.id);
    if (hidden !== undefined)
      print(`${file}:1: note: with this name, it takes the place of the built-in chapter “${hidden.title}”`);
    for (const part of missingParts(chapter)) print(`${file}:1: note: the built-in chapters have ${part}`);
    for (const { line, word } of uses.filter((use) => use.chapter === chapter))
      print(`${file}:${line}: note: “${word}” has not been explained yet`);
    for (const line of [...remarks.list(), ...mistakes]) print(line);
    const checked = `${pluralize(figuresOf(chapter).length, "figure")}, ${pluralize(claimsOf(chapter).length, "claim")}`;
    const goals = figuresOf(chapter).filter(({ goal }) => goal !== undefined).length;
    print(
      `checked ${file}: “${chapter.title}”, ${checked}${goals > 0 ? `, ${pluralize(goals, "goal")}` : ""}`,
    );
    count += mistakes.length;
  }
  pool.rest();
  return count;
}
