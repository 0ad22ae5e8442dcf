/** Glossary terms for metrics and alerts. */

import { type FolderGlossary, term } from "#analysis/glossary/term.ts";

export const GLOSSARY: FolderGlossary = {
  position: 20,
  terms: [
    term(
      "p99",
      "p99",
      "p99s",
      "The 99th percentile: 99% of measurements are at or below this value. The usual measure of tail latency.",
    ),
    term(
      "histogram",
      "Histogram",
      "histograms",
      "Counts of measurements in value ranges (buckets). Histograms from several servers can be summed, and quantiles estimated from the sum.",
    ),
  ],
};
