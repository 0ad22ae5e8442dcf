/** Reads a chapter's Markdown file. Every mistake is reported, each as `FILE:LINE: cause`. */

import { CHAPTER_ENDING } from "#analysis/chapter-file.ts";
import { err, nearestName, normaliseText, ok, type Result } from "#beam/base/index.ts";
import { withoutCommentDependents } from "../../migrations/model/comment-dependents.ts";
import { detachCode } from "./attached-code.ts";
import type { Block, Chapter, Footnote, Heading, Report, Section, Warning } from "./chapter.ts";
import { mayHaveComments, withoutComments } from "./comments.ts";
import { blocksOf, claimsOf, figuresOf, partsOf, withNested } from "./contents.ts";
import { createCover, listPages, type PlacedBlock } from "./deck-pages.ts";
import { type Fence, type Reader, readFence } from "./directives.ts";
import type { Field } from "./fields.ts";
import { readHeader, splitHeader } from "./header.ts";
import { blockTokensOf, type Located } from "./markdown.ts";
import { headingOf, proseOf, wordsOf } from "./prose.ts";
import { readSource, type Source, type SourceOptions } from "./read-source.ts";
import { headingSlug, idsWithComments, sectionAt, withDistinctIds } from "./section-ids.ts";

/** About ten times the longest chapter. */
const LENGTH_MAX = 200_000;
const CHARACTERS_PER_MINUTE = 1_000;
/** The lexer's stack grows with the nesting. */
const TOO_DEEP = /^(?:[ \t]*(?:>|[-+*] |\d+[.)] |\[\^[^\]\s]+\]:)){200}/m;
/** Text from a web page or a word processor has no-break spaces, after which Markdown sees no heading or list. */
const MARKED_LINE = /^(?:#+\u00a0.*|(?:[-*]|\d+\.)\u00a0)/gm;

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

type ChapterName = Pick<Chapter, "id" | "number" | "hasFormerSlides">;
type ChapterSource = ChapterName & Pick<Chapter, "file"> & Pick<Reader, "code">;

const UNNAMED: ChapterSource = { file: "", id: "", number: 0, code: new Map() };

function nameIn(file: string): ChapterName | undefined {
  const [, number, id] = /(?:^|\/)(\d+)-([a-z0-9-]+)\.md$/.exec(file) ?? [];
  return id === undefined ? undefined : { id, number: Number(number) };
}

export function normalised(given: string): string {
  return normaliseText(given)
    .replace(/(?<![ \t])[ \t]+$/gm, "")
    .replace(MARKED_LINE, (line) => line.replaceAll("\u00a0", " "));
}

/** Why a text is not even parsed. */
export function whyUnreadable(text: string): string | undefined {
  if (text.length > LENGTH_MAX) return `a chapter has at most ${LENGTH_MAX} characters`;
  if (text.includes("\0\0")) return "this is not a text file";
  return TOO_DEEP.test(text) ? "its lists or quotes are nested too deeply" : undefined;
}

/** By line, the ids that headings had while comments were text. */
type FormerIds = ReadonlyMap<number, string>;

/** The source without the blocks that need something which is hidden. */
function readShownSource(text: string, options: SourceOptions, report: Report) {
  // Foreign keys go first, since their values may look like comments.
  const whole = splitHeader(normalised(text));
  const source = readSource(whole, options, report);
  // A copy has no comments from which its reader could make these ids.
  const hadComments =
    !source.deck && !options.isForCopy && (mayHaveComments(whole.body) || source.notes.length > 0);
  const formerIds = idsWithComments(hadComments ? whole.body : "", whole.header.split("\n").length);
  const visible = source.header + source.body;
  const withComments = whole.header + whole.body;
  if (visible === withComments) return { whole, source, formerIds };
  const mistakenLinesOf = (given: string): readonly number[] => {
    const lines: number[] = [];
    const note: Report = (line, _cause, severity) => void (severity ?? lines.push(line));
    parse(
      UNNAMED,
      { ...splitHeader(given), notes: [] },
      given === withComments ? new Map() : formerIds,
      note,
    );
    return lines;
  };
  const { header, body } = splitHeader(
    withoutCommentDependents({ visible, withComments }, mistakenLinesOf, report),
  );
  return { whole, source: { ...source, header, body }, formerIds };
}

/** What the page shows of a text without attached code, whether or not it has mistakes. */
export function readVisible(
  text: string,
  options: SourceOptions = {},
  report: Report = () => undefined,
): { readonly source: Source; readonly chapter: Chapter } {
  const { source, formerIds } = readShownSource(text, options, report);
  const chapter = parse(UNNAMED, source, formerIds, report);
  return { source, chapter: { ...chapter, footnotes: citedFootnotes(chapter, report) } };
}

export function hasComments(given: string): boolean {
  const text = normalised(given);
  return withoutComments(text, () => undefined) !== text;
}

/** `file` is the path, whose last part gives the chapter's number and id unless `name` does. */
export function readChapter(file: string, given: string, name = nameIn(file)): Result<Chapter> {
  const { chapter, mistakes } = readDraft(file, given, name);
  return chapter !== undefined && mistakes.length === 0 ? ok(chapter) : err(mistakes.join("\n"));
}

interface Draft {
  readonly chapter?: Chapter;
  readonly mistakes: readonly string[];
}

/** As much of a chapter as can be read in spite of its mistakes. */
export function readDraft(file: string, given: string, name: ChapterName | undefined): Draft {
  const refuse = (cause: string): Draft => ({ mistakes: [`${file}:1: ${cause}`] });
  if (name === undefined)
    return refuse("name the file NUMBER-ID.md, with lower-case letters, digits and hyphens in the id");
  const obstacle = whyUnreadable(given);
  if (obstacle !== undefined) return refuse(obstacle);
  const mistakes = createReport(file);
  const warnings: Warning[] = [];
  const report: Report = (line, cause, severity) =>
    severity === undefined
      ? mistakes.report(line, cause)
      : void warnings.push({ line, cause, ...(severity === "refusal" && { isRefusal: true }) });
  const { text, code } = detachCode(normaliseText(given));
  const { whole, source, formerIds } = readShownSource(text, name, report);
  const { header, body } = source;
  // Version 0.4.0 opened a chapter that has a header and is all commented out.
  if ((whole.header === "" ? body : whole.body).trim() === "")
    return refuse("the chapter has no text outside its header and comments");
  if (header === "" && /^\s*---\n\w+:/.test(body)) return refuse("the header has no closing line of ---");
  if (body.trim() === "") report(1, "all of the chapter's text is in comments", "warning");
  const chapter = parse({ ...name, file, code }, source, formerIds, report);
  warnOfPlainParts(chapter, report);
  const footnotes = citedFootnotes(chapter, report);
  // A block that is refused would also be named as text of another tool.
  const refused = new Set(warnings.filter(({ isRefusal }) => isRefusal).map(({ line }) => line));
  const distinct = warnings.filter(({ line, isRefusal }) => isRefusal || !refused.has(line));
  return { chapter: { ...chapter, footnotes, warnings: distinct }, mistakes: mistakes.list() };
}

function parse(
  { file, id, number, code, hasFormerSlides }: ChapterSource,
  { header, body, deck }: Source,
  formerIds: FormerIds,
  report: Report,
): Chapter {
  const fields = readHeader(header, report);
  const tokens = blockTokensOf(body, header.split("\n").length).filter(({ token }) => token.type !== "space");
  const titleLine = fields.one("title")?.line ?? tokens[0]?.line ?? 1;
  const titleToken = hasTitleHeading(tokens) ? tokens[0] : undefined;
  const opening = fields.text("title") ?? findTitle(tokens, deck !== undefined, report);
  const title = opening || file.replace(/.*[\\/]/, "").replace(CHAPTER_ENDING, "");
  const summaryKey = ["summary", "description"].find(fields.text) ?? "subtitle";
  const { lead, sections, moved, placed } = readSections(
    tokens.slice(titleToken ? 1 : 0),
    { title, formerIds, code },
    report,
  );
  const titleBlock = deck && titleToken && proseOf(titleToken, () => undefined);
  const onPages = titleBlock
    ? [{ line: titleToken.line, section: -1, block: titleBlock }, ...placed]
    : placed;
  const summary = fields.text(summaryKey) ?? "";
  // Pandoc makes a slide of the header.
  const cover = deck?.format.tool === "pandoc" && fields.text("title") ? [createCover(title, summary)] : [];
  const chapter: Chapter = {
    file,
    id,
    number,
    title,
    summary,
    lines: { title: titleLine, summary: fields.one(summaryKey)?.line ?? 1 },
    minutes: fields.number("minutes", 1, 1_000, true) ?? Math.ceil(body.length / CHARACTERS_PER_MINUTE),
    everyday: (fields.text("everyday") ?? "")
      .split(/[,[\]"]|(?:^| )- /)
      .flatMap((word) => word.trim().toLowerCase() || []),
    moved: new Map([...moved, ...readMoved(fields.all("moved"), { sections, moved }, report)]),
    optional: readOptional(fields.all("optional"), sections, report),
    lead,
    sections,
    footnotes: [],
    warnings: [],
    ...(deck && { pages: [...cover, ...listPages(deck.starts, onPages, sections)] }),
    ...(hasFormerSlides && { hasFormerSlides }),
  };
  checkIds(chapter, report);
  return chapter;
}

/** A `#` heading at the top is the title and no section, unless the file uses such headings for its sections. */
export function hasTitleHeading(tokens: readonly Located[]): boolean {
  const headings = tokens.filter(({ token }) => token.type === "heading" && token.depth === 1);
  return headings.length === 1 && headings[0] === tokens.find(({ token }) => token.type !== "space");
}

/** A deck may have a picture above its title. */
function findTitle(tokens: readonly Located[], isDeck: boolean, report: Report): string | undefined {
  const first = isDeck ? tokens.find(({ token }) => token.type !== "paragraph") : tokens[0];
  if (first?.token.type !== "heading" || first.token.depth > 1) return undefined;
  return wordsOf(headingOf(first.token, first.line, report).parts);
}

function citedFootnotes(chapter: Chapter, report: Report): readonly Footnote[] {
  const defined = blocksOf(chapter)
    .flatMap(withNested)
    .filter((block) => block.kind === "footnote");
  const byLabel = new Map(defined.toReversed().map((note) => [note.label, note]));
  const cited = new Set<Footnote>();
  for (const { label, line } of partsOf(chapter).filter((part) => part.kind === "footnoteMark")) {
    const note = byLabel.get(label);
    if (note === undefined)
      report(line, `there is no footnote “${label}”, so its mark is shown as text`, "warning");
    else cited.add(note);
  }
  for (const note of defined)
    if (!cited.has(note)) report(note.line, "no mark leads to this footnote, so it is not shown", "warning");
  return [...cited];
}

function warnOfPlainParts(chapter: Chapter, report: Report): void {
  for (const part of partsOf(chapter))
    if (part.kind === "anchor" && sectionAt(chapter, part.href) === undefined)
      report(part.line, `there is no heading “${part.href}”, so this link is shown as text`, "warning");
}

/** The target may be the id that a heading had with its comment. */
function readMoved(
  given: readonly Field[],
  { sections, moved: renamed }: Pick<Chapter, "sections" | "moved">,
  report: Report,
): Chapter["moved"] {
  const ids = sections.map(({ id }) => id);
  const moved = new Map<string, string>();
  for (const { text, line } of given) {
    const [, from, target = ""] = /^(\S+) to (\S+)$/.exec(text) ?? [];
    const to = renamed.get(target) ?? target;
    if (from === undefined) report(line, "write “moved: OLD to NEW”, with the ids of two sections");
    else if (ids.includes(from)) report(line, `the section “${from}” is still there`);
    else if (!ids.includes(to)) report(line, `there is no section “${to}”; there are ${ids.join(", ")}`);
    else moved.set(from, to);
  }
  return moved;
}

/** Another tool may use the same key, so an unknown id does not keep the chapter from opening. */
function readOptional(
  given: readonly Field[],
  sections: readonly Section[],
  report: Report,
): readonly string[] {
  const ids = sections.map(({ id }) => id);
  for (const { text, line } of given)
    if (!ids.includes(text))
      report(line, `there is no section “${text}”; there are ${ids.join(", ")}`, "warning");
  return given.map(({ text }) => text);
}

function fenceOf(located: Located | undefined): Fence | undefined {
  if (located?.token.type !== "code") return undefined;
  const { lang = "", text } = located.token;
  return { words: lang.split(/\s+/).filter(Boolean), body: text, line: located.line };
}

function readSections(
  tokens: readonly Located[],
  {
    title,
    formerIds,
    code,
  }: { readonly title: string; readonly formerIds: FormerIds } & Pick<Reader, "code">,
  report: Report,
): Pick<Chapter, "lead" | "sections" | "moved"> & { readonly placed: readonly PlacedBlock[] } {
  const coming = tokens.toReversed();
  const moved = new Map<string, string>();
  const take = (...words: readonly string[]): Fence | undefined => {
    const fence = fenceOf(coming.at(-1));
    return words.every((word, i) => fence?.words[i] === word) ? fenceOf(coming.pop()) : undefined;
  };
  const lead: Block[] = [];
  const sections: Section[] = [];
  const placed: PlacedBlock[] = [];
  let blocks = lead;
  for (let next = coming.pop(); next !== undefined; next = coming.pop()) {
    const { token, line } = next;
    const fence = fenceOf(next);
    if (token.type === "heading" && token.depth <= 2) {
      const heading = headingOf(token, line, report);
      const formerId = formerIds.get(line);
      const id =
        headingSlug(token.text) ?? formerId?.match(/^section-\d+$/)?.[0] ?? `section-${sections.length + 1}`;
      if (formerId !== undefined) moved.set(formerId, id);
      blocks = [];
      sections.push({ id, title: wordsOf(heading.parts), heading, blocks });
      placed.push({ line, section: sections.length - 1, block: heading });
      continue;
    }
    if (fence !== undefined && isUnclosed(token.raw)) report(line, "this block has no closing ```");
    const block = fence === undefined ? proseOf(next, report) : readFence(fence, { report, take, code });
    if (block === undefined) continue;
    if (
      block.kind === "listing" &&
      fence?.words[0] === "elixir" &&
      fenceOf(coming.at(-1))?.words[0] === "output"
    )
      report(
        line,
        "this code is not run, and its output is not checked; for that, write “elixir run”",
        "warning",
      );
    if (blocks === lead && ["predict", "exercise", "lab"].includes(block.kind))
      report(line, `“${block.kind}” belongs in a section, after a ## heading`);
    blocks.push(block);
    placed.push({ line, section: sections.length - 1, block });
  }
  if (sections.length === 0) {
    // Progress is kept by section, so notes without headings get one.
    const heading: Heading = { kind: "heading", parts: [], anchor: undefined };
    return { lead: [], sections: [{ id: "section-1", title, heading, blocks: lead }], moved, placed };
  }
  const distinct = withDistinctIds(sections);
  for (const { id } of distinct) moved.delete(id);
  return { lead, sections: distinct, moved, placed };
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
    if (
      block.kind === "lab" &&
      block.section !== undefined &&
      !sections.includes(chapter.moved.get(block.section) ?? block.section)
    )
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
