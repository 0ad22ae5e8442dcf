/** Lesson 1, who noticed: what happens to background work that nobody supervises? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { ONE_CLASS_PATH, OTP_PATH } from "../../../analysis/lessons/paths.ts";

const run: LessonRun = {
  scenario: "who-noticed",
  seed: 1,
  fromUs: 1_000_000,
  untilUs: 300_000_000,
  speed: 20,
  lens: "stage",
};

export const whoNoticedLesson: Lesson = {
  id: "who-noticed",
  number: 1,
  paths: [OTP_PATH, ONE_CLASS_PATH],
  minutes: 6,
  after: ["kill_process", "exit_process"],
  title: { en: "Why processes need supervisors", de: "Warum Prozesse Supervisoren brauchen" },
  subtitle: { en: "Who noticed?", de: "Wem ist es aufgefallen?" },
  keywords: ["supervisor", "spawn", "link", "silent failure"],
  question: {
    en: "Nineteen workers do their duty in the background. Now and then one crashes. Who notices?",
    de: "Neunzehn Worker tun im Hintergrund ihre Pflicht. Ab und zu stürzt einer ab. Wem fällt es auf?",
  },
  setting: {
    en: "Both nodes run the same code. A worker meets its mistake after 60 s on average, some sooner, some later. On n1 the workers were merely spawned. On n2 a supervisor started them.",
    de: "Auf beiden Knoten läuft derselbe Code. Ein Worker trifft im Mittel nach 60 s auf seinen Fehler, mancher früher, mancher später. Auf n1 wurden die Worker nur gestartet (spawn). Auf n2 hat sie ein Supervisor gestartet.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "Nineteen on each side. Nobody can tell the two apart.",
        de: "Neunzehn auf jeder Seite. Niemand kann die beiden unterscheiden.",
      },
    },
    {
      atUs: 40_000_000,
      text: {
        en: "n1 grows empty. Its own logs are silent: whom should a process tell that nobody waits for?",
        de: "n1 wird leer. In seinen Logs steht nichts: Wem sollte ein Prozess etwas sagen, auf den niemand wartet?",
      },
    },
    {
      atUs: 150_000_000,
      text: {
        en: "On n2 just as many crash. Each time the supervisor hears of it and starts the worker again.",
        de: "Auf n2 stürzen genauso viele ab. Jedes Mal erfährt es der Supervisor und startet den Worker neu.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "alive",
      question: {
        en: "How many of the nineteen on n1 are alive after five minutes?",
        de: "Wie viele der neunzehn auf n1 leben nach fünf Minuten noch?",
      },
      min: 0,
      max: 19,
      step: 1,
      tolerance: 1.5,
    },
    {
      kind: "number",
      figure: "noticed",
      question: {
        en: "And how many of the crashes on n1 has anybody noticed?",
        de: "Und wie viele der Abstürze auf n1 hat jemand bemerkt?",
      },
      min: 0,
      max: 19,
      step: 1,
      tolerance: 0.5,
    },
    {
      kind: "number",
      figure: "restarts",
      question: {
        en: "How often has the supervisor on n2 started a worker again by then?",
        de: "Wie oft hat der Supervisor auf n2 bis dahin einen Worker neu gestartet?",
      },
      min: 0,
      max: 200,
      step: 5,
      tolerance: 20,
    },
  ],
  figures: {
    alive: {
      title: { en: "Alive on n1", de: "Lebendig auf n1" },
      unit: "",
      band: [0, 3],
      mean: { band: [0, 0.5] },
      theory: {
        value: 0.13,
        text: {
          en: "19 · e⁻⁵: five mean lives have passed.",
          de: "19 · e⁻⁵: Fünf mittlere Lebenszeiten sind vergangen.",
        },
      },
    },
    noticed: {
      title: { en: "Crashes on n1 that somebody noticed", de: "Abstürze auf n1, die jemand bemerkt hat" },
      unit: "",
      band: [0, 0],
    },
    supervised: {
      title: { en: "Alive on n2", de: "Lebendig auf n2" },
      unit: "",
      band: [19, 19],
    },
    restarts: {
      title: { en: "Restarts on n2", de: "Neustarts auf n2" },
      unit: "",
      band: [55, 140],
      mean: { band: [86, 104] },
      theory: {
        value: 95,
        text: {
          en: "19 workers, 300 s, one crash in 60 s of each: 19 · 300 / 60.",
          de: "19 Worker, 300 s, je ein Absturz in 60 s: 19 · 300 / 60.",
        },
      },
    },
  },
  seeds: Array.from({ length: 12 }, (_, i) => i + 1),
  explanation: [
    {
      en: "A process that was merely spawned belongs to nobody. When it crashes, that is the end of it: {noticed} crashes were noticed on n1, and {alive} workers are left.",
      de: "Ein Prozess, der nur gestartet wurde, gehört niemandem. Stürzt er ab, war es das: {noticed} Abstürze wurden auf n1 bemerkt, und {alive} Worker sind übrig.",
    },
    {
      en: "A supervisor is linked to its children. A link carries the news of every end, whatever the reason, and the supervisor has one answer: start it again. It did so {restarts} times, and {supervised} are alive.",
      de: "Ein Supervisor ist mit seinen Kindern verbunden (link). Die Verbindung trägt jedes Ende weiter, gleich aus welchem Grund, und der Supervisor hat eine Antwort: neu starten. Das tat er {restarts} Mal, und {supervised} leben.",
    },
    {
      en: "Nothing was repaired. The mistake is still in the code; it just no longer ends the work.",
      de: "Repariert wurde nichts. Der Fehler steckt noch im Code; er beendet nur nicht mehr die Arbeit.",
    },
  ],
  misconceptions: [
    {
      id: "somebody-would-have-noticed",
      isBehind: ({ noticed }) => Number(noticed) >= 1,
      text: {
        en: "“An error log would have told us.” It tells whoever reads it. No process was told, so none could do anything.",
        de: "„Das steht doch im Fehlerprotokoll.“ Da steht es für den, der es liest. Kein Prozess hat es erfahren, also konnte keiner etwas tun.",
      },
      counterExample: {
        ...run,
        untilUs: 60_000_000,
        lens: "telemetry",
        look: {
          en: "Compare the crashes with those that somebody noticed: for the merely spawned there is no such line.",
          de: "Vergleiche die Abstürze mit denen, die jemand bemerkt hat: Für die nur Gestarteten gibt es diese Linie nicht.",
        },
      },
    },
    {
      id: "half-of-them",
      isBehind: ({ alive }) => Number(alive) >= 5,
      text: {
        en: "“It cannot be that bad.” With every mean life that passes, about a third of the rest is left.",
        de: "„So schlimm kann es nicht sein.“ Mit jeder mittleren Lebenszeit bleibt etwa ein Drittel des Rests.",
      },
      counterExample: {
        ...run,
        untilUs: 120_000_000,
        lens: "telemetry",
        look: {
          en: "After two minutes only a few are left.",
          de: "Nach zwei Minuten sind nur noch wenige übrig.",
        },
      },
    },
    {
      id: "supervised-do-not-crash",
      isBehind: ({ restarts }) => Number(restarts) < 40,
      text: {
        en: "“Supervised processes crash less.” They crash more often: whoever lives again can crash again.",
        de: "„Beaufsichtigte Prozesse stürzen seltener ab.“ Sie stürzen öfter ab: Wer wieder lebt, kann wieder abstürzen.",
      },
      counterExample: {
        ...run,
        untilUs: 240_000_000,
        lens: "telemetry",
        look: {
          en: "On n2 there are several times as many crashes, and all nineteen are at work.",
          de: "Auf n2 gibt es ein Mehrfaches an Abstürzen, und alle neunzehn sind bei der Arbeit.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Give the workers of n1 a supervisor as well: the same mistakes, another end.",
        de: "Gib auch den Workern auf n1 einen Supervisor: dieselben Fehler, ein anderes Ende.",
      },
      run: { ...run, parameters: { adopted: true } },
    },
    {
      text: {
        en: "Better code, a crash in ten minutes instead of one: does that save n1?",
        de: "Besserer Code, ein Absturz in zehn Minuten statt in einer: Rettet das n1?",
      },
      run: { ...run, parameters: { meanLifeS: 600 } },
    },
    {
      text: {
        en: "Who is above whom? Look at the same run as a tree.",
        de: "Wer steht über wem? Sieh dir denselben Lauf als Baum an.",
      },
      run: { ...run, lens: "supervision" },
    },
  ],
  elixir: {
    code: `# Nobody will ever know how this ended:
spawn(fn -> check_health_forever() end)

# The same work, with somebody who cares:
children = [
  Supervisor.child_spec({Task, &check_health_forever/0}, restart: :permanent)
]

Supervisor.start_link(children, strategy: :one_for_one)`,
    text: {
      en: "Search your code for spawn. Each one is a place where work can end without anybody knowing.",
      de: "Such in deinem Code nach spawn. Jedes davon ist eine Stelle, an der Arbeit enden kann, ohne dass es jemand erfährt.",
    },
  },
};
