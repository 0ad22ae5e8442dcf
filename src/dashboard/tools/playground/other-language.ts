/** Leads from the Playground, which runs only Elixir, to the editor of the other languages. */

import { uiStore } from "../../state/hooks.ts";
import { addNotice } from "../../state/ui-store.ts";
import { importDraft } from "../editor/drafts.ts";
import { EXTENSIONS, otherLanguageOf } from "../editor/languages.ts";

/** False for Elixir. */
export function openInItsEditor(text: string): boolean {
  // An Elixir file may quote another language.
  const language = /^[ \t]*defmodule /m.test(text) ? undefined : otherLanguageOf("pasted.exs", text);
  if (language === undefined) return false;
  const name = importDraft(`pasted.${EXTENSIONS[language]}`, text);
  uiStore.setState({ editorOpen: true });
  addNotice(
    uiStore,
    "info",
    `This is ${language}, not Elixir, so it is now open in its own editor, as ${name}.`,
  );
  return true;
}
