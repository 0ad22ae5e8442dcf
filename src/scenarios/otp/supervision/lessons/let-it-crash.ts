/** Lesson 6, restart strategies and intensity: which siblings restart with b, and when does a supervisor give up? */

import type { Figure, Lesson, LessonRun, PickGate, Text } from "../../../../teaching/lessons/model/lesson.ts";
import { END_US, inputs, scenario } from "./let-it-crash-setup.ts";

const run: LessonRun = {
  scenario,
  seed: 1,
  inputs,
  fromUs: 900_000,
  untilUs: END_US,
  speed: 0.5,
  page: "supervision",
};

/** `pids` are those of a, b and c when the lesson begins. */
const whoGoes = (figure: string, rule: Text, pids: readonly string[]): PickGate => ({
  kind: "pick",
  figure,
  question: {
    en: `b crashes under ${figure}: ${rule.en} Which children are restarted?`,
    de: `b stürzt unter ${figure} ab: ${rule.de} Welche Kinder werden neu gestartet?`,
  },
  options: ["a", "b", "c"].map((id, i) => ({ id, target: pids[i] ?? id, text: { en: id, de: id } })),
});

const restarted = (figure: string, is: readonly string[]): Figure => ({
  title: { en: `Restarted under ${figure}`, de: `Neu gestartet unter ${figure}` },
  unit: "",
  band: { is },
});

