/** Glossary terms for hyperparameter studies. */

import { type FeatureGlossary, term } from "../../../analysis/glossary/term.ts";

export const GLOSSARY: FeatureGlossary = {
  position: 30,
  terms: [
    term(
      "confidence-interval",
      [
        "confidence interval",
        "confidence intervals",
        "How far chance may have moved a measured mean or median. Of a hundred intervals found like this, about 95 hold the true value. More seeds make them narrower.",
      ],
      [
        "Konfidenzintervall",
        "Konfidenzintervalle, Konfidenzintervalls",
        "Wie weit der Zufall einen gemessenen Mittelwert oder Median verschoben haben kann. Von hundert so gefundenen Intervallen enthalten etwa 95 den wahren Wert. Mehr Seeds machen sie schmaler.",
      ],
    ),
    term(
      "study",
      [
        "study",
        "studies",
        "A search for good settings of a training: what is tried, how each trial went, and who is stopped early.",
      ],
      [
        "Studie",
        "Studien",
        "Die Suche nach guten Einstellungen für ein Training: was probiert wird, wie jeder Versuch lief und wer früh aufgegeben wird.",
      ],
    ),
    term(
      "sampler",
      [
        "sampler",
        "samplers",
        "Says which settings are tried next: by chance, or by what it has learnt from the trials before.",
      ],
      [
        "Sampler",
        "Samplers",
        "Sagt, welche Einstellungen als Nächstes probiert werden: zufällig, oder nach dem, was er aus den Versuchen davor gelernt hat.",
      ],
    ),
  ],
};
