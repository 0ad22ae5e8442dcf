/**
 * Cuts a chapter that is no deck into slides. Each exhibit is a slide: a figure, prediction, program, exercise, lab, table, list, quote, image or
 * displayed formula. The paragraphs are the speaker's notes, and their bold terms are shown as labels,
 * but beside a list, table, question or task only those that it uses.
 *
 * A paragraph belongs to the next exhibit, unless it makes a claim about the last figure or no exhibit follows under its heading.
 * The words that introduce a list or a table also stand above it. A block `::: notes` belongs to the exhibit above it, as in Pandoc.
 */

import type { Block, Chapter, Inline, PredictionBlock, Prose } from "../../model/chapter.ts";
import { partsIn, passagesOf } from "../../model/contents.ts";
import { OPTIONAL_SECTIONS } from "../../model/progress.ts";
import { wordsOf } from "../../model/prose.ts";
import type { SpeakerNote } from "../../model/speaker-notes.ts";
import { cutDeck } from "./cut-deck.ts";

/** What the speaker says at one point, and the terms that it introduces. */
export interface Commentary {
  readonly notes: readonly Prose[];
  readonly terms: readonly (readonly Inline[])[];
}

export interface Slide {
  /** The id of its section. The title slide and the exhibits above the first section have none. */
  readonly section: string | undefined;
  /** The nearest heading above it. */
  readonly heading: readonly Inline[];
  /** One exhibit, or the short text of a section without any. It is empty on the title slide, and if that text is long. */
  readonly blocks: readonly Block[];
  /** Its blocks are all that the author of a deck put on it, in any number. Its heading may be empty. */
  readonly isOfDeck?: true;
  /** The end of the paragraph that introduces its list or table. */
  readonly leadIn?: Prose | undefined;
  /** The prediction that its figure answers. */
  readonly prediction?: PredictionBlock;
  /** Of the text above the exhibit, and of the text below it, which may give the result away. */
  readonly before: Commentary;
  readonly after: Commentary;
}

/** What a press of the clicker does on a slide, before the next press goes on. */
export type Cue = "ask" | "play" | "run" | "solve" | "answer";

/** The most words on one slide: of a text, of a list, and of a lead-in or an explanation beside an exhibit. */
const WORDS_MAX = 60;
const LIST_WORDS_MAX = 100;
export const ASIDE_WORDS_MAX = 35;
/** Longer bold text is emphasis, and no term. */
const TERM_WORDS_MAX = 4;

interface Draft extends Omit<Slide, "before" | "after"> {
  readonly before: Item[];
  readonly after: Item[];
}

type CountWords = (blocks: readonly Block[]) => number;
type Item = Block | SpeakerNote;
type Paragraph = Extract<Prose, { readonly kind: "paragraph" }>;
type List = Extract<Prose, { readonly kind: "list" }>;

/** The blocks under one heading, or between two rules. */
interface Passage extends Pick<Slide, "section" | "heading"> {
  readonly items: Item[];
}

export function cutSlides(chapter: Chapter, notes: readonly SpeakerNote[] = []): readonly Slide[] {
  if (chapter.pages?.length) return cutDeck(chapter, chapter.pages, notes);
  const count: CountWords = chapter.hasFormerSlides ? (blocks) => listSpacedWords(blocks).length : countWords;
  const [lead, ...others] = listPassages(chapter, notes);
  const opening = lead?.items ?? [];
  const exhibitAt = opening.findIndex((item) => listExhibits(item, count).length > 0);
  const heading = lead?.heading ?? [];
  const introduction = opening.splice(0, exhibitAt < 0 ? opening.length : exhibitAt);
  const title: Draft = { section: undefined, heading, blocks: [], before: introduction, after: [] };
  const drafts = [...(lead && opening.length > 0 ? [lead] : []), ...others]
    .filter(({ section = "" }) => !OPTIONAL_SECTIONS.includes(section))
    .flatMap((passage) => cutPassage(passage, count));
  const known = new Set<string>();
  return [title, ...drafts].map((draft) => {
    const fits = (term: string): boolean =>
      (draft !== title && !isMadeOfWords(draft)) || usesTerm(draft, term);
    return {
      ...draft,
      before: commentOn(draft.before, known, fits),
      after: commentOn(draft.after, known, fits),
    };
  });
}

/** `canAsk`: a live class is there. Its phones cannot draw a curve. */
export function listCues({ blocks: [block] }: Slide, canAsk: boolean): readonly Cue[] {
  switch (block?.kind) {
    case "figure":
      return block.goal ? ["play", "solve"] : ["play"];
    case "predict":
      return [
        ...(canAsk && block.question.kind !== "curve" ? (["ask"] as const) : []),
        ...(block.figure ? [] : (["answer"] as const)),
      ];
    case "elixir":
      return ["run"];
    case "exercise":
      return ["answer"];
    case "quote":
      return block.isFolded ? ["answer"] : [];
    default:
      return [];
  }
}

