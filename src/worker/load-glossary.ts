/** Loads the glossary on demand, to keep it out of the first load. */

import type { Finder } from "#analysis/glossary/find-terms.ts";
import type { GlossaryTerm } from "#analysis/glossary/term.ts";
import { prefetchCode } from "./load-code.ts";

export interface Glossary {
  readonly terms: readonly GlossaryTerm[];
  readonly finder: Finder;
}

/** Undefined if it cannot be fetched. */
export async function loadGlossary(): Promise<Glossary | undefined> {
  const modules = await prefetchCode(() =>
    Promise.all([import("#analysis/glossary/find-terms.ts"), import("#catalog/glossary.ts")]),
  );
  if (modules === undefined) return undefined;
  const [{ createFinder }, { GLOSSARY: terms }] = modules;
  return { terms, finder: createFinder(terms) };
}
