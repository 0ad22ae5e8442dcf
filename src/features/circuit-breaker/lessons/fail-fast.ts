/** Lesson 13, fail fast, fall back: why does a healthy service die of a sick one, and what saves it? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { OPERATIONS_PATH, OTP_PATH } from "../../../analysis/lessons/paths.ts";
import { SILENT_FROM_US, SILENT_TO_US } from "./fail-fast-setup.ts";

const run: LessonRun = {
  scenario: "fail-fast",
  seed: 1,
  fromUs: 3_000_000,
  untilUs: 32_000_000,
  speed: 2,
  lens: "telemetry",
};

export const failFastLesson: Lesson = {
  id: "fail-fast",
  number: 13,
  paths: [OTP_PATH, OPERATIONS_PATH],
  minutes: 8,
  after: ["hang_process"],
  title: { en: "Circuit breakers and fallbacks", de: "Circuit Breaker und Fallbacks" },
  subtitle: { en: "Fail fast, fall back", de: "Schnell scheitern, Ersatz haben" },
  keywords: ["circuit breaker", "timeout", "retry", "fallback", "cascading failure"],
  question: {
    en: "The reviews of a shop no longer answer. Why can it no longer sell either?",
    de: "Die Bewertungen eines Ladens antworten nicht mehr. Warum kann er nun auch nichts mehr verkaufen?",
  },
  setting: {
    en: "In each of three shops, 50 pages are asked for every second. A page asks the stock and the reviews, each over one of 20 connections, and gives up after 1 s. Both answer in 10 ms, until the reviews fall silent. The first shop waits. The second tries up to three times more. The third has a circuit breaker and shows the last reviews it got.",
    de: "In jedem von drei Läden werden pro Sekunde 50 Seiten verlangt. Eine Seite fragt das Lager und die Bewertungen, jeweils über eine von 20 Verbindungen, und gibt nach 1 s auf. Beide antworten in 10 ms, bis die Bewertungen verstummen. Der erste Laden wartet. Der zweite versucht es bis zu dreimal wieder. Der dritte hat eine Sicherung (circuit breaker) und zeigt die letzten Bewertungen, die er bekam.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "All is well: two connections would be enough.",
        de: "Alles in Ordnung: Zwei Verbindungen würden reichen.",
      },
    },
    {
      atUs: SILENT_FROM_US,
      text: {
        en: "The reviews fall silent. Each call to them now holds a connection for a whole second.",
        de: "Die Bewertungen verstummen. Jeder Aufruf dort hält jetzt eine ganze Sekunde lang eine Verbindung fest.",
      },
    },
    {
      atUs: 8_000_000,
      text: {
        en: "In the third shop the breaker is open: nobody asks the reviews, and the connections are free.",
        de: "Im dritten Laden ist die Sicherung offen: Niemand fragt die Bewertungen, und die Verbindungen sind frei.",
      },
    },
    {
      atUs: SILENT_TO_US,
      text: {
        en: "The reviews are back. Who has them first?",
        de: "Die Bewertungen sind wieder da. Wer hat sie zuerst?",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "waits",
      question: {
        en: "The stock is healthy all the time. Of 50 pages a second, how many get its answer in the first shop while the reviews are silent?",
        de: "Das Lager ist die ganze Zeit gesund. Wie viele von 50 Seiten pro Sekunde bekommen im ersten Laden seine Antwort, solange die Bewertungen schweigen?",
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
        en: "The second shop tries again. Does it sell more than the first in the first ten seconds?",
        de: "Der zweite Laden versucht es wieder. Verkauft er in den ersten zehn Sekunden mehr als der erste?",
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
        en: "And how many pages a second get an answer of the stock in the third shop?",
        de: "Und wie viele Seiten pro Sekunde bekommen im dritten Laden eine Antwort des Lagers?",
      },
      min: 0,
      max: 50,
      step: 1,
      tolerance: 5,
    },
  ],
  figures: {
    waits: {
      title: { en: "Stock answers, shop that waits", de: "Antworten des Lagers, wartender Laden" },
      unit: "per s",
      band: [18, 23],
      theory: {
        value: 19.8,
        text: {
          en: "20 connections are held for 505 ms on average, as half of the calls take 1 s: 39.6 a second, half of them to the stock.",
          de: "20 Verbindungen sind im Mittel 505 ms belegt, weil die Hälfte der Aufrufe 1 s dauert: 39,6 pro Sekunde, davon die Hälfte ans Lager.",
        },
      },
    },
    again: {
      title: { en: "Stock answers, shop that tries again", de: "Antworten des Lagers, wiederholender Laden" },
      unit: "per s",
      band: [8, 18],
    },
    help: {
      title: { en: "Trying again sells", de: "Wiederholen verkauft" },
      unit: "",
      band: { is: "fewer" },
    },
    fast: {
      title: { en: "Stock answers, shop with a breaker", de: "Antworten des Lagers, Laden mit Sicherung" },
      unit: "per s",
      band: [48, 51],
    },
    amplification: {
      title: { en: "Calls made of one by retries", de: "Aufrufe, die aus einem werden" },
      unit: "×",
      band: [3.9, 4.1],
      theory: {
        value: 4,
        text: { en: "One call and three retries.", de: "Ein Aufruf und drei Wiederholungen." },
      },
    },
    shown: {
      title: { en: "Pages with reviews, third shop", de: "Seiten mit Bewertungen, dritter Laden" },
      unit: "%",
      band: [97, 101],
    },
    age: {
      title: { en: "Age of these reviews at the end", de: "Alter dieser Bewertungen am Ende" },
      unit: "s",
      band: [19, 21],
      theory: { value: 20, text: { en: "As long as the silence.", de: "So lang wie das Schweigen." } },
    },
    back: {
      title: { en: "Until fresh reviews, third shop", de: "Bis zu frischen Bewertungen, dritter Laden" },
      unit: "s",
      band: [0, 6],
    },
  },
  seeds: [1],
  explanation: [
    {
      en: "The stock never failed. What failed was what both share: the connections, held by calls that wait for nothing. {waits} of 50 pages found one in time.",
      de: "Das Lager hat nie versagt. Versagt hat, was sich beide teilen: die Verbindungen, festgehalten von Aufrufen, die auf nichts warten. {waits} von 50 Seiten fanden rechtzeitig eine.",
    },
    {
      en: "Trying again makes {amplification} as many calls when there is the least room for them. A retry helps against bad luck, not against overload.",
      de: "Wiederholen macht {amplification} so viele Aufrufe, gerade wenn am wenigsten Platz ist. Eine Wiederholung hilft gegen Pech, nicht gegen Überlast.",
    },
    {
      en: "A breaker counts failures. After five it is open and refuses at once; every few seconds it lets a single call through to see. That call costs one connection for a second, not twenty.",
      de: "Eine Sicherung zählt Fehlschläge. Nach fünf ist sie offen und lehnt sofort ab; alle paar Sekunden lässt sie einen einzigen Aufruf durch, um nachzusehen. Der kostet eine Verbindung für eine Sekunde, nicht zwanzig.",
    },
    {
      en: "The price: reviews up to {age} old, and {back} more until there are fresh ones. Say so on the page. For a price or a balance you might prefer the error.",
      de: "Der Preis: Bewertungen, die bis zu {age} alt sind, und noch {back}, bis es frische gibt. Sag es auf der Seite. Bei einem Preis oder Kontostand wäre dir der Fehler vielleicht lieber.",
    },
  ],
  misconceptions: [
    {
      id: "healthy-stays-healthy",
      isBehind: ({ waits }) => Number(waits) >= 40,
      text: {
        en: "“The stock is fine, so selling is fine.” Not if the way to it is blocked.",
        de: "„Dem Lager geht es gut, also geht der Verkauf.“ Nicht, wenn der Weg dorthin versperrt ist.",
      },
      counterExample: {
        ...run,
        untilUs: 10_000_000,
        speed: 1,
        look: {
          en: "Look at the connections in use: all 20, within half a second.",
          de: "Achte auf die belegten Verbindungen: alle 20, innerhalb einer halben Sekunde.",
        },
      },
    },
    {
      id: "trying-again-helps",
      isBehind: ({ help }) => help === "more",
      text: {
        en: "“Trying again cannot hurt.” It hurts everybody who stands behind you.",
        de: "„Noch mal versuchen schadet nie.“ Es schadet allen, die hinter dir stehen.",
      },
      counterExample: {
        ...run,
        untilUs: 12_000_000,
        look: {
          en: "The second shop makes several times as many calls and has sold less.",
          de: "Der zweite Laden macht ein Mehrfaches an Aufrufen und hat weniger verkauft.",
        },
      },
    },
    {
      id: "a-breaker-only-gives-up",
      isBehind: ({ fast }) => Number(fast) <= 30,
      text: {
        en: "“A breaker only turns errors into other errors.” It gives back what the errors were holding.",
        de: "„Eine Sicherung macht aus Fehlern nur andere Fehler.“ Sie gibt zurück, was die Fehler festhielten.",
      },
      counterExample: {
        ...run,
        untilUs: 20_000_000,
        look: {
          en: "The third shop answers every page, and next to none of its connections is in use.",
          de: "Der dritte Laden beantwortet jede Seite, und fast keine seiner Verbindungen ist belegt.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Give up after 100 ms instead of a second: does the first shop need a breaker at all?",
        de: "Gib nach 100 ms auf statt nach einer Sekunde: Braucht der erste Laden dann noch eine Sicherung?",
      },
      run: { ...run, parameters: { timeoutMs: 100 }, untilUs: 12_000_000 },
    },
    {
      text: {
        en: "Three times the connections: how much later does it happen?",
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
    code: `# :fuse, a circuit breaker for the BEAM: it stands 4 failures in 10 s, the next opens it for 5 s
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
      en: "The caller says what counts as a failure, and the page can tell fresh from old.",
      de: "Der Aufrufer sagt, was als Fehlschlag zählt, und die Seite kann Frisches von Altem unterscheiden.",
    },
  },
};
