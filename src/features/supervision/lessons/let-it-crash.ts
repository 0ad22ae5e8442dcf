/** Lesson 6, let it crash, but how often: who goes down with b, and when does a supervisor give up? */

import type { Figure, Lesson, LessonRun, PickGate, Text } from "../../../analysis/lessons/lesson.ts";
import { OTP_PATH } from "../../../analysis/lessons/paths.ts";
import { END_US, inputs, scenario } from "./let-it-crash-setup.ts";

const run: LessonRun = {
  scenario,
  seed: 1,
  inputs,
  fromUs: 900_000,
  untilUs: END_US,
  speed: 0.5,
  lens: "supervision",
};

/** `pids` are those of a, b and c when the lesson begins. */
const whoGoes = (figure: string, rule: Text, pids: readonly string[]): PickGate => ({
  kind: "pick",
  figure,
  question: {
    en: `b crashes under ${figure}: ${rule.en} Who is started anew?`,
    de: `b stürzt ab, unter ${figure}: ${rule.de} Wer wird neu gestartet?`,
  },
  options: ["a", "b", "c"].map((id, i) => ({ id, target: pids[i] ?? id, text: { en: id, de: id } })),
});

const restarted = (figure: string, is: readonly string[]): Figure => ({
  title: { en: `Started anew under ${figure}`, de: `Neu gestartet unter ${figure}` },
  unit: "",
  band: { is },
});

