/** Lesson 8, before, after, or neither: which events could have influenced this one, and what do their time stamps say? */

import type { Lesson, LessonRun, Text } from "../../../../teaching/lessons/model/lesson.ts";
import { ALL_READ_US, EVENTS, scenario, wrongClocks, X } from "./letters-setup.ts";

const run: LessonRun = {
  scenario,
  seed: 1,
  inputs: wrongClocks,
  fromUs: ALL_READ_US,
  untilUs: 990_000,
  speed: 0.1,
  page: "spacetime",
};
/** The same picture with X selected: its past and its future are lit. */
const lit: LessonRun = { ...run, untilUs: ALL_READ_US + 1_000, selection: X };

const EVENT_TEXTS: Readonly<Record<(typeof EVENTS)[number], Text>> = {
  "n1#23": { en: "n1 sends to n2", de: "n1 sendet an n2" },
  "n3#22": { en: "n3 sends to n1", de: "n3 sendet an n1" },
  "n2#19": { en: "n2 receives from n1", de: "n2 empfängt von n1" },
  "n1#26": { en: "n1 receives from n3", de: "n1 empfängt von n3" },
  "n1#29": { en: "n1 sends to n3", de: "n1 sendet an n3" },
  "n3#25": { en: "n3 receives from n2", de: "n3 empfängt von n2" },
  "n3#27": { en: "n3 receives from n1", de: "n3 empfängt von n1" },
};

