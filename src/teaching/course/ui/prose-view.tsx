/** The prose of a chapter or a notebook. Its text only ever becomes text nodes. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
import type { ReactNode } from "react";
import { PlainTable } from "../../../web/parts/plain-table.tsx";
import type { Inline, Prose } from "../model/chapter.ts";
import { figureNumber } from "../model/contents.ts";
import { wordsOf } from "../model/prose.ts";
import { useChapter } from "./chapter-context.ts";
import { findChapter, useChapters } from "./course-chapters.ts";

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
  if (!("parts" in part)) return part.kind === "code" ? <code>{part.text}</code> : part.text;
  const words = <Words parts={part.parts} />;
  switch (part.kind) {
    case "strong":
      return <b data-colour={part.colour}>{words}</b>;
    case "emphasis":
      return <em>{words}</em>;
    case "claim":
      return words;
    case "reference":
      if (part.parts.length > 0) return words;
      return <FigureName word={beginsSentence ? "Figure" : "figure"} id={part.figure} />;
    case "link":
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
  return <pre tabIndex={0}>{text}</pre>;
}

function Table({ rows: [head = [], ...rows], align }: Extract<Prose, { readonly kind: "table" }>): ReactNode {
  const columns = head.map((parts, index) => ({
    title: parts.length > 0 ? <Words parts={parts} /> : undefined,
    cell: (row: typeof head) => <Words parts={row[index] ?? []} />,
    data: { "data-align": align[index] ?? "left" },
  }));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a table that scrolls must be reached by keys
    <div className="chapter-table" tabIndex={0}>
      <PlainTable hasRowHeaders={false} columns={columns} rows={rows} rowId={(_row, index) => index} />
    </div>
  );
}

export function ProseView({ block }: { readonly block: Prose }): ReactNode {
  const inside = (blocks: readonly Prose[]): ReactNode =>
    blocks.map((one, index) => <ProseView key={index} block={one} />);
  switch (block.kind) {
    case "listing":
      return <Listing text={block.text} />;
    case "rule":
      return <hr />;
    case "quote":
      return <blockquote>{inside(block.blocks)}</blockquote>;
    case "table":
      return <Table {...block} />;
    case "list": {
      const List = block.isOrdered ? "ol" : "ul";
      return (
        <List className="chapter-list">
          {block.items.map((item, index) => (
            <li key={index}>{inside(item)}</li>
          ))}
        </List>
      );
    }
    default: {
      const Tag = block.kind === "heading" ? "h3" : "p";
      return (
        <Tag className="chapter-prose">
          <Words parts={block.parts} />
        </Tag>
      );
    }
  }
}

/** A mistake that shows only when the chapter is opened, such as the name of a lesson that does not exist. */
export function MistakeNote({ line, cause }: { readonly line: number; readonly cause: string }): ReactNode {
  return <p className="chapter-mistake" role="alert">{`${useChapter().chapter.file}:${line}: ${cause}`}</p>;
}
