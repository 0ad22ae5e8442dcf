/** Lesson 24, CRDTs: replicas converge without coordination, which does not keep an invariant. */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { CUT_US, END_US, HEAL_US } from "./crdt-counter-setup.ts";

const run: LessonRun = {
  scenario: "last-seats",
  seed: 1,
  fromUs: CUT_US - 1_000_000,
  untilUs: END_US,
  speed: 1,
  page: "counters",
};

export const crdtCounterLesson: Lesson = {
  id: "crdt-counter",
  number: 24,
  repeats: { chapter: "replication", section: "ask-nobody" },
  minutes: 6,
  after: ["partition", "split", "heal_all"],
  title: { en: "CRDTs: convergence and invariants" },
  subtitle: { en: "Conflict-free, and oversold" },
  keywords: ["CRDT", "G-Counter", "eventual consistency", "last write wins", "gossip"],
  question: {
    en: "Five box offices count their sales in a conflict-free replicated counter, and each stops selling at 200. Does that keep a hall of 200 seats from being oversold?",
  },
  setting: {
    en: "The counter is a G-Counter, a CRDT: each node increments its own entry, gossip merges two copies by the maximum of each entry, and the value is their sum. Each office has two customers a second. From 12 s to 26 s, n4 and n5 are cut off. The same customers also buy from a last-write-wins counter, and through Raft.",
  },
  run,
  predict: { fromUs: 100_000 },
  captions: [
    {
      atUs: 0,
      text: { en: "Each bar is one replica's copy of the counter. Gossip keeps the copies close." },
    },
    {
      atUs: CUT_US,
      text: {
        en: "n4 and n5 are cut off. Both sides go on selling, and each sees only its own entries grow.",
      },
    },
    {
      atUs: 18_000_000,
      text: {
        en: "The hall fills up before any replica has counted 200. Watch the tickets sold.",
      },
    },
    { atUs: HEAL_US, text: { en: "The partition heals, and the copies merge." } },
  ],
  gates: [
    {
      kind: "number",
      figure: "oversold",
      question: { en: "How many tickets beyond the 200 seats are sold with the G-Counter?" },
      min: 0,
      max: 120,
      step: 5,
      tolerance: 25,
    },
    {
      kind: "choice",
      figure: "count",
      question: {
        en: "With one entry for each node, what do the replicas count after the partition has healed?",
      },
      options: [
        { id: "total", text: { en: "Exactly the tickets sold on both sides" } },
        { id: "differ", text: { en: "Different values, until somebody repairs them" } },
        { id: "less", text: { en: "The larger side's value" } },
      ],
    },
    {
      kind: "choice",
      figure: "lastWrite",
      question: {
        en: "The other counter is one number, and the newest timestamp wins. All clocks are exact. What does it count?",
      },
      options: [
        { id: "all", text: { en: "Every ticket that it sold" } },
        { id: "fewer", text: { en: "Fewer than it sold" } },
      ],
    },
  ],
  figures: {
    oversold: { title: { en: "Oversold with the G-Counter" }, unit: "", band: [25, 95] },
    count: { title: { en: "What the G-Counter ends at" }, unit: "", band: { is: "total" } },
    counted: { title: { en: "Value of the G-Counter" }, unit: "", band: [225, 295] },
    timedOut: { title: { en: "Customers without an answer, G-Counter" }, unit: "", band: [0, 0] },
    lastWrite: { title: { en: "What last write wins ends at" }, unit: "", band: { is: "fewer" } },
    soldByLastWrite: { title: { en: "Sold with last write wins" }, unit: "", band: [250, 350] },
    countedByLastWrite: { title: { en: "Counted on n1, last write wins" }, unit: "", band: [60, 160] },
    oversoldByRaft: { title: { en: "Oversold with Raft" }, unit: "", band: [0, 0] },
    timedOutByRaft: { title: { en: "Customers without an answer, Raft" }, unit: "", band: [25, 90] },
  },
  seeds: [1, 2, 3],
  explanation: [
    {
      en: "The G-Counter kept its promise: every replica ended at {counted}, exactly the tickets sold. Its merge is commutative, associative and idempotent, so replicas that have seen the same updates agree, in whatever order and however often they arrived. This is strong eventual consistency.",
    },
    {
      en: "It promises nothing about a limit. Each office checked its own copy, which lacked the other side's sales, and together they sold {oversold} tickets too many. Two states that are each within the limit can merge into one that is not.",
    },
    {
      en: "Such an invariant needs coordination. Raft oversold {oversoldByRaft} seats, but left {timedOutByRaft} customers without an answer, against {timedOut} with the G-Counter. A middle way is escrow: divide the seats among the offices beforehand, and coordinate only to move them.",
    },
    {
      en: "Last write wins keeps only one of two concurrent increments. It has sold {soldByLastWrite} tickets, n1 counts {countedByLastWrite}, and so it is still selling. Its replicas would agree once the sales stop, but on a wrong number.",
    },
  ],
  misconceptions: [
    {
      id: "conflict-free-means-correct",
      isBehind: ({ oversold }) => Number(oversold) < 25,
      text: {
        en: "“Conflict-free means that nothing can go wrong.” It means that copies always merge. A check against a local copy is still a check against old data.",
      },
      counterExample: {
        ...run,
        fromUs: 19_000_000,
        untilUs: HEAL_US - 100_000,
        look: {
          en: "The tickets sold pass the line while the replicas still count less. Raft stops at the line.",
        },
      },
    },
    {
      id: "one-side-must-lose",
      isBehind: ({ count }) => count === "differ" || count === "less",
      text: {
        en: "“After a partition, one side's updates must give way.” Each entry has a single writer, so taking the maximum loses nothing.",
      },
      counterExample: {
        ...run,
        fromUs: HEAL_US - 200_000,
        speed: 0.25,
        look: {
          en: "Each replica takes the larger value of every entry, and all five reach the tickets sold.",
        },
      },
    },
    {
      id: "timestamps-are-enough",
      isBehind: ({ lastWrite }) => lastWrite === "all",
      text: {
        en: "“With exact clocks, the newest value is the right one.” The newest writer need not have seen the write before it.",
      },
      counterExample: {
        ...run,
        fromUs: 0,
        untilUs: CUT_US - 1_000_000,
        look: {
          en: "There is no partition yet, and last write wins already counts far fewer tickets than it sold.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Fifty customers a second sell the hall out before the partition begins. Is the delay of gossip enough to oversell?",
      },
      run: { ...run, parameters: { peoplePerSecond: 50 }, fromUs: 2_000_000, untilUs: 6_000_000, speed: 0.5 },
    },
    {
      text: {
        en: "The same run with latency and messages for all five protocols. What does coordination cost?",
      },
      run: { ...run, page: "consensus" },
    },
  ],
  elixir: {
    code: `defmodule GCounter do
  def increment(counter), do: Map.update(counter, node(), 1, &(&1 + 1))
  def merge(a, b), do: Map.merge(a, b, fn _node, x, y -> max(x, y) end)
  def value(counter), do: counter |> Map.values() |> Enum.sum()
end

GCounter.merge(%{n1: 150, n4: 40}, %{n1: 100, n4: 90}) |> GCounter.value()
#=> 240`,
    text: {
      en: "Both copies are below 200, and their merge is above it. Phoenix.Presence uses a CRDT where that is harmless: a list of who is online has no limit to keep.",
    },
  },
};
