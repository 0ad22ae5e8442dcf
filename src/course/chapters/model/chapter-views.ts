/**
 * The addresses of a chapter's slides and embedded figures. They stand in the place of a section's id, which never has a dot:
 * `#/course/CHAPTER/slide.4` and `#/course/CHAPTER/embed.FIGURE`.
 */

/** The first slide has the number 1. */
export const writeSlideSection = (number: number): string => `slide.${number}`;

export const writeEmbedSection = (figure: string): string => `embed.${figure}`;

export type ChapterView =
  { readonly kind: "slide"; readonly number: number } | { readonly kind: "embed"; readonly figure: string };

/** Undefined for the chapter as a text. */
export function readChapterView(section = ""): ChapterView | undefined {
  const [, number, figure] = /^(?:slide\.(\d+)|embed\.(.+))$/.exec(section) ?? [];
  if (number !== undefined) return { kind: "slide", number: Number(number) };
  return figure === undefined ? undefined : { kind: "embed", figure };
}
