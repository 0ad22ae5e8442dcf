/**
 * A glossary entry: its name, the forms it takes in a sentence, and its meaning.
 *
 * Invariant (catalog/glossary.test.ts): no form belongs to two terms, in either language.
 */

import type { Language } from "../narration/language.ts";

export interface Wording {
  readonly name: string;
  /** Comma-separated forms in addition to the name. Case is ignored. */
  readonly forms: string;
  readonly meaning: string;
}

export type GlossaryTerm = { readonly id: string } & Readonly<Record<Language, Wording>>;

/** What a feature adds to the glossary, in `text/glossary.ts`. */
export interface FeatureGlossary {
  /** Features follow the general terms, in this order. */
  readonly position: number;
  readonly terms: readonly GlossaryTerm[];
}

/** Shorthand: id, then name, forms and meaning in English and in German. */
export function term(id: string, en: readonly [string, string, string], de: typeof en): GlossaryTerm {
  const wording = ([name, forms, meaning]: typeof en): Wording => ({ name, forms, meaning });
  return { id, en: wording(en), de: wording(de) };
}
