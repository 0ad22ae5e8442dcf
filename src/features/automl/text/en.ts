/** English sentences for the events of this feature. */

export const en = {
  "automl.round_finished":
    "Round {round}: {agent} won the {selection} with {pipeline}, which scores {score} on the validation rows.",
  "automl.tested": "The search has ended: {pipeline} scores {score} on the test rows.",
};