function findLine(block: Block): number | undefined {
  if ("line" in block) return block.line;
  const parts =
    block.kind === "heading" ? block.parts.flatMap((part) => partsIn(asParagraph([part]))) : partsIn(block);
  return parts.find((part) => "line" in part)?.line;
}

const asParagraph = (parts: readonly Inline[]): Paragraph => ({ kind: "paragraph", parts });

/** The first is the text above all headings. A heading that only leads to a subheading has no passage. */
function listPassages(chapter: Chapter, notes: readonly SpeakerNote[]): readonly Passage[] {
  const title: readonly Inline[] = [{ kind: "text", text: chapter.title, line: chapter.lines.title }];
  let passage: Passage = { section: undefined, heading: title, items: [] };
  const passages = [passage];
  const coming = [...notes];
  const takeNotesAbove = (line = 0): void =>
    void passage.items.push(...coming.splice(0, coming.findLastIndex((note) => note.line < line) + 1));
  const begin = (section: string | undefined, heading: readonly Inline[]): void => {
    passage = { section, heading: heading.length > 0 ? heading : title, items: [] };
    passages.push(passage);
  };
  const add = (block: Block): void => {
    takeNotesAbove(findLine(block));
    if (block.kind === "heading" || block.kind === "rule") {
      if (passage.items.length === 0 && passages.length > 1) passages.pop();
      begin(passage.section, block.kind === "heading" ? block.parts : passage.heading);
    } else if (block.kind !== "footnote") passage.items.push(block);
  };
  chapter.lead.forEach(add);
  for (const { id, heading, blocks } of chapter.sections) {
    takeNotesAbove(findLine(heading));
    begin(id, heading.parts);
    blocks.forEach(add);
  }
  takeNotesAbove(Number.POSITIVE_INFINITY);
  // A rule at the end of a section leaves an empty passage under the same heading.
  return passages.filter(({ heading, items }, i) => items.length > 0 || heading !== passages[i - 1]?.heading);
}

function cutPassage({ section, heading, items }: Passage, count: CountWords): readonly Draft[] {
  const drafts: Draft[] = [];
  const waiting: Item[] = [];
  const add = (block: Block, leadIn: Prose | undefined): Draft => {
    const draft = { section, heading, blocks: [block], leadIn, before: waiting.splice(0), after: [] };
    drafts.push(draft);
    return draft;
  };
  for (const item of items) {
    const last = drafts.at(-1);
    const above = waiting.findLast((one) => one.kind === "paragraph");
    const leadIn =
      above && (item.kind === "list" || item.kind === "table") ? findLeadIn(above, count) : undefined;
    if (item.kind === "note") (last?.after ?? waiting).push(item);
    if (item.kind === "paragraph" && hasText(item)) waiting.push(item);
    if (item.kind === "paragraph" && last && makesClaimAbout(item, last))
      last.after.push(...waiting.splice(0));
    for (const exhibit of listExhibits(item, count)) {
      const draft = add(exhibit, leadIn);
      if (exhibit.kind === "predict" && exhibit.figure) {
        const after = explanationOf(exhibit.because);
        drafts.push({ ...draft, blocks: [exhibit.figure], prediction: exhibit, before: [], after });
      } else if (exhibit.kind === "figure") draft.after.push(...explanationOf(exhibit.goal?.because ?? []));
    }
  }
  const last = drafts.at(-1);
  if (last !== undefined) return drafts.with(-1, { ...last, after: [...last.after, ...waiting] });
  const text = waiting.filter((item) => item.kind === "paragraph");
  if (count(text) > WORDS_MAX) return [{ section, heading, blocks: [], before: waiting, after: [] }];
  return [
    { section, heading, blocks: text, before: waiting.filter(({ kind }) => kind === "note"), after: [] },
  ];
}

/** A short paragraph whole. Of a longer one that ends in a colon, the last sentences that are short together. */
function findLeadIn({ parts }: Paragraph, count: CountWords): Paragraph | undefined {
  if (parts.some(isDisplayed)) return undefined;
  const pieces = parts.flatMap((part): readonly Inline[] =>
    part.kind === "text"
      ? part.text.split(/(?<=[.?!]\s)(?!\p{Ll})/u).map((text) => ({ ...part, text }))
      : [part],
  );
  const beginsSentence = (at: number): boolean => /[.?!]\s$/.test(wordsOf(pieces.slice(at - 1, at)));
  const canCut = /[:：]$/.test(wordsOf(parts).trimEnd());
  return [...pieces.keys()]
    .filter((at) => at === 0 || (canCut && beginsSentence(at)))
    .map((at) => asParagraph(pieces.slice(at)))
    .find((rest) => count([rest]) <= ASIDE_WORDS_MAX);
}

