/** CodeMirror's support for the language of a file. */

import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { javascript } from "@codemirror/lang-javascript";
import { python } from "@codemirror/lang-python";
import { indentUnit } from "@codemirror/language";
import { linter } from "@codemirror/lint";
import type { Extension } from "@codemirror/state";
import { hoverTooltip } from "@codemirror/view";
import type { Remote } from "comlink";
import { useMemo, useState } from "react";
import { pluralize } from "#beam/base/index.ts";
import { connect, type RemoteWorker, threadOf } from "#worker/remote-worker.ts";
import { ELIXIR_LANGUAGE } from "./elixir-language.ts";
import { FILE_LINE_NUMBERS } from "./file-line-numbers.ts";
import { languageOf } from "./languages.ts";
import type { TypeService } from "./type-service.ts";

const ELIXIR_SUPPORT = [ELIXIR_LANGUAGE, FILE_LINE_NUMBERS];

/** Python in CodeMirror: highlighting, indentation, and completion of local and built-in names. */
const PYTHON_SUPPORT: Extension = [python(), indentUnit.of("    ")];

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

// TypeScript in CodeMirror: highlighting at once, and type errors, completion and hover help when the service has loaded.

const LINT_DELAY_MS = 400;

/** CodeMirror's icons for TypeScript's kinds. */
const ICONS: Readonly<Record<string, string>> = {
  const: "constant",
  let: "variable",
  var: "variable",
  alias: "variable",
};

let service: RemoteWorker<TypeService> | undefined;

/** Undefined if the service cannot be loaded or fails. The next question tries again. */
function ask<T>(question: (api: Remote<TypeService>) => Promise<T>): Promise<T | undefined> {
  if (service === undefined || service.hasDied()) {
    void service?.end();
    service = connect(
      threadOf(new Worker(new URL("./type-service.worker.ts", import.meta.url), { type: "module" })),
    );
  }
  return service.call(question).catch(() => undefined);
}

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/[\w$]*/);
  if (word === null || (word.text === "" && !context.explicit && context.matchBefore(/\./) === null))
    return null;
  const found = await ask((api) => api.completions(context.state.doc.toString(), context.pos));
  // TypeScript ranks local names and members from "10" and globals from "15".
  const options = (found ?? []).map(({ label, kind, rank }) => ({
    label,
    type: ICONS[kind] ?? kind,
    boost: -(Number.parseInt(rank, 10) || 20),
  }));
  return { from: word.from, options, validFor: /^[\w$]*$/ };
}

/** `onChecked` gets the number of type errors, or undefined if the service is unavailable. */
function typescriptSupport(onChecked: (errors: number | undefined) => void): Extension {
  return [
    javascript({ typescript: true }),
    autocompletion({ override: [complete] }),
    linter(
      async ({ state }) => {
        const problems = await ask((api) => api.problems(state.doc.toString()));
        onChecked(problems?.length);
        return (problems ?? []).map((problem) => ({ ...problem, severity: "error" as const }));
      },
      { delay: LINT_DELAY_MS },
    ),
    hoverTooltip(async ({ state }, at) => {
      const info = await ask((api) => api.describe(state.doc.toString(), at));
      if (info === undefined) return null;
      const dom = Object.assign(document.createElement("div"), {
        className: "editor-help",
        textContent: info.message,
      });
      return { pos: info.from, end: info.to, create: () => ({ dom }) };
    }),
  ];
}
