/** Loads the glossary on demand, to keep it out of the first load. */

import type { Finder } from "../analysis/glossary/find-terms.ts";
import type { GlossaryTerm } from "../analysis/glossary/term.ts";
import type { Language } from "../analysis/narration/language.ts";

export interface Glossary {
  readonly terms: readonly GlossaryTerm[];
  readonly finders: Readonly<Record<Language, Finder>>;
}

export async function loadGlossary(): Promise<Glossary> {
  const [{ createFinder }, { GLOSSARY: terms }] = await Promise.all([
    import("../analysis/glossary/find-terms.ts"),
    import("../catalog/glossary.ts"),
  ]);
  return { terms, finders: { en: createFinder(terms, "en"), de: createFinder(terms, "de") } };
}
