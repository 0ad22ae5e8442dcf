/**
 * A glossary entry: its name, the forms it takes in a sentence, and its meaning.
 *
 * Invariant (catalog/glossary.test.ts): no form belongs to two terms.
 */

export interface GlossaryTerm {
  readonly id: string;
  readonly name: string;
  /** Comma-separated forms in addition to the name. Case is ignored. */
  readonly forms: string;
  readonly meaning: string;
}

/** What a scenario folder adds to the glossary, in `text/glossary.ts`. */
export interface FolderGlossary {
  /** The folders' terms follow the general terms, in this order. */
  readonly position: number;
  readonly terms: readonly GlossaryTerm[];
}

export function term(id: string, name: string, forms: string, meaning: string): GlossaryTerm {
  return { id, name, forms, meaning };
}
