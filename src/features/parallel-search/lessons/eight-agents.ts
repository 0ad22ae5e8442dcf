/** Lesson 10, eight agents, one learning rate: does a team that shares what it knows beat luck? */

import type { Lesson, LessonRun, Text } from "../../../analysis/lessons/lesson.ts";
import { LEARNING_AGENTS_PATH, ONE_CLASS_PATH } from "../../../analysis/lessons/paths.ts";
import type { StrategyName } from "../model/index.ts";
import { END_US, LOOKS, scenario, TRIALS } from "./eight-agents-setup.ts";

/** With this seed luck is at its best. */
const run: LessonRun = {
  scenario,
  seed: 3,
  fromUs: 1_000,
  untilUs: END_US,
  speed: 0.05,
  lens: "variables",
};

const TEAMS: Readonly<Record<StrategyName, Text>> = {
  random: { en: "At random", de: "Zufällig" },
  alone: { en: "Each climbs alone", de: "Jeder klettert allein" },
  together: { en: "Together", de: "Gemeinsam" },
};

const trials = (team: StrategyName, median: readonly [number, number]) => ({
  title: { en: `Trials needed: ${TEAMS[team].en}`, de: `Nötige Versuche: ${TEAMS[team].de}` },
  unit: "",
  band: [1, TRIALS] as const,
  median: { band: median },
});

