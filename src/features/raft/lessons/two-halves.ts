/** Lesson 7, two halves of a cluster: who may write while the network is cut, and how soon is there a new leader? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { DISTRIBUTED_SYSTEMS_PATH, ONE_CLASS_PATH } from "../../../analysis/lessons/paths.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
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
  lens: "stage",
};
/** The same without the healing. */
const unhealed: LessonRun = { ...run, inputs: [cut("n1", "n2")], untilUs: 1_900_000 };

export const twoHalvesLesson: Lesson = {
  id: "two-halves",
  number: 7,
  paths: [DISTRIBUTED_SYSTEMS_PATH, ONE_CLASS_PATH],
  minutes: 7,
  after: ["partition", "split", "cut_link", "cut_links", "crash_node"],
  title: { en: "Raft under a network partition", de: "Raft bei einer Netzwerkpartition" },
  subtitle: { en: "Two halves of a cluster", de: "Zwei Hälften eines Clusters" },
  keywords: ["raft", "split brain", "quorum", "netsplit", "leader election"],
  question: {
    en: "The network is about to split: the leader n1 with n2 on one side, n3, n4 and n5 on the other. Who may still write?",
    de: "Gleich zerfällt das Netz: der Anführer n1 mit n2 auf der einen Seite, n3, n4 und n5 auf der anderen. Wer darf noch schreiben?",
  },
  setting: {
    en: "Five servers keep the same log. An entry counts once the leader knows that three of them have it: then it is committed. The leader is heard every 37.5 ms. Whoever hears nothing for 150 to 300 ms, a time drawn anew each time, stands for election.",
    de: "Fünf Server führen dasselbe Log. Ein Eintrag gilt, sobald der Anführer weiß, dass drei ihn haben: Dann ist er festgeschrieben. Alle 37,5 ms meldet sich der Anführer. Wer 150 bis 300 ms nichts hört, jedes Mal neu ausgelost, stellt sich zur Wahl.",
  },
  run,
  captions: [
    {
      atUs: CUT_US,
      text: {
        en: "The cut. n1 still believes that it leads, and writes down what its clients send.",
        de: "Der Schnitt. n1 glaubt noch, dass er führt, und schreibt auf, was seine Clients schicken.",
      },
    },
    {
      atUs: 1_665_000,
      text: {
        en: "n1 has not heard a majority for 150 ms: it stops leading. On the other side the first timer ends.",
        de: "Seit 150 ms hat n1 keine Mehrheit gehört: Er gibt die Führung ab. Drüben läuft die erste Uhr ab.",
      },
    },
    {
      atUs: 1_700_000,
      text: {
        en: "Three of five are a majority: they have a new leader in a new term, and commit again.",
        de: "Drei von fünf sind eine Mehrheit: Sie haben einen neuen Anführer, eine neue Amtszeit, und schreiben wieder fest.",
      },
    },
    {
      atUs: HEAL_US,
      text: {
        en: "The network heals. Watch the commit numbers of n1 and n2.",
        de: "Das Netz ist wieder ganz. Achte auf die Zahlen hinter „commit“ bei n1 und n2.",
      },
    },
  ],
  gates: [
    {
      kind: "pick",
      figure: "writers",
      question: {
        en: "On which servers are new entries committed while the network is cut?",
        de: "Auf welchen Servern werden neue Einträge festgeschrieben, solange das Netz getrennt ist?",
      },
      options: ["n1", "n2", "n3", "n4", "n5"].map((id) => ({ id, text: { en: id, de: id } })),
    },
    {
      kind: "number",
      figure: "wait",
      question: {
        en: "How long after the last word from n1 is there a new leader, on average?",
        de: "Wie lange nach dem letzten Lebenszeichen von n1 gibt es im Mittel einen neuen Anführer?",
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
        en: "n1 goes on writing down entries. What becomes of them when the network heals?",
        de: "n1 schreibt weiter Einträge auf. Was wird aus ihnen, wenn das Netz heilt?",
      },
      options: [
        {
          id: "merged",
          text: { en: "They are merged with the others", de: "Sie werden mit den anderen vereint" },
        },
        {
          id: "kept",
          text: { en: "They win: n1 was the leader first", de: "Sie gewinnen: n1 war zuerst Anführer" },
        },
        { id: "dropped", text: { en: "They are dropped", de: "Sie werden verworfen" } },
      ],
    },
  ],
  figures: {
    writers: {
      title: { en: "Servers that commit", de: "Server, die festschreiben" },
      unit: "",
      band: { is: ["n3", "n4", "n5"] },
    },
    smaller: {
      title: { en: "Committed by the smaller half", de: "Festgeschrieben von der kleineren Hälfte" },
      unit: "",
      band: [0, 0],
    },
    larger: {
      title: { en: "Committed by the larger half", de: "Festgeschrieben von der größeren Hälfte" },
      unit: "",
      band: [8, 60],
    },
    wait: {
      title: { en: "Wait for a new leader", de: "Warten auf einen neuen Anführer" },
      unit: "ms",
      band: [150, 700],
      mean: { band: [195, 225] },
      theory: {
        value: 203.75,
        text: {
          en: "The first of three timers, each anywhere from 150 to 300 ms, ends after 150 + 150 ÷ 4 = 187.5 ms on average. Two questions to the others follow: would you vote for me, and do you. Each waits for the slower of two answers, 8.1 ms.",
          de: "Die erste von drei Uhren, jede irgendwo zwischen 150 und 300 ms, läuft im Mittel nach 150 + 150 ÷ 4 = 187,5 ms ab. Dann folgen zwei Fragen an die anderen: Würdet ihr mich wählen, und wählt ihr mich? Jede wartet auf die langsamere von zwei Antworten, 8,1 ms.",
        },
      },
    },
    stranded: {
      title: { en: "Entries dropped by n1", de: "Von n1 verworfene Einträge" },
      unit: "",
      band: [1, 20],
    },
    fate: {
      title: { en: "What becomes of them", de: "Was aus ihnen wird" },
      unit: "",
      band: { is: "dropped" },
    },
  },
  seeds: Array.from({ length: 100 }, (_, i) => i + 1),
  explanation: [
    {
      en: "Only a majority may decide, and there is only one: three of five. The smaller half committed {smaller} entries, the larger {larger}.",
      de: "Entscheiden darf nur eine Mehrheit, und es gibt nur eine: drei von fünf. Die kleinere Hälfte schrieb {smaller} Einträge fest, die größere {larger}.",
    },
    {
      en: "The price is a pause: {wait} on average without a leader. Shorter timers would shorten it, and call an election at every hiccup of the network.",
      de: "Der Preis ist eine Pause: im Mittel {wait} ohne Anführer. Kürzere Uhren würden sie verkürzen, und bei jedem Schluckauf des Netzes wählen lassen.",
    },
    {
      en: "The {stranded} entries that the smaller half had written down were dropped. No client had been told that they count: that is why one may drop them.",
      de: "Die {stranded} Einträge, die die kleinere Hälfte aufgeschrieben hatte, wurden verworfen. Keinem Client war gesagt worden, dass sie gelten: Darum darf man sie verwerfen.",
    },
  ],
  misconceptions: [
    {
      id: "the-leader-decides",
      isBehind: ({ writers }) => Array.isArray(writers) && (writers as readonly string[]).includes("n1"),
      text: {
        en: "“The leader decides.” It only proposes: what counts is what a majority has.",
        de: "„Der Anführer entscheidet.“ Er schlägt nur vor: Es gilt, was eine Mehrheit hat.",
      },
      counterExample: {
        ...unhealed,
        lens: "consensus",
        selection: "n1",
        look: {
          en: "The log of n1 grows and its commit line stands still.",
          de: "Das Log von n1 wächst, seine Commit-Linie steht.",
        },
      },
    },
    {
      id: "a-cut-stops-everything",
      isBehind: ({ writers }) => Array.isArray(writers) && writers.length === 0,
      text: {
        en: "“A cluster that is cut must stop.” Only the part without a majority must.",
        de: "„Ein getrennter Cluster muss anhalten.“ Nur der Teil ohne Mehrheit muss es.",
      },
      counterExample: {
        ...run,
        inputs: [cut("n4", "n5")],
        untilUs: 1_900_000,
        look: {
          en: "n4 and n5 are cut off, and n1 commits on as if nothing had happened, in the same term.",
          de: "n4 und n5 sind abgetrennt, und n1 schreibt weiter fest, als wäre nichts, in derselben Amtszeit.",
        },
      },
    },
    {
      id: "the-dead-vote",
      isBehind: ({ wait }) => Number(wait) > 300,
      text: {
        en: "“They all have to notice first.” One is enough: the first whose timer ends asks the others.",
        de: "„Erst müssen es alle merken.“ Einer genügt: Wessen Uhr zuerst abläuft, der fragt die anderen.",
      },
      counterExample: {
        ...unhealed,
        untilUs: 1_677_000,
        look: {
          en: "n5 already leads, and the timers of n3 and n4 have not run out once.",
          de: "n5 führt schon, und die Uhren von n3 und n4 sind noch kein einziges Mal abgelaufen.",
        },
      },
    },
    {
      id: "both-are-right",
      isBehind: ({ fate }) => fate === "merged" || fate === "kept",
      text: {
        en: "“Both halves were right.” Then two clients could have been promised the same thing.",
        de: "„Beide Hälften hatten recht.“ Dann hätte man zwei Clients dasselbe versprechen können.",
      },
      counterExample: {
        ...run,
        fromUs: HEAL_US - 20_000,
        untilUs: HEAL_US + 100_000,
        lens: "consensus",
        selection: "n1",
        look: {
          en: "n1 gives up the end of its log and takes that of the new leader.",
          de: "n1 gibt das Ende seines Logs auf und übernimmt das des neuen Anführers.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Two leaders at once. Look at their terms: whom do the others follow?",
        de: "Zwei Anführer zugleich. Sieh dir ihre Amtszeiten an: Wem folgen die anderen?",
      },
      run: { ...run, seed: 4, inputs: [cut("n5", "n1"), heal], fromUs: 1_670_000 },
    },
    {
      text: {
        en: "Three parts, two and two and one: does anybody have a majority?",
        de: "Drei Teile, zwei und zwei und einer: Hat noch jemand eine Mehrheit?",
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
        en: "Heartbeats every 100 ms instead of 37.5: how long is the pause now?",
        de: "Lebenszeichen alle 100 statt 37,5 ms: Wie lang ist die Pause jetzt?",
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
  {:timeout, _server} -> :nobody_knows
end`,
    text: {
      en: "On the smaller side the call times out. That is no “no”: the entry may still be committed later, so ask again with the same number, not with a new one.",
      de: "Auf der kleineren Seite läuft die Frist ab. Das ist kein „Nein“: Der Eintrag kann später noch gelten. Frag also mit derselben Nummer noch einmal, nicht mit einer neuen.",
    },
  },
};
