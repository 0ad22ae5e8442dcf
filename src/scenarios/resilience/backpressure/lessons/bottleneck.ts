/** Lesson 3, one process to serve them all: where is the knee, and how long before anybody complains is it too late? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { LOADS } from "./bottleneck-setup.ts";

const run: LessonRun = {
  scenario: "bottleneck",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 32_000_000,
  speed: 2,
  page: "queues",
};

export const bottleneckLesson: Lesson = {
  id: "bottleneck",
  number: 3,
  repeats: { chapter: "processes", section: "one-at-a-time-has-a-limit" },
  minutes: 7,
  after: ["flood_process", "slow_node", "suspend_process"],
  title: { en: "The GenServer bottleneck", de: "Der GenServer als Engpass" },
  subtitle: { en: "One process to serve them all", de: "Ein Prozess für alle" },
  keywords: ["GenServer", "mailbox", "call timeout", "queueing", "throughput"],
  question: {
    en: "Every call goes through one GenServer. How much load can it take, and how do you notice that it is overloaded?",
    de: "Jeder Aufruf geht durch einen einzigen Server. Wie viel hält er aus, und woran merkt man, dass es zu viel ist?",
  },
  setting: {
    en: "The server handles one call at a time and takes 2 ms for each. Other calls wait in its mailbox, which is unbounded. Callers time out after 5 s, the default of GenServer.call.",
    de: "Der Server bearbeitet einen Aufruf nach dem anderen, jeden in 2 ms. Die übrigen warten in seiner unbegrenzten Mailbox. Nach 5 s läuft ein Aufruf in den Timeout, wie bei GenServer.call.",
  },
  run,
  predict: { fromUs: 1_000, page: "stage" },
  captions: [
    {
      atUs: 0,
      text: {
        en: "600 calls arrive per second. The server is never idle, and every reply is correct.",
        de: "600 Aufrufe kommen in jeder Sekunde. Der Server steht nie still, und jede Antwort stimmt.",
      },
    },
    {
      atUs: 10_000_000,
      text: {
        en: "The mailbox grows steadily. There is no error, crash or alert, only rising latency.",
        de: "Die Mailbox wächst stetig. Kein Fehler, kein Absturz, kein Alarm: Nur die Latenz steigt.",
      },
    },
    {
      atUs: 25_000_000,
      text: {
        en: "Watch the age of the oldest message: every call made from now on will time out.",
        de: "Achte auf das Alter der ältesten Nachricht: Jeder Aufruf ab jetzt wird in den Timeout laufen.",
      },
    },
    {
      atUs: 30_000_000,
      text: {
        en: "The first call times out, and so will all that follow. The server is as busy as ever.",
        de: "Der erste Aufruf läuft in den Timeout, und alle weiteren auch. Der Server ist so ausgelastet wie zuvor.",
      },
    },
  ],
  gates: [
    {
      kind: "curve",
      figure: "answered",
      question: {
        en: "What is the throughput at each arrival rate?",
        de: "Wie hoch ist der Durchsatz bei jeder Ankunftsrate?",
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
        en: "At 600 calls a second, after how many seconds is the first call made that will time out?",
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
        en: "A caller has timed out. What happens to its request?",
        de: "Ein Aufrufer hat einen Timeout. Was wird aus seiner Anfrage?",
      },
      options: [
        {
          id: "served",
          text: {
            en: "It is still processed, and the reply is discarded",
            de: "Sie wird trotzdem bearbeitet, die Antwort wird verworfen",
          },
        },
        {
          id: "removed",
          text: { en: "It is removed from the mailbox", de: "Sie wird aus der Mailbox entfernt" },
        },
      ],
    },
  ],
  figures: {
    answered: {
      title: { en: "Throughput", de: "Durchsatz" },
      unit: "per s",
      band: [95, 505],
      theory: {
        value: LOADS.map((load) => Math.min(load, 500)),
        text: {
          en: "Equal to the arrival rate, up to one call per service time: 1 s / 2 ms.",
          de: "So viele, wie kommen, aber nie mehr als einer je Bearbeitungszeit: 1 s / 2 ms.",
        },
      },
    },
    doomed: {
      title: { en: "First call that will time out", de: "Erster vergeblicher Aufruf" },
      unit: "s",
      band: [24.5, 25.5],
      theory: {
        value: 25,
        text: {
          en: "Timeout / (load − 1) = 5 s / (1.2 − 1). By then 2,500 calls, or 5 s of work, are queued.",
          de: "Timeout / (Auslastung − 1) = 5 s / (1,2 − 1). Dann warten 2 500 Aufrufe davor, 5 s Arbeit.",
        },
      },
    },
    noticed: {
      title: { en: "First timeout", de: "Erster Timeout" },
      unit: "s",
      band: [29.5, 30.5],
      theory: { value: 30, text: { en: "One timeout period later.", de: "Eine Timeout-Dauer später." } },
    },
    fate: {
      title: { en: "Fate of the request", de: "Was aus dem Aufruf wird" },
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
          en: "Poisson arrivals and constant service time (M/D/1): ρ · s / 2(1 − ρ) with ρ = 0.8.",
          de: "Poisson-Ankünfte, feste Bearbeitungszeit (M/D/1): ρ · s / 2(1 − ρ) mit ρ = 0,8.",
        },
      },
    },
  },
  seeds: Array.from({ length: 5 }, (_, i) => i + 1),
  explanation: [
    {
      en: "A process handles one message at a time. Up to its capacity it keeps pace; beyond that the queue grows without bound.",
      de: "Ein Prozess bearbeitet eine Nachricht nach der anderen. Bis zu seiner Kapazität hält er Schritt; darüber wächst die Warteschlange unbegrenzt.",
    },
    {
      en: "The call made at {doomed} was already bound to time out, but the first timeout came only at {noticed}. An alert on errors fires too late; monitor the age of the oldest message.",
      de: "Der Aufruf bei {doomed} war schon verloren, als er gemacht wurde, doch aufgegeben hat erst jemand bei {noticed}. Ein Alarm auf Fehler kommt zu spät; beobachte das Alter der ältesten Nachricht.",
    },
    {
      en: "From then on goodput is zero: the server is fully utilised, but every request that it handles has already timed out.",
      de: "Von da an ist der Goodput null: Der Server ist voll ausgelastet, aber jede Anfrage, die er bearbeitet, ist schon abgelaufen.",
    },
    {
      en: "Calls also queue below capacity, because arrivals are bursty: {wait} on average at 80% utilisation.",
      de: "Auch unterhalb der Kapazität wird gewartet, weil Aufrufe gehäuft ankommen: im Mittel {wait} bei 80 % Auslastung.",
    },
  ],
  misconceptions: [
    {
      id: "more-in-more-out",
      isBehind: ({ answered }) => Array.isArray(answered) && Number(answered.at(-1)) >= 600,
      text: {
        en: "“More calls mean more replies.” Only up to the server's capacity.",
        de: "„Mehr Aufrufe, mehr Antworten.“ Nur bis zur Kapazität des Servers.",
      },
      counterExample: {
        ...run,
        parameters: { callsPerSecond: 800 },
        untilUs: 5_000_000,
        speed: 1,
        look: {
          en: "800 calls arrive and 500 are served each second; the rest pile up in the mailbox.",
          de: "800 Aufrufe kommen an, 500 werden bedient; der Rest staut sich in der Mailbox.",
        },
      },
    },
    {
      id: "it-breaks-at-once",
      isBehind: ({ doomed }) => Number(doomed) < 10,
      text: {
        en: "“Overload shows immediately.” The mailbox hides it until callers start timing out.",
        de: "„Überlast merkt man sofort.“ Die Mailbox verbirgt sie, bis die ersten Timeouts kommen.",
      },
      counterExample: {
        ...run,
        untilUs: 15_000_000,
        look: {
          en: "After 15 seconds of overload, no call has timed out.",
          de: "Nach 15 Sekunden Überlast gab es noch keinen einzigen Timeout.",
        },
      },
    },
    {
      id: "given-up-is-gone",
      isBehind: ({ fate }) => fate === "removed",
      text: {
        en: "“A timeout cancels the request.” A process cannot remove messages from another process's mailbox.",
        de: "„Ein Timeout bricht die Anfrage ab.“ Kein Prozess kann Nachrichten aus der Mailbox eines anderen entfernen.",
      },
      counterExample: {
        ...run,
        fromUs: 29_000_000,
        untilUs: 36_000_000,
        look: {
          en: "Hundreds of calls time out, and the mailbox keeps growing.",
          de: "Hunderte Aufrufe laufen in den Timeout, und die Mailbox wächst weiter.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "490 calls a second with Poisson arrivals, just below capacity. Watch the mailbox.",
        de: "490 Aufrufe pro Sekunde mit Poisson-Ankünften, knapp unter der Kapazität. Achte auf die Mailbox.",
      },
      run: { ...run, parameters: { callsPerSecond: 490, byChance: true }, untilUs: 15_000_000 },
    },
    {
      text: {
        en: "Make the server twice as fast instead of raising the timeout.",
        de: "Mach den Server doppelt so schnell, statt den Timeout zu erhöhen.",
      },
      run: { ...run, parameters: { serviceMs: 1 }, untilUs: 10_000_000 },
    },
    {
      text: {
        en: "A 0.5 s timeout: is the overload noticed sooner, and does it help anyone?",
        de: "Ein Timeout von 0,5 s: Fällt die Überlast früher auf, und hilft das jemandem?",
      },
      run: { ...run, parameters: { timeoutMs: 500 }, untilUs: 10_000_000 },
    },
  ],
  elixir: {
    code: `defmodule Counter do
  use GenServer

  def next, do: GenServer.call(__MODULE__, :next)   # times out after 5000 ms

  @impl true
  def handle_call(:next, _from, n) do
    n = slow_work(n)                                # 2 ms, one caller at a time
    {:reply, n, n}
  end
end

Process.info(Process.whereis(Counter), :message_queue_len)`,
    text: {
      en: "The last line is the metric to watch. A growing mailbox is the earliest sign of overload.",
      de: "Die letzte Zeile liefert die entscheidende Metrik. Eine wachsende Mailbox ist das früheste Zeichen für Überlast.",
    },
  },
};