export const eightAgentsLesson: Lesson = {
  id: "eight-agents",
  number: 10,
  paths: [LEARNING_AGENTS_PATH, ONE_CLASS_PATH],
  minutes: 7,
  after: ["propose", "burst"],
  title: { en: "Parallel learning-rate search", de: "Parallele Suche nach der Lernrate" },
  subtitle: { en: "Eight agents, one learning rate", de: "Acht Agenten, eine Lernrate" },
  keywords: ["random search", "hill climbing", "cooperative search", "learning rate"],
  question: {
    en: "Three teams look for the same learning rate. Does sharing what one knows beat luck?",
    de: "Drei Teams suchen dieselbe Lernrate. Schlägt geteiltes Wissen das Glück?",
  },
  setting: {
    en: "Each team has eight agents. A trial is a short training with one learning rate. One team tries at random. In one each agent climbs by itself from where it started. In one all spread out, look at the results together, and spread out again around the best.",
    de: "Jedes Team hat acht Agenten. Ein Versuch ist ein kurzes Training mit einer Lernrate. Ein Team probiert zufällig. In einem klettert jeder für sich, von wo er begann. In einem verteilen sich alle, sehen sich die Ergebnisse gemeinsam an und verteilen sich neu um das beste.",
  },
  run,
  captions: [
    {
      atUs: 20_000,
      text: {
        en: "Each dot is a trial. The line below says which team has found something better.",
        de: "Jeder Punkt ist ein Versuch. Die Zeile darunter sagt, welches Team etwas Besseres gefunden hat.",
      },
    },
    {
      atUs: 100_000,
      text: {
        en: "In this run luck was there first. What does one run prove?",
        de: "In diesem Lauf war das Glück zuerst da. Was beweist ein einziger Lauf?",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "random",
      question: {
        en: "Within 5 % of the best there is: how many trials does the random team need, in the median of 60 runs?",
        de: "Auf 5 % an das Beste heran: Wie viele Versuche braucht das zufällige Team, im Median von 60 Läufen?",
      },
      min: 0,
      max: TRIALS,
      step: 1,
      tolerance: 12,
    },
    {
      kind: "number",
      figure: "together",
      question: { en: "And the team that shares what it knows?", de: "Und das Team, das sein Wissen teilt?" },
      min: 0,
      max: TRIALS,
      step: 1,
      tolerance: 5,
    },
    {
      kind: "curve",
      figure: "curve",
      question: {
        en: "How much worse than the optimum is the best value of that team, trial by trial?",
        de: "Wie viel schlechter als das Optimum ist der beste Wert dieses Teams, Versuch für Versuch?",
      },
      x: { title: { en: "trials", de: "Versuche" }, values: LOOKS },
      min: 0,
      max: 100,
      step: 5,
      tolerance: 15,
    },
  ],
  figures: {
    random: {
      ...trials("random", [30, 65]),
      theory: {
        value: 37.8,
        text: {
          en: "1.83 % of the scale are close enough. Half of all random searches have hit it after ln 2 ÷ 0.0183 = 38 trials.",
          de: "1,83 % der Skala sind nah genug. Die Hälfte aller Zufallssuchen hat sie nach ln 2 ÷ 0,0183 = 38 Versuchen getroffen.",
        },
      },
    },
    alone: trials("alone", [20, 50]),
    together: trials("together", [9, 16]),
    luck: {
      title: { en: "Runs in which luck was faster", de: "Läufe, in denen das Glück schneller war" },
      unit: "%",
      band: [0, 100],
      mean: { band: [5, 35] },
    },
    curve: {
      title: { en: "Worse than the optimum", de: "Schlechter als das Optimum" },
      unit: "%",
      band: [0, 100],
    },
  },
  seeds: [3, ...Array.from({ length: 59 }, (_, i) => i + 101)],
  explanation: [
    {
      en: "In the median the random team needs {random} trials, eight that climb alone {alone}, and eight that share what they know {together}.",
      de: "Im Median braucht das zufällige Team {random} Versuche, acht Einzelkletterer {alone}, und acht, die ihr Wissen teilen, {together}.",
    },
    {
      en: "And yet luck was faster in {luck} of the runs, also in the one you saw: it was picked for that. One run proves nothing; that is why every figure here has its interval.",
      de: "Und doch war das Glück in {luck} der Läufe schneller, auch in dem, den du gesehen hast: Er war dafür ausgesucht. Ein Lauf beweist nichts; darum hat jede Zahl hier ihr Intervall.",
    },
    {
      en: "Whoever climbs alone may start where a training diverges: there it looks equally bad in every direction.",
      de: "Wer allein klettert, beginnt vielleicht dort, wo das Training auseinanderläuft: Da sieht es in jede Richtung gleich schlecht aus.",
    },
  ],
  misconceptions: [
    {
      id: "luck-is-as-good",
      isBehind: ({ random, together }) => Number(random) <= Number(together),
      text: {
        en: "“Trying at random is as good as anything.” Now and then, as in this run. Here is an ordinary one.",
        de: "„Zufällig probieren ist so gut wie alles andere.“ Hin und wieder, wie in diesem Lauf. Hier ist ein gewöhnlicher.",
      },
      counterExample: {
        ...run,
        seed: 5,
        look: {
          en: "The shared notebook is there long before luck.",
          de: "Das gemeinsame Heft ist lange vor dem Glück da.",
        },
      },
    },
    {
      id: "eight-times-faster",
      isBehind: ({ together }) => Number(together) < 8,
      text: {
        en: "“Eight know everything at once.” The first eight only find the region; it takes a second round to use what they found.",
        de: "„Acht wissen sofort alles.“ Die ersten acht finden nur die Gegend; erst die zweite Runde nutzt, was sie fanden.",
      },
      counterExample: {
        ...run,
        seed: 7,
        untilUs: 40_000,
        speed: 0.01,
        look: {
          en: "Eight trials are done, and the best is still far from the optimum.",
          de: "Acht Versuche sind gemacht, und der beste ist noch weit vom Optimum.",
        },
      },
    },
    {
      id: "good-things-take-time",
      isBehind: ({ together }) => Number(together) > 40,
      text: {
        en: "“Coordination costs more than it brings.” Waiting for each other costs a moment in each round, not a trial.",
        de: "„Abstimmung kostet mehr, als sie bringt.“ Aufeinander zu warten kostet in jeder Runde einen Augenblick, keinen Versuch.",
      },
      counterExample: {
        ...run,
        seed: 6,
        untilUs: 120_000,
        look: {
          en: "After three rounds the team is as good as at the optimum.",
          de: "Nach drei Runden ist das Team so gut wie am Optimum.",
        },
      },
    },
  ],
  variations: [
    {
      text: { en: "Two agents in each team instead of eight", de: "Zwei Agenten in jedem Team statt acht" },
      run: { ...run, parameters: { agents: 2 }, untilUs: 2_000_000, speed: 0.2 },
    },
  ],
  elixir: {
    code: `places
|> Task.async_stream(&{train(&1), &1}, max_concurrency: 8)
|> Enum.map(fn {:ok, result} -> result end)
|> Enum.min()
|> then(fn {_loss, best} -> spread_around(best) end)`,
    text: {
      en: "The stream is the barrier: nobody begins the next round before all eight results are there.",
      de: "Der Stream ist die Schranke: Niemand beginnt die nächste Runde, bevor alle acht Ergebnisse da sind.",
    },
  },
};
