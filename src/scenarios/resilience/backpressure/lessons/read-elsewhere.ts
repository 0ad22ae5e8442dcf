/** Lesson 4, reading from a table: a server that only handles writes has little left to do. What does that cost? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";

const run: LessonRun = {
  scenario: "read-elsewhere",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 12_000_000,
  speed: 1,
  page: "queues",
};
/** The same run on the telemetry page, which charts what readers see. */
const charts: LessonRun = { ...run, page: "telemetry" };

export const readElsewhereLesson: Lesson = {
  id: "read-elsewhere",
  number: 4,
  repeats: { chapter: "overload", section: "take-the-reads-away" },
  minutes: 7,
  after: [],
  title: { en: "ETS reads and CQRS", de: "Lesen aus ETS und CQRS" },
  keywords: ["ETS", "CQRS", "read-your-writes", "stale read", "cache"],
  question: {
    en: "A GenServer is overloaded, and nearly all its requests are reads. How much load remains if clients read from ETS instead?",
    de: "Ein GenServer ist überlastet, und fast alle Anfragen sind Lesezugriffe. Wie viel Last bleibt, wenn die Clients aus ETS lesen?",
  },
  setting: {
    en: "A server stores a price and gets 600 requests a second: 95% reads and 5% writes, at 2 ms each. Three designs get the same requests. In ask_server every read is a call. In read_table and read_versions clients read an ETS table that the server updates after each write, and writes are asynchronous casts.",
    de: "Ein Server speichert einen Preis und erhält 600 Anfragen pro Sekunde: 95 % lesen, 5 % schreiben, jede braucht 2 ms. Drei Varianten bekommen dieselben Anfragen. Bei ask_server ist jeder Lesezugriff ein call. Bei read_table und read_versions lesen die Clients eine ETS-Tabelle, die der Server nach jedem Schreiben aktualisiert; geschrieben wird asynchron per cast.",
  },
  run,
  predict: { fromUs: 1_000, page: "stage" },
  captions: [
    {
      atUs: 0,
      text: {
        en: "All three get the same requests. ask_server is over capacity.",
        de: "Alle drei bekommen dieselben Anfragen. ask_server ist überlastet.",
      },
    },
    {
      atUs: 5_000_000,
      text: {
        en: "Latency at ask_server rises every second. ETS reads return immediately.",
        de: "Bei ask_server warten alle mit jeder Sekunde länger. In der Tabelle steht der Preis sofort.",
      },
    },
    {
      atUs: 9_000_000,
      text: {
        en: "read_table does one thing worse than the others: see the last chart under Telemetry.",
        de: "Eines macht read_table schlechter als die anderen: Es steht im letzten Diagramm unter „Telemetry“.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "busy",
      question: {
        en: "Serving every request would take 120% of the server's time. What is its utilisation with read_table?",
        de: "Für alle Anfragen bräuchte der Server 120 % seiner Zeit. Wie hoch ist seine Auslastung bei read_table?",
      },
      min: 0,
      max: 120,
      step: 1,
      tolerance: 3,
    },
    {
      kind: "number",
      figure: "age",
      question: {
        en: "The table can lag behind. What is the p99 staleness of the price that clients read?",
        de: "Die Tabelle kann hinterherhinken. Wie veraltet ist der gelesene Preis im p99?",
      },
      min: 0,
      max: 100,
      step: 1,
      tolerance: 3,
    },
    {
      kind: "choice",
      figure: "own",
      question: {
        en: "A client of read_table writes a price and reads it back immediately. What does it see?",
        de: "Ein Client von read_table schreibt einen Preis und liest ihn sofort zurück. Was sieht er?",
      },
      options: [
        { id: "old", text: { en: "The old price, every time", de: "Jedes Mal der alte Preis" } },
        { id: "new", text: { en: "The new price", de: "Der neue Preis" } },
        {
          id: "mixed",
          text: { en: "Sometimes the new price, sometimes the old", de: "Mal der neue, mal der alte" },
        },
      ],
    },
  ],
  figures: {
    asked: {
      title: { en: "Server load, ask_server", de: "Serverlast, ask_server" },
      unit: "%",
      band: [115, 125],
      theory: { value: 120, text: { en: "600 × 2 ms per second.", de: "600 × 2 ms in einer Sekunde." } },
    },
    busy: {
      title: { en: "Server load, read_table", de: "Serverlast, read_table" },
      unit: "%",
      band: [5, 7],
      theory: {
        value: 6,
        text: {
          en: "Only writes remain: 600 × 5% × 2 ms per second.",
          de: "Nur Änderungen bleiben: 600 × 5 % × 2 ms in einer Sekunde.",
        },
      },
    },
    wait: {
      title: { en: "Wait at ask_server after 20 s, p99", de: "Wartezeit bei ask_server nach 20 s, p99" },
      unit: "s",
      band: [2.5, 4.2],
    },
    age: {
      title: { en: "Staleness of ETS reads, p99", de: "Alter des Preises in der Tabelle, p99" },
      unit: "ms",
      band: [1.5, 2],
      theory: {
        value: 1.67,
        text: {
          en: "A write takes 2 ms to reach the table. At 30 writes a second, 1% of reads fall in the last third of a millisecond of that window.",
          de: "Eine Änderung steht 2 ms lang noch nicht in der Tabelle. Bei 30 Änderungen in der Sekunde fällt einer von hundert Blicken in das letzte Drittel einer Millisekunde davon.",
        },
      },
    },
    own: {
      title: { en: "Result of reading one’s own write", de: "Was man nach der eigenen Änderung sieht" },
      unit: "",
      band: { is: "old" },
    },
    late: {
      title: {
        en: "Stale reads 3 ms after one’s own write",
        de: "Veraltete Lesezugriffe 3 ms nach eigenem Schreiben",
      },
      unit: "%",
      band: [0.5, 6],
    },
    safe: {
      title: { en: "Server load, read_versions", de: "Serverlast, read_versions" },
      unit: "%",
      band: [10, 14],
      theory: {
        value: 12,
        text: {
          en: "Each write adds one call.",
          de: "Jede Änderung bringt eine Frage mit.",
        },
      },
    },
    calls: {
      title: { en: "Reads that still call the server", de: "Lesezugriffe, die noch den Server aufrufen" },
      unit: "%",
      band: [4, 6],
    },
  },
  seeds: [1, 2, 3, 4, 5, 6, 7, 8],
  explanation: [
    {
      en: "Reads need not go through the process that serialises writes; this is the idea behind CQRS. Server load falls from {asked} to {busy}, and reads that waited {wait} no longer wait at all.",
      de: "Lesezugriffe müssen nicht durch den Prozess, der die Schreibzugriffe serialisiert; das ist die Idee von CQRS. Die Serverlast sinkt von {asked} auf {busy}, und wo Leser {wait} warteten, wartet niemand mehr.",
    },
    {
      en: "The cost is staleness: the table lags by up to {age}. That is still less than at ask_server, where writes wait in the same long queue.",
      de: "Der Preis dafür ist Alter: Die Tabelle ist bis zu {age} hinterher. Das ist wenig, und weniger als bei ask_server, wo eine Antwort in der Schlange alt geworden ist, bevor sie kommt.",
    },
    {
      en: "Even that lag breaks read-your-writes. Worse, 3 ms after a write only {late} of clients still see the old price: a race that tests miss and customers find.",
      de: "Schon dieser Rückstand verletzt Read-your-writes. Schlimmer: 3 ms nach dem Schreiben sehen nur noch {late} den alten Preis, eine Race Condition, die Tests übersehen und Kunden finden.",
    },
    {
      en: "Versions fix it. A client that knows the version of its write can tell when the table is behind, and only then calls the server. Just {calls} of requests still wait for the server, whose load is {safe}.",
      de: "Versionen beheben das. Ein Client, der die Version seiner Änderung kennt, sieht, wenn die Tabelle zurückliegt, und ruft nur dann den Server auf. Nur {calls} der Anfragen warten noch auf ihn, bei {safe} Auslastung.",
    },
  ],
  misconceptions: [
    {
      id: "half-the-work",
      isBehind: ({ busy }) => Number(busy) > 20,
      text: {
        en: "“The server still has to maintain the table.” Once per write, not once per read.",
        de: "„Er muss doch die Tabelle pflegen.“ Einmal je Schreibzugriff, nicht je Lesezugriff.",
      },
      counterExample: {
        ...run,
        parameters: { peoplePerSecond: 2_000 },
        untilUs: 6_000_000,
        look: {
          en: "With over three times the requests, the read_table server is still mostly idle.",
          de: "Bei mehr als dreimal so vielen Anfragen ist der Server von read_table noch immer meist untätig.",
        },
      },
    },
    {
      id: "tables-are-always-right",
      isBehind: ({ own }) => own === "new",
      text: {
        en: "“Once I have sent the write, it is done.” A cast has only been sent, not handled.",
        de: "„Was ich abgeschickt habe, ist erledigt.“ Es ist nur abgeschickt.",
      },
      counterExample: {
        ...charts,
        parameters: { peoplePerSecond: 20, changePercent: 100, serviceMs: 20 },
        untilUs: 5_000_000,
        look: {
          en: "Few clients, all of them writing: at read_table none reads its own write.",
          de: "Wenige Clients, und alle schreiben: Bei read_table liest keiner seine eigene Änderung.",
        },
      },
    },
    {
      id: "copies-are-old",
      isBehind: ({ age }) => Number(age) > 20,
      text: {
        en: "“A copy is stale, but the server is always current.” Only about the writes it has handled. How many are still queued?",
        de: "„Eine Kopie ist alt, der Server weiß es genau.“ Das wusste er, als er antwortete. Wie lange hast du darauf gewartet?",
      },
      counterExample: {
        ...charts,
        untilUs: 8_000_000,
        look: {
          en: "Compare staleness: replies from ask_server are far staler than the table.",
          de: "Vergleiche das Alter des Preises: Was ask_server antwortet, ist weit älter als das, was in der Tabelle steht.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Read 3 ms after the write instead of immediately: is read_table good enough now?",
        de: "Sieh 3 ms nach der Änderung nach statt sofort: Ist read_table jetzt gut genug?",
      },
      run: { ...charts, parameters: { lookAfterMs: 3 } },
    },
    {
      text: {
        en: "Half of the requests are writes: how much of the gain remains?",
        de: "Jeder Zweite ändert den Preis: Was bleibt vom Gewinn?",
      },
      run: { ...run, parameters: { changePercent: 50 } },
    },
    {
      text: {
        en: "400 requests a second, just within the server's capacity: does ETS still help?",
        de: "400 Anfragen pro Sekunde, die der Server gerade noch schafft: Hilft ETS dann noch?",
      },
      run: { ...run, parameters: { peoplePerSecond: 400 } },
    },
  ],
  elixir: {
    code: `def init(_) do
  :ets.new(:prices, [:named_table, read_concurrency: true])
  {:ok, 0}
end

# Reads run in the caller's process and never reach the server
def price, do: :ets.lookup(:prices, :price)

# Writes are serialised by the server
def handle_cast({:change, price, version}, _) do
  :ets.insert(:prices, {:price, price, version})
  {:noreply, version}
end`,
    text: {
      en: "The server owns the table, which is deleted when it exits. For read-your-writes, compare versions or use call instead of cast.",
      de: "Die Tabelle gehört dem Server und stirbt mit ihm. Wer die eigene Änderung sehen muss, vergleicht die Version oder nimmt call statt cast.",
    },
  },
};
