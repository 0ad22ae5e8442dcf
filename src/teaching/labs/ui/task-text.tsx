/** A task or a hint. Its text only ever becomes text nodes. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
import type { MarkedToken, Token } from "marked";
import { Fragment, type ReactNode } from "react";
import { PlainTable } from "../../../web/parts/plain-table.tsx";
import type { LabLanguage } from "../model/results.ts";
import { isShown, tokensOf } from "./markup.ts";

function nodesOf(tokens: readonly Token[], language: LabLanguage): ReactNode {
  return tokens.map((token, index) => (
    <Fragment key={index}>{nodeOf(token as MarkedToken, language)}</Fragment>
  ));
}

function nodeOf(token: MarkedToken, language: LabLanguage): ReactNode {
  const inside = ({ tokens }: { readonly tokens: readonly Token[] }): ReactNode => nodesOf(tokens, language);
  switch (token.type) {
    case "space":
      return null;
    case "paragraph":
      return <p>{inside(token)}</p>;
    case "heading":
      return <h3>{inside(token)}</h3>;
    case "code":
      return isShown(token, language) && <pre>{token.text}</pre>;
    case "codespan":
      return <code>{token.text}</code>;
    case "strong":
      return <b>{inside(token)}</b>;
    case "list": {
      const List = token.ordered ? "ol" : "ul";
      return (
        <List start={token.start === "" || token.start === 1 ? undefined : token.start}>
          {token.items.map((item, index) => (
            <li key={index}>{inside(item)}</li>
          ))}
        </List>
      );
    }
    case "table":
      return (
        <PlainTable
          hasRowHeaders={false}
          columns={token.header.map((head, index) => ({
            title: head.text === "" ? undefined : inside(head),
            cell: (row: typeof token.header) => nodesOf(row[index]?.tokens ?? [], language),
          }))}
          rows={token.rows}
          rowId={(_row, index) => index}
        />
      );
    default:
      return "tokens" in token && token.tokens ? nodesOf(token.tokens, language) : token.raw;
  }
}

export function TaskText({
  text,
  language,
}: {
  readonly text: string;
  readonly language: LabLanguage;
}): ReactNode {
  return <div className="ruled lab-text">{nodesOf(tokensOf(text), language)}</div>;
}
