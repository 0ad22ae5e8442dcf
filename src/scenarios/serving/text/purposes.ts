/** What each process of the serving path does, for the inspector. */

import { BALANCER, CLIENT, GATEWAY, MODEL_REGISTRY, REPLICAS, SOURCE_PUBLISHER } from "../model/names.ts";

export const PURPOSES: Readonly<Record<string, string>> = {
  [BALANCER]: "Spreads the clients’ requests over the nodes.",
  [CLIENT]: "Sends requests, and measures the answers.",
  [GATEWAY]: "Queues this node’s requests, and sends them to the model in batches.",
  [MODEL_REGISTRY]: "Keeps the model’s versions, and knows which is served.",
  [REPLICAS.stable]: "Answers requests with the stable version of the model.",
  [REPLICAS.canary]: "Answers some requests with a new version of the model, to test it.",
  [SOURCE_PUBLISHER]: "Publishes another feature’s model for serving.",
};
