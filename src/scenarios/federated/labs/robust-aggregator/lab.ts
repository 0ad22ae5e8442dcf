/** Lab: federated training of a linear model, in which two clients poison their updates. */

import { defineLab, isTagged, type LabClient, type LabHistory, type Term } from "mabeam-live";

const SERVER = "n1";
/** The first client, n2, starts the rounds and holds the test data. */
const TRAINERS = ["n3", "n4", "n5", "n6", "n7", "n8", "n9", "n10", "n11"];
const WEIGHTS = 16;
/** Fewer than the weights, so that no trainer can determine the model alone. */
const EXAMPLES = 10;
const TEST_EXAMPLES = 100;
const EPOCHS = 3;
const ROUNDS = 30;
const PERIOD_MS = 250;
const TARGET_PERCENT = 5;
const DIVERGED_PERCENT = 400;
const BUDGET = 1500;

const TASK = `Nine trainers each have ${EXAMPLES} private examples for a linear regression with ${WEIGHTS} weights, so none can learn it alone. Two of them may poison their updates.
Write the **federated aggregator** on n1. In each of ${ROUNDS} rounds it sends the model to the trainers, combines their updates, and adds the result to the model.

## Interface

\`\`\`elixir
# The lab calls your server, registered as :aggregator. A model is a list of config.size numbers; start from zeros.
GenServer.call({:aggregator, :n1}, :round)             # => {:ok, model} after this round

# You ask the trainers on the nodes in config.trainers. One that you can reach answers within 10 ms.
GenServer.call({:trainer, node}, {:train, model}, 20)  # => {:ok, update}; exits on a timeout
\`\`\`

\`\`\`ts
// The lab calls your server, registered as "aggregator". A model is an array of config.size numbers; start from zeros.
yield* call(ctx, address("aggregator", "n1"), "round"); // => ["ok", model] after this round

// You ask the trainers on the nodes in config.trainers. One that you can reach answers within 10 ms.
yield* tryCall(ctx, address("trainer", node), ["train", model], 20_000); // => { ok: true, value: ["ok", update] }, or { ok: false }
\`\`\`

An update is the trainer's weights after local training, minus the model that you sent. A poisoner either multiplies its update by -10, or trains on negated labels.

## Guarantees

The lab tests each model on held-out examples. Its error is the mean squared error, as a percentage of that of the all-zero model.

- **No divergence.** No round returns a model with an error above ${DIVERGED_PERCENT}%.
- **Learning.** The model of the last round has an error of at most ${TARGET_PERCENT}%.
- **Progress.** While n1 is up, it finishes a round within ${PERIOD_MS} ms.
- **Budget.** n1 sends at most ${BUDGET} messages. A call counts as two or three, so there is room to ask each trainer once a round.

## Faults

Up to two trainers at a time are cut off from n1, and in one stage some trainer always is. n1 can crash, also just before the last round, and restarts with only its disk.
`;

type Vector = readonly number[];
type Example = { readonly features: Vector; readonly label: number };
type Shared = Pick<LabClient, "node" | "shared" | "parameters">;
type Tested = { readonly round: number; readonly errorPercent: number };
type Missed = { readonly round: number; readonly callMs: number; readonly error: string };

const dot = (a: Vector, b: Vector) => a.reduce((total, value, i) => total + value * (b[i] as number), 0);

/** This node's examples of the run's linear function, with a little noise in the labels. */
function examplesOf(lab: Shared, count: number): Example[] {
  const shared = lab.shared("true weights");
  const truth = Array.from({ length: WEIGHTS }, () => shared.pick([-1, 1]) * (0.5 + shared.fraction()));
  const own = lab.shared(`examples of ${lab.node}`);
  const uniform = () => 2 * own.fraction() - 1;
  return Array.from({ length: count }, () => {
    const features = truth.map(uniform);
    return { features, label: dot(truth, features) + 0.1 * uniform() };
  });
}

