/** Lesson 10, eight agents, one learning rate: does a team that shares what it knows beat luck? */

import type { Lesson, LessonRun, Text } from "../../../../teaching/lessons/model/lesson.ts";
import type { StrategyName } from "../model/index.ts";
import { END_US, LOOKS, scenario, TRIALS } from "./eight-agents-setup.ts";

/** With this seed luck is at its best. */
const run: LessonRun = {
  scenario,
  seed: 3,
  fromUs: 1_000,
  untilUs: END_US,
  speed: 0.05,
  page: "variables",
};

const TEAMS: Readonly<Record<StrategyName, Text>> = {
  random: { en: "Random search", de: "Zufallssuche" },
  alone: { en: "Independent hill climbing", de: "Unabhängiges Hill Climbing" },
  together: { en: "Coordinated search", de: "Koordinierte Suche" },
};

const trials = (team: StrategyName, median: readonly [number, number]) => ({
  title: { en: `Trials needed: ${TEAMS[team].en}`, de: `Nötige Trials: ${TEAMS[team].de}` },
  unit: "",
  band: [1, TRIALS] as const,
  median: { band: median },
});

export const eightAgentsLesson: Lesson = {
  id: "eight-agents",
  number: 10,
  minutes: 7,
  after: ["propose", "burst"],
  title: { en: "Parallel learning-rate search", de: "Parallele Suche nach der Lernrate" },
  subtitle: { en: "Eight agents, one learning rate", de: "Acht Agenten, eine Lernrate" },
  keywords: ["random search", "hill climbing", "cooperative search", "learning rate"],
  question: {
    en: "Three teams search for the best learning rate. Does sharing results beat random search?",
    de: "Drei Teams suchen die beste Lernrate. Schlägt das Teilen von Ergebnissen die Zufallssuche?",
  },
  setting: {
    en: "Each team has eight agents. A trial is a short training run with one learning rate. The first team samples at random. In the second, each agent hill-climbs independently from its own starting point. The third spreads out, compares results, and spreads out again around the best.",
    de: "Jedes Team hat acht Agenten. Ein Trial ist ein kurzes Training mit einer Lernrate. Das erste Team zieht zufällig. Im zweiten betreibt jeder Agent Hill Climbing von seinem eigenen Startpunkt aus. Das dritte verteilt sich, vergleicht die Ergebnisse und verteilt sich neu um das beste.",
  },
  run,
  captions: [
    {
      atUs: 20_000,
      text: {
        en: "Each dot is a trial. The narration below reports when a team finds a better value.",
        de: "Jeder Punkt ist ein Trial. Die Zeile darunter meldet, wenn ein Team einen besseren Wert findet.",
      },
    },
    {
      atUs: 100_000,
      text: {
        en: "In this run random search got there first. What does a single run prove?",
        de: "In diesem Lauf war die Zufallssuche zuerst am Ziel. Was beweist ein einziger Lauf?",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "random",
      question: {
        en: "How many trials does random search need to get within 5% of the optimum (median of 60 runs)?",
        de: "Wie viele Trials braucht die Zufallssuche, um auf 5 % an das Optimum heranzukommen (Median aus 60 Läufen)?",
      },
      min: 0,
      max: TRIALS,
      step: 1,
      tolerance: 12,
    },
    {
      kind: "number",
      figure: "together",
      question: { en: "And the coordinated search?", de: "Und die koordinierte Suche?" },
      min: 0,
      max: TRIALS,
      step: 1,
      tolerance: 5,
    },
    {
      kind: "curve",
      figure: "curve",
      question: {
        en: "Draw that team's regret: how far is its best value from the optimum after each trial?",
        de: "Zeichne den Regret dieses Teams: Wie weit ist sein bester Wert nach jedem Trial vom Optimum entfernt?",
      },
      x: { title: { en: "trials", de: "Trials" }, values: LOOKS },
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
          en: "1.83% of the search range is close enough, so half of all random searches hit it within ln 2 ÷ 0.0183 = 38 trials.",
          de: "1,83 % des Suchraums sind nah genug; die Hälfte aller Zufallssuchen trifft sie binnen ln 2 ÷ 0,0183 = 38 Trials.",
        },
      },
    },
    alone: trials("alone", [20, 50]),
    together: trials("together", [9, 16]),
    luck: {
      title: { en: "Runs won by random search", de: "Läufe, die die Zufallssuche gewann" },
      unit: "%",
      band: [0, 100],
      mean: { band: [5, 35] },
    },
    curve: {
      title: { en: "Regret", de: "Regret" },
      unit: "%",
      band: [0, 100],
    },
  },
  seeds: [3, ...Array.from({ length: 59 }, (_, i) => i + 101)],
  explanation: [
    {
      en: "The median number of trials is {random} for random search, {alone} for independent hill climbing and {together} for coordinated search.",
      de: "Im Median braucht die Zufallssuche {random} Trials, unabhängiges Hill Climbing {alone} und die koordinierte Suche {together}.",
    },
    {
      en: "Random search was still faster in {luck} of the runs, including the one you saw, which was chosen for that reason. One run proves nothing, so every figure here comes with a confidence interval.",
      de: "Trotzdem war die Zufallssuche in {luck} der Läufe schneller, auch in dem gezeigten, der dafür ausgesucht wurde. Ein Lauf beweist nichts; darum hat jede Zahl hier ein Konfidenzintervall.",
    },
    {
      en: "A hill climber may start where training diverges. On that plateau every direction looks equally bad.",
      de: "Hill Climbing beginnt vielleicht dort, wo das Training divergiert. Auf diesem Plateau sieht jede Richtung gleich schlecht aus.",
    },
  ],
  misconceptions: [
    {
      id: "luck-is-as-good",
      isBehind: ({ random, together }) => Number(random) <= Number(together),
      text: {
        en: "“Random search is as good as anything.” Sometimes, as in this run. Here is a typical one.",
        de: "„Die Zufallssuche ist so gut wie alles andere.“ Manchmal, wie in diesem Lauf. Hier ist ein typischer.",
      },
      counterExample: {
        ...run,
        seed: 5,
        look: {
          en: "Coordinated search gets there long before random search.",
          de: "Die koordinierte Suche ist lange vor der Zufallssuche am Ziel.",
        },
      },
    },
    {
      id: "eight-times-faster",
      isBehind: ({ together }) => Number(together) < 8,
      text: {
        en: "“Eight agents find it in one round.” The first eight trials only locate the region; a second round is needed to exploit it.",
        de: "„Acht Agenten finden es in einer Runde.“ Die ersten acht Trials finden nur die Gegend; erst die zweite Runde nutzt das aus.",
      },
      counterExample: {
        ...run,
        seed: 7,
        untilUs: 40_000,
        speed: 0.01,
        look: {
          en: "After eight trials the best value is still far from the optimum.",
          de: "Nach acht Trials ist der beste Wert noch weit vom Optimum entfernt.",
        },
      },
    },
    {
      id: "good-things-take-time",
      isBehind: ({ together }) => Number(together) > 40,
      text: {
        en: "“Coordination costs more than it gains.” The barrier costs a little time in each round, but no extra trials.",
        de: "„Koordination kostet mehr, als sie bringt.“ Die Barriere kostet in jeder Runde etwas Zeit, aber keinen Trial.",
      },
      counterExample: {
        ...run,
        seed: 6,
        untilUs: 120_000,
        look: {
          en: "After three rounds the team has practically reached the optimum.",
          de: "Nach drei Runden ist das Team so gut wie am Optimum.",
        },
      },
    },
  ],
  variations: [
    {
      text: { en: "Two agents per team instead of eight", de: "Zwei Agenten in jedem Team statt acht" },
      run: { ...run, parameters: { agents: 2 }, untilUs: 2_000_000, speed: 0.2 },
    },
  ],
  elixir: {
    code: `learning_rates
|> Task.async_stream(&{train(&1), &1}, max_concurrency: 8)
|> Enum.map(fn {:ok, result} -> result end)
|> Enum.min()
|> then(fn {_loss, best} -> spread_around(best) end)`,
    text: {
      en: "The stream acts as a barrier: the next round starts only when all eight results are in.",
      de: "Der Stream wirkt als Barriere: Die nächste Runde beginnt erst, wenn alle acht Ergebnisse da sind.",
    },
  },
};
