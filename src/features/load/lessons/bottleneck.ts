/** Lesson 3, one process to serve them all: where is the knee, and how long before anybody complains is it too late? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { ONE_CLASS_PATH, OPERATIONS_PATH, OTP_PATH } from "../../../analysis/lessons/paths.ts";
import { LOADS } from "./bottleneck-setup.ts";

const run: LessonRun = {
  scenario: "bottleneck",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 32_000_000,
  speed: 2,
  lens: "queues",
};

export const bottleneckLesson: Lesson = {
  id: "bottleneck",
  number: 3,
  paths: [OTP_PATH, OPERATIONS_PATH, ONE_CLASS_PATH],
  minutes: 7,
  after: ["flood_process", "slow_node", "suspend_process"],
  title: { en: "The GenServer bottleneck", de: "Der GenServer als Engpass" },
  subtitle: { en: "One process to serve them all", de: "Ein Prozess für alle" },
  keywords: ["GenServer", "mailbox", "call timeout", "queueing", "throughput"],
  question: {
    en: "Every call goes through one server. How much can it take, and how do you notice that it is too much?",
    de: "Jeder Aufruf geht durch einen einzigen Server. Wie viel hält er aus, und woran merkt man, dass es zu viel ist?",
  },
  setting: {
    en: "The server needs 2 ms for a call and does one after the other. Who calls while it is busy waits in its mailbox, which has no bound. A caller gives up after 5 s, as with GenServer.call.",
    de: "Der Server braucht 2 ms für einen Aufruf und erledigt einen nach dem anderen. Wer anruft, während er beschäftigt ist, wartet in seinem Postfach, und das hat keine Grenze. Nach 5 s gibt ein Anrufer auf, wie bei GenServer.call.",
  },
  run,
  predict: { fromUs: 1_000, lens: "stage" },
  captions: [
    {
      atUs: 0,
      text: {
        en: "600 calls a second come in. The server is never idle, and every answer is right.",
        de: "600 Aufrufe kommen in jeder Sekunde. Der Server steht nie still, und jede Antwort stimmt.",
      },
    },
    {
      atUs: 10_000_000,
      text: {
        en: "The mailbox grows, evenly. No error, no crash, no alarm: only answers that take longer.",
        de: "Das Postfach wächst, ganz gleichmäßig. Kein Fehler, kein Absturz, kein Alarm: Nur die Antworten dauern länger.",
      },
    },
    {
      atUs: 25_000_000,
      text: {
        en: "Look at the oldest call that waits: whoever calls from now on calls in vain, and does not know it yet.",
        de: "Achte auf den ältesten wartenden Aufruf: Wer von jetzt an anruft, tut es vergebens und weiß es noch nicht.",
      },
    },
    {
      atUs: 30_000_000,
      text: {
        en: "The first caller gives up, and from now on all do. The server is as busy as before.",
        de: "Der erste Anrufer gibt auf, und von nun an alle. Der Server arbeitet so emsig wie zuvor.",
      },
    },
  ],
  gates: [
    {
      kind: "curve",
      figure: "answered",
      question: {
        en: "How many calls are answered in a second, when so many come?",
        de: "Wie viele Aufrufe werden in einer Sekunde beantwortet, wenn so viele kommen?",
      },
      x: { title: { en: "calls per second", de: "Aufrufe pro Sekunde" }, values: LOADS },
      min: 0,
      max: 800,
      step: 50,
      tolerance: 40,
    },
    {
      kind: "number",
      figure: "doomed",
      question: {
        en: "At 600 calls a second: after how many seconds is the first call made that cannot be answered in time?",
        de: "Bei 600 Aufrufen pro Sekunde: Nach wie vielen Sekunden kommt der erste Aufruf, der nicht mehr rechtzeitig beantwortet werden kann?",
      },
      min: 0,
      max: 60,
      step: 1,
      tolerance: 3,
    },
    {
      kind: "choice",
      figure: "fate",
      question: {
        en: "A caller has given up. What becomes of its call?",
        de: "Ein Anrufer hat aufgegeben. Was wird aus seinem Aufruf?",
      },
      options: [
        {
          id: "removed",
          text: { en: "It is taken out of the mailbox", de: "Er wird aus dem Postfach genommen" },
        },
        {
          id: "served",
          text: {
            en: "It is served all the same, for nobody",
            de: "Er wird trotzdem bearbeitet, für niemanden",
          },
        },
      ],
    },
  ],
  figures: {
    answered: {
      title: { en: "Calls answered", de: "Beantwortete Aufrufe" },
      unit: "per s",
      band: [95, 505],
      theory: {
        value: LOADS.map((load) => Math.min(load, 500)),
        text: {
          en: "As many as come, but never more than one per service time: 1 s / 2 ms.",
          de: "So viele, wie kommen, aber nie mehr als einer je Bearbeitungszeit: 1 s / 2 ms.",
        },
      },
    },
    doomed: {
      title: { en: "First call in vain", de: "Erster vergeblicher Aufruf" },
      unit: "s",
      band: [24.5, 25.5],
      theory: {
        value: 25,
        text: {
          en: "Patience / (load − 1): 5 s / (1.2 − 1). By then 2,500 calls wait in front, 5 s of work.",
          de: "Geduld / (Auslastung − 1): 5 s / (1,2 − 1). Dann warten 2 500 Aufrufe davor, 5 s Arbeit.",
        },
      },
    },
    noticed: {
      title: { en: "First caller gives up", de: "Erster Anrufer gibt auf" },
      unit: "s",
      band: [29.5, 30.5],
      theory: { value: 30, text: { en: "One patience later.", de: "Eine Geduld später." } },
    },
    fate: {
      title: { en: "What becomes of its call", de: "Was aus dem Aufruf wird" },
      unit: "",
      band: { is: "served" },
    },
    wait: {
      title: { en: "Mean wait at 400 calls a second", de: "Mittlere Wartezeit bei 400 Aufrufen pro Sekunde" },
      unit: "ms",
      band: [3, 5],
      mean: { band: [3.7, 4.3] },
      theory: {
        value: 4,
        text: {
          en: "Calls by chance, constant service (M/D/1): ρ · s / 2(1 − ρ) with ρ = 0.8.",
          de: "Zufällige Aufrufe, feste Bearbeitungszeit (M/D/1): ρ · s / 2(1 − ρ) mit ρ = 0,8.",
        },
      },
    },
  },
  seeds: Array.from({ length: 5 }, (_, i) => i + 1),
  explanation: [
    {
      en: "A process does one thing at a time. Up to its ceiling it answers whatever comes; above it the rest waits, and there is always more rest.",
      de: "Ein Prozess macht eine Sache nach der anderen. Bis zu seiner Obergrenze beantwortet er, was kommt; darüber wartet der Rest, und der Rest wird immer mehr.",
    },
    {
      en: "The call made at {doomed} was lost when it was made, but nobody gave up before {noticed}. An alarm on errors rings too late; watch the age of the oldest message.",
      de: "Der Aufruf bei {doomed} war schon verloren, als er gemacht wurde, doch aufgegeben hat erst jemand bei {noticed}. Ein Alarm auf Fehler kommt zu spät; beobachte das Alter der ältesten Nachricht.",
    },
    {
      en: "From then on the server works for nobody: every call it takes was given up before its turn came. It is fully busy and of no use at all.",
      de: "Von da an arbeitet der Server für niemanden: Jeder Aufruf, den er nimmt, war schon aufgegeben, bevor er an der Reihe war. Er ist voll beschäftigt und zu nichts nütze.",
    },
    {
      en: "Below the ceiling there is waiting too, because calls come in bunches: {wait} on average at four fifths of the load.",
      de: "Auch unter der Obergrenze wird gewartet, weil Aufrufe in Trauben kommen: im Mittel {wait} bei vier Fünfteln der Last.",
    },
  ],
  misconceptions: [
    {
      id: "more-in-more-out",
      isBehind: ({ answered }) => Array.isArray(answered) && Number(answered.at(-1)) >= 600,
      text: {
        en: "“More calls, more answers.” Only up to the ceiling. A process cannot be hurried.",
        de: "„Mehr Aufrufe, mehr Antworten.“ Nur bis zur Obergrenze. Ein Prozess lässt sich nicht hetzen.",
      },
      counterExample: {
        ...run,
        parameters: { callsPerSecond: 800 },
        untilUs: 5_000_000,
        speed: 1,
        look: {
          en: "800 come in, 500 are served; the mailbox takes the rest.",
          de: "800 kommen, 500 werden bedient; den Rest nimmt das Postfach.",
        },
      },
    },
    {
      id: "it-breaks-at-once",
      isBehind: ({ doomed }) => Number(doomed) < 10,
      text: {
        en: "“Too much load shows at once.” The mailbox hides it, for as long as callers are patient.",
        de: "„Zu viel Last merkt man sofort.“ Das Postfach versteckt sie, solange die Anrufer Geduld haben.",
      },
      counterExample: {
        ...run,
        untilUs: 15_000_000,
        look: {
          en: "A quarter of a minute of overload, and every single caller got an answer.",
          de: "Eine Viertelminute Überlast, und jeder einzelne Anrufer hat eine Antwort bekommen.",
        },
      },
    },
    {
      id: "given-up-is-gone",
      isBehind: ({ fate }) => fate === "removed",
      text: {
        en: "“Who gives up takes the call back.” Nobody reaches into another process's mailbox.",
        de: "„Wer aufgibt, nimmt den Aufruf zurück.“ In das Postfach eines anderen Prozesses greift niemand.",
      },
      counterExample: {
        ...run,
        fromUs: 29_000_000,
        untilUs: 36_000_000,
        look: {
          en: "Callers give up by the hundred, and the mailbox goes on growing.",
          de: "Hunderte Anrufer geben auf, und das Postfach wächst weiter.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "490 calls a second, by chance: below the ceiling, and yet? Watch the mailbox.",
        de: "490 Aufrufe pro Sekunde, zufällig: unter der Obergrenze, und doch? Achte auf das Postfach.",
      },
      run: { ...run, parameters: { callsPerSecond: 490, byChance: true }, untilUs: 15_000_000 },
    },
    {
      text: {
        en: "Make the server twice as fast instead of the callers more patient.",
        de: "Mach den Server doppelt so schnell statt die Anrufer geduldiger.",
      },
      run: { ...run, parameters: { serviceMs: 1 }, untilUs: 10_000_000 },
    },
    {
      text: {
        en: "Callers that wait only 0.5 s: is the trouble seen sooner, and is anybody better off?",
        de: "Anrufer, die nur 0,5 s warten: Sieht man das Unglück früher, und geht es jemandem besser?",
      },
      run: { ...run, parameters: { timeoutMs: 500 }, untilUs: 10_000_000 },
    },
  ],
  elixir: {
    code: `defmodule Counter do
  use GenServer

  def next, do: GenServer.call(__MODULE__, :next)   # gives up after 5000 ms

  @impl true
  def handle_call(:next, _from, n) do
    n = slow_work(n)                                # 2 ms, one caller at a time
    {:reply, n, n}
  end
end

Process.info(Process.whereis(Counter), :message_queue_len)`,
    text: {
      en: "The last line is the figure to watch. If it grows while nothing is wrong, everything soon will be.",
      de: "Die letzte Zeile ist die Zahl, auf die man achtet. Wächst sie, während alles in Ordnung ist, ist es das bald nicht mehr.",
    },
  },
};