const explanationOf = (because: readonly Inline[]): Item[] =>
  because.length > 0 ? [asParagraph(because)] : [];

function makesClaimAbout(paragraph: Paragraph, { blocks: [shown] }: Draft): boolean {
  if (shown?.kind !== "figure") return false;
  return partsIn(paragraph).some((part) => part.kind === "claim" && part.claim.figure === shown.id);
}

/** A formula that only defines macros shows nothing. */
const DEFINITIONS = /^(?:\s*\\(?:(?:re)?newcommand|[gx]?def|DeclareMathOperator)\b.*)+\s*$/;

function isDisplayed(part: Inline): boolean {
  if (part.kind === "maths") return part.isDisplay && !DEFINITIONS.test(part.tex);
  return part.kind === "image" || ("parts" in part && part.parts.some(isDisplayed));
}

function hasText({ parts }: Paragraph): boolean {
  const inline = parts.filter((part) => !isDisplayed(part) && !(part.kind === "maths" && part.isDisplay));
  return wordsOf(inline).trim() !== "";
}

function listExhibits(item: Item, count: CountWords): readonly Block[] {
  if (item.kind === "note") return [];
  if (item.kind === "list") return splitList(item, count);
  if (item.kind !== "paragraph") return [item];
  return item.parts.some(isDisplayed) ? [asParagraph(item.parts.filter(isDisplayed))] : [];
}

function listSpacedWords(blocks: readonly Block[]): readonly string[] {
  const text = blocks.flatMap(passagesOf).map(wordsOf).join(" ");
  return text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word));
}

const SEGMENTER = new Intl.Segmenter("en", { granularity: "word" });
const WITHOUT_SPACES =
  /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}\p{sc=Tibetan}]/u;

/** In a script with spaces, "two-phase" and a formula are one word each. */
function splitWords(spaced: string): readonly string[] {
  if (!WITHOUT_SPACES.test(spaced)) return [spaced];
  return [...SEGMENTER.segment(spaced)].flatMap(({ segment, isWordLike }) => (isWordLike ? segment : []));
}

export function countWords(blocks: readonly Block[]): number {
  return listSpacedWords(blocks).flatMap(splitWords).length;
}

/** The pieces are about equally long. An item is never split, and the numbers go on from one slide to the next. */
function splitList(list: List, count: CountWords): readonly List[] {
  const total = Math.max(1, count([list]));
  const share = total / Math.ceil(total / LIST_WORDS_MAX);
  let above = 0;
  const placed = list.items.map((item, index) => {
    const words = count(item);
    above += words;
    return { item, index, piece: Math.floor(Math.min(total - 1, above - words / 2) / share) };
  });
  return Array.from(Map.groupBy(placed, ({ piece }) => piece).values(), (entries) => ({
    ...list,
    ...(list.isOrdered && { start: (list.start ?? 1) + (entries[0]?.index ?? 0) }),
    items: entries.map(({ item }) => item),
  }));
}

/** Bold words in a figure's colour, a bold sentence and a path through the menus are no terms. */
function isTerm(words: string): boolean {
  return words.split(/\s+/).flatMap(splitWords).length <= TERM_WORDS_MAX && !/→|[.:!?]$/.test(words);
}

/** A picture or a program shows what a term means without using it. */
function isMadeOfWords({ blocks }: Draft): boolean {
  return blocks.some(({ kind }) => ["list", "table", "predict", "exercise", "lab", "reading"].includes(kind));
}

/** `term` is in lower case. The slide may have it in the singular or the plural. */
function usesTerm({ heading, leadIn, blocks }: Draft, term: string): boolean {
  const shown = [...blocks, ...(leadIn ? [leadIn] : [])].flatMap((block) =>
    // A question's explanation comes later.
    passagesOf(block).filter((parts) => block.kind !== "predict" || parts !== block.because),
  );
  return [heading, ...shown].some((parts) => wordsOf(parts).toLowerCase().includes(term.replace(/s$/, "")));
}

/** `known` collects the terms, so that each is new only once. Those of `::: notes` are private, like their text. */
function commentOn(items: readonly Item[], known: Set<string>, fits: (term: string) => boolean): Commentary {
  const paragraphs = items.filter((item) => item.kind === "paragraph");
  const terms: (readonly Inline[])[] = [];
  for (const part of paragraphs.flatMap(partsIn)) {
    if (part.kind !== "strong" || part.colour !== undefined) continue;
    const words = wordsOf(part.parts).toLowerCase();
    if (isTerm(words) && !known.has(words) && fits(words)) terms.push(part.parts);
    known.add(words);
  }
  const notes = items.flatMap((item) =>
    item.kind === "note" ? item.blocks : item.kind === "paragraph" ? item : [],
  );
  return { notes, terms };
}
