/** What a chapter contains, in reading order. */

import { type ChoiceQuestion, isChoice, type NumberQuestion } from "../../questions/model/question.ts";
import type {
  Block,
  Chapter,
  ChapterOutline,
  Claim,
  FigureBlock,
  Inline,
  PredictionBlock,
  SectionEntry,
} from "./chapter.ts";
import { splitMaths } from "./maths.ts";

export function blocksOf({ lead, sections }: Chapter): readonly Block[] {
  return [...lead, ...sections.flatMap(({ blocks }) => blocks)];
}

export function idsOf(blocks: readonly Block[], kind: Block["kind"]): readonly string[] {
  return blocks.flatMap((block) => (block.kind === kind && "id" in block ? block.id : []));
}

export function figuresOf(chapter: Chapter): readonly FigureBlock[] {
  return figuresIn(blocksOf(chapter));
}

function figuresIn(blocks: readonly Block[]): readonly FigureBlock[] {
  return blocks.flatMap((block) =>
    block.kind === "figure" ? block : "figure" in block ? (block.figure ?? []) : [],
  );
}

/** By the name of each file that figures run, the line that first names it. */
export function codeFilesOf(chapter: Chapter): ReadonlyMap<string, number> {
  const lines = new Map<string, number>();
  for (const { code } of figuresOf(chapter))
    if (code?.file !== undefined && !lines.has(code.file)) lines.set(code.file, code.line);
  return lines;
}

/** "2.1" for the first figure of chapter 2. */
export function figureNumber(chapter: Chapter, id: string): string {
  return `${chapter.number}.${figuresOf(chapter).findIndex((figure) => figure.id === id) + 1}`;
}

/** The sentences of a block, one list of parts for each paragraph, cell or question. Titles and code are left out. */
export function passagesOf(block: Block): readonly (readonly Inline[])[] {
  switch (block.kind) {
    case "paragraph":
      return [block.parts];
    case "footnote":
    case "quote":
      return block.blocks.flatMap(passagesOf);
    case "list":
      return block.items.flat().flatMap(passagesOf);
    case "table":
      return block.rows.flat();
    case "predict": {
      const { question, line, because } = block;
      // The words of a borrowed question are not the author's.
      const asked = block.experiment ? [] : [question.text, ...(isChoice(question) ? question.options : [])];
      return [
        ...asked.map((text): readonly Inline[] => [{ kind: "text", text, line }]),
        because,
        ...(block.figure ? passagesOf(block.figure) : []),
      ];
    }
    case "figure":
      return block.goal ? [block.goal.because] : [];
    case "exercise":
      return [block.task, block.answer];
    case "reading":
    case "lab":
      return [block.text];
    default:
      return [];
  }
}

/** A block, and those inside it. */
export function withNested(block: Block): readonly Block[] {
  const inner = block.kind === "list" ? block.items.flat() : "blocks" in block ? block.blocks : [];
  return [block, ...inner.flatMap(withNested)];
}

/** Every part of the chapter's sentences, those inside others too, and what its headings have besides words. */
export function partsOf({ lead, sections }: Chapter): readonly Inline[] {
  return [...lead, ...sections.flatMap(({ heading, blocks }) => [heading, ...blocks])].flatMap(partsIn);
}

export function partsIn(block: Block): readonly Inline[] {
  // A claim or reference in a heading is only its words, and is not checked.
  const inHeadings = withNested(block)
    .flatMap((one) => (one.kind === "heading" ? one.parts.flatMap(withInner) : []))
    .filter(({ kind }) => !["text", "claim", "reference"].includes(kind));
  return [...inHeadings, ...passagesOf(block).flat().flatMap(withInner)];
}

function withInner(part: Inline): readonly Inline[] {
  return [part, ...("parts" in part ? part.parts.flatMap(withInner) : [])];
}

export interface PlacedFormula {
  readonly tex: string;
  readonly isDisplay: boolean;
  readonly line: number;
}

export function formulasIn(text: string, line: number): readonly PlacedFormula[] {
  return splitMaths(text).flatMap((one) => (typeof one === "string" ? [] : { ...one, line }));
}

/** In the order of their lines. Those of questions, of the titles of blocks and of goals count too, which are plain text. */
export function formulasOf(chapter: Chapter): readonly PlacedFormula[] {
  const inProse = partsOf(chapter).flatMap((part) => {
    if (part.kind === "text") return formulasIn(part.text, part.line);
    return part.kind === "maths" ? [part] : [];
  });
  const figures = figuresOf(chapter);
  const titled = [...figures, ...blocksOf(chapter).filter((block) => block.kind === "exercise")];
  const goals = figures.flatMap(({ goal }) => goal ?? []);
  return [
    ...inProse,
    ...titled.flatMap(({ title, line }) => formulasIn(title, line)),
    ...goals
      .flatMap(({ conditions }) => conditions)
      .flatMap(({ words, measure = "", line }) => [words, measure].flatMap((text) => formulasIn(text, line))),
    ...goals
      .flatMap(({ controls }) => controls)
      .flatMap(({ label, ends, line }) => [label, ...ends].flatMap((text) => formulasIn(text, line))),
  ].sort((a, b) => a.line - b.line);
}