export const lettersLesson: Lesson = {
  id: "letters",
  number: 8,
  repeats: { chapter: "time", section: "order-without-clocks" },
  minutes: 7,
  after: ["clock"],
  title: { en: "Logical clocks and causality", de: "Logische Uhren und Kausalität" },
  subtitle: { en: "Before, after, or neither", de: "Davor, danach oder weder noch" },
  keywords: ["happens-before", "Lamport clock", "vector clock", "clock skew", "concurrent events"],
  question: {
    en: "n2 has just sent a message to n3. Which other events are concurrent with it, neither a possible cause nor a possible effect?",
    de: "n2 hat gerade eine Nachricht an n3 gesendet. Welche anderen Ereignisse sind dazu nebenläufig, also weder mögliche Ursache noch mögliche Folge?",
  },
  setting: {
    en: "Time runs along each node's line, and messages cross between the lines. An event happens before later events on its own line and before anything that its messages reach. Each node timestamps events with its wall clock: n2 is 50 ms ahead and n3 is 50 ms behind.",
    de: "Die Zeit läuft entlang der Linie jedes Knotens, Nachrichten kreuzen dazwischen. Ein Ereignis liegt kausal vor späteren auf seiner Linie und vor allem, was seine Nachrichten erreichen (Happens-before). Jeder Knoten stempelt mit seiner Uhr: Die von n2 geht 50 ms vor, die von n3 50 ms nach.",
  },
  run,
  captions: [
    {
      atUs: ALL_READ_US,
      text: {
        en: "The same messages again. Follow a line from event to event, and change lines only along a message.",
        de: "Noch einmal dieselben Nachrichten. Folge einer Linie von Ereignis zu Ereignis, und wechsle sie nur entlang einer Nachricht.",
      },
    },
  ],
  gates: [
    {
      kind: "pick",
      figure: "concurrent",
      question: {
        en: "Which events are concurrent with “n2 sends to n3”?",
        de: "Welche Ereignisse sind nebenläufig zu „n2 sendet an n3“?",
      },
      options: EVENTS.map((id) => ({ id, text: EVENT_TEXTS[id] })),
    },
    {
      kind: "number",
      figure: "misordered",
      question: {
        en: "Take all causally ordered pairs of events. How many do the wall-clock timestamps put in the wrong order?",
        de: "Nimm alle Paare, in denen ein Ereignis das andere beeinflussen konnte. Wie viele stehen nach der Uhrzeit in falscher Reihenfolge?",
      },
      min: 0,
      max: 20,
      step: 1,
      tolerance: 2,
    },
  ],
  figures: {
    concurrent: {
      title: { en: "Concurrent events", de: "Nebenläufige Ereignisse" },
      unit: "",
      band: { is: ["n3#22", "n1#26", "n1#29"] },
    },
    pairs: {
      title: { en: "Causally ordered pairs", de: "Kausal geordnete Paare" },
      unit: "",
      band: [10, 28],
    },
    misordered: {
      title: { en: "Misordered by wall clocks", de: "Von Uhren falsch geordnet" },
      unit: "",
      band: [1, 20],
    },
    byVector: {
      title: { en: "Misordered by vector clocks", de: "Von Vektoruhren falsch geordnet" },
      unit: "",
      band: [0, 0],
    },
    bytes: {
      title: { en: "Size of a vector clock", de: "Größe einer Vektoruhr" },
      unit: "B",
      band: [12, 12],
      theory: { value: 12, text: { en: "4 bytes for each of 3 nodes", de: "4 Byte für jeden von 3 Knoten" } },
    },
  },
  seeds: [1, 2, 3, 4, 5],
  explanation: [
    {
      en: "Of {pairs} causally ordered pairs, timestamps misorder {misordered}: a message appears to be received before it was sent.",
      de: "Von {pairs} kausal geordneten Paaren vertauschen die Zeitstempel {misordered}: Eine Nachricht scheint empfangen, bevor sie gesendet wurde.",
    },
    {
      en: "A vector clock counts events instead: each node tracks the latest event it knows of on every node and attaches that to its messages. It misorders {byVector}, at a cost of {bytes} per message.",
      de: "Eine Vektoruhr zählt stattdessen Ereignisse: Jeder Knoten merkt sich das neueste, das er von jedem Knoten kennt, und schickt das mit. Sie ordnet {byVector} falsch, für {bytes} je Nachricht.",
    },
    {
      en: "It also detects what a wall clock cannot: concurrency. Neither of two concurrent events can have influenced the other.",
      de: "Sie erkennt auch, was keine Uhrzeit zeigt: Nebenläufigkeit. Von zwei nebenläufigen Ereignissen kann keines das andere beeinflusst haben.",
    },
  ],
  misconceptions: [
    {
      id: "earlier-is-before",
      isBehind: ({ concurrent }) =>
        Array.isArray(concurrent) && !(concurrent as readonly string[]).includes("n3#22"),
      text: {
        en: "“It was earlier, so it happened before.” n3 had already sent to n1, but no information about that had reached n2.",
        de: "„Es war früher, also davor.“ n3 hatte da schon an n1 geschrieben, und nichts davon hatte n2 erreicht.",
      },
      counterExample: {
        ...lit,
        look: {
          en: "The causal past of the selected event is highlighted, and n3's message is not in it.",
          de: "Die kausale Vergangenheit des gewählten Ereignisses ist hervorgehoben: Die Nachricht von n3 gehört nicht dazu.",
        },
      },
    },
    {
      id: "later-is-after",
      isBehind: ({ concurrent }) =>
        Array.isArray(concurrent) && !(concurrent as readonly string[]).includes("n1#29"),
      text: {
        en: "“It was later, so it happened after.” Only events that n2's message reaches come after it, and it does not reach n1.",
        de: "„Es war später, also danach.“ Danach kommt nur, was die Nachricht von n2 erreicht, und n1 erreicht sie nicht.",
      },
      counterExample: {
        ...lit,
        look: {
          en: "The causal future of the selected event passes only through n3.",
          de: "Die Zukunft des gewählten Ereignisses führt nur über n3.",
        },
      },
    },
    {
      id: "stamps-tell-the-order",
      isBehind: ({ misordered }) => Number(misordered) === 0,
      text: {
        en: "“Timestamps give the order.” Only those from one clock. Two clocks always have some skew.",
        de: "„Zeitstempel zeigen die Reihenfolge.“ Die einer Uhr schon. Zwei Uhren sind sich nie ganz einig.",
      },
      counterExample: {
        ...run,
        fromUs: 530_000,
        untilUs: 562_000,
        speed: 0.02,
        page: "events",
        look: {
          en: "According to their clocks, n3 receives the message before n2 sends it.",
          de: "Nach ihren Uhren empfängt n3 die Nachricht, bevor n2 sie sendet.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Select two events yourself to see whether one happened before the other or they are concurrent.",
        de: "Wähle selbst zwei Ereignisse: Die Ansicht zeigt, ob eines vor dem anderen liegt oder beide nebenläufig sind.",
      },
      run: lit,
    },
  ],
  elixir: {
    code: `# a vector clock is a map from node to count
sent = Map.update(clock, node(), 1, & &1 + 1)
send({:writer, peer}, {:letter, text, sent})

receive do
  {:letter, text, theirs} -> Map.merge(clock, theirs, fn _, a, b -> max(a, b) end)
end`,
    text: {
      en: "a happened before b if no counter of a is greater than that of b, and at least one is smaller.",
      de: "a kam vor b, wenn keine Zahl von a größer ist als die von b, und eine kleiner.",
    },
  },
};