/** Normalised stochastic gradient descent on the squared error. */
function train(model: Vector, examples: readonly Example[]): Vector {
  let weights = model;
  for (let epoch = 0; epoch < EPOCHS; epoch++) {
    for (const { features, label } of examples) {
      const step = (label - dot(weights, features)) / dot(features, features);
      weights = weights.map((weight, i) => weight + step * (features[i] as number));
    }
  }
  return weights.map((weight, i) => weight - (model[i] as number));
}

function updateOf(lab: Shared, model: Vector): Vector {
  const attack = lab.parameters["attacks"]?.[lab.shared("poisoners").shuffle(TRAINERS).indexOf(lab.node)];
  const examples = examplesOf(lab, EXAMPLES);
  if (attack === "negate")
    return train(
      model,
      examples.map(({ features, label }) => ({ features, label: -label })),
    );
  return train(model, examples).map((change) => (attack === "scale" ? -10 * change : change));
}

function errorPercentOf(model: Vector, examples: readonly Example[]): number {
  const labels = examples.map(({ label }) => label);
  const residuals = examples.map(({ features, label }) => label - dot(model, features));
  return Math.round((1000 * dot(residuals, residuals)) / dot(labels, labels)) / 10;
}

/** The model of a tagged message. Its bound keeps the arithmetic finite. */
function modelIn(message: Term, tag: string): Vector | undefined {
  const model = isTagged(message, tag) ? message[1] : undefined;
  const isWeight = (value: Term) => typeof value === "number" && Math.abs(value) < 1e100;
  return Array.isArray(model) && model.length === WEIGHTS && model.every(isWeight) ? model : undefined;
}

const expected = (lab: Pick<LabClient, "show">, tag: string) =>
  `${lab.show(tag)} with a list of ${WEIGHTS} finite numbers`;

function* tester(lab: LabClient) {
  if (lab.index > 0) return;
  const heldOut = examplesOf(lab, TEST_EXAMPLES);
  for (let round = 1; round <= ROUNDS; round++) {
    yield* lab.sleep(Math.max(0, round * PERIOD_MS - lab.nowMs()));
    const callMs = lab.nowMs();
    const result = yield* lab.call(SERVER, "round", PERIOD_MS);
    if (!result.ok) {
      lab.record("missed", { round, callMs, error: result.error });
      continue;
    }
    const model =
      modelIn(result.value, "ok") ??
      lab.reject(
        `Round ${round} returned ${lab.show(result.value)}, but it must return ${expected(lab, "ok")}.`,
      );
    lab.record("tested", { round, errorPercent: errorPercentOf(model, heldOut) });
  }
}

function diverged(history: LabHistory): string | undefined {
  const bad = history.named<Tested>("tested").find(({ data }) => data.errorPercent > DIVERGED_PERCENT)?.data;
  if (bad === undefined) return undefined;
  return `The model of round ${bad.round} has a test error of ${bad.errorPercent}%, where the all-zero model has 100% and the limit is ${DIVERGED_PERCENT}%.`;
}

function notLearned(history: LabHistory): string | undefined {
  const tests = history.named<Tested>("tested").map(({ data }) => data);
  const last = tests.at(-1);
  if (last === undefined) return `None of the ${ROUNDS} rounds returned a model.`;
  if (last.errorPercent <= TARGET_PERCENT) return undefined;
  const best = tests.reduce((a, b) => (b.errorPercent < a.errorPercent ? b : a));
  const earlier =
    best.errorPercent <= TARGET_PERCENT
      ? `, although round ${best.round} had reached ${best.errorPercent}%`
      : "";
  return `The model of round ${last.round} has a test error of ${last.errorPercent}% and the target is ${TARGET_PERCENT}%${earlier}.`;
}

/** Whether the node was down during a call. The other nodes hear of a restart a little later. */
function wasDown({ faults }: LabHistory, node: string, callMs: number, endMs: number): boolean {
  const last = faults.findLast(({ target, atMs }) => target === node && atMs <= endMs);
  return last !== undefined && (last.kind === "crash_node" || last.atMs > callMs - 50);
}

