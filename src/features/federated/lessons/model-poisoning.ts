/** Lesson 25, poisoning in federated learning: how much can two of ten clients do to an average? */

import type { Lesson, LessonRun } from "../../../teaching/lessons/model/lesson.ts";
import { ATTACK_US, ATTACKS, END_US, ESCALATE_US, PARAMETERS, poison } from "./model-poisoning-setup.ts";

const run: LessonRun = {
  scenario: "federated",
  seed: 1,
  parameters: PARAMETERS,
  inputs: ATTACKS,
  fromUs: ATTACK_US - 1_000_000,
  untilUs: END_US,
  speed: 0.4,
  page: "federated",
};
const twoAttackers: LessonRun = { ...run, inputs: [poison(2, ATTACK_US)], untilUs: ESCALATE_US, speed: 0.5 };

const PERCENT = { kind: "number", min: 0, max: 100, step: 5, tolerance: 10 } as const;

export const modelPoisoningLesson: Lesson = {
  id: "model-poisoning",
  number: 25,
  repeats: { chapter: "training", section: "training-without-sharing-data" },
  minutes: 6,
  after: ["poison_updates", "poison_client", "set_aggregator"],
  title: { en: "Poisoning in federated learning" },
  subtitle: { en: "Two against eight" },
  keywords: ["FedAvg", "model poisoning", "Krum", "robust aggregation", "Byzantine"],
  question: {
    en: "Ten clients train one digit classifier by federated averaging. Two of them start to send poisoned updates. How much of the accuracy do the eight honest ones save?",
  },
  setting: {
    en: "In each round every client trains the global model on its own data and sends the change. From 5 s on, two clients multiply theirs by −10. The server trains two models side by side: one by the mean of the updates, one by Multi-Krum, which drops the two updates that lie farthest from their nearest neighbours. It sees no client's data.",
  },
  run,
  captions: [
    { atUs: 0, text: { en: "All ten clients are honest, and both models learn." } },
    {
      atUs: ATTACK_US,
      text: {
        en: "Two clients attack. Their arrows are long and point backwards. Compare the two accuracy curves.",
      },
    },
    {
      atUs: 7_500_000,
      text: {
        en: "The model that takes the mean is down to guessing. Multi-Krum rejects both updates in every round.",
      },
    },
    {
      atUs: ESCALATE_US,
      text: { en: "Now four clients attack, and Multi-Krum still drops only two updates." },
    },
  ],
  gates: [
    {
      ...PERCENT,
      figure: "mean",
      question: { en: "What accuracy does the mean have after four seconds of attack?" },
    },
    { ...PERCENT, figure: "krum", question: { en: "And Multi-Krum?" } },
    {
      ...PERCENT,
      figure: "overrun",
      question: {
        en: "At 9 s two more clients join the attack, so six of ten are still honest. What accuracy does Multi-Krum have three seconds later?",
      },
    },
  ],
  figures: {
    cleanMean: { title: { en: "Mean, before the attack" }, unit: "%", band: [80, 95] },
    cleanKrum: { title: { en: "Multi-Krum, before the attack" }, unit: "%", band: [75, 95] },
    mean: {
      title: { en: "Mean, two attackers" },
      unit: "%",
      band: [5, 20],
      theory: { value: 10, text: { en: "A model that has learned nothing gets one of ten digits right." } },
    },
    krum: { title: { en: "Multi-Krum, two attackers" }, unit: "%", band: [85, 97] },
    overrun: { title: { en: "Multi-Krum, four attackers" }, unit: "%", band: [5, 25] },
  },
  seeds: [1, 2],
  explanation: [
    {
      en: "Under the mean, accuracy fell from {cleanMean} to {mean}. With equal shards and similar updates, the mean is (8 − 2 × 10) ÷ 10 = −1.2 times an honest update, so every round trains backwards. The mean has a breakdown point of zero: one client that may scale its update can move it anywhere.",
    },
    {
      en: "Multi-Krum reached {krum} under the same attack. It scores each update by its squared distances to its n − f − 2 nearest neighbours, and averages the n − f best. It needs neither the clients' data nor their identities.",
    },
    {
      en: "Its guarantee holds for at most f attackers among n ≥ 2f + 3 clients, and f is chosen beforehand. With f = 2 and four attackers, two poisoned updates entered every average, and accuracy fell to {overrun}.",
    },
    {
      en: "Robustness has a price, because an honest client with unusual data also looks like an outlier. Before the attack Multi-Krum had {cleanKrum} and the mean {cleanMean}. This attack is also a crude one: small updates that are crafted to pass the filter are harder to stop.",
    },
  ],
  misconceptions: [
    {
      id: "averaging-dilutes",
      isBehind: ({ mean }) => Number(mean) > 25,
      text: {
        en: "“A fifth of the clients can do a fifth of the damage.” Their influence is their share times the size of their updates, and they choose the size.",
      },
      counterExample: {
        ...twoAttackers,
        parameters: { ...PARAMETERS, aggregator: "mean", meanBaseline: false },
        untilUs: 8_000_000,
        look: { en: "The server takes the plain mean. Two long arrows outweigh eight short ones." },
      },
    },
    {
      id: "the-server-must-know-the-attackers",
      isBehind: ({ krum }) => Number(krum) < 75,
      text: {
        en: "“Without the clients' data, the server cannot defend itself.” Honest updates lie close together, and it can measure that.",
      },
      counterExample: {
        ...twoAttackers,
        untilUs: 8_000_000,
        look: { en: "Both poisoned updates are rejected, and the accuracy keeps rising." },
      },
    },
    {
      id: "an-honest-majority-is-enough",
      isBehind: ({ overrun }) => Number(overrun) > 25,
      text: {
        en: "“A robust rule holds while most clients are honest.” Multi-Krum holds for the number of attackers that it was set up for.",
      },
      counterExample: {
        ...twoAttackers,
        inputs: [poison(4, ATTACK_US)],
        untilUs: 8_000_000,
        look: { en: "Four attack, two are rejected, and the other two ruin the model." },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Four attackers against the coordinate-wise median, which needs no f. How much accuracy does it keep?",
      },
      run: {
        ...twoAttackers,
        parameters: { ...PARAMETERS, aggregator: "median" },
        inputs: [poison(4, ATTACK_US)],
      },
    },
    {
      text: {
        en: "The attackers only flip the sign, without scaling. Does the mean survive, and are they still rejected?",
      },
      run: { ...twoAttackers, parameters: { ...PARAMETERS, poisonFactor: 1 } },
    },
  ],
  elixir: {
    code: `# Nx: one row for each client's update
honest = Nx.broadcast(1.0, {8, 3})
updates = Nx.concatenate([honest, Nx.broadcast(-10.0, {2, 3})])

Nx.mean(updates, axes: [0])   # -1.2 for each weight
Nx.median(updates, axis: 0)   # 1.0 for each weight`,
    text: {
      en: "The median is the simplest robust rule. However large the poisoned values are, it stays within the range of the honest ones while they are the majority.",
    },
  },
};
