/** A task or a hint. Its text only ever becomes text nodes. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the parts of one text have no other identity
import type { MarkedToken, Token } from "marked";
import { Fragment, type ReactNode } from "react";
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
      // A name such as __MODULE__ is not bold.
      return token.raw.startsWith("*") ? <b>{inside(token)}</b> : <>__{inside(token)}__</>;
    case "em":
      return (
        <>
          {token.raw[0]}
          {inside(token)}
          {token.raw[0]}
        </>
      );
    case "list": {
      const List = token.ordered ? "ol" : "ul";
      return (
        <List>
          {token.items.map((item, index) => (
            <li key={index}>{inside(item)}</li>
          ))}
        </List>
      );
    }
    case "table":
      return (
        <table>
          <thead>
            <tr>
              {token.header.map((cell, index) =>
                cell.text === "" ? <td key={index} /> : <th key={index}>{inside(cell)}</th>,
              )}
            </tr>
          </thead>
          <tbody>
            {token.rows.map((row, at) => (
              <tr key={at}>
                {row.map((cell, index) => (
                  <td key={index}>{inside(cell)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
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
  return <div className="lab-text">{nodesOf(tokensOf(text), language)}</div>;
}