export const letItCrashLesson: Lesson = {
  id: "let-it-crash",
  number: 6,
  paths: [OTP_PATH],
  minutes: 6,
  after: ["kill_process", "exit_process", "fail_next"],
  title: { en: "Restart strategies and restart intensity", de: "Neustartstrategien und Neustartintensität" },
  subtitle: { en: "Let it crash, but how often?", de: "Lass es abstürzen, aber wie oft?" },
  keywords: ["supervisor", "one_for_one", "one_for_all", "rest_for_one", "max_restarts", "escalation"],
  question: {
    en: "A supervisor starts again what has crashed. Who else has to go, and when does it give up?",
    de: "Ein Supervisor startet neu, was abgestürzt ist. Wer muss noch gehen, und wann gibt er auf?",
  },
  setting: {
    en: "Three supervisors each started a, then b, then c. They differ in one word, their strategy. A fourth looks after a worker that fails one second after every start, and may restart three times in five seconds.",
    de: "Drei Supervisoren haben je a, dann b, dann c gestartet. Sie unterscheiden sich in einem Wort, ihrer Strategie. Ein vierter betreut einen Worker, der eine Sekunde nach jedem Start scheitert, und darf dreimal in fünf Sekunden neu starten.",
  },
  run,
  captions: [
    {
      atUs: 1_400_000,
      text: {
        en: "b under one_for_one is gone, and back.",
        de: "b unter one_for_one ist weg, und wieder da.",
      },
    },
    {
      atUs: 1_800_000,
      text: {
        en: "The same under rest_for_one: the rest are those who were started after b.",
        de: "Dasselbe unter rest_for_one: Der Rest sind die, die nach b gestartet wurden.",
      },
    },
    {
      atUs: 2_300_000,
      text: { en: "And under one_for_all.", de: "Und unter one_for_all." },
    },
    {
      atUs: 3_000_000,
      text: {
        en: "The faulty worker has used up the third and last restart.",
        de: "Der fehlerhafte Worker hat den dritten und letzten Neustart verbraucht.",
      },
    },
    {
      atUs: 4_000_000,
      text: {
        en: "One crash too many: its supervisor ends itself, and leaves the decision to the one above.",
        de: "Ein Absturz zu viel: Sein Supervisor beendet sich und überlässt die Entscheidung dem über ihm.",
      },
    },
  ],
  gates: [
    whoGoes("one_for_one", { en: "each for itself.", de: "jeder für sich." }, ["<n1.4>", "<n1.5>", "<n1.6>"]),
    whoGoes("rest_for_one", { en: "one, and the rest.", de: "einer, und der Rest." }, [
      "<n1.8>",
      "<n1.9>",
      "<n1.10>",
    ]),
    {
      kind: "number",
      figure: "gaveUp",
      question: {
        en: "At most 3 restarts in 5 seconds, one crash each second from 1 s on. When does the supervisor give up?",
        de: "Höchstens 3 Neustarts in 5 Sekunden, ab 1 s jede Sekunde ein Absturz. Wann gibt der Supervisor auf?",
      },
      min: 0,
      max: 10,
      step: 0.5,
      tolerance: 0.25,
    },
  ],
  figures: {
    one_for_one: restarted("one_for_one", ["b"]),
    rest_for_one: restarted("rest_for_one", ["b", "c"]),
    one_for_all: restarted("one_for_all", ["a", "b", "c"]),
    gaveUp: {
      title: { en: "The supervisor gives up", de: "Der Supervisor gibt auf" },
      unit: "s",
      band: [4, 4.01],
      theory: {
        value: 4,
        text: {
          en: "Three restarts are allowed, so the fourth crash is one too many: 4 × 1 s.",
          de: "Drei Neustarts sind erlaubt, also ist der vierte Absturz einer zu viel: 4 × 1 s.",
        },
      },
    },
    inVain: {
      title: {
        en: "Questions to a b that is gone, one_for_one",
        de: "Fragen an ein b, das es nicht mehr gibt, one_for_one",
      },
      unit: "",
      band: [28, 34],
    },
    afresh: {
      title: { en: "The same under rest_for_one", de: "Dasselbe unter rest_for_one" },
      unit: "",
      band: [0, 0],
    },
  },
  seeds: [1, 2, 3, 4, 5],
  explanation: [
    {
      en: "A strategy says who depends on whom. one_for_one: nobody. rest_for_one: the later ones on the earlier. one_for_all: each on all, so a goes too.",
      de: "Eine Strategie sagt, wer von wem abhängt. one_for_one: niemand. rest_for_one: die Späteren von den Früheren. one_for_all: jeder von allen, also geht auch a.",
    },
    {
      en: "Here c does depend on b: it asks the b it knew when it started. Under one_for_one it asked {inVain} times in vain, under rest_for_one {afresh} times, because c was started anew and got to know the new b.",
      de: "Hier hängt c von b ab: Es fragt das b, das es bei seinem Start kannte. Unter one_for_one fragte es {inVain}-mal vergeblich, unter rest_for_one {afresh}-mal, weil c neu gestartet wurde und das neue b kennenlernte.",
    },
    {
      en: "A restart cures what was bad luck. What fails each time is a fault, and at {gaveUp} the supervisor says so by ending itself.",
      de: "Ein Neustart heilt, was Pech war. Was jedes Mal scheitert, ist ein Fehler, und nach {gaveUp} sagt der Supervisor das, indem er sich beendet.",
    },
  ],
  misconceptions: [
    {
      id: "crashes-spread",
      isBehind: ({ one_for_one: guess }) => Array.isArray(guess) && guess.length > 1,
      text: {
        en: "“A crash takes its neighbours along.” Siblings are linked to their supervisor, not to each other.",
        de: "„Ein Absturz reißt die Nachbarn mit.“ Geschwister sind mit ihrem Supervisor verbunden, nicht miteinander.",
      },
      counterExample: {
        ...run,
        fromUs: 1_300_000,
        untilUs: 1_500_000,
        speed: 0.1,
        look: {
          en: "Under one_for_one, a and c still have the pids they were started with.",
          de: "Unter one_for_one haben a und c noch die Pids, mit denen sie gestartet wurden.",
        },
      },
    },
    {
      id: "the-rest-is-everybody",
      isBehind: ({ rest_for_one: guess }) =>
        Array.isArray(guess) && !(guess as readonly string[]).includes("c"),
      text: {
        en: "“The rest are those before it.” It is those who were started later: they may have relied on b.",
        de: "„Der Rest sind die davor.“ Es sind die später gestarteten: Sie könnten sich auf b verlassen haben.",
      },
      counterExample: {
        ...run,
        fromUs: 1_700_000,
        untilUs: 1_900_000,
        speed: 0.1,
        look: {
          en: "Under rest_for_one c is stopped too, and a stays.",
          de: "Unter rest_for_one wird auch c gestoppt, und a bleibt.",
        },
      },
    },
    {
      id: "a-bigger-budget",
      isBehind: ({ gaveUp }) => Number(gaveUp) >= 5,
      text: {
        en: "“It has five seconds.” The budget is restarts, not time: a bigger one would only hide the fault for longer.",
        de: "„Er hat fünf Sekunden.“ Das Budget sind Neustarts, nicht Zeit: Ein größeres würde den Fehler nur länger verstecken.",
      },
      counterExample: {
        ...run,
        parameters: { intensity: 1_000 },
        inputs: [],
        fromUs: 3_900_000,
        untilUs: 9_500_000,
        speed: 2,
        look: {
          en: "With a thousand restarts it never gives up, and the worker has still done nothing.",
          de: "Mit tausend Neustarts gibt er nie auf, und der Worker hat immer noch nichts geschafft.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Fails every 2 seconds instead of every one: does this supervisor ever give up?",
        de: "Scheitert alle 2 Sekunden statt jede: Gibt dieser Supervisor je auf?",
      },
      run: { ...run, parameters: { failsAfterMs: 2_000 }, inputs: [], untilUs: 20_000_000, speed: 2 },
    },
  ],
  elixir: {
    code: `children = [Repo, Cache, Worker]   # a, b, c
Supervisor.start_link(children,
  strategy: :rest_for_one,
  max_restarts: 3, max_seconds: 5)`,
    text: {
      en: "The order of the list is part of the design: what others rely on comes first.",
      de: "Die Reihenfolge der Liste gehört zum Entwurf: Worauf sich andere verlassen, steht vorn.",
    },
  },
};
