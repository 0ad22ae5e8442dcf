/** Lesson 2, the abstraction nobody calls: a setting is changed, everything stays green, and on one node nothing has happened. */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { OTP_PATH } from "../../../analysis/lessons/paths.ts";
import { SWITCH_US } from "./unused-setting-setup.ts";

const run: LessonRun = {
  scenario: "unused-setting",
  seed: 1,
  fromUs: 3_000_000,
  untilUs: 12_000_000,
  speed: 1,
  lens: "telemetry",
};

export const unusedSettingLesson: Lesson = {
  id: "unused-setting",
  number: 2,
  paths: [OTP_PATH],
  minutes: 7,
  after: [],
  title: { en: "Registry backends: GenServer or ETS", de: "Registry-Backends: GenServer oder ETS" },
  subtitle: { en: "The abstraction nobody calls", de: "Die Abstraktion, die niemand ruft" },
  keywords: ["ProcessRegistry", "backend", "lookup", "configuration", "dead code"],
  question: {
    en: "Looking up names was slow, so we changed the setting to the fast way. What has changed?",
    de: "Namen nachzuschlagen war langsam, also haben wir die Einstellung auf den schnellen Weg geändert. Was hat sich geändert?",
  },
  setting: {
    en: "On each of two nodes a registry knows the names of 20 processes, and 400 are looked up every second. The names are kept inside its server, which needs 2 ms for each question. After 5 s both nodes get a new setting: keep them in tables, which everybody can read without asking. Both confirm it. n1 runs an older build than n2; the setting and the tables are there in both.",
    de: "Auf zwei Knoten kennt je eine Registry die Namen von 20 Prozessen, und 400 werden in jeder Sekunde nachgeschlagen. Die Namen stehen in ihrem Server, der für jede Frage 2 ms braucht. Nach 5 s bekommen beide Knoten eine neue Einstellung: Führt sie in Tabellen, die alle lesen können, ohne zu fragen. Beide bestätigen das. Auf n1 läuft eine ältere Fassung als auf n2; die Einstellung und die Tabellen gibt es in beiden.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "Both nodes ask their server for every name, and wait for it.",
        de: "Beide Knoten fragen für jeden Namen ihren Server und warten auf ihn.",
      },
    },
    {
      atUs: SWITCH_US,
      text: {
        en: "The new setting is there. Both nodes say that they keep their names in tables.",
        de: "Die neue Einstellung ist da. Beide Knoten sagen, dass sie ihre Namen in Tabellen führen.",
      },
    },
    {
      atUs: 8_000_000,
      text: {
        en: "Every name is found on both nodes. Compare how long it takes, and who answers.",
        de: "Auf beiden Knoten wird jeder Name gefunden. Vergleiche, wie lange es dauert und wer antwortet.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "reached",
      question: {
        en: "Of 10,000 look-ups on n1 after the change, how many are answered from the new tables?",
        de: "Wie viele von 10.000 Fragen nach einem Namen beantworten auf n1 nach der Änderung die neuen Tabellen?",
      },
      min: 0,
      max: 10_000,
      step: 100,
      tolerance: 100,
    },
    {
      kind: "choice",
      figure: "passes",
      question: {
        en: "There is a test for the change: the setting says “table”, and every name is found. Where does it pass?",
        de: "Für die Änderung gibt es einen Test: Die Einstellung sagt „table“, und jeder Name wird gefunden. Wo besteht er?",
      },
      options: [
        { id: "n1", text: { en: "Only on n1", de: "Nur auf n1" } },
        { id: "n2", text: { en: "Only on n2", de: "Nur auf n2" } },
        { id: "both", text: { en: "On both", de: "Auf beiden" } },
        { id: "neither", text: { en: "On neither", de: "Auf keinem" } },
      ],
    },
    {
      kind: "number",
      figure: "gap",
      question: {
        en: "On n2 the names really have to move. How many look-ups go unanswered meanwhile?",
        de: "Auf n2 müssen die Namen wirklich umziehen. Wie viele Fragen bleiben dabei ohne Antwort?",
      },
      min: 0,
      max: 400,
      step: 1,
      tolerance: 20,
    },
  ],
  figures: {
    reached: {
      title: {
        en: "Answered from the tables on n1, of 10,000",
        de: "Auf n1 aus den Tabellen beantwortet, von 10.000",
      },
      unit: "",
      band: [0, 0],
    },
    heeded: {
      title: {
        en: "Answered from the tables on n2, of 10,000",
        de: "Auf n2 aus den Tabellen beantwortet, von 10.000",
      },
      unit: "",
      band: [9_900, 10_000],
    },
    before: {
      title: { en: "Time to look up a name before, p99", de: "Zeit für einen Namen vorher, p99" },
      unit: "ms",
      band: [6, 30],
    },
    after: {
      title: { en: "The same on n1 afterwards", de: "Dasselbe auf n1 danach" },
      unit: "ms",
      band: [6, 30],
    },
    fast: {
      title: { en: "The same on n2 afterwards", de: "Dasselbe auf n2 danach" },
      unit: "ms",
      band: [0, 0.01],
    },
    passes: {
      title: { en: "Where the test passes", de: "Wo der Test besteht" },
      unit: "",
      band: { is: "both" },
    },
    gap: {
      title: { en: "Look-ups without an answer on n2", de: "Fragen ohne Antwort auf n2" },
      unit: "",
      band: [2, 40],
    },
  },
  seeds: [1, 2, 3, 4, 5, 6],
  explanation: [
    {
      en: "On n1 the tables have answered {reached} of 10,000 look-ups. They exist, they are correct, they pass their own tests, and nobody calls them.",
      de: "Auf n1 haben die Tabellen {reached} von 10.000 Fragen beantwortet. Es gibt sie, sie sind richtig, sie bestehen ihre Tests, und niemand ruft sie.",
    },
    {
      en: "The test passes all the same: the old way finds every name, too. Whoever asks only whether the answer is right cannot see who gave it.",
      de: "Der Test besteht trotzdem: Auch der alte Weg findet jeden Namen. Wer nur fragt, ob die Antwort stimmt, sieht nicht, wer sie gab.",
    },
    {
      en: "What gives it away is a measurement: 99 of 100 look-ups took up to {before} before and {after} afterwards. On n2 nobody waits any more.",
      de: "Verraten kann es eine Messung: 99 von 100 Fragen dauerten vorher bis zu {before} und danach {after}. Auf n2 wartet niemand mehr.",
    },
    {
      en: "A change that does something has a price. While the names moved, {gap} look-ups on n2 found nothing. A change that costs nothing at all is worth a second look.",
      de: "Eine Änderung, die etwas tut, hat einen Preis. Während die Namen umzogen, fanden auf n2 {gap} Fragen nichts. Eine Änderung, die gar nichts kostet, ist einen zweiten Blick wert.",
    },
  ],
  misconceptions: [
    {
      id: "a-setting-is-an-order",
      isBehind: ({ reached }) => Number(reached) > 1_000,
      text: {
        en: "“It is set, so it is done.” A setting is a value. Something has to read it.",
        de: "„Es ist eingestellt, also gilt es.“ Eine Einstellung ist ein Wert. Jemand muss ihn lesen.",
      },
      counterExample: {
        ...run,
        fromUs: 4_500_000,
        untilUs: 9_000_000,
        look: {
          en: "Names found in the tables: n2 begins at 5 s, n1 never does.",
          de: "„Names found in the tables“: n2 fängt bei 5 s an, n1 nie.",
        },
      },
    },
    {
      id: "the-test-would-tell",
      isBehind: ({ passes }) => passes === "n2" || passes === "neither",
      text: {
        en: "“A test would have found that.” Only one that asks who has answered.",
        de: "„Das hätte ein Test gefunden.“ Nur einer, der fragt, wer geantwortet hat.",
      },
      counterExample: {
        ...run,
        fromUs: 5_500_000,
        untilUs: 9_000_000,
        look: {
          en: "Look-ups without an answer: none on either node. Names found by asking the server: only on n1.",
          de: "„Look-ups without an answer“: auf keinem der Knoten. „Names found by asking the server“: nur auf n1.",
        },
      },
    },
    {
      id: "moving-takes-for-ever",
      isBehind: ({ gap }) => Number(gap) > 100,
      text: {
        en: "“For that everything has to stand still.” For 20 names at 2 ms each.",
        de: "„Dafür muss alles stillstehen.“ Für 20 Namen zu je 2 ms.",
      },
      counterExample: {
        ...run,
        fromUs: 4_950_000,
        untilUs: 5_200_000,
        speed: 0.05,
        lens: "events",
        look: {
          en: "A twentieth of a second after the change n2 has all its names again.",
          de: "Eine Zwanzigstelsekunde nach der Änderung hat n2 alle Namen wieder.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "600 look-ups a second, more than the server can answer: whom does the setting save?",
        de: "600 Fragen in der Sekunde, mehr als der Server beantworten kann: Wen rettet die Einstellung?",
      },
      run: { ...run, parameters: { lookupsPerSecond: 600 } },
    },
    {
      text: {
        en: "A server that needs 0.1 ms: would anybody ever have noticed?",
        de: "Ein Server, der 0,1 ms braucht: Hätte es je jemand bemerkt?",
      },
      run: { ...run, parameters: { serverMs: 0.1 } },
    },
  ],
  elixir: {
    code: `# A behaviour, two modules that follow it, a setting …
config :phone_book, backend: PhoneBook.Tables

# … and a server that asks neither
def handle_call({:lookup, name}, _from, names), do: {:reply, names[name], names}

# The test that would have told: the backend has to be called
test "look-ups go through the backend" do
  expect(BackendMock, :lookup, fn "member_1" -> {:ok, self()} end)
  assert {:ok, _} = PhoneBook.lookup("member_1")
  verify!(BackendMock)
end`,
    text: {
      en: "Mox fails this test when nobody calls the mock. On n1 it would have been red from the first day.",
      de: "Mox lässt diesen Test scheitern, wenn niemand den Mock ruft. Auf n1 wäre er vom ersten Tag an rot gewesen.",
    },
  },
};
