/** Lesson 7, two halves of a cluster: who may write while the network is cut, and how soon is there a new leader? */

import type { InputRecord } from "../../../../engine/world/input.ts";
import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { CUT_US, HEAL_US } from "./two-halves-setup.ts";

const scenario = "two-halves";
const END_US = 2_600_000;

const cut = (...group: readonly string[]): InputRecord => ({
  atUs: CUT_US,
  action: { kind: "partition", target: "network", group },
});
const heal: InputRecord = { atUs: HEAL_US, action: { kind: "heal_all", target: "network" } };

/** With seed 1 the leader is n1. */
const run: LessonRun = {
  scenario,
  seed: 1,
  inputs: [cut("n1", "n2"), heal],
  fromUs: CUT_US - 20_000,
  untilUs: END_US,
  speed: 0.1,
  page: "raft",
};
/** The same without the healing. */
const unhealed: LessonRun = { ...run, inputs: [cut("n1", "n2")], untilUs: 1_900_000 };

export const twoHalvesLesson: Lesson = {
  id: "two-halves",
  number: 7,
  repeats: { chapter: "raft", section: "a-partition" },
  minutes: 7,
  after: ["partition", "split", "cut_link", "cut_links", "crash_node"],
  title: { en: "Raft under a network partition", de: "Raft bei einer Netzwerkpartition" },
  subtitle: { en: "Two halves of a cluster", de: "Zwei Hälften eines Clusters" },
  keywords: ["raft", "split brain", "quorum", "netsplit", "leader election"],
  question: {
    en: "The network is about to be partitioned: the leader n1 and n2 on one side, n3, n4 and n5 on the other. Which side can still commit writes?",
    de: "Gleich wird das Netz partitioniert: der Leader n1 mit n2 auf der einen Seite, n3, n4 und n5 auf der anderen. Welche Seite kann noch committen?",
  },
  setting: {
    en: "Five servers replicate one log. An entry is committed once the leader knows that three of them have it. The leader sends a heartbeat every 37.5 ms. A follower that hears nothing for its election timeout, chosen at random between 150 and 300 ms, starts an election.",
    de: "Fünf Server replizieren ein Log. Ein Eintrag ist committet, sobald der Leader weiß, dass drei ihn haben. Der Leader sendet alle 37,5 ms einen Heartbeat. Hört ein Follower bis zu seinem Election-Timeout (zufällig zwischen 150 und 300 ms) nichts, startet er eine Wahl.",
  },
  run,
  captions: [
    {
      atUs: CUT_US,
      text: {
        en: "The partition begins. n1 still considers itself the leader and appends its clients' writes.",
        de: "Die Partition beginnt. n1 hält sich noch für den Leader und hängt die Einträge seiner Clients an.",
      },
    },
    {
      atUs: 1_665_000,
      text: {
        en: "n1 has not heard from a majority for 150 ms and steps down. On the other side the first election timeout expires.",
        de: "n1 hat seit 150 ms keine Mehrheit gehört und tritt zurück. Auf der anderen Seite läuft der erste Election-Timeout ab.",
      },
    },
    {
      atUs: 1_700_000,
      text: {
        en: "Three of five are a majority: they elect a leader for a new term and commit again.",
        de: "Drei von fünf sind eine Mehrheit: Sie wählen einen Leader für einen neuen Term und committen wieder.",
      },
    },
    {
      atUs: HEAL_US,
      text: {
        en: "The partition heals. Watch the commit index of n1 and n2.",
        de: "Die Partition ist behoben. Achte auf den Commit-Index von n1 und n2.",
      },
    },
  ],
  gates: [
    {
      kind: "pick",
      figure: "writers",
      isInPicture: false,
      question: {
        en: "Which servers commit new entries during the partition?",
        de: "Welche Server committen während der Partition neue Einträge?",
      },
      options: ["n1", "n2", "n3", "n4", "n5"].map((id) => ({ id, text: { en: id, de: id } })),
    },
    {
      kind: "number",
      figure: "wait",
      question: {
        en: "On average, how long after n1's last heartbeat is a new leader elected?",
        de: "Wie lange nach dem letzten Heartbeat von n1 ist im Mittel ein neuer Leader gewählt?",
      },
      min: 0,
      max: 600,
      step: 10,
      tolerance: 30,
    },
    {
      kind: "choice",
      figure: "fate",
      question: {
        en: "n1 appends entries after the cut. What happens to them when the partition heals?",
        de: "n1 hängt weiter Einträge an. Was wird aus ihnen, wenn die Partition endet?",
      },
      options: [
        {
          id: "merged",
          text: { en: "They are merged with the others", de: "Sie werden mit den anderen vereint" },
        },
        { id: "dropped", text: { en: "They are dropped", de: "Sie werden verworfen" } },
        {
          id: "kept",
          text: { en: "They win: n1 was the leader first", de: "Sie gewinnen: n1 war zuerst Leader" },
        },
      ],
    },
  ],
  figures: {
    writers: {
      title: { en: "Servers that commit", de: "Server, die committen" },
      unit: "",
      band: { is: ["n3", "n4", "n5"] },
    },
    smaller: {
      title: { en: "Entries committed by the minority", de: "Von der Minderheit committete Einträge" },
      unit: "",
      band: [0, 0],
    },
    larger: {
      title: { en: "Entries committed by the majority", de: "Von der Mehrheit committete Einträge" },
      unit: "",
      band: [8, 60],
    },
    wait: {
      title: { en: "Time to elect a new leader", de: "Zeit bis zum neuen Leader" },
      unit: "ms",
      band: [150, 700],
      mean: { band: [195, 225] },
      theory: {
        value: 203.75,
        text: {
          en: "The first of three timeouts, each uniform between 150 and 300 ms, expires after 150 + 150 ÷ 4 = 187.5 ms on average. Two round trips follow, PreVote and RequestVote. Each waits for the slower of two replies, 8.1 ms.",
          de: "Der erste von drei Timeouts, jeder gleichverteilt zwischen 150 und 300 ms, läuft im Mittel nach 150 + 150 ÷ 4 = 187,5 ms ab. Es folgen zwei Roundtrips, PreVote und RequestVote. Jeder wartet auf die langsamere von zwei Antworten, 8,1 ms.",
        },
      },
    },
    stranded: {
      title: { en: "Entries dropped by n1", de: "Von n1 verworfene Einträge" },
      unit: "",
      band: [1, 20],
    },
    fate: {
      title: { en: "Fate of those entries", de: "Was aus ihnen wird" },
      unit: "",
      band: { is: "dropped" },
    },
  },
  seeds: Array.from({ length: 100 }, (_, i) => i + 1),
  explanation: [
    {
      en: "Only a majority can commit, and there can be only one. The minority committed {smaller} entries, the majority {larger}.",
      de: "Nur eine Mehrheit kann committen, und es gibt höchstens eine. Die Minderheit committete {smaller} Einträge, die Mehrheit {larger}.",
    },
    {
      en: "The cost is brief unavailability: {wait} without a leader on average. Shorter timeouts would reduce it, but trigger an election at every network hiccup.",
      de: "Der Preis ist eine kurze Nichtverfügbarkeit: im Mittel {wait} ohne Leader. Kürzere Timeouts würden sie verkürzen, aber bei jeder Netzstörung eine Wahl auslösen.",
    },
    {
      en: "The {stranded} uncommitted entries of the minority were discarded. That is safe because none had been acknowledged to a client.",
      de: "Die {stranded} nicht committeten Einträge der Minderheit wurden verworfen. Das ist sicher, weil keiner einem Client bestätigt worden war.",
    },
  ],
  misconceptions: [
    {
      id: "the-leader-decides",
      isBehind: ({ writers }) => Array.isArray(writers) && (writers as readonly string[]).includes("n1"),
      text: {
        en: "“The leader decides.” It only proposes: an entry is committed when a majority has it.",
        de: "„Der Leader entscheidet.“ Er schlägt nur vor: Committet ist, was eine Mehrheit hat.",
      },
      counterExample: {
        ...unhealed,
        page: "consensus",
        selection: "n1",
        look: {
          en: "The log of n1 grows, but its commit index does not advance.",
          de: "Das Log von n1 wächst, sein Commit-Index nicht.",
        },
      },
    },
    {
      id: "a-cut-stops-everything",
      isBehind: ({ writers }) => Array.isArray(writers) && writers.length === 0,
      text: {
        en: "“A partitioned cluster must stop.” Only the minority must.",
        de: "„Ein partitionierter Cluster muss anhalten.“ Nur die Minderheit muss das.",
      },
      counterExample: {
        ...run,
        inputs: [cut("n4", "n5")],
        untilUs: 1_900_000,
        look: {
          en: "n4 and n5 are partitioned off, and n1 keeps committing in the same term.",
          de: "n4 und n5 sind abgetrennt, und n1 committet im selben Term weiter.",
        },
      },
    },
    {
      id: "the-dead-vote",
      isBehind: ({ wait }) => Number(wait) > 300,
      text: {
        en: "“All followers have to notice first.” One is enough: the first to time out requests votes from the others.",
        de: "„Erst müssen es alle Follower merken.“ Einer genügt: Wessen Timeout zuerst abläuft, der bittet die anderen um Stimmen.",
      },
      counterExample: {
        ...unhealed,
        untilUs: 1_677_000,
        look: {
          en: "n5 is already the leader, and n3 and n4 never timed out.",
          de: "n5 ist schon Leader, und bei n3 und n4 ist nie ein Timeout abgelaufen.",
        },
      },
    },
    {
      id: "both-are-right",
      isBehind: ({ fate }) => fate === "merged" || fate === "kept",
      text: {
        en: "“Both sides were right.” Then two clients could have had conflicting writes acknowledged.",
        de: "„Beide Seiten hatten recht.“ Dann hätten zwei Clients widersprüchliche Bestätigungen bekommen können.",
      },
      counterExample: {
        ...run,
        fromUs: HEAL_US - 20_000,
        untilUs: HEAL_US + 100_000,
        page: "consensus",
        selection: "n1",
        look: {
          en: "n1 truncates its log and adopts the new leader's entries.",
          de: "n1 kürzt sein Log und übernimmt die Einträge des neuen Leaders.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Two leaders at once. Compare their terms: which one do the others follow?",
        de: "Zwei Leader zugleich. Vergleiche ihre Terms: Wem folgen die anderen?",
      },
      run: { ...run, seed: 4, inputs: [cut("n5", "n1"), heal], fromUs: 1_670_000 },
    },
    {
      text: {
        en: "A 2–2–1 partition: does any side have a majority?",
        de: "Eine Partition 2–2–1: Hat noch eine Seite die Mehrheit?",
      },
      run: {
        ...run,
        inputs: [
          {
            atUs: CUT_US,
            action: { kind: "split", target: "network", groups: [["n1", "n2"], ["n3", "n4"], ["n5"]] },
          },
          heal,
        ],
      },
    },
    {
      text: {
        en: "Heartbeats every 100 ms instead of 37.5 ms: how long does failover take now?",
        de: "Heartbeats alle 100 statt 37,5 ms: Wie lange dauert das Failover jetzt?",
      },
      run: {
        ...unhealed,
        parameters: { heartbeatMs: 100 },
        speed: 0.25,
        untilUs: 3_000_000,
      },
    },
  ],
  elixir: {
    code: `# ra: the Raft library behind RabbitMQ's quorum queues
servers = for node <- [:n1, :n2, :n3, :n4, :n5], do: {:register, node}
{:ok, _, _} = :ra.start_cluster(:default, :register, {:module, Register, %{}}, servers)

case :ra.process_command({:register, :n1}, {:write, 7}, 500) do
  {:ok, reply, _leader} -> reply
  {:timeout, _server} -> :unknown_outcome
end`,
    text: {
      en: "On the minority side the call times out. A timeout is not a rejection: the entry may still be committed later, so retry with the same request id.",
      de: "Auf der Minderheitsseite endet der Aufruf mit einem Timeout. Das ist keine Ablehnung: Der Eintrag kann später noch committet werden. Wiederhole ihn also mit derselben Request-ID.",
    },
  },
};
