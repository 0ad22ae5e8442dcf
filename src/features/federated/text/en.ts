/** English sentences for the events of this feature. */

export const en = {
  "federated.round_committed":
    "{node} committed round {round}: the {aggregator} of {updates:update|updates}.",
  "rounds.settings_not_committed": "{node} could not commit a change of settings ({reason}); try again.",
};
