/** Lesson 14, wake me when it matters: which threshold calls in time, which cries wolf, and why the mean sleeps through it all? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { ONE_CLASS_PATH, OPERATIONS_PATH } from "../../../analysis/lessons/paths.ts";
import { THRESHOLDS } from "./wake-me-setup.ts";

const run: LessonRun = {
  scenario: "wake-me",
  seed: 1,
  fromUs: 170_000_000,
  untilUs: 450_000_000,
  speed: 12,
  lens: "telemetry",
};

const x = { title: { en: "threshold in ms", de: "Schwelle in ms" }, values: THRESHOLDS } as const;

export const wakeMeLesson: Lesson = {
  id: "wake-me",
  number: 14,
  paths: [OPERATIONS_PATH, ONE_CLASS_PATH],
  minutes: 8,
  after: ["set_threshold", "silence_alert"],
  title: { en: "Alert thresholds and false alarms", de: "Alarmschwellen und Fehlalarme" },
  subtitle: { en: "Wake me when it matters", de: "Weck mich, wenn es zählt" },
  keywords: ["alert", "threshold", "p99", "tail latency", "false positive", "monitoring"],
  question: {
    en: "Which rule wakes you soonest without crying wolf?",
    de: "Welche Regel weckt dich am frühesten, ohne blinden Alarm zu schlagen?",
  },
  setting: {
    en: "Four servers answer 20 calls a second. Twenty times an hour one of them falls ill for a minute: some of its answers take a second longer, and it says nothing. Now and then a healthy server tidies up and is slow for a moment. Three people are woken when the slowest 1 in 100 answers of the last 30 s take longer than 85, 400 or 1000 ms.",
    de: "Vier Server beantworten 20 Aufrufe pro Sekunde. Zwanzigmal in der Stunde wird einer für eine Minute krank: Einige seiner Antworten brauchen eine Sekunde länger, und er sagt nichts. Ab und zu räumt ein gesunder Server auf und ist einen Moment lang langsam. Drei Leute werden geweckt, wenn die langsamste von 100 Antworten der letzten 30 s länger braucht als 85, 400 oder 1000 ms.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "All servers are well. The dashed lines are the three thresholds.",
        de: "Alle Server sind gesund. Die gestrichelten Linien sind die drei Schwellen.",
      },
    },
    {
      atUs: 183_000_000,
      text: {
        en: "A server tidies up for a second. Two people are awake, for nothing.",
        de: "Ein Server räumt eine Sekunde lang auf. Zwei Leute sind wach, umsonst.",
      },
    },
    {
      atUs: 226_000_000,
      text: {
        en: "Now one of them is ill. Look at the mean answer: does it notice?",
        de: "Jetzt ist einer von ihnen krank. Sieh auf die mittlere Antwort: Merkt sie etwas?",
      },
    },
    {
      atUs: 356_000_000,
      text: {
        en: "Nothing is wrong, and the light sleeper is called again. Some answers are always slow.",
        de: "Nichts ist kaputt, und der leichte Schläfer wird wieder geweckt. Ein paar langsame Antworten gibt es immer.",
      },
    },
    {
      atUs: 434_000_000,
      text: {
        en: "The next illness. The deep sleeper has not heard of any so far.",
        de: "Die nächste Krankheit. Der tiefe Schläfer hat noch von keiner gehört.",
      },
    },
  ],
  gates: [
    {
      kind: "curve",
      figure: "nothing",
      question: {
        en: "How often in an hour is each of them woken for nothing?",
        de: "Wie oft pro Stunde wird jeder von ihnen umsonst geweckt?",
      },
      x,
      min: 0,
      max: 40,
      step: 1,
      tolerance: 4,
    },
    {
      kind: "curve",
      figure: "found",
      question: {
        en: "Of the 20 illnesses, how many is each of them called for?",
        de: "Zu wie vielen der 20 Krankheiten wird jeder von ihnen gerufen?",
      },
      x,
      min: 0,
      max: 20,
      step: 1,
      tolerance: 3,
    },
    {
      kind: "curve",
      figure: "delay",
      question: {
        en: "How many seconds after its beginning, on average?",
        de: "Wie viele Sekunden nach ihrem Beginn, im Mittel?",
      },
      x,
      min: 0,
      max: 60,
      step: 1,
      tolerance: 8,
    },
    {
      kind: "number",
      figure: "byMean",
      question: {
        en: "A fourth rule watches the mean answer instead, also from 400 ms on. How many of the 20 does it find?",
        de: "Eine vierte Regel beobachtet stattdessen die mittlere Antwort, auch ab 400 ms. Wie viele der 20 findet sie?",
      },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 1,
    },
  ],
  figures: {
    nothing: {
      title: { en: "Woken for nothing", de: "Umsonst geweckt" },
      unit: "per h",
      band: [0, 18],
    },
    found: {
      title: { en: "Illnesses found, of 20", de: "Gefundene Krankheiten, von 20" },
      unit: "",
      band: [3, 20],
    },
    delay: {
      title: { en: "From the beginning to the call", de: "Vom Beginn bis zum Wecken" },
      unit: "s",
      band: [5, 25],
    },
    byMean: {
      title: { en: "Found by the mean", de: "Vom Mittelwert gefunden" },
      unit: "",
      band: [0, 0],
    },
    p99: {
      title: {
        en: "Slowest 1 in 100, while it is bad",
        de: "Langsamste von 100, solange es schlimm ist",
      },
      unit: "ms",
      band: [600, 1_100],
    },
    mean: {
      title: { en: "Mean answer at the same time", de: "Mittlere Antwort zur selben Zeit" },
      unit: "ms",
      band: [25, 60],
    },
    apart: {
      title: {
        en: "Mean of the four servers' p99s, of the true p99",
        de: "Mittel der p99 der vier Server, vom wahren p99",
      },
      unit: "%",
      band: [25, 60],
      mean: { band: [33, 48] },
    },
  },
  seeds: [1, 2, 3],
  explanation: [
    {
      en: "A threshold close to the everyday value rings at chance. A high one is quiet, and sleeps through every illness that stays below it. The one in between lies where neither healthy nor ill servers often are.",
      de: "Eine Schwelle knapp über dem Alltag schlägt bei jedem Zufall an. Eine hohe ist still und verschläft jede Krankheit, die darunter bleibt. Die mittlere liegt dort, wo weder gesunde noch kranke Server oft sind.",
    },
    {
      en: "Crying wolf costs more than sleep: an alert that is already open cannot call again. That is why the most sensitive rule misses illnesses that the one in the middle finds.",
      de: "Blinder Alarm kostet mehr als Schlaf: Ein Alarm, der schon offen ist, kann nicht noch einmal rufen. Deshalb verpasst die empfindlichste Regel Krankheiten, die die mittlere findet.",
    },
    {
      en: "The mean hides the tail. While the slowest 1 in 100 take {p99}, the mean answer takes {mean}: most calls never meet the trouble, and outvote those that do.",
      de: "Der Mittelwert versteckt die Ausreißer. Während die langsamste von 100 Antworten {p99} braucht, dauert die mittlere {mean}: Die meisten Aufrufe merken vom Unglück nichts und überstimmen die anderen.",
    },
    {
      en: "A mean of p99s is no p99. Three healthy servers and an ill one make {apart} of the true value. Add up the histograms first, then take the quantile.",
      de: "Ein Mittelwert von p99 ist kein p99. Drei gesunde Server und ein kranker ergeben {apart} des wahren Werts. Erst die Histogramme zusammenzählen, dann das Quantil nehmen.",
    },
  ],
  misconceptions: [
    {
      id: "sensitive-misses-nothing",
      isBehind: ({ found }) => Array.isArray(found) && Number(found[0]) > Number(found[1]),
      text: {
        en: "“The more sensitive, the less is missed.” Not when it is still ringing from the last false alarm.",
        de: "„Je empfindlicher, desto weniger wird verpasst.“ Nicht, wenn noch der letzte blinde Alarm läuft.",
      },
      counterExample: {
        ...run,
        fromUs: 695_000_000,
        untilUs: 795_000_000,
        speed: 8,
        look: {
          en: "The light sleeper is called at 704 s, for nothing. At 780 s a server falls ill: who is called now?",
          de: "Der leichte Schläfer wird bei 704 s geweckt, umsonst. Bei 780 s wird ein Server krank: Wer wird jetzt gerufen?",
        },
      },
    },
    {
      id: "mean-sees-it",
      isBehind: ({ byMean }) => Number(byMean) >= 5,
      text: {
        en: "“If answers are slow, the mean is slow.” Only if most of them are.",
        de: "„Wenn Antworten langsam sind, ist es auch ihr Mittel.“ Nur wenn es die meisten sind.",
      },
      counterExample: {
        ...run,
        fromUs: 205_000_000,
        untilUs: 260_000_000,
        speed: 4,
        look: {
          en: "The slowest answers pass 800 ms. The mean stays below 100.",
          de: "Die langsamsten Antworten überschreiten 800 ms. Das Mittel bleibt unter 100.",
        },
      },
    },
    {
      id: "high-is-only-late",
      isBehind: ({ found }) => Array.isArray(found) && Number(found[2]) >= 15,
      text: {
        en: "“A high threshold calls later, but it calls.” Much trouble never gets that bad.",
        de: "„Eine hohe Schwelle ruft später, aber sie ruft.“ Vieles wird nie so schlimm.",
      },
      counterExample: {
        ...run,
        fromUs: 425_000_000,
        untilUs: 640_000_000,
        look: {
          en: "Two illnesses, 600 and 900 ms. They come and go below the highest line.",
          de: "Zwei Krankheiten, 600 und 900 ms. Sie kommen und gehen unter der obersten Linie.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "You are on call. When the second line is passed, find the ill server in the charts and kill it. The story tells you whether it was the right one, and how long it took you.",
        de: "Du hast Bereitschaft. Wenn die zweite Linie überschritten wird, finde in den Diagrammen den kranken Server und töte ihn. Die Geschichte sagt dir, ob es der richtige war und wie lange du gebraucht hast.",
      },
      run: { ...run, fromUs: 425_000_000, untilUs: 900_000_000, speed: 2 },
    },
    {
      text: {
        en: "Set thresholds of your own in the table of rules. Do you find 19 of 20 with fewer than three calls for nothing?",
        de: "Setze in der Tabelle der Regeln eigene Schwellen. Findest du 19 von 20 bei weniger als drei blinden Alarmen?",
      },
      run: { ...run, fromUs: 30_000_000, untilUs: 3_600_000_000, speed: 50 },
    },
    {
      text: {
        en: "Look back two minutes instead of 30 s: fewer false alarms, and what is the price?",
        de: "Sieh zwei Minuten zurück statt 30 s: weniger blinde Alarme, und was ist der Preis?",
      },
      run: { ...run, parameters: { windowS: 120 }, untilUs: 900_000_000, speed: 40 },
    },
    {
      text: {
        en: "Watch each server by itself, from 400 ms on: sooner, and does it stay as quiet?",
        de: "Beobachte jeden Server für sich, ab 400 ms: früher, und bleibt es so ruhig?",
      },
      run: { ...run, parameters: { serverMs: 400 }, untilUs: 900_000_000, speed: 40 },
    },
  ],
  incident: {
    en: "Now you are the one who is called. Something is wrong with one of four servers, time stands still, and you have a few looks.",
    de: "Jetzt wirst du gerufen. Mit einem von vier Servern stimmt etwas nicht, die Zeit steht still, und du hast nur ein paar Blicke.",
  },
  elixir: {
    code: `defmodule Shop.Metrics do
  import Telemetry.Metrics

  def metrics do
    [
      distribution("shop.answer.duration",       # counts in buckets, no means
        unit: {:native, :millisecond},
        tags: [:server],
        reporter_options: [buckets: [25, 50, 100, 200, 400, 800, 1600]]
      )
    ]
  end
end

:telemetry.execute([:shop, :answer], %{duration: duration}, %{server: name})`,
    text: {
      en: "Buckets of all servers can be added; quantiles cannot. In Prometheus the sum comes first: histogram_quantile(0.99, sum by (le) (rate(…_bucket[30s]))) > 400.",
      de: "Buckets aller Server lassen sich addieren, Quantile nicht. In Prometheus kommt zuerst die Summe: histogram_quantile(0.99, sum by (le) (rate(…_bucket[30s]))) > 400.",
    },
  },
};
