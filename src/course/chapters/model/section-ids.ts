/** The ids of sections. Links and stored progress contain them, so a heading's id must never change. */

import type { MarkedToken, Token } from "marked";
import type { Chapter, Section } from "./chapter.ts";
import { decodeAddress } from "./hosted-files.ts";
import { blockTokensOf, inlineTokensOf, PLAIN_OPTIONS } from "./markdown.ts";
import { wordsOf } from "./prose.ts";

/** An id is part of a link, so it has only ASCII. Undefined for a title without a Latin letter or digit. */
export function slugOf(title: string): string | undefined {
  const letters = title.normalize("NFKD").replace(/\p{M}/gu, "");
  return letters
    .toLowerCase()
    .match(/[a-z0-9]+/g)
    ?.join("-");
}

function lettersOf(tokens: readonly Token[]): string {
  const words = (tokens as readonly MarkedToken[]).map((token) => {
    if (token.type === "strong" || token.type === "em" || token.type === "link")
      return lettersOf(token.tokens);
    return token.type === "codespan" ? token.text : token.raw.replace(/&(amp|lt|gt|quot|nbsp);/g, " ");
  });
  return words.join("");
}

export function headingSlug(markdown: string): string | undefined {
  return slugOf(lettersOf(inlineTokensOf(markdown, PLAIN_OPTIONS)));
}

/** By line, the ids that version 0.4.0 gave the headings, for which comments were text. */
export function idsWithComments(body: string, firstLine: number): ReadonlyMap<number, string> {
  const ids = new Map<number, string>();
  for (const { token, line } of blockTokensOf(body, firstLine, PLAIN_OPTIONS))
    if (token.type === "heading" && token.depth === 2)
      ids.set(line, headingSlug(token.text) ?? `section-${ids.size + 1}`);
  return ids;
}

/** Titles may repeat, or share their Latin letters. The later one is numbered, and never takes another section's id. */
export function withDistinctIds(sections: readonly Section[]): readonly Section[] {
  const taken = new Set(sections.map(({ id }) => id));
  const lastNumbers = new Map<string, number>();
  return sections.map((section) => {
    let number = (lastNumbers.get(section.id) ?? 0) + 1;
    while (number > 1 && taken.has(`${section.id}-${number}`)) number++;
    lastNumbers.set(section.id, number);
    return number === 1 ? section : { ...section, id: `${section.id}-${number}` };
  });
}

/** Each tool has its own punctuation. */
function keyOf(anchor: string): string {
  return anchor
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "");
}

const anchorIndexes = new WeakMap<readonly Section[], ReadonlyMap<string, string>>();

/** The ids of sections by the keys of their anchors. The first section wins, and any section wins over a subheading. */
function indexAnchors(sections: readonly Section[]): ReadonlyMap<string, string> {
  const index = new Map<string, string>();
  const add = (id: string, names: readonly (string | undefined)[]): void => {
    // Pandoc drops the number in front of a heading.
    for (const key of names.flatMap((name) => (name ? [name, name.replace(/^[\d. ]+/, "")] : [])).map(keyOf))
      if (!index.has(key)) index.set(key, id);
  };
  for (const { id, title, heading } of sections) add(id, [id, title, heading.anchor]);
  for (const { id, blocks } of sections)
    for (const block of blocks) if (block.kind === "heading") add(id, [wordsOf(block.parts), block.anchor]);
  anchorIndexes.set(sections, index);
  return index;
}

/** The id of the section with the heading that a link such as `#littles-law` names. */
export function sectionAt({ sections }: Chapter, anchor: string): string | undefined {
  return (anchorIndexes.get(sections) ?? indexAnchors(sections)).get(keyOf(decodeAddress(anchor)));
}
