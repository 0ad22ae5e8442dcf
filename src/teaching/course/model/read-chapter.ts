/** Reads a chapter's Markdown file. Every mistake is reported, each as `FILE:LINE: cause`. */

import { err, nearestName, normaliseText, ok, type Result } from "../../../engine/base/index.ts";
import type { Block, Chapter, Report, Section } from "./chapter.ts";
import { blocksOf, claimsOf, figuresOf, partsOf } from "./contents.ts";
import { type Fence, readFence } from "./directives.ts";
import { type Field, readFields } from "./fields.ts";
import { blockTokensOf, type Located, proseOf, readInline, wordsOf } from "./prose.ts";

/** About ten times the longest chapter. */
const LENGTH_MAX = 200_000;
const HEADER = /^\s*---[ \t]*\n(.*?)\n---[ \t]*(?:\n|$)/s;
/** Text from a web page or a word processor has no-break spaces, after which Markdown sees no heading or list. */
const MARKED_LINE = /^(?:#+\u00a0.*|(?:[-*]|\d+\.)\u00a0)/gm;
const HEADER_KEYS = {
  required: ["title", "summary", "minutes"],
  optional: ["everyday"],
  repeated: ["moved"],
};

/** Collects mistakes, and lists them in the order of their lines. */
export function createReport(file: string): { readonly report: Report; readonly list: () => string[] } {
  const found: (readonly [line: number, cause: string])[] = [];
  return {
    report: (line, cause) => void found.push([line, cause]),
    list: () => [
      ...new Set(found.sort(([a], [b]) => a - b).map(([line, cause]) => `${file}:${line}: ${cause}`)),
    ],
  };
}

type ChapterName = Pick<Chapter, "id" | "number">;

function nameIn(file: string): ChapterName | undefined {
  const [, number, id] = /(?:^|\/)(\d+)-([a-z0-9-]+)\.md$/.exec(file) ?? [];
  return id === undefined ? undefined : { id, number: Number(number) };
}

/** `file` is the path, whose last part gives the chapter's number and id unless `name` does. */
export function readChapter(file: string, given: string, name = nameIn(file)): Result<Chapter> {
  if (name === undefined)
    return err(
      `${file}:1: name the file NUMBER-ID.md, with lower-case letters, digits and hyphens in the id`,
    );
  if (given.length > LENGTH_MAX) return err(`${file}:1: a chapter has at most ${LENGTH_MAX} characters`);
  const text = normaliseText(given)
    .replace(/[ \t]+$/gm, "")
    .replace(MARKED_LINE, (line) => line.replaceAll("\u00a0", " "));
  const [header, body] = HEADER.exec(text) ?? [];
  if (header === undefined || body === undefined)
    return err(
      `${file}:1: a chapter begins with “title:”, “summary:” and “minutes:” between two lines of ---`,
    );
  const { report, list } = createReport(file);
  const lineAt = (index: number): number => text.slice(0, index).split("\n").length;
  const fields = readFields(body, lineAt(header.indexOf("---")), HEADER_KEYS, report);
  const { lead, sections } = readSections(
    blockTokensOf(text.slice(header.length), lineAt(header.length)),
    report,
  );
  const chapter: Chapter = {
    file,
    id: name.id,
    number: name.number,
    title: unquoted(fields.text("title")),
    summary: unquoted(fields.text("summary")),
    minutes: fields.number("minutes", 1, 1_000, true) ?? 0,
    everyday: (fields.text("everyday") ?? "").split(",").flatMap((word) => word.trim().toLowerCase() || []),
    moved: readMoved(fields.all("moved"), sections, report),
    lead,
    sections,
  };
  checkIds(chapter, report);
  const mistakes = list();
  return mistakes.length === 0 ? ok(chapter) : err(mistakes.join("\n"));
}

/** Editors that take the header for YAML put quotes around a value. */
function unquoted(text = ""): string {
  return /^"([^"]*)"$/.exec(text)?.[1] ?? text;
}

function readMoved(given: readonly Field[], sections: readonly Section[], report: Report): Chapter["moved"] {
  const ids = sections.map(({ id }) => id);
  const moved = new Map<string, string>();
  for (const { text, line } of given) {
    const [, from, to = ""] = /^(\S+) to (\S+)$/.exec(text) ?? [];
    if (from === undefined) report(line, "write “moved: OLD to NEW”, with the ids of two sections");
    else if (ids.includes(from)) report(line, `the section “${from}” is still there`);
    else if (!ids.includes(to)) report(line, `there is no section “${to}”; there are ${ids.join(", ")}`);
    else moved.set(from, to);
  }
  return moved;
}

function fenceOf(located: Located | undefined): Fence | undefined {
  if (located?.token.type !== "code") return undefined;
  const { lang = "", text } = located.token;
  return { words: lang.split(/\s+/).filter(Boolean), body: text, line: located.line };
}

