/** Fetches the glossary: no part of what a page opens with. */

import type { Finder, GlossaryTerm } from "../analysis/glossary/index.ts";
import type { Language } from "../analysis/lessons/lesson.ts";

export interface Glossary {
  readonly terms: readonly GlossaryTerm[];
  readonly finders: Readonly<Record<Language, Finder>>;
}

export async function loadGlossary(): Promise<Glossary> {
  const { createFinder, GLOSSARY: terms } = await import("./glossary-facade.ts");
  return { terms, finders: { en: createFinder(terms, "en"), de: createFinder(terms, "de") } };
}
