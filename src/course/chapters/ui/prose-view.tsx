/** The prose of a chapter or a notebook. Outside formulas, its text only ever becomes text nodes. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
import { type ReactNode, use, useState } from "react";
import { Presses } from "#dashboard/parts/figures/clicker.ts";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";
import { writeCoursePlace } from "#dashboard/state/course-place.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { publishedVersion } from "#worker/published.ts";
import type { Block, Inline, Prose } from "../model/chapter.ts";
import { figureNumber, passagesOf } from "../model/contents.ts";
import { hostedPath, isRelative } from "../model/hosted-files.ts";
import { directionOf, wordsOf } from "../model/prose.ts";
import { sectionAt } from "../model/section-ids.ts";
import { ChapterContext, useChapter } from "./chapter-context.ts";
import { findChapter, useChapters } from "./course-chapters.ts";
import { CodeLines } from "./elixir-code.tsx";
import { Maths } from "./maths-view.tsx";
import { addressInCourse } from "./published-course.ts";
import "./prose.css";

export function directionIn(block: Block): "rtl" | undefined {
  return directionOf((block.kind === "heading" ? [block.parts] : passagesOf(block)).map(wordsOf).join(" "));
}

export function Words({ parts }: { readonly parts: readonly Inline[] }): ReactNode {
  return parts.map((part, index) => {
    const before = parts[index - 1];
    const beginsSentence = before === undefined || (before.kind === "text" && /[.!?]\s+$/.test(before.text));
    return <Part key={index} part={part} beginsSentence={beginsSentence} />;
  });
}

function Part({
  part,
  beginsSentence,
}: {
  readonly part: Inline;
  readonly beginsSentence: boolean;
}): ReactNode {
  if (part.kind === "maths") return <Maths formula={part} />;
  if (part.kind === "image") return <HostedImage {...part} />;
  if (part.kind === "footnoteMark") return <FootnoteMark label={part.label} />;
  if (part.kind === "lineBreak") return <br />;
  if (!("parts" in part)) return part.kind === "code" ? <code>{part.text}</code> : part.text;
  const words = <Words parts={part.parts} />;
  switch (part.kind) {
    case "strong":
      return <b data-colour={part.colour}>{words}</b>;
    case "emphasis":
      return <em>{words}</em>;
    case "deleted":
      return <s>{words}</s>;
    case "element":
      return <part.name>{words}</part.name>;
    case "file":
      return <FileLink href={part.href}>{words}</FileLink>;
    case "anchor":
      return <AnchorLink href={part.href}>{words}</AnchorLink>;
    case "claim":
      return words;
    case "reference":
      if (part.parts.length > 0) return words;
      return <FigureName word={beginsSentence ? "Figure" : "figure"} id={part.figure} />;
    case "link":
      // A published site does not have the manual.
      if (/^manual\//i.test(part.href) && publishedVersion() !== undefined) return <LinkWords {...part} />;
      return (
        <a href={part.href} {...(!part.href.startsWith("#") && { target: "_blank", rel: "noreferrer" })}>
          <LinkWords {...part} />
        </a>
      );
  }
}

function FigureName({ word, id }: { readonly word: string; readonly id: string }): ReactNode {
  return `${word}\u00a0${figureNumber(useChapter().chapter, id)}`;
}

/** A course list renumbers the chapters, so the words "chapter 4" follow their link. */
function LinkWords({ href, parts }: Extract<Inline, { readonly kind: "link" }>): ReactNode {
  const chapters = useChapters();
  const target = findChapter(chapters, /^#\/course\/([^/]+)/.exec(href)?.[1]);
  const word = /^(chapter)\s\d+$/i.exec(wordsOf(parts))?.[1];
  if (target === undefined || word === undefined) return <Words parts={parts} />;
  return `${word} ${chapters.includes(target) ? target.number : `“${target.title}”`}`;
}

export function Listing({ text }: { readonly text: ReactNode }): ReactNode {
  // biome-ignore lint/a11y/noNoninteractiveTabindex: code that scrolls must be reached by keys
  return <pre tabIndex={0}>{typeof text === "string" ? <CodeLines code={text} isPlain /> : text}</pre>;
}

function Table(table: Extract<Prose, { readonly kind: "table" }>): ReactNode {
  const [head = [], ...rows] = table.rows;
  const columns = head.map((parts, index) => ({
    title: parts.length > 0 ? <Words parts={parts} /> : undefined,
    cell: (row: typeof head) => <Words parts={row[index] ?? []} />,
    data: { "data-align": table.align[index] ?? "left" },
  }));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a table that scrolls must be reached by keys
    <div className="chapter-table" dir={directionIn(table)} tabIndex={0}>
      <PlainTable hasRowHeaders={false} columns={columns} rows={rows} rowId={(_row, index) => index} />
    </div>
  );
}

function inside(blocks: readonly Prose[]): ReactNode {
  return blocks.map((one, index) => <ProseView key={index} block={one} />);
}

function Quote({ blocks, isFolded }: Extract<Prose, { readonly kind: "quote" }>): ReactNode {
  const open = use(ChapterContext);
  const [title, ...rest] = blocks;
  if (!isFolded || title?.kind !== "paragraph") return inside(blocks);
  return (
    <details className="prose-callout" open={open?.isPrinting || use(Presses) > 0}>
      <summary>
        <Words parts={title.parts} />
      </summary>
      {!open?.hidesAnswers && inside(rest)}
    </details>
  );
}

