/** The slides of a deck. Each keeps all that its author put on it, and is split only if that does not fit in the smallest type. */

import { sum } from "#beam/numeric/index.ts";
import type { Block, Chapter, DeckPage, Inline, Prose } from "../../model/chapter.ts";
import { partsIn } from "../../model/contents.ts";
import { wordsOf } from "../../model/prose.ts";
import type { SpeakerNote } from "../../model/speaker-notes.ts";
import type { Slide } from "./cut-slides.ts";

/** What a slide of 16:9 holds below its title, in the smallest type that `fitDeckSlide` chooses. */
const ROWS_MAX = 25;
const COLUMNS_MAX = 140;
/** In rows. A picture shrinks with the type. */
const PICTURE_ROWS = 6;
const GAP_ROWS = 0.4;
const WIDE_LETTER = /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}]/gu;

const NOTHING = { notes: [], terms: [] };

function countTextRows(text: string, columns: number): number {
  return Math.max(1, Math.ceil((text.length + (text.match(WIDE_LETTER)?.length ?? 0)) / columns));
}

/** It is an estimate, so that a slide has the same address on every screen. */
function countRows(block: Block): number {
  switch (block.kind) {
    case "heading":
    case "paragraph": {
      const kinds = partsIn(block).map(({ kind }) => kind);
      const breaks = kinds.filter((kind) => kind === "lineBreak").length;
      if (findSide(block) !== undefined) return 0;
      const textRows = Math.max(breaks, countTextRows(wordsOf(block.parts), COLUMNS_MAX));
      return textRows + (kinds.includes("image") ? PICTURE_ROWS : 0);
    }
    case "listing":
      return 1 + 0.9 * sum(block.text.split("\n").map((row) => countTextRows(row, COLUMNS_MAX)));
    case "list":
      return sum(block.items.map((item) => 0.2 + sum(item.map(countRows))));
    case "quote":
      return sum(block.blocks.map(countRows));
    case "table":
      return sum(block.rows.map((row) => 0.4 + countTextRows(wordsOf(row.flat()), COLUMNS_MAX)));
    default:
      return 1;
  }
}

/** Halves a block until its pieces fit. A table repeats its header, and a list's numbers go on. */
function splitBlock(block: Block): readonly Block[] {
  if (countRows(block) <= ROWS_MAX) return [block];
  const halve = <T>(
    items: readonly T[],
    make: (half: readonly T[], offset: number) => Prose,
  ): readonly Block[] => {
    const middle = Math.ceil(items.length / 2);
    if (items.length < 2) return [block];
    return [make(items.slice(0, middle), 0), make(items.slice(middle), middle)].flatMap(splitBlock);
  };
  if (block.kind === "listing")
    return halve(block.text.split("\n"), (rows) => ({ ...block, text: rows.join("\n") }));
  if (block.kind === "table")
    return halve(block.rows.slice(1), (rows) => ({ ...block, rows: [...block.rows.slice(0, 1), ...rows] }));
  if (block.kind !== "list") return [block];
  return halve(block.items, (items, offset) => ({
    ...block,
    items,
    ...(block.isOrdered && { start: (block.start ?? 1) + offset }),
  }));
}

const isBlank = (part: Inline): boolean =>
  (part.kind === "text" || part.kind === "lineBreak") && part.text.trim() === "";

function listPictures(block: Block): readonly Extract<Inline, { readonly kind: "image" }>[] {
  const parts = block.kind === "paragraph" ? block.parts.filter((part) => !isBlank(part)) : [];
  return parts.every((part) => part.kind === "image") ? parts : [];
}

/** The side of the slide that a paragraph of pictures takes, if any. */
export function findSide(block: Block): "left" | "right" | undefined {
  return listPictures(block)[0]?.side;
}

/** The clicker acts on such a block, so it needs a slide of its own. */
function isInteractive(block: Block): boolean {
  return "id" in block || block.kind === "elixir" || (block.kind === "quote" && block.isFolded === true);
}

function packBlocks(blocks: readonly Block[]): readonly (readonly Block[])[] {
  const groups: Block[][] = [];
  let room = 0;
  for (const block of blocks.flatMap(splitBlock)) {
    const rows = isInteractive(block) ? Number.POSITIVE_INFINITY : countRows(block);
    if (rows > room || groups.length === 0) {
      groups.push([]);
      room = ROWS_MAX;
    }
    groups.at(-1)?.push(block);
    room -= rows + GAP_ROWS;
  }
  return groups.length > 0 ? groups : [[]];
}

/** A slide has the footnotes that it cites below its text. */
function listFootnotes({ footnotes }: Chapter, blocks: readonly Block[]): readonly Prose[] {
  const labels = blocks.flatMap(partsIn).flatMap((part) => (part.kind === "footnoteMark" ? part.label : []));
  return footnotes.flatMap(({ label, line, blocks: [first, ...others] }, index): readonly Prose[] => {
    if (!labels.includes(label) || first === undefined) return [];
    if (first.kind !== "paragraph") return [first, ...others];
    return [
      { ...first, parts: [{ kind: "text", text: `[${index + 1}] `, line }, ...first.parts] },
      ...others,
    ];
  });
}

function cutPage(
  chapter: Chapter,
  { section, blocks: given }: DeckPage,
  notes: readonly Prose[],
): readonly Slide[] {
  const blocks = [...given, ...listFootnotes(chapter, given)].filter(
    (block) => block.kind !== "footnote" && !(block.kind === "paragraph" && block.parts.every(isBlank)),
  );
  const first = blocks.find((block) => listPictures(block).length === 0);
  const title = first?.kind === "heading" ? first : undefined;
  const common = { section, heading: title?.parts ?? [], before: { notes, terms: [] }, after: NOTHING };
  return packBlocks(blocks.filter((block) => block !== title)).flatMap((group): readonly Slide[] => {
    const [block] = group;
    if (block === undefined || !isInteractive(block)) return [{ ...common, blocks: group, isOfDeck: true }];
    const slide = { ...common, blocks: group };
    if (block.kind !== "predict" || block.figure === undefined) return [slide];
    return [slide, { ...slide, blocks: [block.figure], prediction: block }];
  });
}

export function cutDeck(
  chapter: Chapter,
  pages: readonly DeckPage[],
  notes: readonly SpeakerNote[],
): readonly Slide[] {
  return pages.flatMap((page, index) => {
    const from = index === 0 ? 0 : page.line;
    const until = pages[index + 1]?.line ?? Number.POSITIVE_INFINITY;
    const own = notes.filter(({ line }) => line >= from && line < until).flatMap(({ blocks }) => blocks);
    return cutPage(chapter, page, own);
  });
}
