/** Lesson 4, read somewhere else: a server that only has to take changes has hardly anything left to do. What does that cost? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { OTP_PATH } from "../../../analysis/lessons/paths.ts";

const run: LessonRun = {
  scenario: "read-elsewhere",
  seed: 1,
  fromUs: 2_000_000,
  untilUs: 12_000_000,
  speed: 1,
  lens: "queues",
};
/** With the charts of what people see. */
const charts: LessonRun = { ...run, lens: "telemetry" };

export const readElsewhereLesson: Lesson = {
  id: "read-elsewhere",
  number: 4,
  paths: [OTP_PATH],
  minutes: 7,
  after: [],
  title: { en: "ETS reads and CQRS", de: "Lesen aus ETS und CQRS" },
  keywords: ["ETS", "CQRS", "read-your-writes", "stale read", "cache"],
  question: {
    en: "A server drowns in questions, and nearly all of them only want to know something. How much is left for it when nobody has to ask?",
    de: "Ein Server ertrinkt in Fragen, und fast alle wollen nur etwas wissen. Wie viel bleibt ihm, wenn niemand mehr fragen muss?",
  },
  setting: {
    en: "A server keeps a price. 600 people a second come: 95 of 100 want to know it, 5 change it. For a question as for a change it needs 2 ms. The same people come to three builds. In ask_server all ask the server. In read_table and read_versions they read a table that the server renews after each change; whoever changes the price sends that off and waits for nothing.",
    de: "Ein Server führt einen Preis. 600 Leute kommen in der Sekunde: 95 von 100 wollen ihn wissen, 5 ändern ihn. Für eine Frage wie für eine Änderung braucht er 2 ms. Dieselben Leute kommen zu drei Bauarten. Bei ask_server fragen alle den Server. Bei read_table und read_versions lesen sie eine Tabelle, die der Server nach jeder Änderung erneuert; wer den Preis ändert, schickt das ab und wartet auf nichts.",
  },
  run,
  predict: { fromUs: 1_000, lens: "stage" },
  captions: [
    {
      atUs: 0,
      text: {
        en: "The same people everywhere. ask_server gets more work than it has time.",
        de: "Überall dieselben Leute. ask_server bekommt mehr Arbeit, als es Zeit hat.",
      },
    },
    {
      atUs: 5_000_000,
      text: {
        en: "At ask_server everybody waits longer every second. In the table the price is there at once.",
        de: "Bei ask_server warten alle mit jeder Sekunde länger. In der Tabelle steht der Preis sofort.",
      },
    },
    {
      atUs: 9_000_000,
      text: {
        en: "There is one thing that read_table does worse than the others: the last of the charts under Telemetry has it.",
        de: "Eines macht read_table schlechter als die anderen: Es steht im letzten Diagramm unter „Telemetry“.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "busy",
      question: {
        en: "Asked by all, the server would need 120 % of its time. How much does it need at read_table?",
        de: "Von allen gefragt, bräuchte der Server 120 % seiner Zeit. Wie viel braucht er bei read_table?",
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
        en: "The table can be behind. How old is the price at most that 99 of 100 people see there?",
        de: "Die Tabelle kann hinterher sein. Wie alt ist der Preis höchstens, den 99 von 100 Leuten dort sehen?",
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
        en: "Somebody changes the price at read_table and looks at once. What do they see?",
        de: "Jemand ändert bei read_table den Preis und sieht gleich nach. Was steht da?",
      },
      options: [
        { id: "new", text: { en: "Their new price", de: "Der neue Preis" } },
        { id: "mixed", text: { en: "Now the new one, now the old one", de: "Mal der neue, mal der alte" } },
        { id: "old", text: { en: "The old price, every time", de: "Jedes Mal der alte Preis" } },
      ],
    },
  ],
  figures: {
    asked: {
      title: { en: "Work when all ask the server", de: "Arbeit, wenn alle den Server fragen" },
      unit: "%",
      band: [115, 125],
      theory: { value: 120, text: { en: "600 × 2 ms in a second.", de: "600 × 2 ms in einer Sekunde." } },
    },
    busy: {
      title: { en: "Work when all read the table", de: "Arbeit, wenn alle die Tabelle lesen" },
      unit: "%",
      band: [5, 7],
      theory: {
        value: 6,
        text: {
          en: "Only changes are left: 600 × 5 % × 2 ms in a second.",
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
      title: { en: "Age of the price in the table, p99", de: "Alter des Preises in der Tabelle, p99" },
      unit: "ms",
      band: [1.5, 2],
      theory: {
        value: 1.67,
        text: {
          en: "A change is not in the table yet for 2 ms. With 30 changes a second one look in a hundred falls into the last third of a millisecond of that.",
          de: "Eine Änderung steht 2 ms lang noch nicht in der Tabelle. Bei 30 Änderungen in der Sekunde fällt einer von hundert Blicken in das letzte Drittel einer Millisekunde davon.",
        },
      },
    },
    own: {
      title: { en: "What one sees after one’s own change", de: "Was man nach der eigenen Änderung sieht" },
      unit: "",
      band: { is: "old" },
    },
    late: {
      title: {
        en: "Who looks 3 ms after their change and sees the old price",
        de: "Wer 3 ms nach der eigenen Änderung nachsieht und den alten Preis sieht",
      },
      unit: "%",
      band: [0.5, 6],
    },
    safe: {
      title: { en: "Work at read_versions", de: "Arbeit bei read_versions" },
      unit: "%",
      band: [10, 14],
      theory: {
        value: 12,
        text: {
          en: "Each change brings one question with it.",
          de: "Jede Änderung bringt eine Frage mit.",
        },
      },
    },
    calls: {
      title: { en: "Who still waits for the server", de: "Wer noch auf den Server wartet" },
      unit: "%",
      band: [4, 6],
    },
  },
  seeds: [1, 2, 3, 4, 5, 6, 7, 8],
  explanation: [
    {
      en: "Whoever only wants to know something need not disturb the one who decides. Of {asked} of its time the server still needs {busy}, and where people waited {wait} nobody waits at all.",
      de: "Wer nur etwas wissen will, muss den nicht stören, der entscheidet. Von {asked} seiner Zeit braucht der Server noch {busy}, und wo Leute {wait} warteten, wartet niemand mehr.",
    },
    {
      en: "The price of that is age: the table is up to {age} behind. That is little, and less than at ask_server, where an answer has grown old in the queue before it comes.",
      de: "Der Preis dafür ist Alter: Die Tabelle ist bis zu {age} hinterher. Das ist wenig, und weniger als bei ask_server, wo eine Antwort in der Schlange alt geworden ist, bevor sie kommt.",
    },
    {
      en: "One person notices even that: whoever has just changed something. Worse, if they look 3 ms later, only {late} of them still see the old price: a mistake that no test finds and customers do.",
      de: "Eine Person merkt selbst das: wer gerade etwas geändert hat. Schlimmer: Sieht sie erst 3 ms später nach, sehen nur noch {late} den alten Preis: ein Fehler, den kein Test findet, aber die Kundschaft.",
    },
    {
      en: "The cure is a version. Whoever knows the number of their own change sees that the table lacks it, and asks the server just then. Only {calls} of all people still wait for it, and it has {safe} of its time to work.",
      de: "Dagegen hilft eine Version. Wer die Nummer der eigenen Änderung kennt, sieht, dass sie in der Tabelle fehlt, und fragt nur dann den Server. Nur noch {calls} aller Leute warten auf ihn, und er arbeitet {safe} seiner Zeit.",
    },
  ],
  misconceptions: [
    {
      id: "half-the-work",
      isBehind: ({ busy }) => Number(busy) > 20,
      text: {
        en: "“It still has to keep the table.” Once for each change, not once for each look.",
        de: "„Er muss doch die Tabelle führen.“ Einmal je Änderung, nicht einmal je Blick.",
      },
      counterExample: {
        ...run,
        parameters: { peoplePerSecond: 2_000 },
        untilUs: 6_000_000,
        look: {
          en: "More than three times as many people: at read_table the server still has most of its time to itself.",
          de: "Mehr als dreimal so viele Leute: Bei read_table hat der Server noch immer die meiste Zeit für sich.",
        },
      },
    },
    {
      id: "tables-are-always-right",
      isBehind: ({ own }) => own === "new",
      text: {
        en: "“What I have sent off is done.” It has only been sent.",
        de: "„Was ich abgeschickt habe, ist erledigt.“ Es ist nur abgeschickt.",
      },
      counterExample: {
        ...charts,
        parameters: { peoplePerSecond: 20, changePercent: 100, serviceMs: 20 },
        untilUs: 5_000_000,
        look: {
          en: "Few people, and each of them changes the price: at read_table nobody sees their own.",
          de: "Wenige Leute, und alle ändern den Preis: Bei read_table sieht niemand den eigenen.",
        },
      },
    },
    {
      id: "copies-are-old",
      isBehind: ({ age }) => Number(age) > 20,
      text: {
        en: "“A copy is old, the server knows the truth.” It did when it answered. How long did you wait for that?",
        de: "„Eine Kopie ist alt, der Server weiß es genau.“ Das wusste er, als er antwortete. Wie lange hast du darauf gewartet?",
      },
      counterExample: {
        ...charts,
        untilUs: 8_000_000,
        look: {
          en: "Compare the age of the price: what ask_server answers is older by far than what stands in the table.",
          de: "Vergleiche das Alter des Preises: Was ask_server antwortet, ist weit älter als das, was in der Tabelle steht.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Look 3 ms after the change instead of at once: is read_table good enough now?",
        de: "Sieh 3 ms nach der Änderung nach statt sofort: Ist read_table jetzt gut genug?",
      },
      run: { ...charts, parameters: { lookAfterMs: 3 } },
    },
    {
      text: {
        en: "Every second person changes the price: what is left of the gain?",
        de: "Jeder Zweite ändert den Preis: Was bleibt vom Gewinn?",
      },
      run: { ...run, parameters: { changePercent: 50 } },
    },
    {
      text: {
        en: "400 people a second, which the server can just about manage: who still gains?",
        de: "400 Leute pro Sekunde, die der Server gerade noch schafft: Wer gewinnt noch?",
      },
      run: { ...run, parameters: { peoplePerSecond: 400 } },
    },
  ],
  elixir: {
    code: `def init(_) do
  :ets.new(:prices, [:named_table, read_concurrency: true])
  {:ok, 0}
end

# Everybody reads in their own process; the server hears nothing of it
def price, do: :ets.lookup(:prices, :price)

# Changes go through the server, one after the other
def handle_cast({:change, price, version}, _) do
  :ets.insert(:prices, {:price, price, version})
  {:noreply, version}
end`,
    text: {
      en: "The table belongs to the server and dies with it. Whoever has to see their own change compares the version, or uses call instead of cast.",
      de: "Die Tabelle gehört dem Server und stirbt mit ihm. Wer die eigene Änderung sehen muss, vergleicht die Version oder nimmt call statt cast.",
    },
  },
};
