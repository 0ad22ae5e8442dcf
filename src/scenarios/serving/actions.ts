/** What a user can do with the served model. Parsers load this file for every scenario, so it imports only names of the model. */

import { pluralize } from "#beam/base/index.ts";
import { sendFromOutside, type Term } from "#beam/kernel/index.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  type FieldSpec,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo, runsServer } from "#beam/world/faults/request-action.ts";
import {
  CANARY_PERCENT,
  CLIENT,
  FLAWS,
  type Flaw,
  MODEL_REGISTRY,
  REQUESTS_PER_SECOND_MAX,
} from "./model/names.ts";
import { declareSurge, loadOpening } from "./text/load-opening.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    /** JSON: a KServe V2 request, an array of pixels, or an object with a value for each column. */
    infer: { readonly request: ProposalValue };
    watch_prediction: { readonly request: ProposalValue };
    label_example: { readonly request: ProposalValue; readonly label: ProposalValue };
    deploy_model: { readonly flaw: Flaw };
    promote_model: NoFields;
    roll_back_model: NoFields;
    set_canary_split: { readonly percent: number };
    set_inference_load: { readonly requests: number };
    restore_inference_load: NoFields;
  }
}

/**
 * Characters in an inference request.
 *
 * @limit Features
 */
const REQUEST_LENGTH_MAX = 50_000;

const registry = requestsTo({ server: MODEL_REGISTRY }, "a model registry");

function toRegistry<A>(messageOf: (action: A) => Term) {
  const apply = (world: Affected, action: A, inputSeq: number) =>
    registry.send(world, messageOf(action), inputSeq);
  return { family: "load", target: "world", ...registry.action, apply } as const;
}

/** For an action that goes to the first node that runs this server. */
function sentTo<A>(name: string, messageOf: (action: A, inputSeq: number) => Term) {
  const canTake = runsServer(name);
  return {
    family: "load",
    target: "world",
    whySkipped: ({ nodes }: Affected) => (nodes.some(canTake) ? undefined : `no running node has ${name}`),
    apply(world: Affected, action: A, inputSeq: number): void {
      const taker = world.nodes.find(canTake);
      if (taker !== undefined) sendFromOutside(taker, name, messageOf(action, inputSeq), inputSeq);
    },
  } as const;
}

type WithRequest = { readonly request: Term };

const REQUEST_FIELD: FieldSpec = {
  name: "request",
  title: "Request (JSON)",
  unit: "",
  type: { is: "value" },
  isOptional: false,
  initial: "[0, 16]",
};

function whyTooLong({ request }: WithRequest): string | undefined {
  return String(request).length > REQUEST_LENGTH_MAX
    ? `an inference request may have at most ${REQUEST_LENGTH_MAX} characters`
    : undefined;
}

