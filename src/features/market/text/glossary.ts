/** Glossary terms for auctions and fairness. */

import { type FeatureGlossary, term } from "../../../analysis/glossary/term.ts";

export const GLOSSARY: FeatureGlossary = {
  position: 10,
  terms: [
    term(
      "vcg",
      [
        "VCG",
        "Vickrey auction",
        "A way to sell, after Vickrey, Clarke and Groves: each winner pays what the others lose by its being there. Nobody gains by bidding anything but the truth.",
      ],
      [
        "VCG",
        "Vickrey-Auktion",
        "Eine Art zu verkaufen, nach Vickrey, Clarke und Groves: Jeder Gewinner zahlt, was die anderen durch ihn verlieren. Niemand gewinnt, wenn er etwas anderes bietet als die Wahrheit.",
      ],
    ),
    term(
      "fairness",
      [
        "fairness",
        "Jain's index",
        "How equally something is shared, by Jain's index: 100 % when all get the same, one nth when one of n gets everything.",
      ],
      [
        "Fairness",
        "Jain-Index",
        "Wie gleich etwas verteilt ist, nach dem Index von Jain: 100 %, wenn alle gleich viel bekommen, ein n-tel, wenn einer von n alles bekommt.",
      ],
    ),
  ],
};
