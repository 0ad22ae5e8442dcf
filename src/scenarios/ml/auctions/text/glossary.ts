/** Glossary terms for auctions and fairness. */

import { type FeatureGlossary, term } from "../../../../analysis/glossary/term.ts";

export const GLOSSARY: FeatureGlossary = {
  position: 10,
  terms: [
    term(
      "vcg",
      [
        "VCG",
        "Vickrey auction",
        "The Vickrey–Clarke–Groves mechanism: each winner pays the value that the others lose because it takes part. Bidding one's true value is a dominant strategy.",
      ],
      [
        "VCG",
        "Vickrey-Auktion",
        "Der Vickrey-Clarke-Groves-Mechanismus: Jeder Gewinner zahlt, was die anderen durch seine Teilnahme verlieren. Den wahren Wert zu bieten ist eine dominante Strategie.",
      ],
    ),
    term(
      "fairness",
      [
        "fairness",
        "Jain's index",
        "How evenly a resource is shared, by Jain's index: 100% when all shares are equal, 1/n when one of n agents gets everything.",
      ],
      [
        "Fairness",
        "Jain-Index",
        "Wie gleich etwas verteilt ist, nach dem Index von Jain: 100 %, wenn alle gleich viel bekommen, ein n-tel, wenn einer von n alles bekommt.",
      ],
    ),
  ],
};
