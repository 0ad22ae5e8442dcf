/** Lesson 1, who noticed: what happens to background work that nobody supervises? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";

const run: LessonRun = {
  scenario: "who-noticed",
  seed: 1,
  fromUs: 1_000_000,
  untilUs: 300_000_000,
  speed: 20,
  page: "stage",
};

export const whoNoticedLesson: Lesson = {
  id: "who-noticed",
  number: 1,
  repeats: { chapter: "supervision", section: "who-notices-a-crash" },
  minutes: 6,
  after: ["kill_process", "exit_process"],
  title: { en: "Why processes need supervisors", de: "Warum Prozesse Supervisoren brauchen" },
  subtitle: { en: "Who noticed?", de: "Wem ist es aufgefallen?" },
  keywords: ["supervisor", "spawn", "link", "silent failure"],
  question: {
    en: "Nineteen background workers crash from time to time. Who notices?",
    de: "Neunzehn Hintergrund-Worker stürzen ab und zu ab. Wem fällt es auf?",
  },
  setting: {
    en: "Both nodes run the same code, and a worker crashes after 60 s on average. On n1 the workers were started with a bare spawn. On n2 a supervisor started them.",
    de: "Auf beiden Knoten läuft derselbe Code, und ein Worker stürzt im Mittel nach 60 s ab. Auf n1 wurden die Worker nur mit spawn gestartet, auf n2 von einem Supervisor.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "Nineteen workers on each node. So far the two look the same.",
        de: "Neunzehn auf jeder Seite. Niemand kann die beiden unterscheiden.",
      },
    },
    {
      atUs: 40_000_000,
      text: {
        en: "n1 is losing its workers silently: without a link or monitor, no process is notified.",
        de: "n1 verliert seine Worker unbemerkt: Ohne Link oder Monitor wird kein Prozess benachrichtigt.",
      },
    },
    {
      atUs: 150_000_000,
      text: {
        en: "Workers crash just as often on n2, but the supervisor receives each exit signal and restarts them.",
        de: "Auf n2 stürzen Worker genauso oft ab, aber der Supervisor erhält jedes Exit-Signal und startet sie neu.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "alive",
      question: {
        en: "How many of the nineteen workers on n1 are alive after five minutes?",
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
        en: "How many of the crashes on n1 were detected?",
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
        en: "How many restarts has the supervisor on n2 performed by then?",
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
          en: "19 · e⁻⁵: five mean lifetimes have passed.",
          de: "19 · e⁻⁵: Fünf mittlere Lebenszeiten sind vergangen.",
        },
      },
    },
    noticed: {
      title: { en: "Crashes detected on n1", de: "Erkannte Abstürze auf n1" },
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
          en: "19 workers for 300 s, each crashing once per 60 s: 19 · 300 / 60.",
          de: "19 Worker, 300 s, je ein Absturz in 60 s: 19 · 300 / 60.",
        },
      },
    },
  },
  seeds: Array.from({ length: 12 }, (_, i) => i + 1),
  explanation: [
    {
      en: "Nothing watches a process started with a bare spawn. When it crashes it stays down: {noticed} crashes were detected on n1, and {alive} workers are left.",
      de: "Einen nur mit spawn gestarteten Prozess überwacht niemand. Stürzt er ab, bleibt er weg: Auf n1 wurden {noticed} Abstürze erkannt, und {alive} Worker sind übrig.",
    },
    {
      en: "A supervisor is linked to its children and traps exits, so it learns of every exit and restarts the child. It did so {restarts} times, and {supervised} workers are alive.",
      de: "Ein Supervisor ist mit seinen Kindern verlinkt und fängt Exit-Signale ab. So erfährt er von jedem Ende und startet das Kind neu. Das tat er {restarts}-mal, und {supervised} Worker leben.",
    },
    {
      en: "The bug is still in the code. It just no longer stops the work.",
      de: "Repariert wurde nichts. Der Fehler steckt noch im Code; er beendet nur nicht mehr die Arbeit.",
    },
  ],
  misconceptions: [
    {
      id: "somebody-would-have-noticed",
      isBehind: ({ noticed }) => Number(noticed) >= 1,
      text: {
        en: "“The error log would have told us.” Only if someone reads it. No process was notified, so none could recover.",
        de: "„Das steht doch im Fehlerprotokoll.“ Da steht es für den, der es liest. Kein Prozess hat es erfahren, also konnte keiner etwas tun.",
      },
      counterExample: {
        ...run,
        untilUs: 60_000_000,
        page: "telemetry",
        look: {
          en: "Compare all crashes with detected crashes: the unsupervised workers have no line in the second chart.",
          de: "Vergleiche alle Abstürze mit den erkannten: Für die Worker ohne Supervisor fehlt im zweiten Diagramm die Linie.",
        },
      },
    },
    {
      id: "half-of-them",
      isBehind: ({ alive }) => Number(alive) >= 5,
      text: {
        en: "“It cannot be that bad.” After each mean lifetime only about a third of the remaining workers survive.",
        de: "„So schlimm kann es nicht sein.“ Mit jeder mittleren Lebenszeit bleibt etwa ein Drittel des Rests.",
      },
      counterExample: {
        ...run,
        untilUs: 120_000_000,
        page: "telemetry",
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
        en: "“Supervised processes crash less.” There are more crashes in total, because a restarted worker can crash again.",
        de: "„Überwachte Prozesse stürzen seltener ab.“ Insgesamt gibt es mehr Abstürze, denn ein neu gestarteter Worker kann wieder abstürzen.",
      },
      counterExample: {
        ...run,
        untilUs: 240_000_000,
        page: "telemetry",
        look: {
          en: "n2 has several times as many crashes, yet all nineteen workers are running.",
          de: "Auf n2 gibt es ein Mehrfaches an Abstürzen, und alle neunzehn sind bei der Arbeit.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Supervise the workers on n1 too: the same bugs, a different outcome.",
        de: "Gib auch den Workern auf n1 einen Supervisor: dieselben Fehler, ein anderes Ende.",
      },
      run: { ...run, parameters: { adopted: true } },
    },
    {
      text: {
        en: "Better code that crashes every ten minutes instead of every minute: does that save n1?",
        de: "Besserer Code, ein Absturz in zehn Minuten statt in einer: Rettet das n1?",
      },
      run: { ...run, parameters: { meanLifeS: 600 } },
    },
    {
      text: {
        en: "View the same run as a supervision tree.",
        de: "Sieh dir denselben Lauf als Supervision-Baum an.",
      },
      run: { ...run, page: "supervision" },
    },
  ],
  elixir: {
    code: `# No process is notified when this exits:
spawn(fn -> check_health_forever() end)

# The same work under a supervisor:
children = [
  Supervisor.child_spec({Task, &check_health_forever/0}, restart: :permanent)
]

Supervisor.start_link(children, strategy: :one_for_one)`,
    text: {
      en: "Search your code for spawn. Each call is a place where work can stop unnoticed.",
      de: "Such in deinem Code nach spawn. Jedes davon ist eine Stelle, an der Arbeit enden kann, ohne dass es jemand erfährt.",
    },
  },
};
