/** Glossary terms for auctions and fairness. */

import { type FolderGlossary, term } from "#analysis/glossary/term.ts";

export const GLOSSARY: FolderGlossary = {
  position: 10,
  terms: [
    term(
      "vcg",
      "VCG",
      "Vickrey auction",
      "The Vickrey–Clarke–Groves mechanism: each winner pays the value that the others lose because it takes part. Bidding one's true value is a dominant strategy.",
    ),
    term(
      "fairness",
      "fairness",
      "Jain's index",
      "How evenly a resource is shared, by Jain's index: 100% when all shares are equal, 1/n when one of n agents gets everything.",
    ),
  ],
};
