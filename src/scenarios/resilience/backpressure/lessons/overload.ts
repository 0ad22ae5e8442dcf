/** Lesson 5, backpressure and load shedding: when demand exceeds capacity, who bears the cost under each policy? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { SERVERS } from "./overload-setup.ts";

const run: LessonRun = {
  scenario: "overload",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 20_000_000,
  speed: 1,
  page: "queues",
};

/** The pids of the servers when the lesson begins. */
const PIDS = ["<n1.5>", "<n1.8>", "<n1.11>", "<n1.14>"];

export const overloadLesson: Lesson = {
  id: "overload",
  number: 5,
  repeats: { chapter: "overload", section: "put-a-limit-on-the-mailbox" },
  minutes: 7,
  after: ["limit_process", "flood_process"],
  title: { en: "Backpressure and load shedding", de: "Backpressure und Lastabwurf" },
  subtitle: { en: "Say no early", de: "Früh Nein sagen" },
  keywords: ["backpressure", "load shedding", "overload", "bounded queue", "GenStage"],
  question: {
    en: "Messages arrive faster than a server can handle them. Should it queue them, drop them or slow the producer down?",
    de: "Nachrichten kommen schneller, als ein Server sie bearbeiten kann. Soll er sie puffern, verwerfen oder den Producer bremsen?",
  },
  setting: {
    en: "Four servers each receive the same 600 messages a second and can handle 500. keep_all has an unbounded mailbox. The others hold 100 messages: when full, drop_newest rejects new messages, drop_oldest discards the oldest, and hold_source blocks its producer until there is room.",
    de: "Vier Server erhalten dieselben 600 Nachrichten pro Sekunde und schaffen je 500. keep_all hat eine unbegrenzte Mailbox. Die anderen fassen 100: Ist sie voll, weist drop_newest neue Nachrichten ab, drop_oldest verwirft die älteste, und hold_source blockiert seinen Producer, bis Platz ist.",
  },
  run,
  predict: { fromUs: 1_000, page: "stage" },
  captions: [
    {
      atUs: 0,
      text: {
        en: "In the first second all four behave the same.",
        de: "Die erste Sekunde: Alle vier machen dasselbe.",
      },
    },
    {
      atUs: 1_300_000,
      text: {
        en: "The three bounded mailboxes are full. From now on the policies differ.",
        de: "Die drei begrenzten Mailboxen sind voll. Ab jetzt unterscheiden sich die Strategien.",
      },
    },
    {
      atUs: 10_000_000,
      text: {
        en: "keep_all has lost nothing. Compare the age of the oldest message in each mailbox.",
        de: "keep_all hat nichts verloren. Vergleiche das Alter der ältesten Nachricht in jeder Mailbox.",
      },
    },
  ],
  gates: [
    {
      kind: "pick",
      figure: "losers",
      question: { en: "Which servers lose messages?", de: "Welche Server verlieren Nachrichten?" },
      options: SERVERS.map((id, i) => ({ id, target: PIDS[i] ?? id, text: { en: id, de: id } })),
    },
    {
      kind: "number",
      figure: "loss",
      question: {
        en: "What percentage of messages does drop_newest reject?",
        de: "Wie viel Prozent der Nachrichten weist drop_newest ab?",
      },
      min: 0,
      max: 100,
      step: 1,
      tolerance: 3,
    },
    {
      kind: "number",
      figure: "backlog",
      question: {
        en: "How long does a message wait if it reaches keep_all after one minute?",
        de: "Wie lange wartet eine Nachricht, die keep_all nach einer Minute erreicht?",
      },
      min: 0,
      max: 60,
      step: 1,
      tolerance: 2,
    },
  ],
  figures: {
    losers: {
      title: { en: "Servers that lose messages", de: "Server, die Nachrichten verlieren" },
      unit: "",
      band: { is: ["drop_newest", "drop_oldest"] },
    },
    loss: {
      title: { en: "Messages dropped", de: "Verworfene Nachrichten" },
      unit: "%",
      band: [16, 17.2],
      theory: {
        value: 16.7,
        text: {
          en: "The excess load, 1 − 500 / 600, regardless of the mailbox size.",
          de: "Die Überlast, 1 − 500 / 600, unabhängig von der Größe der Mailbox.",
        },
      },
    },
    backlog: {
      title: { en: "Wait at keep_all after a minute", de: "Wartezeit bei keep_all nach einer Minute" },
      unit: "s",
      band: [11.8, 12.2],
      theory: {
        value: 12,
        text: {
          en: "100 excess messages a second for 60 s, at 2 ms each.",
          de: "60 s lang je 100 Nachrichten zu viel, 2 ms für jede.",
        },
      },
    },
    bounded: {
      title: { en: "Wait at drop_newest, p99", de: "Wartezeit bei drop_newest, p99" },
      unit: "ms",
      band: [190, 204],
      theory: {
        value: 200,
        text: {
          en: "At most 100 messages ahead, at 2 ms each.",
          de: "Höchstens 100 Nachrichten davor, je 2 ms.",
        },
      },
    },
    held: {
      title: {
        en: "Producer rate at hold_source",
        de: "Rate des Producers bei hold_source",
      },
      unit: "per s",
      band: [495, 505],
      theory: {
        value: 500,
        text: { en: "Exactly the server's capacity.", de: "Genau, was der Server schafft." },
      },
    },
  },
  seeds: [1],
  explanation: [
    {
      en: "No policy adds capacity. They differ in what overload costs: latency, lost messages or a slower producer.",
      de: "Keine Strategie schafft mehr Kapazität. Sie unterscheiden sich darin, was Überlast kostet: Latenz, verlorene Nachrichten oder einen gebremsten Producer.",
    },
    {
      en: "An unbounded queue looks best because nothing is lost. But after a minute every message waits {backlog}, after an hour the results are useless, and eventually memory runs out.",
      de: "Alles zu behalten sieht am besten aus, denn nichts geht verloren. Nach einer Minute ist jede Antwort {backlog} alt, nach einer Stunde will sie niemand mehr, und eines Tages ist der Speicher voll.",
    },
    {
      en: "Load shedding drops {loss} and bounds the latency of the rest at about {bounded}. Drop the newest to keep first come, first served; drop the oldest when only fresh data matters.",
      de: "Lastabwurf verwirft {loss} und begrenzt die Latenz der übrigen auf etwa {bounded}. Verwirf das Neueste, wo die Reihenfolge zählt, und das Älteste, wo nur frische Daten zählen.",
    },
    {
      en: "Backpressure loses nothing and slows the producer to {held}. It works when the producer can wait: a file reader can, a customer cannot.",
      de: "Backpressure verliert nichts und bremst den Producer auf {held}. Das hilft, wenn er warten kann: Eine Datei kann es, eine Kundin nicht.",
    },
  ],
  misconceptions: [
    {
      id: "a-bigger-mailbox",
      isBehind: ({ loss }) => Number(loss) < 8,
      text: {
        en: "“A big enough buffer loses nothing.” Its size only determines when the loss starts and how long messages wait.",
        de: "„Mit genug Platz geht nichts verloren.“ Der Platz bestimmt nur, wann es losgeht, und wie lange alle warten.",
      },
      counterExample: {
        ...run,
        parameters: { waitingMax: 1_000 },
        untilUs: 20_000_000,
        speed: 2,
        look: {
          en: "With ten times the buffer, messages are still lost, and the rest wait ten times as long.",
          de: "Zehnmal so viel Platz: Verloren wird trotzdem, und wer nicht verloren geht, wartet zehnmal so lange.",
        },
      },
    },
    {
      id: "nothing-lost-nothing-wrong",
      isBehind: ({ backlog }) => Number(backlog) < 5,
      text: {
        en: "“A queue smooths it out.” It absorbs a burst. Under sustained overload it only grows.",
        de: "„Eine Warteschlange gleicht das aus.“ Eine Lastspitze schon. Bei dauerhafter Überlast wächst sie nur.",
      },
      counterExample: {
        ...run,
        untilUs: 30_000_000,
        speed: 2,
        look: {
          en: "The age of the oldest message at keep_all keeps rising.",
          de: "Das Alter der ältesten Nachricht bei keep_all steigt immer weiter.",
        },
      },
    },
    {
      id: "a-bound-always-loses",
      isBehind: ({ losers }) =>
        Array.isArray(losers) && (losers as readonly string[]).includes("hold_source"),
      text: {
        en: "“A bounded queue must drop messages.” Not if the producer is made to wait.",
        de: "„Was eine Grenze hat, muss verlieren.“ Nicht, wenn der Absender davon erfährt und wartet.",
      },
      counterExample: {
        ...run,
        untilUs: 6_000_000,
        look: {
          en: "At hold_source 100 messages are queued, none is lost, and the arrival rate has fallen.",
          de: "hold_source: 100 warten, keine ist verloren, und es kommen weniger.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "490 messages a second with Poisson arrivals: does a limit of 100 still drop any?",
        de: "490 Nachrichten pro Sekunde mit Poisson-Ankünften: Verwirft ein Limit von 100 noch etwas?",
      },
      run: { ...run, parameters: { callsPerSecond: 490, byChance: true } },
    },
    {
      text: {
        en: "A limit of only 5: what improves, and at what cost?",
        de: "Platz für nur 5: Wem geht es besser, und was ist der Preis?",
      },
      run: { ...run, parameters: { waitingMax: 5, callsPerSecond: 450, byChance: true } },
    },
    {
      text: {
        en: "At twice the capacity, half of all messages are dropped.",
        de: "Doppelt so viel, wie zu schaffen ist: Die Hälfte wird abgewiesen.",
      },
      run: { ...run, parameters: { callsPerSecond: 1_000 } },
    },
  ],
  elixir: {
    code: `# Mailboxes are unbounded. Check before you send …
def notify(server, notice) do
  case Process.info(server, :message_queue_len) do
    {:message_queue_len, n} when n < 100 -> GenServer.cast(server, notice)
    _full_or_gone -> {:error, :overloaded}
  end
end

# … or use demand: GenStage sends only what the consumer asks for.
def init(_), do: {:consumer, nil, subscribe_to: [{Producer, max_demand: 100}]}`,
    text: {
      en: "The first sheds load and the second applies backpressure. Doing neither means choosing an unbounded queue.",
      de: "Das Erste ist Lastabwurf, das Zweite Backpressure. Wer keins von beiden tut, wählt eine unbegrenzte Warteschlange.",
    },
  },
};
