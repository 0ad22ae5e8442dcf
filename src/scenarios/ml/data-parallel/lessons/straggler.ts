/** Lesson 12, the slowest of eight: what does one slow worker cost, and is the training that waits for nobody the best? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";

const run: LessonRun = {
  scenario: "straggler",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 12_000_000,
  speed: 1,
  page: "telemetry",
};

export const stragglerLesson: Lesson = {
  id: "straggler",
  number: 12,
  repeats: { chapter: "training", section: "eight-workers" },
  minutes: 7,
  after: ["slow_node"],
  title: { en: "Stragglers in data-parallel SGD", de: "Straggler bei datenparallelem SGD" },
  subtitle: { en: "The slowest of eight", de: "Der Langsamste von acht" },
  keywords: ["straggler", "synchronous SGD", "asynchronous SGD", "backup workers", "stale gradient"],
  question: {
    en: "Eight workers train one model in parallel, and one of them is four times slower. What does the straggler cost?",
    de: "Acht Worker trainieren gemeinsam ein Modell, und einer ist viermal langsamer. Was kostet das?",
  },
  setting: {
    en: "Each worker reads the weights, computes a gradient on its own shard and sends it to the parameter server. That takes 100 ms, or 400 ms for the straggler. Synchronous SGD waits for all eight gradients. With one backup worker it waits for seven. Asynchronous SGD applies each gradient on arrival, even if the weights have changed since.",
    de: "Jeder Worker liest die Gewichte, berechnet auf seinem Shard einen Gradienten und schickt ihn an den Parameter-Server. Das dauert 100 ms, beim Straggler 400 ms. Synchrones SGD wartet auf alle acht Gradienten, mit einem Backup-Worker auf sieben. Asynchrones SGD wendet jeden Gradienten sofort an, auch wenn sich die Gewichte inzwischen geändert haben.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "The model, data and workers are the same. Only the synchronisation differs.",
        de: "Dasselbe Modell, dieselben Ziffern, dieselben Worker. Nur das Warten ist verschieden.",
      },
    },
    {
      atUs: 3_000_000,
      text: {
        en: "Compare the update rate with the loss: more updates do not mean a lower loss.",
        de: "Vergleiche die Update-Rate mit dem Loss: Mehr Updates bedeuten keinen kleineren Loss.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "all",
      question: {
        en: "How many updates a second does synchronous SGD make?",
        de: "Wie viele Updates pro Sekunde macht synchrones SGD?",
      },
      min: 0,
      max: 20,
      step: 0.5,
      tolerance: 1,
    },
    {
      kind: "number",
      figure: "nobody",
      question: {
        en: "And asynchronous SGD?",
        de: "Und asynchrones SGD?",
      },
      min: 0,
      max: 100,
      step: 2.5,
      tolerance: 8,
    },
    {
      kind: "choice",
      figure: "best",
      question: {
        en: "Which has the lowest loss over the first few seconds?",
        de: "Welches Verfahren hat in den ersten Sekunden den kleinsten Loss?",
      },
      options: [
        { id: "waits-for-all", text: { en: "Synchronous", de: "Synchron" } },
        { id: "waits-for-seven", text: { en: "Backup worker", de: "Backup-Worker" } },
        {
          id: "waits-for-nobody",
          text: { en: "Asynchronous", de: "Asynchron" },
        },
      ],
    },
  ],
  figures: {
    all: {
      title: { en: "Updates, synchronous", de: "Updates, synchron" },
      unit: "per s",
      band: [2.2, 2.6],
      theory: {
        value: 2.5,
        text: { en: "1 s / 400 ms: the straggler sets the pace.", de: "1 s / 400 ms: der Langsamste." },
      },
    },
    seven: {
      title: { en: "Updates, backup worker", de: "Updates, Backup-Worker" },
      unit: "per s",
      band: [9.7, 10.1],
      theory: { value: 10, text: { en: "1 s / 100 ms.", de: "1 s / 100 ms." } },
    },
    nobody: {
      title: { en: "Updates, asynchronous", de: "Updates, asynchron" },
      unit: "per s",
      band: [71, 73],
      theory: { value: 72.5, text: { en: "7 · 10 + 2.5.", de: "7 · 10 + 2,5." } },
    },
    best: {
      title: { en: "Lowest loss", de: "Kleinster Loss" },
      unit: "",
      band: { is: "waits-for-seven" },
    },
    staleness: {
      title: {
        en: "Gradient staleness in updates, p95",
        de: "Staleness der Gradienten in Updates, p95",
      },
      unit: "",
      band: [6, 9],
    },
    step: {
      title: {
        en: "Synchronous step time with 5% slow steps",
        de: "Dauer eines synchronen Schritts bei 5 % langsamen Schritten",
      },
      unit: "ms",
      band: [165, 240],
      mean: { band: [188, 214] },
      theory: {
        value: 201,
        text: {
          en: "100 + (1 − 0.95⁸) · 300: one step in three has a slow worker.",
          de: "100 + (1 − 0,95⁸) · 300: In jedem dritten Schritt ist jemand langsam.",
        },
      },
    },
  },
  seeds: Array.from({ length: 5 }, (_, i) => i + 1),
  explanation: [
    {
      en: "Synchronous SGD runs at the pace of the slowest worker: {all} instead of ten. The seven fast workers are idle three quarters of the time.",
      de: "Synchrones SGD ist so schnell wie der langsamste Worker: {all} statt zehn. Die sieben schnellen sind drei Viertel der Zeit untätig.",
    },
    {
      en: "With a backup worker it makes {seven}, at the modest cost of discarding one gradient in eight.",
      de: "Mit einem Backup-Worker sind es {seven}, zum kleinen Preis, einen von acht Gradienten zu verwerfen.",
    },
    {
      en: "Asynchronous SGD makes {nobody}, but its gradients are stale by up to {staleness} updates or more, so they overshoot. The most updates do not give the best model.",
      de: "Asynchrones SGD macht {nobody}, aber seine Gradienten sind bis zu {staleness} Updates alt und mehr und schießen über das Ziel hinaus. Die meisten Updates ergeben nicht das beste Modell.",
    },
    {
      en: "No worker has to be faulty. If each is slow in one step out of twenty, a synchronous step already takes {step} instead of 100 ms.",
      de: "Dafür muss niemand kaputt sein. Ist jeder Worker nur ab und zu langsam, in einem von zwanzig Schritten, dauert ein Schritt für alle schon {step} statt 100 ms.",
    },
  ],
  misconceptions: [
    {
      id: "the-average-counts",
      isBehind: ({ all }) => Number(all) > 5,
      text: {
        en: "“One slow worker in eight costs an eighth.” Only if the others do not wait for it.",
        de: "„Einer von acht kostet ein Achtel.“ Nur wenn die anderen inzwischen weitermachen.",
      },
      counterExample: {
        ...run,
        untilUs: 3_000_000,
        speed: 0.25,
        page: "stragglers",
        look: {
          en: "Seven workers are idle most of the time. Only the straggler is busy.",
          de: "Sieben Worker warten die meiste Zeit. Nur einer ist beschäftigt.",
        },
      },
    },
    {
      id: "most-updates-wins",
      isBehind: ({ best }) => best === "waits-for-nobody",
      text: {
        en: "“More updates mean faster learning.” There are seven times as many, but they use stale gradients.",
        de: "„Mehr Updates heißt schneller lernen.“ Es sind siebenmal so viele, aber mit veralteten Gradienten.",
      },
      counterExample: {
        ...run,
        untilUs: 6_000_000,
        look: {
          en: "The loss that falls fastest does not belong to the method with the most updates.",
          de: "Der Loss fällt nicht bei dem Verfahren mit den meisten Updates am schnellsten.",
        },
      },
    },
    {
      id: "wait-for-quality",
      isBehind: ({ best }) => best === "waits-for-all",
      text: {
        en: "“Only synchronous SGD learns from all the data.” It does, but it rarely updates.",
        de: "„Nur synchrones SGD lernt aus allen Daten.“ Das tut es, aber mit sehr wenigen Updates.",
      },
      counterExample: {
        ...run,
        untilUs: 8_000_000,
        look: {
          en: "Synchronous SGD has the highest loss almost throughout.",
          de: "Synchrones SGD hat fast immer den höchsten Loss.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "With a smaller learning rate, stale gradients do little harm. Which method wins?",
        de: "Mit kleinerer Lernrate schaden veraltete Gradienten kaum. Welches Verfahren gewinnt?",
      },
      run: { ...run, parameters: { learningRate: 0.02 } },
    },
    {
      text: {
        en: "Two stragglers: is one backup worker still enough?",
        de: "Zwei Straggler: Reicht ein Backup-Worker noch?",
      },
      run: { ...run, parameters: { slowWorkers: 2 } },
    },
    {
      text: {
        en: "No permanent straggler, but every worker is slow in one step out of twenty.",
        de: "Niemand ist immer langsam, aber jeder in einem von zwanzig Schritten.",
      },
      run: { ...run, parameters: { slowWorkers: 0, slowPerMille: 50 } },
    },
  ],
  elixir: {
    code: `# One backup worker: use the first seven gradients.
1..8
|> Task.async_stream(&gradient(&1, weights), max_concurrency: 8, ordered: false, timeout: :infinity)
|> Enum.take(7)
|> Enum.reduce(weights, fn {:ok, change}, sum -> Nx.add(sum, change) end)`,
    text: {
      en: "Enum.take halts the stream after seven results, which also stops the last task.",
      de: "Enum.take beendet den Stream nach sieben Ergebnissen und damit auch den letzten Task.",
    },
  },
};
