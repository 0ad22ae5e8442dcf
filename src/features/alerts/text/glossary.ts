/** Glossary terms for metrics and alerts. */

import { type FeatureGlossary, term } from "../../../analysis/glossary/term.ts";

export const GLOSSARY: FeatureGlossary = {
  position: 20,
  terms: [
    term(
      "p99",
      [
        "p99",
        "p99s",
        "The value that 99 of 100 measurements stay below: how it is for the unlucky hundredth. A quantile, also called a percentile.",
      ],
      [
        "p99",
        "",
        "Der Wert, unter dem 99 von 100 Messungen bleiben: So geht es dem unglücklichen Hundertstel. Ein Quantil, auch Perzentil genannt.",
      ],
    ),
    term(
      "histogram",
      [
        "Histogram",
        "histograms",
        "Counts of how many measurements lay in which range. Those of several servers can be added up, and quantiles read from the sum.",
      ],
      [
        "Histogramm",
        "Histogramme",
        "Wie viele Messungen in welchem Bereich lagen. Die mehrerer Server lassen sich zusammenzählen, und aus der Summe liest man Quantile.",
      ],
    ),
  ],
};
