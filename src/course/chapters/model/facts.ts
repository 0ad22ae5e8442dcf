/** What a figure says and shows at one moment. The command line and the page judge the same facts. */

import type { RunFacts } from "#analysis/run/run-facts.ts";

export interface Facts extends RunFacts {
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

interface WithInvariants {
  readonly invariants: Readonly<
    Record<string, { readonly violation: object | null; readonly expectedFailure?: object }>
  >;
}

/** `markup` is that of the picture, at the width of a chapter's column. */
export function factsOf(
  { facts, run }: { readonly facts: RunFacts; readonly run: WithInvariants },
  outcome: string,
  markup: string,
): Facts {
  const lights = Object.entries(run.invariants);
  return {
    ...facts,
    outcome,
    shows: labelsIn(markup),
    invariants: lights.map(([id]) => id),
    violated: lights.flatMap(([id, { violation, expectedFailure }]) =>
      (violation ?? expectedFailure) ? id : [],
    ),
  };
}
