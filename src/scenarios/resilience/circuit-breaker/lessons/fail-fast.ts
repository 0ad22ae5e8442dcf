/** Lesson 13, fail fast, fall back: why does a healthy service die of a sick one, and what saves it? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { SILENT_FROM_US, SILENT_TO_US } from "./fail-fast-setup.ts";

const run: LessonRun = {
  scenario: "fail-fast",
  seed: 1,
  fromUs: 3_000_000,
  untilUs: 32_000_000,
  speed: 2,
  page: "telemetry",
};

export const failFastLesson: Lesson = {
  id: "fail-fast",
  number: 13,
  repeats: { chapter: "overload", section: "when-a-service-hangs" },
  minutes: 8,
  after: ["hang_process"],
  title: { en: "Circuit breakers and fallbacks", de: "Circuit Breaker und Fallbacks" },
  subtitle: { en: "Fail fast, fall back", de: "Schnell scheitern, Ersatz haben" },
  keywords: ["circuit breaker", "timeout", "retry", "fallback", "cascading failure"],
  question: {
    en: "A shop's review service stops responding. Why does the shop stop selling too?",
    de: "Der Bewertungsdienst eines Shops antwortet nicht mehr. Warum kann der Shop nun auch nichts mehr verkaufen?",
  },
  setting: {
    en: "Three shops each serve 50 pages a second. A page calls the stock service and the review service through a shared pool of 20 connections, with a 1 s timeout. Both reply in 10 ms until the review service hangs. The first shop waits for the timeout. The second retries up to three times. The third has a circuit breaker and falls back to cached reviews.",
    de: "Drei Shops liefern je 50 Seiten pro Sekunde aus. Eine Seite ruft den Lagerdienst und den Bewertungsdienst über einen gemeinsamen Pool von 20 Verbindungen auf, mit 1 s Timeout. Beide antworten in 10 ms, bis der Bewertungsdienst hängt. Der erste Shop wartet auf den Timeout. Der zweite macht bis zu drei Retrys. Der dritte hat einen Circuit Breaker und zeigt Bewertungen aus dem Cache.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "Everything is healthy: two connections would be enough.",
        de: "Alles in Ordnung: Zwei Verbindungen würden reichen.",
      },
    },
    {
      atUs: SILENT_FROM_US,
      text: {
        en: "The review service hangs. Each call to it now holds a connection for a full second.",
        de: "Der Bewertungsdienst hängt. Jeder Aufruf dort belegt jetzt eine Sekunde lang eine Verbindung.",
      },
    },
    {
      atUs: 8_000_000,
      text: {
        en: "In the third shop the breaker is open: review calls fail fast and the connections stay free.",
        de: "Im dritten Shop ist der Circuit Breaker offen: Aufrufe scheitern sofort, und die Verbindungen bleiben frei.",
      },
    },
    {
      atUs: SILENT_TO_US,
      text: {
        en: "The review service has recovered. Which shop notices first?",
        de: "Die Bewertungen sind wieder da. Wer hat sie zuerst?",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "waits",
      question: {
        en: "The stock service stays healthy. During the outage, how many of the first shop's 50 pages a second get a stock reply?",
        de: "Der Lagerdienst bleibt gesund. Wie viele der 50 Seiten pro Sekunde bekommen im ersten Shop während des Ausfalls seine Antwort?",
      },
      min: 0,
      max: 50,
      step: 1,
      tolerance: 5,
    },
    {
      kind: "choice",
      figure: "help",
      question: {
        en: "The second shop retries. In the first ten seconds, does it sell more or less than the first?",
        de: "Der zweite Shop macht Retrys. Verkauft er in den ersten zehn Sekunden mehr oder weniger als der erste?",
      },
      options: [
        { id: "more", text: { en: "More", de: "Mehr" } },
        { id: "fewer", text: { en: "Less", de: "Weniger" } },
      ],
    },
    {
      kind: "number",
      figure: "fast",
      question: {
        en: "How many pages a second get a stock reply in the third shop?",
        de: "Und wie viele Seiten pro Sekunde bekommen im dritten Shop eine Antwort des Lagerdienstes?",
      },
      min: 0,
      max: 50,
      step: 1,
      tolerance: 5,
    },
  ],
  figures: {
    waits: {
      title: { en: "Stock replies, timeout only", de: "Antworten des Lagers, nur Timeout" },
      unit: "per s",
      band: [18, 23],
      theory: {
        value: 19.8,
        text: {
          en: "Half of the calls take 1 s, so each of the 20 connections is held for 505 ms on average: 39.6 calls a second, half of them to the stock service.",
          de: "20 Verbindungen sind im Mittel 505 ms belegt, weil die Hälfte der Aufrufe 1 s dauert: 39,6 pro Sekunde, davon die Hälfte ans Lager.",
        },
      },
    },
    again: {
      title: { en: "Stock replies, with retries", de: "Antworten des Lagers, mit Retrys" },
      unit: "per s",
      band: [8, 18],
    },
    help: {
      title: { en: "Sales with retries", de: "Verkäufe mit Retrys" },
      unit: "",
      band: { is: "fewer" },
    },
    fast: {
      title: { en: "Stock replies, with a circuit breaker", de: "Antworten des Lagers, mit Circuit Breaker" },
      unit: "per s",
      band: [48, 51],
    },
    amplification: {
      title: { en: "Retry amplification", de: "Lastverstärkung durch Retrys" },
      unit: "×",
      band: [3.9, 4.1],
      theory: {
        value: 4,
        text: { en: "One call and three retries.", de: "Ein Aufruf und drei Wiederholungen." },
      },
    },
    shown: {
      title: { en: "Pages with reviews, third shop", de: "Seiten mit Bewertungen, dritter Shop" },
      unit: "%",
      band: [97, 101],
    },
    age: {
      title: { en: "Age of the cached reviews at the end", de: "Alter dieser Bewertungen am Ende" },
      unit: "s",
      band: [19, 21],
      theory: { value: 20, text: { en: "As long as the outage.", de: "So lang wie der Ausfall." } },
    },
    back: {
      title: {
        en: "Time to fresh reviews, third shop",
        de: "Zeit bis zu frischen Bewertungen, dritter Shop",
      },
      unit: "s",
      band: [0, 6],
    },
  },
  seeds: [1],
  explanation: [
    {
      en: "The stock service never failed. Calls to the hung service exhausted the shared connection pool, a cascading failure. Only {waits} of 50 pages got a connection in time.",
      de: "Der Lagerdienst ist nie ausgefallen. Aufrufe an den hängenden Dienst haben den gemeinsamen Verbindungspool erschöpft: ein kaskadierender Ausfall. Nur {waits} von 50 Seiten bekamen rechtzeitig eine Verbindung.",
    },
    {
      en: "Retries cause {amplification} as many calls just when capacity is scarcest. They help with transient faults, not with overload.",
      de: "Retrys erzeugen {amplification} so viele Aufrufe, gerade wenn die Kapazität am knappsten ist. Sie helfen bei vorübergehenden Fehlern, nicht bei Überlast.",
    },
    {
      en: "A circuit breaker counts failures. After five it opens and rejects calls immediately. Every few seconds it goes half-open and lets one probe through, which ties up one connection instead of twenty.",
      de: "Ein Circuit Breaker zählt Fehlschläge. Nach fünf öffnet er und lehnt Aufrufe sofort ab. Alle paar Sekunden wird er halb offen und lässt einen Probeaufruf durch, der eine Verbindung belegt statt zwanzig.",
    },
    {
      en: "The cost is cached reviews up to {age} old, and another {back} until they are fresh again. Say so on the page. For a price or a balance, an error may be the better fallback.",
      de: "Der Preis: Bewertungen, die bis zu {age} alt sind, und noch {back}, bis es frische gibt. Sag es auf der Seite. Bei einem Preis oder Kontostand wäre dir der Fehler vielleicht lieber.",
    },
  ],
  misconceptions: [
    {
      id: "healthy-stays-healthy",
      isBehind: ({ waits }) => Number(waits) >= 40,
      text: {
        en: "“The stock service is healthy, so sales are fine.” Not if no connection to it is free.",
        de: "„Dem Lager geht es gut, also geht der Verkauf.“ Nicht, wenn der Weg dorthin versperrt ist.",
      },
      counterExample: {
        ...run,
        untilUs: 10_000_000,
        speed: 1,
        look: {
          en: "Watch the connections in use: all 20 are taken within half a second.",
          de: "Achte auf die belegten Verbindungen: alle 20, innerhalb einer halben Sekunde.",
        },
      },
    },
    {
      id: "trying-again-helps",
      isBehind: ({ help }) => help === "more",
      text: {
        en: "“Retrying cannot hurt.” It delays every request queued behind it.",
        de: "„Noch mal versuchen schadet nie.“ Es schadet allen, die hinter dir stehen.",
      },
      counterExample: {
        ...run,
        untilUs: 12_000_000,
        look: {
          en: "The second shop makes several times as many calls and sells less.",
          de: "Der zweite Shop macht ein Mehrfaches an Aufrufen und verkauft weniger.",
        },
      },
    },
    {
      id: "a-breaker-only-gives-up",
      isBehind: ({ fast }) => Number(fast) <= 30,
      text: {
        en: "“A breaker only turns one error into another.” It also frees the resources that the failing calls were holding.",
        de: "„Ein Circuit Breaker macht aus Fehlern nur andere Fehler.“ Er gibt auch die Ressourcen frei, die die scheiternden Aufrufe belegten.",
      },
      counterExample: {
        ...run,
        untilUs: 20_000_000,
        look: {
          en: "The third shop serves every page and uses almost none of its connections.",
          de: "Der dritte Shop liefert jede Seite aus, und fast keine seiner Verbindungen ist belegt.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "With a 100 ms timeout instead of 1 s, does the first shop still need a breaker?",
        de: "100 ms Timeout statt 1 s: Braucht der erste Shop dann noch einen Circuit Breaker?",
      },
      run: { ...run, parameters: { timeoutMs: 100 }, untilUs: 12_000_000 },
    },
    {
      text: {
        en: "Triple the pool size: how much later is it exhausted?",
        de: "Dreimal so viele Verbindungen: Wie viel später passiert es?",
      },
      run: { ...run, parameters: { connections: 60 }, untilUs: 12_000_000 },
    },
    {
      text: {
        en: "A single retry instead of three.",
        de: "Eine einzige Wiederholung statt dreien.",
      },
      run: { ...run, parameters: { retries: 1 }, untilUs: 12_000_000 },
    },
  ],
  elixir: {
    code: `# :fuse, a circuit breaker for the BEAM: it tolerates 4 failures in 10 s, the next opens it for 5 s
:fuse.install(:reviews, {{:standard, 4, 10_000}, {:reset, 5_000}})

def reviews(item) do
  with :ok <- :fuse.ask(:reviews, :sync),
       {:ok, fresh} <- Reviews.fetch(item, timeout: 1_000) do
    Cache.put(item, fresh)
    {:fresh, fresh}
  else
    :blown -> {:old, Cache.get(item)}
    {:error, :timeout} -> :fuse.melt(:reviews); {:old, Cache.get(item)}
  end
end`,
    text: {
      en: "The caller decides what counts as a failure, and the page can tell fresh data from cached data.",
      de: "Der Aufrufer sagt, was als Fehlschlag zählt, und die Seite kann Frisches von Altem unterscheiden.",
    },
  },
};
