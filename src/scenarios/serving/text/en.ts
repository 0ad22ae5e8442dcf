/** English sentences for the events of this feature. */

import type { WorldMessage } from "#analysis/narration/narrate.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { MessagesFor } from "#beam/world/messages.ts";
import { verdictText } from "../model/canary-analysis.ts";
import type { METRIC_EVENTS, SERVING_EVENTS } from "../model/events.ts";
import { BY_USER } from "../model/registry.ts";
import { readRegistry } from "../readings.ts";

const VERDICT: Pick<WorldMessage<DomainEvent<"serving.rolled_back">>, "fieldsIn"> = {
  fieldsIn({ nodes }, { data: { version, reason } }) {
    const record = readRegistry(nodes)?.history.find(
      (one) => one.version === version && one.reason === reason,
    );
    return { reason: record ? verdictText(record) : reason };
  },
};

const CANARY_STARTED: WorldMessage<DomainEvent<"serving.canary_started">> = {
  importance: 2,
  isRoutine: () => true,
  operator: "Model version {version} from {source} is the canary, with {percent}% of the requests.",
};

const PROMOTED: WorldMessage<DomainEvent<"serving.promoted">> = {
  importance: 2,
  isRoutine: ({ data }) => data.reason !== BY_USER,
  operator: {
    by: "reason",
    cases: { [BY_USER]: "Model version {version} was promoted: {reason}." },
    otherwise: "Model version {version} was promoted: it passed its canary analysis.",
  },
};

export const en = {
  "serving.first_version": "Model version {version} from {source} is live.",
  "serving.canary_started": CANARY_STARTED,
  "serving.promoted": PROMOTED,
  "serving.rolled_back": {
    operator: "Model version {version} was rolled back: {reason}.",
    importance: 3,
    ...VERDICT,
  },
  "serving.rescored":
    "The data have changed: model version {version} now has a validation accuracy of {percent}%.",
  "serving.labelled": "The agents now also train on your example, with the label {label}.",
  "serving.refused": "The model registry refused the request: {reason}.",
  "serving.requests_failing": {
    importance: 3,
    operator: "{count:inference request|inference requests} failed in the last second.",
  },
  "serving.requests_recovered": {
    importance: 3,
    operator: "Inference requests have succeeded again for a whole second.",
  },
  "serving.answered": "Your inference request got status {status} after {latencyUs}: {result}.",
  "serving.request_received": "An inference request reached {node}.",
  "serving.request_ended": "An inference request on {node} ended after {responseUs} ({outcome}).",
  "serving.batch_ended":
    "{node} computed a batch, and could serve {headroomPercent}% of its present traffic.",
} satisfies MessagesFor<typeof SERVING_EVENTS & typeof METRIC_EVENTS>;
