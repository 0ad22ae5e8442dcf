/** Lesson 9, nobody moves alone: what does agreement buy when seven nodes change one setting? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { DISTRIBUTED_SYSTEMS_PATH, LEARNING_AGENTS_PATH } from "../../../analysis/lessons/paths.ts";
import { CHANGE_US, DEAD_IN_RUN, END_US, inputsWith } from "./seven-trainers-setup.ts";

const run: LessonRun = {
  scenario: "seven-trainers",
  seed: 1,
  inputs: inputsWith(DEAD_IN_RUN),
  fromUs: 1_100_000,
  untilUs: END_US,
  speed: 0.2,
  lens: "stage",
};

export const sevenTrainersLesson: Lesson = {
  id: "seven-trainers",
  number: 9,
  paths: [DISTRIBUTED_SYSTEMS_PATH, LEARNING_AGENTS_PATH],
  minutes: 8,
  after: ["propose", "pause_node", "slow_node"],
  title: { en: "Quorums and fault tolerance", de: "Quoren und Fehlertoleranz" },
  subtitle: { en: "Nobody moves alone", de: "Niemand geht allein" },
  keywords: ["quorum", "consensus", "majority", "batch_size", "Raft"],
  question: {
    en: "Seven nodes train one model together and want to change the batch size from 64 to 128. Is it enough to tell everybody?",
    de: "Sieben Knoten trainieren gemeinsam ein Modell und wollen die Batch-Größe von 64 auf 128 ändern. Reicht es, es allen zu sagen?",
  },
  setting: {
    en: "Each trains a step every 20 ms, and a step is only worth something when all of it was trained with one batch size. Messages take 8 ms and more; n7 hears everything 60 ms late. A change can be told to everybody, or agreed upon: an entry in a log that a majority has, with the moment from which it holds.",
    de: "Jeder trainiert alle 20 ms einen Schritt, und ein Schritt taugt nur, wenn alle dieselbe Batch-Größe hatten. Nachrichten brauchen 8 ms und mehr; n7 hört alles 60 ms später. Eine Änderung kann man allen sagen, oder sie vereinbaren: als Eintrag in einem Log, das eine Mehrheit hat, mit dem Augenblick, ab dem er gilt.",
  },
  run,
  predict: { fromUs: 800_000 },
  nodeValues: {
    title: { en: "Batch size on each running node", de: "Batch-Größe auf jedem laufenden Knoten" },
    nodes: ["n1", "n2", "n3", "n7"],
    before: 64,
    after: 128,
    figure: "switchedAt",
  },
  captions: [
    {
      atUs: 1_100_000,
      text: {
        en: "Three of the seven are dead. The four that are left are still a majority.",
        de: "Drei von sieben sind tot. Die vier übrigen sind noch eine Mehrheit.",
      },
    },
    {
      atUs: CHANGE_US,
      text: {
        en: "n1 proposes 128, and a moment ahead from which it holds. Nobody changes yet.",
        de: "n1 schlägt 128 vor, und einen Augenblick, ab dem es gilt. Noch ändert niemand etwas.",
      },
    },
    {
      atUs: 2_200_000,
      text: {
        en: "The moment has come, and all change in the same step.",
        de: "Der Augenblick ist da, und alle wechseln im selben Schritt.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "told",
      question: {
        en: "Everybody is simply told. In how many steps do the batch sizes differ?",
        de: "Man sagt es einfach allen. In wie vielen Schritten sind die Batch-Größen verschieden?",
      },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 1.5,
    },
    {
      kind: "number",
      figure: "agreed",
      question: { en: "And when the change is agreed upon?", de: "Und wenn die Änderung vereinbart wird?" },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 0,
    },
    {
      kind: "number",
      figure: "dead",
      question: {
        en: "How many of the seven may be dead, and the others can still agree?",
        de: "Wie viele der sieben dürfen tot sein, und die anderen können sich noch einigen?",
      },
      min: 0,
      max: 7,
      step: 1,
      tolerance: 0,
    },
  ],
  figures: {
    told: {
      title: { en: "Mixed steps when told", de: "Gemischte Schritte, wenn man es sagt" },
      unit: "",
      band: [1, 15],
      mean: { band: [3, 6] },
    },
    agreed: {
      title: { en: "Mixed steps when agreed", de: "Gemischte Schritte, wenn vereinbart" },
      unit: "",
      band: [0, 0],
    },
    commit: {
      title: { en: "Until the change is agreed", de: "Bis die Änderung vereinbart ist" },
      unit: "ms",
      band: [15, 700],
      mean: { band: [25, 300] },
    },
    dead: {
      title: { en: "Dead nodes it stands", de: "Tote Knoten, die es verträgt" },
      unit: "",
      band: [3, 3],
      theory: {
        value: 3,
        text: {
          en: "A majority of seven is four: 7 − 4 = 3.",
          de: "Eine Mehrheit von sieben sind vier: 7 − 4 = 3.",
        },
      },
    },
    switchedAt: {
      title: { en: "First step with the new batch size", de: "Erster Schritt mit der neuen Batch-Größe" },
      unit: "ms",
      band: [2_200, 3_200],
    },
    leftOut: {
      title: { en: "Steps left out by three that are alone", de: "Schritte, die drei Übrige auslassen" },
      unit: "",
      band: [100, 420],
    },
  },
  seeds: [1, 2, 3, 4, 5, 6],
  explanation: [
    {
      en: "Told, everybody changes when the news arrives: {told} steps were trained with two sizes at once. Agreed, it was {agreed}.",
      de: "Gesagt, ändert jeder, wenn die Nachricht kommt: {told} Schritte wurden mit zwei Größen zugleich trainiert. Vereinbart waren es {agreed}.",
    },
    {
      en: "It costs {commit} until a majority has the entry, and patience: the change holds only from a moment by which all who may still train must have read it.",
      de: "Es kostet {commit}, bis eine Mehrheit den Eintrag hat, und Geduld: Die Änderung gilt erst ab einem Augenblick, bis zu dem sie gelesen haben muss, wer noch trainieren darf.",
    },
    {
      en: "With a fourth dead the change is refused, and the three that are left stop training, {leftOut} steps in all: they cannot know what the others have agreed upon. Refusing is the feature.",
      de: "Mit einem vierten Toten wird die Änderung abgelehnt, und die drei Übrigen hören auf zu trainieren, zusammen {leftOut} Schritte: Sie können nicht wissen, was die anderen vereinbart haben. Abzulehnen ist der Sinn der Sache.",
    },
  ],
  misconceptions: [
    {
      id: "telling-is-enough",
      isBehind: ({ told }) => Number(told) === 0,
      text: {
        en: "“A message arrives everywhere at once.” Each takes its own time, and n7 is always late.",
        de: "„Eine Nachricht kommt überall zugleich an.“ Jede braucht ihre Zeit, und n7 ist immer zu spät.",
      },
      counterExample: {
        ...run,
        parameters: { agreed: false },
        inputs: inputsWith(0),
        fromUs: CHANGE_US - 10_000,
        untilUs: CHANGE_US + 120_000,
        speed: 0.02,
        look: {
          en: "Follow the messages from n1: the one to n7 is the last to arrive.",
          de: "Folge den Nachrichten von n1: Die an n7 kommt zuletzt an.",
        },
      },
    },
    {
      id: "all-must-agree",
      isBehind: ({ dead }) => Number(dead) < 3,
      text: {
        en: "“All have to agree.” Then one dead node would stop everybody for ever. A majority is enough.",
        de: "„Alle müssen zustimmen.“ Dann hielte ein toter Knoten alle für immer auf. Eine Mehrheit genügt.",
      },
      counterExample: {
        ...run,
        look: {
          en: "Three are dead, and the other four change together.",
          de: "Drei sind tot, und die anderen vier wechseln gemeinsam.",
        },
      },
    },
    {
      id: "the-living-decide",
      isBehind: ({ dead }) => Number(dead) > 3,
      text: {
        en: "“Those who are alive decide.” From inside, dead and cut off look the same: the other four might be deciding too.",
        de: "„Es entscheiden, die leben.“ Von innen sehen tot und abgetrennt gleich aus: Die anderen vier könnten auch gerade entscheiden.",
      },
      counterExample: {
        ...run,
        inputs: inputsWith(4),
        look: {
          en: "Three are left. There is no leader, and nothing changes.",
          de: "Drei sind übrig. Es gibt keinen Anführer, und nichts ändert sich.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Tell them instead, and watch the steps",
        de: "Sag es ihnen stattdessen, und sieh auf die Schritte",
      },
      run: { ...run, parameters: { agreed: false }, inputs: inputsWith(0) },
    },
  ],
  elixir: {
    code: `# told: each node changes when the message arrives
:erpc.multicast([node() | Node.list()], Config, :put, [:batch_size, 128])

# agreed: an entry of the log, with the step from which it holds
:ra.process_command({:config, node()}, {:put, :batch_size, 128, from_step: step + 25})`,
    text: {
      en: "The second line may answer with an error. Whoever calls it has to want that.",
      de: "Die zweite Zeile kann mit einem Fehler antworten. Wer sie aufruft, muss das wollen.",
    },
  },
};
