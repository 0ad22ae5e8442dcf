/** Lesson 8, before, after, or neither: which events could have influenced this one, and what do their time stamps say? */

import type { Lesson, LessonRun, Text } from "../../../analysis/lessons/lesson.ts";
import { DISTRIBUTED_SYSTEMS_PATH } from "../../../analysis/lessons/paths.ts";
import { ALL_READ_US, EVENTS, scenario, wrongClocks, X } from "./letters-setup.ts";

const run: LessonRun = {
  scenario,
  seed: 1,
  inputs: wrongClocks,
  fromUs: ALL_READ_US,
  untilUs: 990_000,
  speed: 0.1,
  lens: "spacetime",
};
/** The same picture with X selected: its past and its future are lit. */
const lit: LessonRun = { ...run, untilUs: ALL_READ_US + 1_000, selection: X };

const EVENT_TEXTS: Readonly<Record<(typeof EVENTS)[number], Text>> = {
  "n1#23": { en: "n1 sends to n2", de: "n1 schreibt an n2" },
  "n3#22": { en: "n3 sends to n1", de: "n3 schreibt an n1" },
  "n2#19": { en: "n2 reads n1’s letter", de: "n2 liest den Brief von n1" },
  "n1#26": { en: "n1 reads n3’s letter", de: "n1 liest den Brief von n3" },
  "n1#29": { en: "n1 sends to n3", de: "n1 schreibt an n3" },
  "n3#25": { en: "n3 reads n2’s letter", de: "n3 liest den Brief von n2" },
  "n3#27": { en: "n3 reads n1’s letter", de: "n3 liest den Brief von n1" },
};

