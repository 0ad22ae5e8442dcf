/** Lesson 12, the slowest of eight: what does one slow worker cost, and is the training that waits for nobody the best? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { LEARNING_AGENTS_PATH } from "../../../analysis/lessons/paths.ts";

const run: LessonRun = {
  scenario: "straggler",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 12_000_000,
  speed: 1,
  lens: "telemetry",
};

export const stragglerLesson: Lesson = {
  id: "straggler",
  number: 12,
  paths: [LEARNING_AGENTS_PATH],
  minutes: 7,
  after: ["slow_node"],
  title: { en: "Stragglers in data-parallel SGD", de: "Straggler bei datenparallelem SGD" },
  subtitle: { en: "The slowest of eight", de: "Der Langsamste von acht" },
  keywords: ["straggler", "synchronous SGD", "asynchronous SGD", "backup workers", "stale gradient"],
  question: {
    en: "Eight workers train one model together, and one of them is four times slower. What does that cost?",
    de: "Acht Worker trainieren gemeinsam ein Modell, und einer ist viermal langsamer. Was kostet das?",
  },
  setting: {
    en: "A worker reads the weights, works out on its own digits what should change, and sends that back: 100 ms, the slow one 400 ms. The first training adds the changes up when all eight are there. The second does not wait for the last. The third adds each as it comes, even if the weights have moved on meanwhile.",
    de: "Ein Worker liest die Gewichte, rechnet an seinen eigenen Ziffern aus, was sich ändern soll, und schickt es zurück: 100 ms, der langsame 400 ms. Das erste Training zählt die Änderungen zusammen, wenn alle acht da sind. Das zweite wartet nicht auf den Letzten. Das dritte nimmt jede, wie sie kommt, auch wenn die Gewichte inzwischen andere sind.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "The same model, the same digits, the same workers. Only the waiting differs.",
        de: "Dasselbe Modell, dieselben Ziffern, dieselben Worker. Nur das Warten ist verschieden.",
      },
    },
    {
      atUs: 3_000_000,
      text: {
        en: "Compare the updates with the loss: more of the one is not less of the other.",
        de: "Vergleiche die Schritte mit dem Fehler (loss): Mehr vom einen ist nicht weniger vom anderen.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "all",
      question: {
        en: "How many updates a second does the training make that waits for all eight?",
        de: "Wie viele Schritte pro Sekunde macht das Training, das auf alle acht wartet?",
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
        en: "And the one that waits for nobody?",
        de: "Und das, das auf niemanden wartet?",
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
        en: "Which one makes the fewest mistakes over the first seconds?",
        de: "Welches macht in den ersten Sekunden die wenigsten Fehler?",
      },
      options: [
        { id: "waits-for-all", text: { en: "The one that waits for all", de: "Das auf alle wartet" } },
        { id: "waits-for-seven", text: { en: "The one that waits for seven", de: "Das auf sieben wartet" } },
        {
          id: "waits-for-nobody",
          text: { en: "The one that waits for nobody", de: "Das auf niemanden wartet" },
        },
      ],
    },
  ],
  figures: {
    all: {
      title: { en: "Updates, waiting for all", de: "Schritte, auf alle wartend" },
      unit: "per s",
      band: [2.2, 2.6],
      theory: { value: 2.5, text: { en: "1 s / 400 ms: the slowest.", de: "1 s / 400 ms: der Langsamste." } },
    },
    seven: {
      title: { en: "Updates, waiting for seven", de: "Schritte, auf sieben wartend" },
      unit: "per s",
      band: [9.7, 10.1],
      theory: { value: 10, text: { en: "1 s / 100 ms.", de: "1 s / 100 ms." } },
    },
    nobody: {
      title: { en: "Updates, waiting for nobody", de: "Schritte, auf niemanden wartend" },
      unit: "per s",
      band: [71, 73],
      theory: { value: 72.5, text: { en: "7 · 10 + 2.5.", de: "7 · 10 + 2,5." } },
    },
    best: {
      title: { en: "Fewest mistakes", de: "Wenigste Fehler" },
      unit: "",
      band: { is: "waits-for-seven" },
    },
    staleness: {
      title: {
        en: "Updates between reading and adding, p95",
        de: "Schritte zwischen Lesen und Hinzufügen, p95",
      },
      unit: "",
      band: [6, 9],
    },
    step: {
      title: {
        en: "A step for all, when each is slow in one of twenty",
        de: "Ein Schritt für alle, wenn jeder in einem von zwanzig langsam ist",
      },
      unit: "ms",
      band: [165, 240],
      mean: { band: [188, 214] },
      theory: {
        value: 201,
        text: {
          en: "100 + (1 − 0.95⁸) · 300: in one step of three somebody is slow.",
          de: "100 + (1 − 0,95⁸) · 300: In jedem dritten Schritt ist jemand langsam.",
        },
      },
    },
  },
  seeds: Array.from({ length: 5 }, (_, i) => i + 1),
  explanation: [
    {
      en: "Who waits for everybody is as fast as the slowest: {all} instead of ten. Seven fast workers stand idle three quarters of their time.",
      de: "Wer auf alle wartet, ist so schnell wie der Langsamste: {all} statt zehn. Sieben schnelle Worker stehen drei Viertel ihrer Zeit herum.",
    },
    {
      en: "Who does without the last makes {seven}, and throws an eighth of the work away. That is the cheapest spare part there is.",
      de: "Wer auf den Letzten verzichtet, macht {seven} und wirft ein Achtel der Arbeit weg. Ein billigeres Ersatzteil gibt es nicht.",
    },
    {
      en: "Who waits for nobody makes {nobody}. But each change was worked out for weights that are up to {staleness} updates old and more, and so they push past the goal. Most updates is not best.",
      de: "Wer auf niemanden wartet, macht {nobody}. Aber jede Änderung wurde für Gewichte berechnet, die {staleness} Schritte alt sind und mehr, und so schießen sie am Ziel vorbei. Die meisten Schritte sind nicht die besten.",
    },
    {
      en: "Nobody has to be broken for this. If each worker is slow now and then, in one step of twenty, a step for all already takes {step} instead of 100 ms.",
      de: "Dafür muss niemand kaputt sein. Ist jeder Worker nur ab und zu langsam, in einem von zwanzig Schritten, dauert ein Schritt für alle schon {step} statt 100 ms.",
    },
  ],
  misconceptions: [
    {
      id: "the-average-counts",
      isBehind: ({ all }) => Number(all) > 5,
      text: {
        en: "“One of eight costs an eighth.” Only if the others go on meanwhile.",
        de: "„Einer von acht kostet ein Achtel.“ Nur wenn die anderen inzwischen weitermachen.",
      },
      counterExample: {
        ...run,
        untilUs: 3_000_000,
        speed: 0.25,
        lens: "stage",
        look: {
          en: "On n1 seven workers wait, most of the time. Only one is busy.",
          de: "Auf n1 warten sieben Worker, die meiste Zeit. Nur einer ist beschäftigt.",
        },
      },
    },
    {
      id: "most-updates-wins",
      isBehind: ({ best }) => best === "waits-for-nobody",
      text: {
        en: "“Most updates learns most.” Seven times as many, and worse: they answer yesterday's question.",
        de: "„Die meisten Schritte lernen am meisten.“ Siebenmal so viele, und schlechter: Sie antworten auf die Frage von gestern.",
      },
      counterExample: {
        ...run,
        untilUs: 6_000_000,
        look: {
          en: "The line of the loss that falls fastest does not belong to the one with the most updates.",
          de: "Die Linie des Fehlers, die am schnellsten fällt, gehört nicht dem mit den meisten Schritten.",
        },
      },
    },
    {
      id: "wait-for-quality",
      isBehind: ({ best }) => best === "waits-for-all",
      text: {
        en: "“Only who waits for all learns from all.” It learns from all, but hardly ever.",
        de: "„Nur wer auf alle wartet, lernt von allen.“ Es lernt von allen, aber kaum einmal.",
      },
      counterExample: {
        ...run,
        untilUs: 8_000_000,
        look: {
          en: "The loss of the one that waits for all is the highest nearly all the time.",
          de: "Der Fehler dessen, das auf alle wartet, ist fast immer der höchste.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Smaller steps of learning: now old changes hardly hurt. Who wins?",
        de: "Kleinere Lernschritte: Jetzt schaden alte Änderungen kaum. Wer gewinnt?",
      },
      run: { ...run, parameters: { learningRate: 0.02 } },
    },
    {
      text: {
        en: "Two slow workers: is one spare part still enough?",
        de: "Zwei langsame Worker: Reicht ein Ersatzteil noch?",
      },
      run: { ...run, parameters: { slowWorkers: 2 } },
    },
    {
      text: {
        en: "Nobody is always slow, but each in one step of twenty.",
        de: "Niemand ist immer langsam, aber jeder in einem von zwanzig Schritten.",
      },
      run: { ...run, parameters: { slowWorkers: 0, slowPerMille: 50 } },
    },
  ],
  elixir: {
    code: `# The second way: take the first seven answers and go on.
1..8
|> Task.async_stream(&gradient(&1, weights), max_concurrency: 8, ordered: false, timeout: :infinity)
|> Enum.take(7)
|> Enum.reduce(weights, fn {:ok, change}, sum -> Nx.add(sum, change) end)`,
    text: {
      en: "Enum.take ends the stream after seven answers, and with it the task of the last one.",
      de: "Enum.take beendet den Strom nach sieben Antworten, und mit ihm die Aufgabe des Letzten.",
    },
  },
};
