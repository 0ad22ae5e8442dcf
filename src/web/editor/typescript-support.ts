/** TypeScript in CodeMirror: highlighting at once, and type errors, completion and hover help when the service has loaded. */

import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { javascript } from "@codemirror/lang-javascript";
import { linter } from "@codemirror/lint";
import type { Extension } from "@codemirror/state";
import { hoverTooltip } from "@codemirror/view";
import type { Remote } from "comlink";
import { connect, type RemoteWorker, threadOf } from "../../host/remote-worker.ts";
import type { TypeService } from "./type-service.ts";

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
export function typescriptSupport(onChecked: (errors: number | undefined) => void): Extension {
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
