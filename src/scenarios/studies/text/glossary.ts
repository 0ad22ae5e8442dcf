/** Glossary terms for hyperparameter studies. */

import { type FolderGlossary, term } from "#analysis/glossary/term.ts";

export const GLOSSARY: FolderGlossary = {
  position: 30,
  terms: [
    term(
      "confidence-interval",
      "confidence interval",
      "confidence intervals",
      "The range of plausible values for a measured mean or median. About 95 of 100 such intervals contain the true value. More seeds make it narrower.",
    ),
    term(
      "study",
      "study",
      "studies",
      "A hyperparameter search: a set of trials, a sampler that suggests their values and a pruner that stops poor ones early.",
    ),
    term(
      "sampler",
      "sampler",
      "samplers",
      "The algorithm that suggests the next trial's hyperparameters, at random or based on earlier results, as TPE does.",
    ),
  ],
};
