/** Lesson 5, say no early: more comes than can be done. Which way to deal with it hurts whom? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { OPERATIONS_PATH, OTP_PATH } from "../../../analysis/lessons/paths.ts";
import { SERVERS } from "./overload-setup.ts";

const run: LessonRun = {
  scenario: "overload",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 20_000_000,
  speed: 1,
  lens: "queues",
};

/** Of the servers, when the lesson begins. */
const PIDS = ["<n1.5>", "<n1.8>", "<n1.11>", "<n1.14>"];

export const overloadLesson: Lesson = {
  id: "overload",
  number: 5,
  paths: [OTP_PATH, OPERATIONS_PATH],
  minutes: 7,
  after: ["limit_process", "flood_process"],
  title: { en: "Backpressure and load shedding", de: "Backpressure und Lastabwurf" },
  subtitle: { en: "Say no early", de: "Früh Nein sagen" },
  keywords: ["backpressure", "load shedding", "overload", "bounded queue", "GenStage"],
  question: {
    en: "More comes in than can be done. Somebody has to pay: who, and with what?",
    de: "Es kommt mehr, als zu schaffen ist. Jemand muss zahlen: wer, und womit?",
  },
  setting: {
    en: "Four servers get the very same 600 notices a second, and each can do 500. keep_all has a mailbox without a bound. The others have room for 100: drop_newest turns away who comes when it is full, drop_oldest throws away who has waited longest, hold_source makes its sender stop until there is room.",
    de: "Vier Server bekommen genau dieselben 600 Meldungen pro Sekunde, und jeder schafft 500. keep_all hat ein Postfach ohne Grenze. Die anderen haben Platz für 100: drop_newest weist ab, wer kommt, wenn es voll ist, drop_oldest wirft weg, wer am längsten wartet, hold_source lässt seinen Absender warten, bis Platz ist.",
  },
  run,
  predict: { fromUs: 1_000, lens: "stage" },
  captions: [
    {
      atUs: 0,
      text: {
        en: "The first second: all four do the same.",
        de: "Die erste Sekunde: Alle vier machen dasselbe.",
      },
    },
    {
      atUs: 1_300_000,
      text: {
        en: "Three mailboxes are full. From here on the servers differ.",
        de: "Drei Postfächer sind voll. Von hier an unterscheiden sich die Server.",
      },
    },
    {
      atUs: 10_000_000,
      text: {
        en: "keep_all has lost nothing. Compare how old the oldest notice is in each mailbox.",
        de: "keep_all hat nichts verloren. Vergleiche, wie alt die älteste Meldung in jedem Postfach ist.",
      },
    },
  ],
  gates: [
    {
      kind: "pick",
      figure: "losers",
      question: { en: "Which servers lose notices?", de: "Welche Server verlieren Meldungen?" },
      options: SERVERS.map((id, i) => ({ id, target: PIDS[i] ?? id, text: { en: id, de: id } })),
    },
    {
      kind: "number",
      figure: "loss",
      question: {
        en: "Of a hundred notices, how many does drop_newest turn away?",
        de: "Wie viele von hundert Meldungen weist drop_newest ab?",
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
        en: "How long will a notice have to wait that reaches keep_all after a minute?",
        de: "Wie lange muss eine Meldung warten, die keep_all nach einer Minute erreicht?",
      },
      min: 0,
      max: 60,
      step: 1,
      tolerance: 2,
    },
  ],
  figures: {
    losers: {
      title: { en: "Servers that lose notices", de: "Server, die Meldungen verlieren" },
      unit: "",
      band: { is: ["drop_newest", "drop_oldest"] },
    },
    loss: {
      title: { en: "Notices turned away", de: "Abgewiesene Meldungen" },
      unit: "%",
      band: [16, 17.2],
      theory: {
        value: 16.7,
        text: {
          en: "What there is no room for: 1 − 500 / 600, whatever the size of the mailbox.",
          de: "Wofür kein Platz ist: 1 − 500 / 600, egal wie groß das Postfach ist.",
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
          en: "100 notices too many in each of 60 s, 2 ms for each.",
          de: "In jeder von 60 s 100 Meldungen zu viel, 2 ms für jede.",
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
          en: "At most 100 notices in front, 2 ms each.",
          de: "Höchstens 100 Meldungen davor, je 2 ms.",
        },
      },
    },
    held: {
      title: {
        en: "What hold_source lets its sender send",
        de: "Was hold_source seinen Absender senden lässt",
      },
      unit: "per s",
      band: [495, 505],
      theory: {
        value: 500,
        text: { en: "Just what the server can do.", de: "Genau, was der Server schafft." },
      },
    },
  },
  seeds: [1],
  explanation: [
    {
      en: "No way makes the work fit. What differs is who pays: the one who waits, the one who is turned away, or the one who sends.",
      de: "Keine Art macht, dass die Arbeit passt. Verschieden ist nur, wer zahlt: wer wartet, wer abgewiesen wird oder wer sendet.",
    },
    {
      en: "Keeping everything looks best, as nothing is lost. After a minute every answer is {backlog} old, after an hour nobody wants it any more, and one day the memory is full.",
      de: "Alles zu behalten sieht am besten aus, denn nichts geht verloren. Nach einer Minute ist jede Antwort {backlog} alt, nach einer Stunde will sie niemand mehr, und eines Tages ist der Speicher voll.",
    },
    {
      en: "A bound turns {loss} away and keeps the promise to all others: nobody waits longer than about {bounded}. Drop the newest where first come is first served, the oldest where only fresh news counts.",
      de: "Eine Grenze weist {loss} ab und hält allen anderen das Versprechen: Niemand wartet länger als etwa {bounded}. Wirf das Neueste weg, wo zählt, wer zuerst kam, und das Älteste, wo nur Frisches zählt.",
    },
    {
      en: "Back-pressure loses nothing and slows the sender down to {held}. That helps when the sender can wait: a file can, a customer cannot.",
      de: "Gegendruck verliert nichts und bremst den Absender auf {held}. Das hilft, wenn der Absender warten kann: eine Datei kann es, eine Kundin nicht.",
    },
  ],
  misconceptions: [
    {
      id: "a-bigger-mailbox",
      isBehind: ({ loss }) => Number(loss) < 8,
      text: {
        en: "“With enough room nothing is lost.” Room only decides when it begins, and how long everybody waits.",
        de: "„Mit genug Platz geht nichts verloren.“ Der Platz bestimmt nur, wann es losgeht, und wie lange alle warten.",
      },
      counterExample: {
        ...run,
        parameters: { waitingMax: 1_000 },
        untilUs: 20_000_000,
        speed: 2,
        look: {
          en: "Ten times the room: notices are lost all the same, and those that are not wait ten times as long.",
          de: "Zehnmal so viel Platz: Verloren wird trotzdem, und wer nicht verloren geht, wartet zehnmal so lange.",
        },
      },
    },
    {
      id: "nothing-lost-nothing-wrong",
      isBehind: ({ backlog }) => Number(backlog) < 5,
      text: {
        en: "“A queue smooths it out.” A peak, yes. An overload that stays only makes it longer.",
        de: "„Eine Schlange gleicht das aus.“ Eine Spitze schon. Eine Überlast, die bleibt, macht sie nur länger.",
      },
      counterExample: {
        ...run,
        untilUs: 30_000_000,
        speed: 2,
        look: {
          en: "The oldest notice of keep_all grows older every second.",
          de: "Die älteste Meldung von keep_all wird mit jeder Sekunde älter.",
        },
      },
    },
    {
      id: "a-bound-always-loses",
      isBehind: ({ losers }) =>
        Array.isArray(losers) && (losers as readonly string[]).includes("hold_source"),
      text: {
        en: "“What has a bound must lose.” Not if the sender hears of it and waits.",
        de: "„Was eine Grenze hat, muss verlieren.“ Nicht, wenn der Absender davon erfährt und wartet.",
      },
      counterExample: {
        ...run,
        untilUs: 6_000_000,
        look: {
          en: "hold_source: 100 wait, none is lost, and fewer come in.",
          de: "hold_source: 100 warten, keine ist verloren, und es kommen weniger.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "490 notices a second, by chance: does a bound of 100 still cost anything?",
        de: "490 Meldungen pro Sekunde, zufällig: Kostet eine Grenze von 100 noch etwas?",
      },
      run: { ...run, parameters: { callsPerSecond: 490, byChance: true } },
    },
    {
      text: {
        en: "Room for 5 only: who is better off, and what is the price?",
        de: "Platz für nur 5: Wem geht es besser, und was ist der Preis?",
      },
      run: { ...run, parameters: { waitingMax: 5, callsPerSecond: 450, byChance: true } },
    },
    {
      text: {
        en: "Twice what can be done: half of everything is turned away.",
        de: "Doppelt so viel, wie zu schaffen ist: Die Hälfte wird abgewiesen.",
      },
      run: { ...run, parameters: { callsPerSecond: 1_000 } },
    },
  ],
  elixir: {
    code: `# A mailbox has no bound. Ask before you send …
def notify(server, notice) do
  case Process.info(server, :message_queue_len) do
    {:message_queue_len, n} when n < 100 -> GenServer.cast(server, notice)
    _full_or_gone -> {:error, :overloaded}
  end
end

# … or let the consumer ask: GenStage sends no more than is wanted.
def init(_), do: {:consumer, nil, subscribe_to: [{Producer, max_demand: 100}]}`,
    text: {
      en: "The first says no, the second makes the producer wait. Doing neither is a decision as well: to keep everything.",
      de: "Das Erste sagt Nein, das Zweite lässt den Erzeuger warten. Keins von beidem zu tun ist auch eine Entscheidung: alles zu behalten.",
    },
  },
};
