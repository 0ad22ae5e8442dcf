/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "studies",
  title: "Hyperparameter optimisation",
  scenarios: [
    {
      id: "tune-digits",
      title: "Hyperparameter search with pruning",
      chapter: "tuning",
      summary:
        "Six agents run the trials of a study on a digit classifier. A sampler suggests hyperparameters and a pruner stops poor trials early.",
      question: "How much training does a search for settings save if it stops poor trials early?",
      keywords: [
        "hyperparameter",
        "TPE",
        "Optuna",
        "tuning",
        "pruner",
        "sampler",
        "Bayesian optimisation",
        "HPO",
      ],
      position: 180,
      defaultSpeed: 1,
      opensWith: "tuning",
      // The random sampler tries the same hyperparameters with and without pruning.
      preset: { sampler: "random", pruner: "none", trials: 20 },
    },
    {
      id: "tune-together",
      title: "Tune, then roll out by vote",
      variantOf: "variable-rollback",
      listedOnlyIn: "search",
      summary:
        "Ten agents train with too small a learning rate while four others run a study. The best trial's hyperparameters go to a vote.",
      question: "A study finds a better learning rate. Do the training agents accept it, and does it help?",
      keywords: ["rollout", "tuning", "study", "proposal", "voting"],
      position: 190,
      defaultSpeed: 0.5,
      opensWith: "coordination",
      provides: ["platform"],
    },
  ],
} as const satisfies FolderManifest;
