/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { BOOSTING_EVENTS } from "../model/events.ts";

export const en = {
  "boosting.trial_finished":
    "{agent} tried depth {depth}, learning rate {learningRate} and L2 {l2}: the validation loss is {loss}.",
  "boosting.fit_started":
    "The agents begin to fit trees with depth {depth}, learning rate {learningRate} and L2 {l2}.",
  "boosting.round_committed": "Round {round} of the {phase} is committed.",
  "boosting.shard_taken_over": "{agent} took over shard {shard} from {from}.",
  "boosting.shard_returned": "Shard {shard} is back with {agent}.",
  "boosting.tested": "The model of {rounds} rounds has a loss of {loss} on the test rows.",
  "boosting.finished": "Training has ended with {trees} trees. The model's fingerprint is {fingerprint}.",
} satisfies MessagesFor<typeof BOOSTING_EVENTS>;