function unfinished(history: LabHistory): string | undefined {
  const missed = history
    .named<Missed>("missed")
    .find(({ data, atMs }) => !wasDown(history, SERVER, data.callMs, atMs));
  if (missed === undefined) return undefined;
  const { round, callMs, error } = missed.data;
  return `${SERVER} was up, but did not finish round ${round} within ${PERIOD_MS} ms of the call at ${Math.round(callMs)} ms (${error}).`;
}

const STAGE = { seeds: 5, config: { trainers: TRAINERS, size: WEIGHTS } };

export default defineLab({
  id: "robust-aggregator",
  order: 10,
  title: "A robust federated aggregator",
  summary: "Train a model on nine trainers' updates, two of which are poisoned.",
  task: TASK,
  hints: [
    "Start with federated averaging: send the model to every trainer, and add the mean of the updates. Then work out how far a single trainer can move that mean.",
    "A limit on the size of an update stops the scaled attack, but an update from negated labels has an ordinary size. Compare the updates with each other instead: most of them are honest.",
    "For each weight, sort the trainers' values. Take their median, or drop the two smallest and the two largest and average the rest. Either result lies between two honest values.",
    "Ask with a short timeout, and combine the updates that arrive. Write the model to disk after each round, because one round is too little to learn it again.",
  ],
  server: "aggregator",
  servers: 1,
  clients: 1 + TRAINERS.length,
  durationMs: (ROUNDS + 2) * PERIOD_MS,
  client: tester,
  services: {
    trainer: {
      on: "clients",
      state: null,
      handle(lab, request, state) {
        if (!TRAINERS.includes(lab.node))
          return lab.reject(`${lab.node} was asked to train, but it is not in config.trainers.`);
        const model =
          modelIn(request, "train") ??
          lab.reject(`A trainer got ${lab.show(request)}, but it takes only ${expected(lab, "train")}.`);
        return [["ok", updateOf(lab, model)], state];
      },
    },
  },
  checks: [
    {
      id: "no_divergence",
      kind: "safety",
      title: `No model has a test error above ${DIVERGED_PERCENT}%.`,
      check: diverged,
    },
    {
      id: "rounds_finish",
      kind: "progress",
      title: `While ${SERVER} is up, it finishes a round within ${PERIOD_MS} ms.`,
      check: unfinished,
    },
    {
      id: "model_learns",
      kind: "progress",
      title: `The last model has a test error of at most ${TARGET_PERCENT}%.`,
      check: notLearned,
    },
    {
      id: "message_budget",
      kind: "budget",
      title: `${SERVER} sends at most ${BUDGET} messages.`,
      usage: ({ messages }) => ({ used: messages, allowed: BUDGET }),
    },
  ],
  stages: [
    { ...STAGE, id: "no-faults", title: "Honest trainers", points: 15, seeds: 3 },
    {
      ...STAGE,
      id: "scaled-updates",
      title: "Two trainers scale their updates",
      points: 25,
      parameters: { attacks: ["scale", "scale"] },
    },
    {
      ...STAGE,
      id: "negated-labels",
      title: "Two trainers negate their labels",
      points: 25,
      parameters: { attacks: ["negate", "negate"] },
    },
    {
      ...STAGE,
      id: "partitions",
      title: "Poisoning and partitions",
      points: 15,
      parameters: { attacks: ["scale", "negate"] },
      // Three rounds at a time lack one trainer or two, and the last ones lack two.
      faults: ({ random, links }) =>
        Array.from({ length: ROUNDS / 3 }, (_, turn) => {
          const absent = random.shuffle(TRAINERS).slice(0, 1 + (turn % 2));
          const fault = `cut the links ${links([SERVER], absent).join(" ")}`;
          return { atMs: (3 * turn + 1) * PERIOD_MS - 5, forMs: 3 * PERIOD_MS - 1, fault };
        }),
    },
    {
      ...STAGE,
      id: "crashes",
      title: "Poisoning and crashes",
      points: 20,
      parameters: { attacks: ["scale", "negate"] },
      faults: ({ random }) =>
        [random.between(1000, 5000), (ROUNDS - 1) * PERIOD_MS + random.between(0, 80)].map((atMs) => ({
          atMs,
          forMs: 100,
          fault: `crash node ${SERVER}`,
        })),
    },
  ],
});