const inference = sentTo(CLIENT, ({ request }: WithRequest, inputSeq) => [
  "infer",
  inputSeq,
  String(request),
]);

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...inference,
    kind: "infer",
    isOrdinaryUse: true,
    role: "order",
    title: "Request a prediction",
    what: "Sends an inference request to the load balancer.",
    fields: [REQUEST_FIELD],
    phrases: [{ words: "infer {request}" }],
    whyMalformed: whyTooLong,
    narration: { en: (_, who) => `${who} requested a prediction` },
  }),
  defineAction({
    ...toRegistry(({ flaw }: { readonly flaw: Flaw }) => ["deploy_flawed", flaw]),
    kind: "deploy_model",
    role: "fault",
    title: "Deploy a flawed model",
    what: "A copy of the stable version becomes the canary: with wrong outputs, 200 ms slower, or incomplete.",
    fields: [choiceField("flaw", "Flaw", FLAWS)],
    phrases: [{ words: "deploy a {flaw} model" }],
    aliases: [{ words: "deploy a {flaw} version" }],
    steps: {
      "serving.canary_started": ["detection", "It was tried on a share of the requests"],
      "serving.promoted": ["fault", "It then replaced the stable model"],
      "serving.rolled_back": ["recovery", "It was then rolled back"],
    },
    narration: { en: ({ flaw }, who) => `${who} deployed a ${flaw} model` },
  }),
  defineAction({
    ...toRegistry(() => ["promote"]),
    kind: "promote_model",
    role: "order",
    title: "Promote the canary",
    what: "The canary becomes the stable version at once, whatever was measured.",
    fields: [],
    phrases: [{ words: "promote the canary" }],
    narration: { en: (_, who) => `${who} asked to promote the canary` },
  }),
  defineAction({
    ...toRegistry(() => ["roll_back"]),
    kind: "roll_back_model",
    role: "order",
    title: "Roll back the model",
    what: "Withdraws the canary. Without one, the previous version replaces the stable one.",
    fields: [],
    phrases: [{ words: "withdraw the newest model" }],
    narration: { en: (_, who) => `${who} asked to roll back the model` },
  }),
  defineAction({
    ...toRegistry(({ percent }: { readonly percent: number }) => ["split", percent]),
    kind: "set_canary_split",
    role: "order",
    title: "Canary split",
    what: "Sets the share of requests that a canary gets.",
    fields: [
      numberField("percent", "Share", [CANARY_PERCENT.min, 25, CANARY_PERCENT.max], {
        unit: "%",
        whole: true,
      }),
    ],
    phrases: [{ words: "route {percent}% to the canary" }],
    narration: { en: ({ percent }, who) => `${who} set the canary's share to ${percent}%` },
  }),
  defineAction({
    kind: "set_inference_load",
    family: "load",
    role: "order",
    target: "world",
    title: "Inference load",
    keywords: ["traffic", "load", "requests", "request rate", "surge"],
    what: "Sets how many requests the load generators send in all, in place of a varying pattern. One that restarts returns to the initial traffic.",
    retunes: "live",
    opening: ({ requests }, parameters, sent) => loadOpening(requests, parameters, sent),
    fault: ({ requests }, { parameters }) => declareSurge(requests, parameters),
    fields: [
      numberField("requests", "Requests per second", [0, 400, REQUESTS_PER_SECOND_MAX], { whole: true }),
    ],
    phrases: [{ words: "generate {requests} inference requests per second" }],
    apply({ nodes }, { requests }, inputSeq) {
      for (const node of nodes.filter(runsServer(CLIENT)))
        sendFromOutside(node, CLIENT, ["set_load", requests], inputSeq);
    },
    narration: {
      en: ({ requests }, who) =>
        `${who} set the load to ${pluralize(requests, "inference request")} per second`,
    },
  }),
  defineAction({
    ...inference,
    kind: "watch_prediction",
    isOrdinaryUse: true,
    role: "order",
    title: "Watch a prediction",
    what: "Sends an inference request, which the clients then repeat until another takes its place.",
    fields: [REQUEST_FIELD],
    phrases: [{ words: "keep inferring {request}" }],
    samples: [],
    whyMalformed: whyTooLong,
    apply(world, action, inputSeq) {
      for (const node of world.nodes.filter(runsServer(CLIENT)))
        sendFromOutside(node, CLIENT, ["watch", inputSeq, String(action.request)], inputSeq);
      inference.apply(world, action, inputSeq);
    },
    narration: { en: (_, who) => `${who} asked for a prediction, to be repeated` },
  }),
  defineAction({
    ...toRegistry(({ request, label }: WithRequest & { readonly label: Term }) => [
      "label_request",
      String(request),
      String(label),
    ]),
    kind: "label_example",
    isOrdinaryUse: true,
    role: "order",
    title: "Label an example",
    what: "Adds one input and its right answer to the training of every agent.",
    fields: [REQUEST_FIELD, { ...REQUEST_FIELD, name: "label", title: "Label", initial: 7 }],
    phrases: [{ words: "label {request} as {label}" }],
    samples: [],
    whyMalformed: whyTooLong,
    narration: { en: ({ label }, who) => `${who} labelled an example as ${label}` },
  }),
  defineAction({
    kind: "restore_inference_load",
    family: "load",
    role: "order",
    target: "world",
    title: "Restore the inference load",
    keywords: ["end the surge"],
    what: "The load generators return to the traffic that the run began with, including its varying pattern.",
    retunes: "live",
    opening: () => "Traffic returned to its usual pattern",
    fields: [],
    phrases: [{ words: "restore the inference load" }],
    samples: [],
    apply({ nodes }, _, inputSeq) {
      for (const node of nodes.filter(runsServer(CLIENT)))
        sendFromOutside(node, CLIENT, "restore_load", inputSeq);
    },
    narration: { en: (_, who) => `${who} restored the usual traffic` },
  }),
];