export const lettersLesson: Lesson = {
  id: "letters",
  number: 8,
  paths: [DISTRIBUTED_SYSTEMS_PATH],
  minutes: 7,
  after: ["clock"],
  title: { en: "Logical clocks and causality", de: "Logische Uhren und Kausalität" },
  subtitle: { en: "Before, after, or neither", de: "Davor, danach oder weder noch" },
  keywords: ["happens-before", "Lamport clock", "vector clock", "clock skew", "concurrent events"],
  question: {
    en: "n2 has just sent a letter to n3. Which of the other events could neither have influenced it nor been influenced by it?",
    de: "n2 hat gerade einen Brief an n3 geschickt. Welche anderen Ereignisse konnten ihn weder beeinflussen noch von ihm beeinflusst werden?",
  },
  setting: {
    en: "Time runs along the lines, letters cross between them. An event can influence what comes later on its own line, and whatever its letters reach. Everybody puts the time of day on each event: the clock of n2 is 50 ms ahead, that of n3 is 50 ms behind.",
    de: "Die Zeit läuft entlang der Linien, Briefe kreuzen zwischen ihnen. Ein Ereignis kann beeinflussen, was auf seiner eigenen Linie später kommt, und alles, was seine Briefe erreichen. Jeder schreibt seine Uhrzeit dazu: Die Uhr von n2 geht 50 ms vor, die von n3 50 ms nach.",
  },
  run,
  captions: [
    {
      atUs: ALL_READ_US,
      text: {
        en: "The next round of the same letters. Follow one line from event to event, and change the line only with a letter.",
        de: "Die nächste Runde derselben Briefe. Folge einer Linie von Ereignis zu Ereignis, und wechsle sie nur mit einem Brief.",
      },
    },
  ],
  gates: [
    {
      kind: "pick",
      figure: "concurrent",
      question: {
        en: "“n2 sends to n3”: which events are neither before nor after it?",
        de: "„n2 schreibt an n3“: Welche Ereignisse liegen weder davor noch danach?",
      },
      options: EVENTS.map((id) => ({ id, text: EVENT_TEXTS[id] })),
    },
    {
      kind: "number",
      figure: "misordered",
      question: {
        en: "Take all pairs in which one event could have influenced the other. How many do the time stamps put in the wrong order?",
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
      title: { en: "Neither before nor after", de: "Weder davor noch danach" },
      unit: "",
      band: { is: ["n3#22", "n1#26", "n1#29"] },
    },
    pairs: { title: { en: "Pairs with an order", de: "Paare mit einer Ordnung" }, unit: "", band: [10, 28] },
    misordered: {
      title: { en: "Put in the wrong order by clocks", de: "Von Uhren falsch geordnet" },
      unit: "",
      band: [1, 20],
    },
    byVector: {
      title: { en: "Put in the wrong order by vector clocks", de: "Von Vektoruhren falsch geordnet" },
      unit: "",
      band: [0, 0],
    },
    bytes: {
      title: { en: "Size of a vector clock", de: "Größe einer Vektoruhr" },
      unit: "B",
      band: [12, 12],
      theory: { value: 12, text: { en: "4 bytes for each of 3 lines", de: "4 Byte für jede von 3 Linien" } },
    },
  },
  seeds: [1, 2, 3, 4, 5],
  explanation: [
    {
      en: "Of {pairs} pairs with an order, the time stamps put {misordered} the wrong way round: a letter was read “before” it was sent.",
      de: "Von {pairs} Paaren mit einer Ordnung stellten die Uhrzeiten {misordered} auf den Kopf: Ein Brief wurde gelesen, „bevor“ er geschickt war.",
    },
    {
      en: "A vector clock counts instead: every node remembers the newest event it knows of on each line, and sends that along. It put {byVector} in the wrong order, for {bytes} on every letter.",
      de: "Eine Vektoruhr zählt stattdessen: Jeder Knoten merkt sich das neueste Ereignis, das er von jeder Linie kennt, und schickt das mit. Sie ordnete {byVector} falsch, für {bytes} auf jedem Brief.",
    },
    {
      en: "And it can say what no clock can: neither. Such events happened side by side, and nobody can tell which was first.",
      de: "Und sie kann sagen, was keine Uhr kann: weder noch. Solche Ereignisse geschahen nebeneinander, und niemand kann sagen, welches zuerst kam.",
    },
  ],
  misconceptions: [
    {
      id: "earlier-is-before",
      isBehind: ({ concurrent }) =>
        Array.isArray(concurrent) && !(concurrent as readonly string[]).includes("n3#22"),
      text: {
        en: "“It was earlier, so it came before.” n3 had written to n1 by then, and no word of that had reached n2.",
        de: "„Es war früher, also davor.“ n3 hatte da schon an n1 geschrieben, und nichts davon hatte n2 erreicht.",
      },
      counterExample: {
        ...lit,
        look: {
          en: "The past of the selected event is lit: the letter of n3 is not in it.",
          de: "Die Vergangenheit des gewählten Ereignisses leuchtet: Der Brief von n3 gehört nicht dazu.",
        },
      },
    },
    {
      id: "later-is-after",
      isBehind: ({ concurrent }) =>
        Array.isArray(concurrent) && !(concurrent as readonly string[]).includes("n1#29"),
      text: {
        en: "“It was later, so it came after.” Only what the letter of n2 reaches comes after it, and n1 got none.",
        de: "„Es war später, also danach.“ Danach kommt nur, was der Brief von n2 erreicht, und n1 bekam keinen.",
      },
      counterExample: {
        ...lit,
        look: {
          en: "The future of the selected event goes through n3 only.",
          de: "Die Zukunft des gewählten Ereignisses führt nur über n3.",
        },
      },
    },
    {
      id: "stamps-tell-the-order",
      isBehind: ({ misordered }) => Number(misordered) === 0,
      text: {
        en: "“Time stamps tell the order.” Of one clock they do. Two clocks never quite agree.",
        de: "„Zeitstempel zeigen die Reihenfolge.“ Die einer Uhr schon. Zwei Uhren sind sich nie ganz einig.",
      },
      counterExample: {
        ...run,
        fromUs: 530_000,
        untilUs: 562_000,
        speed: 0.02,
        lens: "events",
        look: {
          en: "n3 reads the letter of n2 before n2 has sent it, if you believe their clocks.",
          de: "n3 liest den Brief von n2, bevor n2 ihn geschickt hat, wenn man ihren Uhren glaubt.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Select two events yourself: the lens says before, after, or neither.",
        de: "Wähle selbst zwei Ereignisse: Die Ansicht sagt davor, danach oder weder noch.",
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
      en: "a came before b when no count of a is larger than that of b, and one is smaller.",
      de: "a kam vor b, wenn keine Zahl von a größer ist als die von b, und eine kleiner.",
    },
  },
};