export interface Step {
  readonly block: Block;
  /** What follows a prediction and would give its answer away. */
  readonly withheld: readonly Block[];
}

/**
 * Withholds the text that directly follows a prediction, up to its last claim about the prediction's figure. If the next
 * figure shows the same scenario, it and the text about it are withheld too.
 */
export function withholdAnswers(blocks: readonly Block[]): readonly Step[] {
  const steps: Step[] = [];
  let next = 0;
  for (const [i, block] of blocks.entries()) {
    if (i < next) continue;
    const figure = block.kind === "predict" ? block.figure : undefined;
    const withheld = figure === undefined ? [] : blocksAbout(figure, blocks.slice(i + 1));
    steps.push({ block, withheld });
    next = i + 1 + withheld.length;
  }
  return steps;
}

function blocksAbout(figure: FigureBlock, blocks: readonly Block[]): readonly Block[] {
  const end = blocks.findIndex(
    ({ kind }) => !["paragraph", "list", "table", "quote", "rule", "footnote"].includes(kind),
  );
  const next = blocks[end];
  if (next?.kind === "figure" && next.scenario === figure.scenario)
    return [...blocks.slice(0, end + 1), ...blocksAbout(next, blocks.slice(end + 1))];
  const text = end < 0 ? blocks : blocks.slice(0, end);
  const isAboutIt = (block: Block): boolean =>
    partsIn(block).some((part) => part.kind === "claim" && part.claim.figure === figure.id);
  return text.slice(0, text.findLastIndex(isAboutIt) + 1);
}

export function claimsOf(chapter: Chapter): readonly Claim[] {
  const inProse = partsOf(chapter).flatMap((part) => (part.kind === "claim" ? part.claim : []));
  const proofs = blocksOf(chapter).flatMap((block) => (block.kind === "predict" ? (block.proof ?? []) : []));
  return [...inProse, ...proofs];
}

function scenariosIn(blocks: readonly Block[]): readonly string[] {
  const shown = figuresIn(blocks).flatMap(({ code, scenario }) => (code === undefined ? scenario : []));
  const linked = blocks
    .flatMap(partsIn)
    .flatMap((part) => (part.kind === "link" && /^#\/run\/([\w-]+)/.exec(part.href)?.[1]) || []);
  return [...new Set([...shown, ...linked])];
}

type QuizPrediction = PredictionBlock & {
  readonly question: ChoiceQuestion | NumberQuestion;
  readonly figure: FigureBlock;
};

/** A quiz only plays its run, so the figure's fault must be in its plan, and not behind the picture's own button. */
export function canBeQuiz(block: Block): block is QuizPrediction {
  if (block.kind !== "predict" || block.question.kind === "curve") return false;
  return block.figure?.button !== undefined && block.figure.code === undefined;
}

export function entryOf(chapter: Chapter): ChapterOutline {
  const { file, id, number, title, summary, minutes } = chapter;
  const sections = chapter.sections.map(({ blocks, heading: _heading, ...section }): SectionEntry => {
    const formerIds = [...chapter.moved].flatMap(([from, to]) => (to === section.id ? from : []));
    const withGoals = figuresIn(blocks).filter(({ goal }) => goal !== undefined);
    const scenarios = scenariosIn(blocks);
    const quizzes = blocks.filter(canBeQuiz).map((block) => [block.id, block.figure.title]);
    return {
      ...section,
      ...(formerIds.length > 0 && { formerIds }),
      ...(withGoals.length > 0 && {
        goals: withGoals.map((figure) => figure.id),
        goalTitle: withGoals.map((figure) => figure.title).join("; "),
      }),
      ...(chapter.optional.includes(section.id) && { isOptional: true }),
      ...(scenarios.length > 0 && { scenarios }),
      ...(quizzes.length > 0 && { quizzes: Object.fromEntries(quizzes) }),
      predictions: idsOf(blocks, "predict"),
      exercises: idsOf(blocks, "exercise"),
      labs: idsOf(blocks, "lab"),
    };
  });
  const labs = idsOf(blocksOf(chapter), "lab");
  const labSections = Object.fromEntries(
    blocksOf(chapter).flatMap((block) =>
      block.kind === "lab" && block.section ? [[block.id, block.section]] : [],
    ),
  );
  return { file, id, number, title, summary, minutes, labs, labSections, sections };
}
