/** Lesson 14, wake me when it matters: which threshold calls in time, which cries wolf, and why the mean sleeps through it all? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { THRESHOLDS } from "./wake-me-setup.ts";

const run: LessonRun = {
  scenario: "wake-me",
  seed: 1,
  fromUs: 170_000_000,
  untilUs: 450_000_000,
  speed: 12,
  page: "telemetry",
};

const x = { title: { en: "threshold in ms", de: "Schwelle in ms" }, values: THRESHOLDS } as const;

export const wakeMeLesson: Lesson = {
  id: "wake-me",
  number: 14,
  minutes: 8,
  after: ["set_threshold", "silence_alert"],
  title: { en: "Alert thresholds and false alarms", de: "Alarmschwellen und Fehlalarme" },
  subtitle: { en: "Wake me when it matters", de: "Weck mich, wenn es zählt" },
  keywords: ["alert", "threshold", "p99", "tail latency", "false positive", "monitoring"],
  question: {
    en: "Which alert rule detects incidents fastest without raising false alarms?",
    de: "Welche Alarmregel erkennt Störungen am schnellsten, ohne Fehlalarme auszulösen?",
  },
  setting: {
    en: "Four servers handle 20 calls a second. Twenty times an hour one of them degrades for a minute: some replies take a second longer, with no errors. Healthy servers also pause briefly for housekeeping. Three rules, named light, fair and deep, fire when the p99 latency over the last 30 s exceeds 85, 400 and 1000 ms.",
    de: "Vier Server beantworten 20 Aufrufe pro Sekunde. Zwanzigmal in der Stunde ist einer für eine Minute gestört: Einige Antworten dauern eine Sekunde länger, ohne Fehlermeldung. Auch gesunde Server pausieren kurz zum Aufräumen. Drei Regeln namens light, fair und deep lösen aus, wenn die p99-Latenz der letzten 30 s über 85, 400 oder 1000 ms liegt.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "All servers are healthy. The dashed lines are the three thresholds.",
        de: "Alle Server sind gesund. Die gestrichelten Linien sind die drei Schwellen.",
      },
    },
    {
      atUs: 183_000_000,
      text: {
        en: "A server pauses for a second of housekeeping. Two rules raise false alarms.",
        de: "Ein Server räumt eine Sekunde lang auf. Zwei Regeln lösen einen Fehlalarm aus.",
      },
    },
    {
      atUs: 226_000_000,
      text: {
        en: "Now one server is degraded. Does the mean latency show it?",
        de: "Jetzt ist ein Server gestört. Zeigt die mittlere Latenz das?",
      },
    },
    {
      atUs: 356_000_000,
      text: {
        en: "Nothing is wrong, but the 85 ms rule fires again. Some replies are always slow.",
        de: "Nichts ist kaputt, und die 85-ms-Regel löst wieder aus. Ein paar langsame Antworten gibt es immer.",
      },
    },
    {
      atUs: 434_000_000,
      text: {
        en: "The next incident. The 1000 ms rule has not detected any so far.",
        de: "Die nächste Störung. Die 1000-ms-Regel hat noch keine erkannt.",
      },
    },
  ],
  gates: [
    {
      kind: "curve",
      figure: "nothing",
      question: {
        en: "How many false alarms does each rule raise per hour?",
        de: "Wie viele Fehlalarme löst jede Regel pro Stunde aus?",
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
        en: "How many of the 20 incidents does each rule detect?",
        de: "Wie viele der 20 Störungen erkennt jede Regel?",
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
        en: "What is each rule's mean time to detect, in seconds?",
        de: "Wie viele Sekunden braucht jede Regel im Mittel bis zur Erkennung?",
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
        en: "A fourth rule fires when the mean latency exceeds 400 ms. How many of the 20 does it detect?",
        de: "Eine vierte Regel löst aus, wenn die mittlere Latenz über 400 ms liegt. Wie viele der 20 erkennt sie?",
      },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 1,
    },
  ],
  figures: {
    nothing: {
      title: { en: "False alarms", de: "Fehlalarme" },
      unit: "per h",
      band: [0, 18],
    },
    found: {
      title: { en: "Incidents detected, of 20", de: "Erkannte Störungen, von 20" },
      unit: "",
      band: [3, 20],
    },
    delay: {
      title: { en: "Time to detect", de: "Zeit bis zur Erkennung" },
      unit: "s",
      band: [5, 25],
    },
    byMean: {
      title: { en: "Detected by the mean", de: "Vom Mittelwert erkannt" },
      unit: "",
      band: [0, 0],
    },
    p99: {
      title: {
        en: "p99 latency during an incident",
        de: "p99-Latenz während einer Störung",
      },
      unit: "ms",
      band: [600, 1_100],
    },
    mean: {
      title: { en: "Mean latency at the same time", de: "Mittlere Latenz zur selben Zeit" },
      unit: "ms",
      band: [25, 60],
    },
    apart: {
      title: {
        en: "Mean of the four p99s, relative to the true p99",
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
      en: "A threshold close to normal latency fires on noise. A high one is quiet but misses every incident that stays below it. The middle one lies in the gap between healthy and degraded behaviour.",
      de: "Eine Schwelle knapp über dem Normalwert schlägt bei Rauschen an. Eine hohe ist still, verpasst aber jede Störung, die darunter bleibt. Die mittlere liegt in der Lücke zwischen gesundem und gestörtem Verhalten.",
    },
    {
      en: "False alarms cost more than sleep: an alert that is already firing cannot notify again. That is why the most sensitive rule misses incidents that the middle one detects.",
      de: "Fehlalarme kosten mehr als Schlaf: Ein Alarm, der schon aktiv ist, benachrichtigt nicht erneut. Deshalb verpasst die empfindlichste Regel Störungen, die die mittlere erkennt.",
    },
    {
      en: "The mean hides tail latency. While p99 is {p99}, the mean is only {mean}, because most calls are unaffected.",
      de: "Der Mittelwert verbirgt die Tail-Latenz. Während das p99 bei {p99} liegt, beträgt das Mittel nur {mean}, weil die meisten Aufrufe nicht betroffen sind.",
    },
    {
      en: "Percentiles cannot be averaged. The mean p99 of three healthy servers and one degraded server is {apart} of the true value. Merge the histograms first, then take the quantile.",
      de: "Perzentile lassen sich nicht mitteln. Drei gesunde Server und ein gestörter ergeben {apart} des wahren p99. Erst die Histogramme addieren, dann das Quantil nehmen.",
    },
  ],
  misconceptions: [
    {
      id: "sensitive-misses-nothing",
      isBehind: ({ found }) => Array.isArray(found) && Number(found[0]) > Number(found[1]),
      text: {
        en: "“A more sensitive rule misses less.” Not while it is still firing from the last false alarm.",
        de: "„Je empfindlicher, desto weniger wird verpasst.“ Nicht, solange der letzte Fehlalarm noch aktiv ist.",
      },
      counterExample: {
        ...run,
        fromUs: 695_000_000,
        untilUs: 795_000_000,
        speed: 8,
        look: {
          en: "The 85 ms rule raises a false alarm at 704 s. At 780 s a server degrades: which rules notify now?",
          de: "Die 85-ms-Regel löst bei 704 s einen Fehlalarm aus. Bei 780 s beginnt eine Störung: Welche Regeln melden sie?",
        },
      },
    },
    {
      id: "mean-sees-it",
      isBehind: ({ byMean }) => Number(byMean) >= 5,
      text: {
        en: "“If replies are slow, the mean will show it.” Only if most of them are.",
        de: "„Wenn Antworten langsam sind, ist es auch ihr Mittel.“ Nur wenn es die meisten sind.",
      },
      counterExample: {
        ...run,
        fromUs: 205_000_000,
        untilUs: 260_000_000,
        speed: 4,
        look: {
          en: "p99 latency exceeds 800 ms while the mean stays below 100 ms.",
          de: "Die p99-Latenz überschreitet 800 ms. Das Mittel bleibt unter 100 ms.",
        },
      },
    },
    {
      id: "high-is-only-late",
      isBehind: ({ found }) => Array.isArray(found) && Number(found[2]) >= 15,
      text: {
        en: "“A high threshold fires later, but it does fire.” Many incidents never get that bad.",
        de: "„Eine hohe Schwelle löst später aus, aber sie löst aus.“ Viele Störungen werden nie so schlimm.",
      },
      counterExample: {
        ...run,
        fromUs: 425_000_000,
        untilUs: 640_000_000,
        look: {
          en: "Two incidents, at 600 and 900 ms, come and go below the highest threshold.",
          de: "Zwei Störungen, 600 und 900 ms, kommen und gehen unter der obersten Schwelle.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "You are on call. When the second threshold is crossed, find the degraded server in the charts and kill it. The narration tells you whether you were right and how long you took.",
        de: "Du hast Bereitschaft. Wenn die zweite Schwelle überschritten wird, finde in den Diagrammen den gestörten Server und beende ihn. Die Meldungen sagen dir, ob es der richtige war und wie lange du gebraucht hast.",
      },
      run: { ...run, fromUs: 425_000_000, untilUs: 900_000_000, speed: 2 },
    },
    {
      text: {
        en: "Set your own thresholds in the rules table. Can you detect 19 of 20 with fewer than three false alarms?",
        de: "Setze in der Tabelle der Regeln eigene Schwellen. Erkennst du 19 von 20 bei weniger als drei Fehlalarmen?",
      },
      run: { ...run, fromUs: 30_000_000, untilUs: 3_600_000_000, speed: 50 },
    },
    {
      text: {
        en: "A two-minute window instead of 30 s gives fewer false alarms. At what cost?",
        de: "Ein Fenster von zwei Minuten statt 30 s bringt weniger Fehlalarme. Zu welchem Preis?",
      },
      run: { ...run, parameters: { windowS: 120 }, untilUs: 900_000_000, speed: 40 },
    },
    {
      text: {
        en: "Alert on each server separately at 400 ms: is it faster, and is it as quiet?",
        de: "Beobachte jeden Server für sich, ab 400 ms: früher, und bleibt es so ruhig?",
      },
      run: { ...run, parameters: { serverMs: 400 }, untilUs: 900_000_000, speed: 40 },
    },
  ],
  incident: {
    en: "Now you get paged. One of four servers has a problem, the clock is stopped, and you have a few checks to diagnose it.",
    de: "Jetzt wirst du alarmiert. Einer von vier Servern hat ein Problem, die Zeit steht still, und du hast nur wenige Prüfungen für die Diagnose.",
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
      en: "Buckets can be summed across servers; quantiles cannot. In Prometheus, sum first: histogram_quantile(0.99, sum by (le) (rate(…_bucket[30s]))) > 400.",
      de: "Buckets aller Server lassen sich addieren, Quantile nicht. In Prometheus kommt zuerst die Summe: histogram_quantile(0.99, sum by (le) (rate(…_bucket[30s]))) > 400.",
    },
  },
};
