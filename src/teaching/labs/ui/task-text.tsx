/** A task or a hint. Its text only ever becomes text nodes. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
import type { ReactNode } from "react";
import type { LabLanguage } from "../model/results.ts";
import { type Block, blocksOf, spansOf } from "./markup.ts";

function inline(text: string): ReactNode {
  return spansOf(text).map((span, index) => {
    if (span.kind === "text") return span.text;
    return span.kind === "code" ? (
      <code key={index}>{span.text}</code>
    ) : (
      <b key={index}>{inline(span.text)}</b>
    );
  });
}

function BlockView({ block }: { readonly block: Block }): ReactNode {
  switch (block.kind) {
    case "paragraph":
      return <p>{inline(block.text)}</p>;
    case "heading":
      return <h3>{inline(block.text)}</h3>;
    case "code":
      return <pre>{block.text}</pre>;
    case "table": {
      const [head = [], ...rows] = block.rows;
      return (
        <table>
          <thead>
            <tr>
              {head.map((cell, index) =>
                cell === "" ? <td key={index} /> : <th key={index}>{inline(cell)}</th>,
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, at) => (
              <tr key={at}>
                {row.map((cell, index) => (
                  <td key={index}>{inline(cell)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
    }
    default: {
      const List = block.kind === "numbers" ? "ol" : "ul";
      return (
        <List>
          {block.items.map((item, index) => (
            <li key={index}>{inline(item)}</li>
          ))}
        </List>
      );
    }
  }
}

export function TaskText({
  text,
  language,
}: {
  readonly text: string;
  readonly language: LabLanguage;
}): ReactNode {
  return (
    <div className="lab-text">
      {blocksOf(text, language).map((block, index) => (
        <BlockView key={index} block={block} />
      ))}
    </div>
  );
}
