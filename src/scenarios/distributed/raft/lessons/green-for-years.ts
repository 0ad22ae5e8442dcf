/** Lesson 16, find the seed that breaks it: a wrong Raft whose test is green. How many seeds prove it wrong, and how little is needed? */

import type { InputRecord } from "../../../../engine/world/input.ts";
import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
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
  page: "stage",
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
  repeats: { chapter: "finding-bugs", section: "search-replay-and-shrink" },
  minutes: 10,
  after: [],
  title: { en: "Deterministic simulation testing", de: "Deterministische Simulationstests" },
  subtitle: { en: "Find the seed that breaks it", de: "Finde den Seed, der es zerbricht" },
  keywords: ["fault injection", "DST", "seed search", "shrinking", "invariant", "fuzzing"],
  question: {
    en: "This Raft implementation commits with one acknowledgement too few, yet its test has passed for years. Can you expose the bug?",
    de: "Diese Raft-Implementierung committet mit einer Bestätigung zu wenig, und ihr Test ist seit Jahren grün. Kannst du den Bug nachweisen?",
  },
  setting: {
    en: "Five servers replicate one log. An entry may be committed only when three of them have it, but this implementation settles for two. Its test crashes and restarts three servers in turn. The seed determines everything random: who leads, when clients write and, in a seed search, which faults are injected where and when.",
    de: "Fünf Server replizieren ein Log. Ein Eintrag darf erst committet werden, wenn drei ihn haben; dieser Implementierung genügen zwei. Ihr Test lässt drei Server nacheinander abstürzen und neu starten. Der Seed bestimmt allen Zufall: wer Leader wird, wann Clients schreiben und, bei einer Seed-Suche, welche Fehler wo und wann injiziert werden.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "The test starts. n1 is the leader and is about to crash.",
        de: "Der Test beginnt. n1 ist Leader und stürzt gleich ab.",
      },
    },
    {
      atUs: 2_300_000,
      text: {
        en: "n5 is now the leader. No committed entry is missing.",
        de: "Jetzt ist n5 Leader. Kein committeter Eintrag fehlt.",
      },
    },
    {
      atUs: 6_700_000,
      text: {
        en: "After three crashes every invariant holds. The test passes although the bug is there.",
        de: "Nach drei Abstürzen gilt jede Invariante. Der Test ist grün, obwohl der Bug da ist.",
      },
    },
  ],
  gates: [
    {
      kind: "choice",
      figure: "calm",
      question: {
        en: "You rerun the same test with 10,000 other seeds. When does it fail?",
        de: "Du wiederholst genau diesen Test mit 10.000 anderen Seeds. Wann wird er rot?",
      },
      options: [
        { id: "never", text: { en: "Never", de: "Nie" } },
        { id: "soon", text: { en: "Within the first few seeds", de: "Bei einem der ersten Seeds" } },
        { id: "late", text: { en: "After a few thousand", de: "Nach einigen Tausend" } },
      ],
    },
    {
      kind: "number",
      figure: "tried",
      question: {
        en: "Now a random fault is injected every few seconds: a partition, a slow disk, a pause. On average, how many seeds does it take to find a failure?",
        de: "Jetzt wird alle paar Sekunden ein zufälliger Fehler injiziert: eine Partition, eine langsame Platte, eine Pause. Wie viele Seeds braucht es im Mittel bis zum ersten Fehlschlag?",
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
        en: "The failing run contains many faults. How many are needed to reproduce the failure?",
        de: "Der fehlschlagende Lauf enthält viele Fehler. Wie viele davon braucht es, um ihn zu reproduzieren?",
      },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 0,
    },
  ],
  figures: {
    calm: {
      title: { en: "The original test fails", de: "Der ursprüngliche Test schlägt fehl" },
      unit: "",
      band: { is: "never" },
    },
    tried: {
      title: {
        en: "Seeds to first failure, low fault rate",
        de: "Seeds bis zum Fehlschlag, niedrige Fehlerrate",
      },
      unit: "",
      band: [1, 40],
      mean: { band: [3, 9] },
    },
    rough: {
      title: {
        en: "Seeds to first failure, high fault rate",
        de: "Seeds bis zum Fehlschlag, hohe Fehlerrate",
      },
      unit: "",
      band: [1, 10],
      mean: { band: [1, 2.5] },
    },
    inputs: {
      title: { en: "Inputs in the failing run", de: "Eingriffe im fehlschlagenden Lauf" },
      unit: "",
      band: [1, 100],
      median: { band: [4, 12] },
    },
    needed: {
      title: { en: "Inputs after shrinking", de: "Eingriffe nach dem Shrinking" },
      unit: "",
      band: [1, 3],
      median: { band: [1, 1] },
    },
    messages: {
      title: { en: "Messages in the minimal counterexample", de: "Nachrichten im minimalen Gegenbeispiel" },
      unit: "",
      band: [2, 10],
      median: { band: [2, 3] },
    },
  },
  seeds: Array.from({ length: 21 }, (_, i) => 1 + 100 * i),
  hunts: [
    {
      text: {
        en: "The original test with other seeds. Stop when you have seen enough.",
        de: "Der ursprüngliche Test mit anderen Seeds. Halt an, wenn du genug gesehen hast.",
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
      en: "The original test can never fail. Every message takes exactly 2 ms, so when the leader receives the first acknowledgement, every running server already has the entry. A million passing runs under such mild conditions prove nothing.",
      de: "Der ursprüngliche Test kann nie fehlschlagen. Jede Nachricht braucht genau 2 ms: Wenn der Leader die erste Bestätigung erhält, haben alle laufenden Server den Eintrag schon. Eine Million grüne Läufe unter so milden Bedingungen beweisen nichts.",
    },
    {
      en: "With fault injection it took {tried} seeds on average, and {rough} at the high fault rate. Faults find bugs; repetition alone does not.",
      de: "Mit Fehlerinjektion brauchte es im Mittel {tried} Seeds, bei hoher Fehlerrate {rough}. Injizierte Fehler finden Bugs, bloße Wiederholung nicht.",
    },
    {
      en: "Shrinking reduced about {inputs} inputs to {needed}: a partition that leaves the leader with one follower. {messages} messages later it commits an entry that three servers have never seen. A counterexample this small is easy to explain.",
      de: "Das Shrinking verkleinerte etwa {inputs} Eingriffe auf {needed}: eine Partition, die dem Leader einen Follower lässt. {messages} Nachrichten später committet er einen Eintrag, den drei Server nie gesehen haben. Ein so kleines Gegenbeispiel ist leicht zu erklären.",
    },
    {
      en: "It is also exactly reproducible: the same seed gives the same run on every machine, so a link is a complete bug report.",
      de: "Es ist außerdem exakt reproduzierbar: Derselbe Seed ergibt auf jedem Rechner denselben Lauf. Ein Link ist der ganze Fehlerbericht.",
    },
  ],
  misconceptions: [
    {
      id: "more-runs-find-more",
      isBehind: ({ calm }) => calm === "soon" || calm === "late",
      text: {
        en: "“It will fail if it runs often enough.” More runs of the same test cover the same behaviour.",
        de: "„Wenn er nur oft genug läuft …“ Mehr vom Gleichen stellt dieselbe Frage noch einmal.",
      },
      counterExample: {
        ...run,
        fromUs: CUT_US,
        untilUs: 1_100_000,
        speed: 0.02,
        page: "spacetime",
        look: {
          en: "Entries reach all four followers at the same time, before any of them has replied.",
          de: "Einträge erreichen alle vier Follower gleichzeitig, bevor einer geantwortet hat.",
        },
      },
    },
    {
      id: "a-needle-in-a-haystack",
      isBehind: ({ tried }) => Number(tried) > 30,
      text: {
        en: "“A failing run is a needle in a haystack.” Only without faults. One partition at any time is enough.",
        de: "„So ein Lauf ist eine Nadel im Heuhaufen.“ Nur ohne Fehlerinjektion. Eine Partition genügt, egal wann.",
      },
      counterExample: {
        ...aroundCut,
        inputs: [cut("n1", "n2")],
        look: {
          en: "n1 and n2 are partitioned off, and a few milliseconds later an invariant is violated.",
          de: "n1 und n2 sind abgetrennt, und wenige Millisekunden später ist eine Invariante verletzt.",
        },
      },
    },
    {
      id: "much-must-go-wrong",
      isBehind: ({ needed }) => Number(needed) > 3,
      text: {
        en: "“Many things have to coincide.” They only happened to in the run that was found. Shrinking removes the irrelevant ones.",
        de: "„Da muss so viel zusammenkommen.“ Das war nur in dem gefundenen Lauf so. Lass weg, was es nicht braucht.",
      },
      counterExample: {
        ...aroundCut,
        inputs: [cut("n4", "n5")],
        look: {
          en: "Another single partition: two servers elect their own leader, which lacks committed entries.",
          de: "Eine andere einzelne Partition: Zwei Server wählen einen eigenen Leader, dem committete Einträge fehlen.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "The same partition without the bug: which side commits now?",
        de: "Dieselbe Partition ohne den Bug: Welche Seite committet jetzt?",
      },
      run: { ...aroundCut, defects: [], inputs: [cut("n1", "n2")], page: "consensus" },
    },
    {
      text: {
        en: "Raft's subtlest rule (figure 8): an entry is on three of five servers and is still overwritten.",
        de: "Rafts heikelste Regel (Abbildung 8): Ein Eintrag steht auf drei von fünf Servern und wird doch überschrieben.",
      },
      run: {
        scenario: "figure-8",
        seed: 1,
        fromUs: 0,
        untilUs: 8_000_000,
        speed: 0.25,
        page: "consensus",
      },
    },
  ],
  elixir: {
    code: `# StreamData generates faults and shrinks failing cases
fault = one_of([
  {constant(:crash), integer(1..5)},
  {constant(:cut), list_of(integer(1..5), max_length: 2)}
])

property "committed entries are never lost" do
  check all faults <- list_of(fault), max_runs: 1_000 do
    assert Cluster.lost_after(faults) == []
  end
end`,
    text: {
      en: "The printed seed reproduces the faults but not the run, because message and timer order on real nodes is nondeterministic. Exact replay requires simulating time and the network, as is done here.",
      de: "Der ausgegebene Seed reproduziert die Fehler, aber nicht den Lauf, denn auf echten Knoten ist die Reihenfolge von Nachrichten und Timern nichtdeterministisch. Für ein exaktes Replay müssen Zeit und Netz simuliert sein, wie hier.",
    },
  },
};
