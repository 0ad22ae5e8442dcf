/** What a figure says and shows at one moment. The command line and the page judge the same facts. */

import type { FactsAssigns } from "../../../host/assigns/facts.ts";
import type { RunAssigns } from "../../../host/assigns/views.ts";

export interface Facts extends FactsAssigns {
  readonly outcome: string;
  /** The picture's labels and its text alternative. */
  readonly shows: readonly string[];
  /** The ids of the run's invariants, and of those that are violated. */
  readonly invariants: readonly string[];
  readonly violated: readonly string[];
}

/** All that React or a browser escapes. */
const ESCAPED: Readonly<Record<string, string>> = {
  "&amp;": "&",
  "&lt;": "<",
  "&gt;": ">",
  "&quot;": '"',
  "&#x27;": "'",
  "&nbsp;": "\u00a0",
};

function labelsIn(markup: string): readonly string[] {
  return [...markup.matchAll(/<(text|figcaption)\b[^>]*>(.*?)<\/\1>/gs)].map(([, , inner = ""]) =>
    inner
      .replace(/<[^>]*>/g, (tag) => (tag.startsWith("<tspan") ? " " : ""))
      .replace(/&[#\w]+;/g, (entity) => ESCAPED[entity] ?? entity)
      .trim(),
  );
}

/** `markup` is that of the picture, at the width of a chapter's column. */
export function factsOf(ofRun: FactsAssigns, run: RunAssigns, outcome: string, markup: string): Facts {
  const lights = Object.entries(run.invariants);
  return {
    ...ofRun,
    outcome,
    shows: labelsIn(markup),
    invariants: lights.map(([id]) => id),
    violated: lights.flatMap(([id, { violation, expectedFailure }]) =>
      (violation ?? expectedFailure) ? id : [],
    ),
  };
}
