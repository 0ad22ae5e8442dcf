/** CodeMirror's support for the language of a file. */

import { javascript } from "@codemirror/lang-javascript";
import { useMemo, useState } from "react";
import { pluralize } from "../../engine/base/index.ts";
import { ELIXIR_LANGUAGE } from "./elixir-language.ts";
import { FILE_LINE_NUMBERS } from "./file-line-numbers.ts";
import { languageOf } from "./languages.ts";
import { PYTHON_SUPPORT } from "./python-support.ts";
import { typescriptSupport } from "./typescript-support.ts";

const ELIXIR_SUPPORT = [ELIXIR_LANGUAGE, FILE_LINE_NUMBERS];

/** For code that is only read. */
export const HIGHLIGHTING = {
  TypeScript: javascript({ typescript: true }),
  Elixir: ELIXIR_LANGUAGE,
  Python: PYTHON_SUPPORT,
};

export function useLanguage(fileName: string) {
  const [types, setTypes] = useState("Loading the type checker…");
  const typescript = useMemo(() => typescriptSupport((errors) => setTypes(typeStatus(errors))), []);
  return {
    TypeScript: { language: typescript, languageStatus: types },
    Elixir: { language: ELIXIR_SUPPORT, languageStatus: "No Erlang source, NIFs or sockets." },
    Python: { language: PYTHON_SUPPORT, languageStatus: "Standard library only: no NumPy, no pip." },
  }[languageOf(fileName)];
}

function typeStatus(errors: number | undefined): string {
  if (errors === undefined) return "The type checker could not be loaded.";
  return errors === 0 ? "No type errors." : `${pluralize(errors, "type error")} (F8).`;
}