export function Footnotes(): ReactNode {
  const { footnotes } = useChapter().chapter;
  if (footnotes.length === 0) return null;
  return (
    <ol className="prose-footnotes" aria-label="Footnotes">
      {footnotes.map((note, index) => (
        <li key={note.label} dir={directionIn(note)}>
          <FootnoteButton number={index + 1} isMark={false} />
          <div>{inside(note.blocks)}</div>
        </li>
      ))}
    </ol>
  );
}

export function ProseView({ block }: { readonly block: Prose }): ReactNode {
  const dir = directionIn(block);
  switch (block.kind) {
    case "footnote":
      // A chapter lists its footnotes at its end, and a notebook leaves them in place.
      return use(ChapterContext) ? null : (
        <blockquote dir={dir}>
          {`[^${block.label}]`}
          {inside(block.blocks)}
        </blockquote>
      );
    case "listing":
      return <Listing text={block.text} />;
    case "rule":
      return <hr />;
    case "quote":
      return (
        <blockquote dir={dir}>
          <Quote {...block} />
        </blockquote>
      );
    case "table":
      return <Table {...block} />;
    case "list": {
      const List = block.isOrdered ? "ol" : "ul";
      return (
        <List className="chapter-list" dir={dir} start={block.start}>
          {block.items.map((item, index) => (
            <li key={index}>{inside(item)}</li>
          ))}
        </List>
      );
    }
    default: {
      const Tag = block.kind === "heading" ? "h3" : "p";
      return (
        <Tag className="chapter-prose" dir={dir}>
          <Words parts={block.parts} />
        </Tag>
      );
    }
  }
}

/** A mistake that shows only when the chapter is opened, such as the name of a lab that does not exist. */
export function MistakeNote({ line, cause }: { readonly line: number; readonly cause: string }): ReactNode {
  return <p className="chapter-mistake" role="alert">{`${useChapter().chapter.file}:${line}: ${cause}`}</p>;
}

// The parts of a chapter's prose that point elsewhere: images, files, headings and footnotes.

interface LinkProps {
  readonly href: string;
  readonly children: ReactNode;
}

/** The files of a built-in chapter lie beside the page. */
function useHostedPath(href: string): string | undefined {
  const { chapter, ownText } = useChapter();
  return hostedPath(ownText === undefined ? "" : chapter.file, href);
}

function HostedImage({ href, text, width }: Extract<Inline, { readonly kind: "image" }>): ReactNode {
  const path = useHostedPath(href);
  const [hasFailed, setHasFailed] = useState(false);
  const source = isRelative(href) ? path && addressInCourse(path) : href;
  // Slide tools count pixels on a slide that is 1,280 wide, which `--pixel` scales.
  const style = { width: width?.replace(/^(.*)px$/, "calc($1 * var(--pixel, 1px))") };
  if (source && !hasFailed)
    return (
      // biome-ignore lint/a11y/noNoninteractiveElementInteractions: a failed load is no interaction
      <img className="prose-image" style={style} src={source} alt={text} onError={() => setHasFailed(true)} />
    );
  const name = isRelative(href) ? ` ${path ?? href}` : "";
  return <span className="prose-missing">{`The image${name} could not be loaded. ${text}`}</span>;
}

/** A link to the file of another chapter opens that chapter. */
function FileLink({ href, children }: LinkProps): ReactNode {
  const path = useHostedPath(href);
  const chapter = useChapters().find(({ source }) => source && hostedPath("", source.file) === path);
  if (path === undefined) return children;
  if (chapter !== undefined) return <a href={writeCoursePlace({ chapter: chapter.id })}>{children}</a>;
  return (
    <a href={addressInCourse(path) + (/[?#].*/.exec(href)?.[0] ?? "")} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}

function AnchorLink({ href, children }: LinkProps): ReactNode {
  const { chapter } = useChapter();
  const place = { chapter: chapter.id, section: sectionAt(chapter, href) };
  if (place.section === undefined) return children;
  const address = writeCoursePlace(place);
  // The browser reports no navigation to the address that it shows.
  return (
    <a href={address} onClick={() => location.hash === address && openCourse(place)}>
      {children}
    </a>
  );
}

/** It moves the focus between a footnote and its mark. A link cannot, because the address's fragment is the page's route. */
function FootnoteButton({
  number,
  isMark,
}: {
  readonly number: number;
  readonly isMark: boolean;
}): ReactNode {
  const other = `[data-footnote="${number}"][data-mark="${!isMark}"]`;
  return (
    <button
      type="button"
      className="link-button"
      data-footnote={number}
      data-mark={isMark}
      aria-label={isMark ? `Footnote ${number}` : `Back from footnote ${number}`}
      onClick={() => document.querySelector<HTMLElement>(other)?.focus()}
    >
      {/* A bare number after a formula would read as an exponent. */}
      {`[${number}]`}
    </button>
  );
}

function FootnoteMark({ label }: { readonly label: string }): ReactNode {
  const index = use(ChapterContext)?.chapter.footnotes.findIndex((note) => note.label === label) ?? -1;
  return index < 0 ? `[^${label}]` : <FootnoteButton number={index + 1} isMark />;
}
