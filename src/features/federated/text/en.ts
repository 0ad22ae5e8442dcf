/** English sentences for the events of this feature. */

export const en = {
  "federated.round_committed":
    "{node} committed round {round}: the {aggregator} of {updates:update|updates}.",
};
