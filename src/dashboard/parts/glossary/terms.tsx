/** A sentence in which every word of the glossary is a button that explains it. */

import { Fragment } from "react";
import { uiStore } from "../../state/hooks.ts";
import { useGlossary } from "./use-glossary.ts";
import "./terms.css";

export function Terms({ text }: { readonly text: string }) {
  const finder = useGlossary()?.finder;
  if (finder === undefined) return text;
  let at = 0;
  return finder.find(text).map(({ text: piece, term }) => {
    const key = at;
    at += piece.length;
    if (term === undefined) return <Fragment key={key}>{piece}</Fragment>;
    const explain = () => uiStore.setState({ explained: term });
    return (
      <button key={key} type="button" className="bare-button term" aria-haspopup="dialog" onClick={explain}>
        {piece}
      </button>
    );
  });
}
