/** Lesson 16, find the seed that breaks it: a wrong Raft whose test is green. How many seeds prove it wrong, and how little is needed? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { DISTRIBUTED_SYSTEMS_PATH } from "../../../analysis/lessons/paths.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import { A_FEW_FAULTS, CALM, CUT_US, MANY_FAULTS, SEEDED_BUG } from "./green-for-years-setup.ts";

const scenario = "green-for-years";
/** With seed 1 the leader is n1 until it crashes. */
const run: LessonRun = {
  scenario,
  seed: 1,
  defects: [SEEDED_BUG],
  fromUs: 1_900_000,
  untilUs: 8_000_000,
  speed: 1,
  lens: "stage",
};

const cut = (...group: readonly string[]): InputRecord => ({
  atUs: CUT_US,
  action: { kind: "partition", target: "network", group },
});
/** The run from shortly before a cut on, slowly. */
const aroundCut = { ...run, fromUs: CUT_US - 20_000, untilUs: 1_400_000, speed: 0.05 };

export const greenForYearsLesson: Lesson = {
  id: scenario,
  number: 16,
  paths: [DISTRIBUTED_SYSTEMS_PATH],
  minutes: 10,
  after: [],
  title: { en: "Deterministic simulation testing", de: "Deterministische Simulationstests" },
  subtitle: { en: "Find the seed that breaks it", de: "Finde den Seed, der es zerbricht" },
  keywords: ["fault injection", "DST", "seed search", "shrinking", "invariant", "fuzzing"],
  question: {
    en: "This Raft commits with one vote too few, and its test has been green for years. Can you prove that it is wrong?",
    de: "Dieses Raft schreibt mit einer Stimme zu wenig fest, und sein Test ist seit Jahren grün. Kannst du beweisen, dass es falsch ist?",
  },
  setting: {
    en: "Five servers keep one log. An entry may only be committed once three have it; this Raft is content with two. Its test lets three servers crash one after another and come back. A seed decides all that is left to chance: who leads, when clients write and, in a hunt, which fault strikes whom and when.",
    de: "Fünf Server führen ein Log. Ein Eintrag darf erst festgeschrieben werden, wenn drei ihn haben; diesem Raft genügen zwei. Sein Test lässt drei Server nacheinander abstürzen und wiederkommen. Ein Seed entscheidet alles, was dem Zufall bleibt: wer führt, wann Clients schreiben und, bei einer Jagd, welcher Fehler wen wann trifft.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "The test begins. n1 leads, and will crash in a moment.",
        de: "Der Test beginnt. n1 führt und stürzt gleich ab.",
      },
    },
    {
      atUs: 2_300_000,
      text: {
        en: "n5 leads now. Nothing that was committed is missing.",
        de: "Jetzt führt n5. Nichts fehlt, was festgeschrieben war.",
      },
    },
    {
      atUs: 6_700_000,
      text: {
        en: "Three crashes, and every invariant holds. The test is green, and the Raft is wrong all the same.",
        de: "Drei Abstürze, und jede Invariante hält. Der Test ist grün, und das Raft ist trotzdem falsch.",
      },
    },
  ],
  gates: [
    {
      kind: "choice",
      figure: "calm",
      question: {
        en: "You repeat this very test with 10,000 other seeds. When does it turn red?",
        de: "Du wiederholst genau diesen Test mit 10.000 anderen Seeds. Wann wird er rot?",
      },
      options: [
        { id: "soon", text: { en: "With one of the first seeds", de: "Bei einem der ersten Seeds" } },
        { id: "late", text: { en: "After some thousands", de: "Nach einigen Tausend" } },
        { id: "never", text: { en: "Never", de: "Nie" } },
      ],
    },
    {
      kind: "number",
      figure: "tried",
      question: {
        en: "Now a random fault strikes every few seconds: a cut, a slow disk, a pause. How many seeds until the first breaks, on average?",
        de: "Jetzt trifft alle paar Sekunden ein zufälliger Fehler: ein Schnitt, eine langsame Platte, eine Pause. Wie viele Seeds braucht es im Mittel bis zum ersten, der zerbricht?",
      },
      min: 1,
      max: 200,
      step: 1,
      tolerance: 5,
    },
    {
      kind: "number",
      figure: "needed",
      question: {
        en: "Much happens in the run that breaks. How many of those faults does it take?",
        de: "In dem Lauf, der zerbricht, geschieht vieles. Wie viele dieser Fehler braucht es?",
      },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 0,
    },
  ],
  figures: {
    calm: {
      title: { en: "The test as it is turns red", de: "Der Test, wie er ist, wird rot" },
      unit: "",
      band: { is: "never" },
    },
    tried: {
      title: {
        en: "Seeds until one breaks, with a few faults",
        de: "Seeds, bis einer zerbricht, bei wenigen Fehlern",
      },
      unit: "",
      band: [1, 40],
      mean: { band: [3, 9] },
    },
    rough: {
      title: { en: "The same with many faults", de: "Dasselbe bei vielen Fehlern" },
      unit: "",
      band: [1, 10],
      mean: { band: [1, 2.5] },
    },
    inputs: {
      title: { en: "Inputs of the run that breaks", de: "Eingriffe in dem Lauf, der zerbricht" },
      unit: "",
      band: [1, 100],
      median: { band: [4, 12] },
    },
    needed: {
      title: { en: "Inputs it takes", de: "Eingriffe, die es braucht" },
      unit: "",
      band: [1, 3],
      median: { band: [1, 1] },
    },
    messages: {
      title: { en: "Messages in the story that is left", de: "Nachrichten in der Geschichte, die bleibt" },
      unit: "",
      band: [2, 10],
      median: { band: [2, 3] },
    },
  },
  seeds: Array.from({ length: 21 }, (_, i) => 1 + 100 * i),
  hunts: [
    {
      text: {
        en: "The test as it is, with other seeds. Stop when you have seen enough.",
        de: "Der Test, wie er ist, mit anderen Seeds. Halt an, wenn du genug gesehen hast.",
      },
      hunt: CALM,
    },
    {
      text: {
        en: "The same with a random fault every few seconds.",
        de: "Dasselbe, und alle paar Sekunden ein zufälliger Fehler.",
      },
      hunt: A_FEW_FAULTS,
    },
    {
      text: {
        en: "The same with several faults a second.",
        de: "Dasselbe mit mehreren Fehlern pro Sekunde.",
      },
      hunt: MANY_FAULTS,
    },
  ],
  explanation: [
    {
      en: "The test can never turn red. A message takes 2 ms, to everybody alike: when the leader hears the first yes, all who run have the entry. A million green runs in weather that is too gentle prove nothing.",
      de: "Der Test kann nie rot werden. Eine Nachricht braucht 2 ms, zu allen gleich: Wenn der Anführer das erste Ja hört, haben alle den Eintrag, die laufen. Eine Million grüne Läufe bei zu sanftem Wetter beweisen nichts.",
    },
    {
      en: "In rougher weather it took {tried} seeds on average, and with many faults {rough}. It is the faults that find mistakes, not the number of runs.",
      de: "Bei rauerem Wetter brauchte es im Mittel {tried} Seeds, mit vielen Fehlern {rough}. Die Fehler finden den Irrtum, nicht die Zahl der Läufe.",
    },
    {
      en: "Of about {inputs} inputs {needed} was needed: a cut that leaves the leader with one companion. {messages} messages later it calls an entry committed that three servers have never seen. So small a story can be told to anybody.",
      de: "Von etwa {inputs} Eingriffen brauchte es {needed}: einen Schnitt, der dem Anführer einen Gefährten lässt. {messages} Nachrichten später nennt er einen Eintrag festgeschrieben, den drei Server nie gesehen haben. Eine so kleine Geschichte kann man jedem erzählen.",
    },
    {
      en: "And it can be told exactly: the same seed is the same run, on every machine. A link to it is the whole bug report.",
      de: "Und man kann sie genau erzählen: Derselbe Seed ist derselbe Lauf, auf jedem Rechner. Ein Link darauf ist der ganze Fehlerbericht.",
    },
  ],
  misconceptions: [
    {
      id: "more-runs-find-more",
      isBehind: ({ calm }) => calm === "soon" || calm === "late",
      text: {
        en: "“If only it runs often enough …” More of the same asks the same question again.",
        de: "„Wenn er nur oft genug läuft …“ Mehr vom Gleichen stellt dieselbe Frage noch einmal.",
      },
      counterExample: {
        ...run,
        fromUs: CUT_US,
        untilUs: 1_100_000,
        speed: 0.02,
        lens: "spacetime",
        look: {
          en: "Entries reach all four followers at the same moment, before any of them has answered.",
          de: "Einträge erreichen alle vier Gefolgsleute im selben Augenblick, bevor einer geantwortet hat.",
        },
      },
    },
    {
      id: "a-needle-in-a-haystack",
      isBehind: ({ tried }) => Number(tried) > 30,
      text: {
        en: "“Such a run is a needle in a haystack.” Only in fair weather. One cut at any time will do.",
        de: "„So ein Lauf ist eine Nadel im Heuhaufen.“ Nur bei schönem Wetter. Ein Schnitt genügt, egal wann.",
      },
      counterExample: {
        ...aroundCut,
        inputs: [cut("n1", "n2")],
        look: {
          en: "n1 and n2 are cut off, and a few milliseconds later an invariant turns red.",
          de: "n1 und n2 sind abgetrennt, und ein paar Millisekunden später wird eine Invariante rot.",
        },
      },
    },
    {
      id: "much-must-go-wrong",
      isBehind: ({ needed }) => Number(needed) > 3,
      text: {
        en: "“So much has to come together.” It only did in the run that was found. Leave out what is not needed.",
        de: "„Da muss so viel zusammenkommen.“ Das war nur in dem gefundenen Lauf so. Lass weg, was es nicht braucht.",
      },
      counterExample: {
        ...aroundCut,
        inputs: [cut("n4", "n5")],
        look: {
          en: "Another single cut: two servers elect a leader of their own, and it lacks what was committed.",
          de: "Ein anderer einzelner Schnitt: Zwei Server wählen sich einen eigenen Anführer, und dem fehlt, was festgeschrieben war.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "The same cut and a Raft that counts rightly: who commits now?",
        de: "Derselbe Schnitt und ein Raft, das richtig zählt: Wer schreibt jetzt fest?",
      },
      run: { ...aroundCut, defects: [], inputs: [cut("n1", "n2")], lens: "consensus" },
    },
    {
      text: {
        en: "A rule that took its inventors a while: an entry on three of five servers, and lost all the same.",
        de: "Eine Regel, für die auch ihre Erfinder eine Weile brauchten: ein Eintrag auf drei von fünf Servern, und doch verloren.",
      },
      run: {
        scenario: "figure-8",
        seed: 1,
        fromUs: 0,
        untilUs: 8_000_000,
        speed: 0.25,
        lens: "consensus",
      },
    },
  ],
  elixir: {
    code: `# StreamData hunts, and shrinks what it finds
fault = one_of([
  {constant(:crash), integer(1..5)},
  {constant(:cut), list_of(integer(1..5), max_length: 2)}
])

property "what was committed stays" do
  check all faults <- list_of(fault), max_runs: 1_000 do
    assert Cluster.lost_after(faults) == []
  end
end`,
    text: {
      en: "The seed it prints brings back the same faults, but not the same run: on real nodes messages and timers come as they like. For that, time and network have to be part of the test, as they are here.",
      de: "Der Seed, den es ausgibt, bringt dieselben Fehler zurück, aber nicht denselben Lauf: Auf echten Knoten kommen Nachrichten und Uhren, wie sie wollen. Dafür müssen Zeit und Netz zum Test gehören, wie hier.",
    },
  },
};
