/** Lesson 21, the CAP theorem: a node that is cut off can answer or be linearizable, but not both. */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { CUT_US, END_US, HEAL_US, PARAMETERS, PARTITION } from "./cap-theorem-setup.ts";

const run: LessonRun = {
  scenario: "registers",
  seed: 1,
  parameters: PARAMETERS,
  inputs: PARTITION,
  fromUs: 500_000,
  untilUs: END_US,
  speed: 0.3,
  page: "client-history",
};

export const capTheoremLesson: Lesson = {
  id: "cap-theorem",
  number: 21,
  repeats: { chapter: "replication", section: "what-about-reads" },
  minutes: 7,
  after: ["partition", "split"],
  title: { en: "CAP and linearizability" },
  subtitle: { en: "No answer, or an old one" },
  keywords: ["CAP theorem", "linearizability", "stale read", "availability", "PACELC"],
  question: {
    en: "A partition cuts n4 and n5 off from the rest of a Raft cluster. Both have a full copy of the data. Can their clients still read it?",
  },
  setting: {
    en: "Five nodes replicate one register, and a client on each reads and writes it. Half of the calls are local reads of the node's own copy; the rest go through Raft, which is linearizable: each operation appears to take effect at one instant between its call and its reply. The partition lasts from 2 s to 6 s.",
  },
  run,
  predict: { fromUs: 1_500_000, page: "stage" },
  captions: [
    {
      atUs: 0,
      text: {
        en: "Each mark is one call; the first ones wait for an election. Look for crosses among the local reads.",
      },
    },
    {
      atUs: CUT_US,
      text: {
        en: "n4 and n5 are cut off. Their calls through Raft get no answer, while the majority goes on writing.",
      },
    },
    {
      atUs: 3_800_000,
      text: {
        en: "Local reads on n4 and n5 are answered at once, with a value that has long been overwritten.",
      },
    },
    { atUs: HEAL_US, text: { en: "The partition heals. n4 and n5 catch up and answer through Raft again." } },
  ],
  gates: [
    {
      kind: "choice",
      figure: "minority",
      question: { en: "During the partition, what does a read through Raft return on n4 or n5?" },
      options: [
        { id: "current", text: { en: "The current value" } },
        { id: "old", text: { en: "The last value that the node knows" } },
        { id: "nothing", text: { en: "Nothing: it fails or times out" } },
      ],
    },
    {
      kind: "number",
      figure: "stale",
      question: { en: "What share of the local reads on n4 and n5 is stale during the partition?" },
      min: 0,
      max: 100,
      step: 5,
      tolerance: 15,
    },
    {
      kind: "choice",
      figure: "healthy",
      question: {
        en: "Now the same clients without any partition. Is their history, local reads included, linearizable?",
      },
      options: [
        { id: "linearizable", text: { en: "Yes" } },
        { id: "not linearizable", text: { en: "No" } },
      ],
    },
  ],
  figures: {
    minority: { title: { en: "Answer through Raft in the minority" }, unit: "", band: { is: "nothing" } },
    refused: { title: { en: "Unanswered calls in the minority" }, unit: "", band: [10, 60] },
    majority: { title: { en: "Calls through Raft answered in the majority" }, unit: "%", band: [90, 100] },
    available: { title: { en: "Local reads answered in the minority" }, unit: "%", band: [90, 100] },
    stale: { title: { en: "Stale local reads in the minority" }, unit: "%", band: [55, 100] },
    healthy: { title: { en: "History without a partition" }, unit: "", band: { is: "not linearizable" } },
    strict: { title: { en: "History without local reads" }, unit: "", band: { is: "linearizable" } },
  },
  seeds: [1, 2, 3],
  explanation: [
    {
      en: "A node that is cut off cannot know whether the other side has written. It must either withhold its answer or risk an old one. That is the CAP theorem: during a partition, no system is both linearizable and available on every running node.",
    },
    {
      en: "Raft chooses consistency. From 2 s to 6 s, all {refused} calls through it on n4 and n5 went unanswered, while the majority answered {majority} of its own. The unanswered calls at the very start came before the first election. In a second run without local reads, the checker finds the whole history {strict}.",
    },
    {
      en: "Local reads choose availability: n4 and n5 answered {available} of them, and {stale} were stale. So the choice is made for each operation, not once for a database. The invariants stay green, because local reads never promised to be linearizable.",
    },
    {
      en: "Even in a run without a partition the history was {healthy}: a client can hear of a commit before a follower does. Without a partition, consistency still costs latency; PACELC is the name for both trade-offs together.",
    },
  ],
  misconceptions: [
    {
      id: "reads-need-no-quorum",
      isBehind: ({ minority }) => minority === "current" || minority === "old",
      text: {
        en: "“A read changes nothing, so it needs no majority.” A linearizable read must rule out a newer write, and only a majority can.",
      },
      counterExample: {
        ...run,
        parameters: { ...PARAMETERS, staleReadsPercent: 0 },
        fromUs: CUT_US,
        untilUs: HEAL_US,
        speed: 0.5,
        look: { en: "Every call goes through Raft. No read is stale, and n4 and n5 answer nothing." },
      },
    },
    {
      id: "raft-keeps-replicas-current",
      isBehind: ({ stale }) => Number(stale) < 70,
      text: {
        en: "“Raft keeps every copy up to date.” It guarantees one order of writes, not that each node has reached the end of it.",
      },
      counterExample: {
        ...run,
        fromUs: CUT_US,
        untilUs: 4_000_000,
        look: { en: "After the majority's first write, every local read on n4 and n5 is stale." },
      },
    },
    {
      id: "only-partitions-matter",
      isBehind: ({ healthy }) => healthy === "linearizable",
      text: {
        en: "“Without a partition, any replica will do.” Replication takes time, so a follower is often one write behind.",
      },
      counterExample: {
        ...run,
        inputs: [],
        untilUs: 5_000_000,
        speed: 0.5,
        look: { en: "No link fails in this run, and still some local reads are stale." },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "A 2–2–1 partition leaves no majority. Which calls are still answered, and are the local reads stale?",
      },
      run: {
        ...run,
        speed: 0.5,
        inputs: [
          {
            atUs: CUT_US,
            action: { kind: "split", target: "network", groups: [["n1", "n2"], ["n3", "n4"], ["n5"]] },
          },
        ],
      },
    },
    {
      text: {
        en: "The clients pause ten times as long between calls. Are local reads safe now, or only stale less often?",
      },
      run: { ...run, speed: 1, parameters: { ...PARAMETERS, thinkMs: 700 } },
    },
  ],
  elixir: {
    code: `# ra: the Raft library behind RabbitMQ's quorum queues
server = {:register, node()}

# Linearizable: the leader confirms with a majority first
:ra.consistent_query(server, &Function.identity/1, 500)

# Available: this node's copy, however old
:ra.local_query(server, &Function.identity/1)`,
    text: {
      en: "On the minority side the first call fails and the second succeeds. Use a local query only where an old value does no harm.",
    },
  },
};
