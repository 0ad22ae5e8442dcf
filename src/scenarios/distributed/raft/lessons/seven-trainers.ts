/** Lesson 9, nobody moves alone: what does agreement buy when seven nodes change one setting? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { CHANGE_US, DEAD_IN_RUN, END_US, inputsWith } from "./seven-trainers-setup.ts";

const run: LessonRun = {
  scenario: "seven-trainers",
  seed: 1,
  inputs: inputsWith(DEAD_IN_RUN),
  fromUs: 1_100_000,
  untilUs: END_US,
  speed: 0.2,
  page: "stage",
};

export const sevenTrainersLesson: Lesson = {
  id: "seven-trainers",
  number: 9,
  minutes: 8,
  after: ["propose", "pause_node", "slow_node"],
  title: { en: "Quorums and fault tolerance", de: "Quoren und Fehlertoleranz" },
  subtitle: { en: "Nobody moves alone", de: "Niemand geht allein" },
  keywords: ["quorum", "consensus", "majority", "batch_size", "Raft"],
  question: {
    en: "Seven nodes train one model and need to change the batch size from 64 to 128. Is a broadcast enough?",
    de: "Sieben Knoten trainieren ein Modell und wollen die Batch-Größe von 64 auf 128 ändern. Reicht ein Broadcast?",
  },
  setting: {
    en: "Each node runs a training step every 20 ms, and a step is valid only if all nodes used the same batch size. Messages take at least 8 ms, and 60 ms longer to n7. A change can be broadcast, or agreed by consensus: a log entry, stored on a majority, that says when the change takes effect.",
    de: "Jeder Knoten trainiert alle 20 ms einen Schritt, und der ist nur gültig, wenn alle dieselbe Batch-Größe hatten. Nachrichten brauchen mindestens 8 ms, zu n7 60 ms länger. Eine Änderung geht per Broadcast oder per Konsens: als Log-Eintrag auf einer Mehrheit, der festlegt, ab wann sie gilt.",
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
        en: "Three of the seven nodes are down. The remaining four are still a majority.",
        de: "Drei von sieben Knoten sind ausgefallen. Die vier übrigen sind noch eine Mehrheit.",
      },
    },
    {
      atUs: CHANGE_US,
      text: {
        en: "n1 proposes 128, effective from a time in the near future. No node switches yet.",
        de: "n1 schlägt 128 vor, gültig ab einem Zeitpunkt kurz danach. Noch wechselt kein Knoten.",
      },
    },
    {
      atUs: 2_200_000,
      text: {
        en: "At the agreed time all nodes switch in the same step.",
        de: "Zum vereinbarten Zeitpunkt wechseln alle im selben Schritt.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "told",
      question: {
        en: "The change is broadcast. In how many steps do the batch sizes differ?",
        de: "Die Änderung geht per Broadcast an alle. In wie vielen Schritten sind die Batch-Größen verschieden?",
      },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 1.5,
    },
    {
      kind: "number",
      figure: "agreed",
      question: { en: "And with consensus?", de: "Und mit Konsens?" },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 0,
    },
    {
      kind: "number",
      figure: "dead",
      question: {
        en: "How many of the seven nodes can fail while the rest still reach consensus?",
        de: "Wie viele der sieben Knoten dürfen ausfallen, ohne dass der Konsens scheitert?",
      },
      min: 0,
      max: 7,
      step: 1,
      tolerance: 0,
    },
  ],
  figures: {
    told: {
      title: { en: "Inconsistent steps with broadcast", de: "Inkonsistente Schritte mit Broadcast" },
      unit: "",
      band: [1, 15],
      mean: { band: [3, 6] },
    },
    agreed: {
      title: { en: "Inconsistent steps with consensus", de: "Inkonsistente Schritte mit Konsens" },
      unit: "",
      band: [0, 0],
    },
    commit: {
      title: { en: "Commit latency", de: "Commit-Latenz" },
      unit: "ms",
      band: [15, 700],
      mean: { band: [25, 300] },
    },
    dead: {
      title: { en: "Node failures tolerated", de: "Tolerierte Knotenausfälle" },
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
      title: {
        en: "Steps skipped by a minority of three",
        de: "Von einer Dreier-Minderheit ausgelassene Schritte",
      },
      unit: "",
      band: [100, 420],
    },
  },
  seeds: [1, 2, 3, 4, 5, 6],
  explanation: [
    {
      en: "With a broadcast each node switches when the message arrives, so {told} steps mixed two batch sizes. With consensus it was {agreed}.",
      de: "Beim Broadcast wechselt jeder Knoten, wenn die Nachricht ankommt: {told} Schritte mischten zwei Batch-Größen. Mit Konsens waren es {agreed}.",
    },
    {
      en: "Consensus costs {commit} to replicate the entry to a majority, plus a delay: the change takes effect only when every node that may still train must have seen it.",
      de: "Konsens kostet {commit}, bis eine Mehrheit den Eintrag hat, und eine Wartezeit: Die Änderung gilt erst, wenn jeder Knoten, der noch trainieren darf, sie gesehen haben muss.",
    },
    {
      en: "After a fourth failure the change is refused and the remaining three stop training, skipping {leftOut} steps in total, because they cannot know what the others have decided. They give up availability to stay consistent.",
      de: "Nach dem vierten Ausfall wird die Änderung abgelehnt, und die drei Übrigen lassen zusammen {leftOut} Schritte aus, denn sie wissen nicht, was die anderen beschlossen haben. Sie opfern Verfügbarkeit für Konsistenz.",
    },
  ],
  misconceptions: [
    {
      id: "telling-is-enough",
      isBehind: ({ told }) => Number(told) === 0,
      text: {
        en: "“A broadcast arrives everywhere at once.” Every link has its own latency, and n7 is always late.",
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
          en: "Follow the messages from n1: the one to n7 arrives last.",
          de: "Folge den Nachrichten von n1: Die an n7 kommt zuletzt an.",
        },
      },
    },
    {
      id: "all-must-agree",
      isBehind: ({ dead }) => Number(dead) < 3,
      text: {
        en: "“All nodes must agree.” Then a single failed node would block the rest forever. A majority is enough.",
        de: "„Alle müssen zustimmen.“ Dann hielte ein toter Knoten alle für immer auf. Eine Mehrheit genügt.",
      },
      counterExample: {
        ...run,
        look: {
          en: "Three nodes are down, and the other four switch together.",
          de: "Drei sind tot, und die anderen vier wechseln gemeinsam.",
        },
      },
    },
    {
      id: "the-living-decide",
      isBehind: ({ dead }) => Number(dead) > 3,
      text: {
        en: "“The surviving nodes decide.” A node cannot tell a crash from a partition: the other four might be deciding too.",
        de: "„Die überlebenden Knoten entscheiden.“ Ein Knoten kann Absturz und Partition nicht unterscheiden: Die anderen vier könnten auch gerade entscheiden.",
      },
      counterExample: {
        ...run,
        inputs: inputsWith(4),
        look: {
          en: "Three nodes remain. There is no leader, and nothing changes.",
          de: "Drei Knoten sind übrig. Es gibt keinen Leader, und nichts ändert sich.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Broadcast the change instead, and watch the steps",
        de: "Nimm stattdessen einen Broadcast und achte auf die Schritte",
      },
      run: { ...run, parameters: { agreed: false }, inputs: inputsWith(0) },
    },
  ],
  elixir: {
    code: `# broadcast: each node changes when the message arrives
:erpc.multicast([node() | Node.list()], Config, :put, [:batch_size, 128])

# consensus: a log entry that names the step at which it takes effect
:ra.process_command({:config, node()}, {:put, :batch_size, 128, from_step: step + 25})`,
    text: {
      en: "The second call can return an error when there is no quorum, and the caller must handle that.",
      de: "Der zweite Aufruf kann ohne Quorum einen Fehler liefern, den der Aufrufer behandeln muss.",
    },
  },
};