export const letItCrashLesson: Lesson = {
  id: "let-it-crash",
  number: 6,
  repeats: { chapter: "supervision", section: "three-strategies" },
  minutes: 6,
  after: ["kill_process", "exit_process", "fail_next"],
  title: { en: "Restart strategies and restart intensity", de: "Neustartstrategien und Neustartintensität" },
  subtitle: { en: "Let it crash, but how often?", de: "Lass es abstürzen, aber wie oft?" },
  keywords: ["supervisor", "one_for_one", "one_for_all", "rest_for_one", "max_restarts", "escalation"],
  question: {
    en: "A supervisor restarts a child that crashes. Which siblings restart with it, and when does the supervisor give up?",
    de: "Ein Supervisor startet ein abgestürztes Kind neu. Welche Geschwister starten mit neu, und wann gibt er auf?",
  },
  setting: {
    en: "Three supervisors each start a, b and c in that order and differ only in their restart strategy. A fourth supervises a worker that crashes one second after every start, and allows three restarts in five seconds.",
    de: "Drei Supervisoren haben je a, dann b, dann c gestartet. Sie unterscheiden sich in einem Wort, ihrer Strategie. Ein vierter betreut einen Worker, der eine Sekunde nach jedem Start scheitert, und darf dreimal in fünf Sekunden neu starten.",
  },
  run,
  captions: [
    {
      atUs: 1_400_000,
      text: {
        en: "Under one_for_one, b crashes and is restarted.",
        de: "Unter one_for_one stürzt b ab und wird neu gestartet.",
      },
    },
    {
      atUs: 1_800_000,
      text: {
        en: "Now under rest_for_one: “the rest” are the children started after b.",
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
        en: "The faulty worker has used its third and last restart.",
        de: "Der fehlerhafte Worker hat den dritten und letzten Neustart verbraucht.",
      },
    },
    {
      atUs: 4_000_000,
      text: {
        en: "The restart intensity is exceeded: the supervisor exits and escalates the failure to its parent.",
        de: "Die Neustartintensität ist überschritten: Der Supervisor beendet sich und eskaliert den Fehler an seinen Supervisor.",
      },
    },
  ],
  gates: [
    whoGoes("one_for_one", { en: "each child stands alone.", de: "Jedes Kind steht für sich." }, [
      "<n1.4>",
      "<n1.5>",
      "<n1.6>",
    ]),
    whoGoes("rest_for_one", { en: "one child, and the rest.", de: "Ein Kind, und der Rest." }, [
      "<n1.8>",
      "<n1.9>",
      "<n1.10>",
    ]),
    {
      kind: "number",
      figure: "gaveUp",
      question: {
        en: "The limit is 3 restarts in 5 seconds, and the worker crashes every second, starting at 1 s. When does the supervisor give up?",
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
        en: "Calls to a dead b, one_for_one",
        de: "Aufrufe an ein totes b, one_for_one",
      },
      unit: "",
      band: [28, 34],
    },
    afresh: {
      title: { en: "Calls to a dead b, rest_for_one", de: "Aufrufe an ein totes b, rest_for_one" },
      unit: "",
      band: [0, 0],
    },
  },
  seeds: [1, 2, 3, 4, 5],
  explanation: [
    {
      en: "A strategy expresses dependencies. one_for_one: the children are independent. rest_for_one: later children depend on earlier ones. one_for_all: all depend on each other, so a restarts too.",
      de: "Eine Strategie sagt, wer von wem abhängt. one_for_one: niemand. rest_for_one: die Späteren von den Früheren. one_for_all: jeder von allen, also geht auch a.",
    },
    {
      en: "Here c depends on b: it keeps the pid that b had when c started. It called a dead pid {inVain} times under one_for_one and {afresh} times under rest_for_one, where c is restarted and looks up the new b.",
      de: "Hier hängt c von b ab: Es merkt sich beim Start die Pid von b. Unter one_for_one rief es {inVain}-mal eine tote Pid auf, unter rest_for_one {afresh}-mal, weil c dort neu startet und das neue b nachschlägt.",
    },
    {
      en: "A restart fixes transient faults, not permanent ones. At {gaveUp} the supervisor exceeds its restart intensity and exits.",
      de: "Ein Neustart behebt vorübergehende Fehler, keine dauerhaften. Nach {gaveUp} überschreitet der Supervisor seine Neustartintensität und beendet sich.",
    },
  ],
  misconceptions: [
    {
      id: "crashes-spread",
      isBehind: ({ one_for_one: guess }) => Array.isArray(guess) && guess.length > 1,
      text: {
        en: "“A crash takes the siblings down too.” Children are linked to their supervisor, not to each other.",
        de: "„Ein Absturz reißt die Nachbarn mit.“ Geschwister sind mit ihrem Supervisor verbunden, nicht miteinander.",
      },
      counterExample: {
        ...run,
        fromUs: 1_300_000,
        untilUs: 1_500_000,
        speed: 0.1,
        look: {
          en: "Under one_for_one, a and c keep their original pids.",
          de: "Unter one_for_one haben a und c noch die Pids, mit denen sie gestartet wurden.",
        },
      },
    },
    {
      id: "the-rest-is-everybody",
      isBehind: ({ rest_for_one: guess }) =>
        Array.isArray(guess) && !(guess as readonly string[]).includes("c"),
      text: {
        en: "“The rest are the children before it.” They are the children started after it, which may depend on b.",
        de: "„Der Rest sind die davor.“ Es sind die später gestarteten: Sie könnten sich auf b verlassen haben.",
      },
      counterExample: {
        ...run,
        fromUs: 1_700_000,
        untilUs: 1_900_000,
        speed: 0.1,
        look: {
          en: "Under rest_for_one, c is also stopped and a keeps running.",
          de: "Unter rest_for_one wird auch c gestoppt, und a bleibt.",
        },
      },
    },
    {
      id: "a-bigger-budget",
      isBehind: ({ gaveUp }) => Number(gaveUp) >= 5,
      text: {
        en: "“It keeps trying for five seconds.” The limit counts restarts within that window; raising it only hides the fault for longer.",
        de: "„Er versucht es fünf Sekunden lang.“ Das Limit zählt Neustarts in diesem Zeitfenster; ein höheres würde den Fehler nur länger verstecken.",
      },
      counterExample: {
        ...run,
        parameters: { intensity: 1_000 },
        inputs: [],
        fromUs: 3_900_000,
        untilUs: 9_500_000,
        speed: 2,
        look: {
          en: "With a limit of a thousand restarts it never gives up, and the worker still gets nothing done.",
          de: "Mit tausend Neustarts gibt er nie auf, und der Worker hat immer noch nichts geschafft.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "The worker crashes every 2 seconds instead: does the supervisor ever give up?",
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
      en: "Child order is part of the design: list dependencies first.",
      de: "Die Reihenfolge der Liste gehört zum Entwurf: Worauf sich andere verlassen, steht vorn.",
    },
  },
};