/** An id is part of a link, so it has only ASCII. Undefined for a title without a Latin letter or digit. */
export function slugOf(title: string): string | undefined {
  const letters = title.normalize("NFKD").replace(/\p{M}/gu, "");
  return letters
    .toLowerCase()
    .match(/[a-z0-9]+/g)
    ?.join("-");
}

function readSections(tokens: readonly Located[], report: Report): Pick<Chapter, "lead" | "sections"> {
  const coming = tokens.filter(({ token }) => token.type !== "space").reverse();
  // Markdown files often begin with their title, which the header already gives.
  const first = coming.at(-1)?.token;
  if (first?.type === "heading" && first.depth === 1) coming.pop();
  const take = (...words: readonly string[]): Fence | undefined => {
    const fence = fenceOf(coming.at(-1));
    return words.every((word, i) => fence?.words[i] === word) ? fenceOf(coming.pop()) : undefined;
  };
  const lead: Block[] = [];
  const sections: Section[] = [];
  let blocks = lead;
  for (let next = coming.pop(); next !== undefined; next = coming.pop()) {
    const { token, line } = next;
    const fence = fenceOf(next);
    if (token.type === "heading" && token.depth <= 2) {
      const title = wordsOf(readInline(token.text, line, report));
      const id = slugOf(title) ?? `section-${sections.length + 1}`;
      if (token.depth === 1) report(line, "the title comes from the header; begin a section with ##");
      else if (sections.some((other) => other.id === id && wordsKey(other.title) === wordsKey(title)))
        report(line, `there is already a section “${title}”`);
      blocks = [];
      sections.push({ id, title, blocks });
      continue;
    }
    if (fence !== undefined && isUnclosed(token.raw)) report(line, "this block has no closing ```");
    const block = fence === undefined ? proseOf(next, report) : readFence(fence, { report, take });
    if (block === undefined) continue;
    if (blocks === lead && ["predict", "exercise", "lab"].includes(block.kind))
      report(line, `“${block.kind}” belongs in a section, after a ## heading`);
    blocks.push(block);
  }
  if (sections.length === 0) report(tokens[0]?.line ?? 1, "a chapter needs a section, which begins with ##");
  return { lead, sections: withDistinctIds(sections) };
}

/** A title without its letter case, spacing and punctuation. */
function wordsKey(title: string): string {
  return title
    .normalize()
    .toLowerCase()
    .replace(/[\s.,:;!?-]/g, "");
}

/** Different titles may share their Latin letters. The later one is numbered, and never takes another section's id. */
function withDistinctIds(sections: readonly Section[]): readonly Section[] {
  const taken = new Set(sections.map(({ id }) => id));
  return sections.map((section) => {
    if (sections.find(({ id }) => id === section.id) === section) return section;
    let number = 2;
    while (taken.has(`${section.id}-${number}`)) number++;
    const id = `${section.id}-${number}`;
    taken.add(id);
    return { ...section, id };
  });
}

/** Such a block runs to the end of the file, or swallows the start of the next one. */
function isUnclosed(raw: string): boolean {
  const [first = "", ...rows] = raw.trim().split("\n");
  const fence = /^(`{3,}|~{3,})/.exec(first)?.[0];
  if (fence === undefined) return false;
  return rows.length === 0 || rows.findIndex((row) => row.trim().startsWith(fence)) !== rows.length - 1;
}

function checkIds(chapter: Chapter, report: Report): void {
  const figures = figuresOf(chapter);
  const seen = new Set<string>();
  for (const block of [...figures, ...blocksOf(chapter).filter(({ kind }) => kind !== "figure")]) {
    if (!("id" in block)) continue;
    const name = `${block.kind} ${block.id}`;
    if (seen.has(name)) report(block.line, `there is already a “${name}”`);
    seen.add(name);
  }
  const sections = chapter.sections.map(({ id }) => id);
  for (const block of blocksOf(chapter))
    if (block.kind === "lab" && block.section !== undefined && !sections.includes(block.section))
      report(block.line, `there is no section “${block.section}”; there are ${sections.join(", ")}`);
  const ids = figures.map(({ id }) => id);
  const references = partsOf(chapter).filter((part) => part.kind === "reference");
  for (const { figure, line } of [...claimsOf(chapter), ...references]) {
    const hint = ids.length === 0 ? "" : `; did you mean “${nearestName(figure, ids)}”?`;
    if (!ids.includes(figure)) report(line, `there is no figure “${figure}”${hint}`);
  }
  for (const { figure: id, check, line } of claimsOf(chapter)) {
    const figure = figures.find((one) => one.id === id);
    if (figure && check.atUs !== undefined && (check.atUs < figure.fromUs || check.atUs > figure.untilUs))
      report(line, `the time of this check is not between “from” and “until” of the figure “${id}”`);
  }
}
