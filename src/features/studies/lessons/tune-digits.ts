/** Lesson 17, twenty networks of which one is kept: when may one give up on the others? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { LEARNING_AGENTS_PATH } from "../../../analysis/lessons/paths.ts";
import { END_US, NETWORKS, parametersOf, scenario } from "./tune-digits-setup.ts";

const run: LessonRun = {
  scenario,
  seed: 6,
  parameters: parametersOf("successive_halving"),
  fromUs: 400_000,
  untilUs: 6_200_000,
  speed: 0.4,
  lens: "variables",
};
/** The same networks, each trained to its end. */
const patient: LessonRun = { ...run, parameters: parametersOf("none"), untilUs: END_US, speed: 1 };

export const tuneDigitsLesson: Lesson = {
  id: "tune-digits",
  number: 17,
  paths: [LEARNING_AGENTS_PATH],
  minutes: 7,
  after: [],
  title: { en: "Pruning hyperparameter trials", de: "Pruning in der Hyperparametersuche" },
  subtitle: { en: "When to give up", de: "Wann aufgeben?" },
  keywords: ["pruning", "early stopping", "median pruner", "hyperparameter", "Optuna"],
  question: {
    en: "Twenty networks learn, and only the best is kept. When may one give up on the others?",
    de: "Zwanzig Netze lernen, und nur das beste wird behalten. Wann darf man die anderen aufgeben?",
  },
  setting: {
    en: "Six agents train small networks that read digits, each with other settings, picked by chance. While it trains, a network is measured eight times on digits it has not seen. One study trains all of them to their end. Another gives a network up if more than half of those before it did better at its first, second or fourth measurement.",
    de: "Sechs Agenten trainieren kleine Netze, die Ziffern lesen, jedes mit anderen, zufälligen Einstellungen. Während es lernt, wird ein Netz achtmal an Ziffern gemessen, die es nicht kennt. Eine Studie trainiert alle zu Ende. Eine andere gibt ein Netz auf, wenn bei der ersten, zweiten oder vierten Messung mehr als die Hälfte seiner Vorgänger besser war.",
  },
  run,
  captions: [
    {
      atUs: 400_000,
      text: {
        en: "Each line under “How each trial learns” is a network: the lower, the fewer digits it reads wrongly.",
        de: "Jede Linie unter „How each trial learns“ ist ein Netz: je tiefer, desto weniger Ziffern liest es falsch.",
      },
    },
    {
      atUs: 2_000_000,
      text: {
        en: "Hollow dots were given up. Their agents are already training other networks.",
        de: "Hohle Punkte sind aufgegeben. Ihre Agenten trainieren schon andere Netze.",
      },
    },
    {
      atUs: 4_000_000,
      text: {
        en: "Few lines get to the right edge. Was the best network among those that were given up?",
        de: "Nur wenige Linien kommen bis zum rechten Rand. War das beste Netz unter den aufgegebenen?",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "place",
      question: {
        en: "All are trained to their end, and one is the best. At which place of the twenty was it after the first measurement, in the median of twelve studies?",
        de: "Alle werden zu Ende trainiert, und eines ist das beste. Auf welchem der zwanzig Plätze stand es nach der ersten Messung, im Median von zwölf Studien?",
      },
      min: 1,
      max: NETWORKS,
      step: 1,
      tolerance: 2,
    },
    {
      kind: "number",
      figure: "saved",
      question: {
        en: "How much of the training does giving up save?",
        de: "Wie viel vom Training spart das Aufgeben?",
      },
      min: 0,
      max: 100,
      step: 5,
      tolerance: 12,
    },
    {
      kind: "number",
      figure: "cost",
      question: {
        en: "And what does it cost? Of 1,000 digits, how many more does the best network then read wrongly, on average?",
        de: "Und was kostet es? Wie viele von 1.000 Ziffern liest das beste Netz dann im Mittel zusätzlich falsch?",
      },
      min: 0,
      max: 100,
      step: 1,
      tolerance: 8,
    },
  ],
  figures: {
    place: {
      title: { en: "Place after the first measurement", de: "Platz nach der ersten Messung" },
      unit: "",
      band: [1, 4],
      median: { band: [1, 2] },
    },
    saved: {
      title: { en: "Training saved", de: "Gespartes Training" },
      unit: "%",
      band: [30, 75],
      mean: { band: [44, 56] },
      theory: {
        value: 68.75,
        text: {
          en: "If all waited for each other, one half would be given up after 1, 2 and 4 of 8 measurements: of 8 parts of the training, 1 + ½ + ½ + ½ = 2.5 would be left.",
          de: "Würden alle aufeinander warten, fiele nach 1, 2 und 4 von 8 Messungen je die Hälfte weg: Von 8 Teilen des Trainings blieben 1 + ½ + ½ + ½ = 2,5.",
        },
      },
    },
    cost: {
      title: { en: "More digits read wrongly, of 1,000", de: "Mehr falsch gelesene Ziffern, von 1.000" },
      unit: "",
      band: [-40, 40],
      mean: { band: [-6, 6] },
    },
    patient: {
      title: { en: "Read wrongly, all trained", de: "Falsch gelesen, alle trainiert" },
      unit: "",
      band: [20, 90],
      mean: { band: [38, 56] },
    },
    hasty: {
      title: { en: "Read wrongly, most given up", de: "Falsch gelesen, die meisten aufgegeben" },
      unit: "",
      band: [20, 90],
      mean: { band: [38, 56] },
    },
    same: {
      title: {
        en: "Studies that keep the same settings",
        de: "Studien, die dieselben Einstellungen behalten",
      },
      unit: "%",
      band: [0, 100],
      mean: { band: [65, 100] },
    },
  },
  seeds: Array.from({ length: 12 }, (_, i) => run.seed + i),
  explanation: [
    {
      en: "Good settings show early: after the first of eight measurements the later winner stood at place {place}. Among the worse half there is hardly ever anything to lose.",
      de: "Gute Einstellungen zeigen sich früh: Nach der ersten von acht Messungen stand der spätere Sieger auf Platz {place}. In der schlechteren Hälfte ist kaum je etwas zu verlieren.",
    },
    {
      en: "So one saves {saved} of the training. The best network reads {hasty} of 1,000 digits wrongly instead of {patient}: no difference that could be told from chance. In {same} of the studies both keep the very same settings.",
      de: "So spart man {saved} vom Training. Das beste Netz liest {hasty} von 1.000 Ziffern falsch statt {patient}: Das ist vom Zufall nicht zu unterscheiden. In {same} der Studien behalten beide genau dieselben Einstellungen.",
    },
    {
      en: "Nobody waits for a round to be complete: each network is compared with those that came before it. Some go on that would not have to, but no agent is ever idle.",
      de: "Niemand wartet, bis eine Runde voll ist: Jedes Netz wird mit denen verglichen, die vor ihm da waren. Manches lernt weiter, das es nicht müsste, aber kein Agent steht je still.",
    },
    {
      en: "It is a bet that whoever learns fast also gets far. Settings that learn slowly and get far lose it: small learning rates in a long training. There one has to look later.",
      de: "Es ist eine Wette, dass weit kommt, wer schnell lernt. Einstellungen, die langsam lernen und weit kommen, verlieren sie: kleine Lernraten in einem langen Training. Dort muss man später hinsehen.",
    },
  ],
  misconceptions: [
    {
      id: "slow-starters",
      isBehind: ({ place }) => Number(place) > 4,
      text: {
        en: "“Good networks need time to show.” They need time to become good. That they are better than the others shows at once.",
        de: "„Gute Netze zeigen sich erst spät.“ Gut werden sie erst spät. Dass sie besser sind als die anderen, sieht man gleich.",
      },
      counterExample: {
        ...patient,
        seed: 16,
        look: {
          en: "All are trained to their end. The best line is the lowest from the first measurement on.",
          de: "Alle werden zu Ende trainiert. Die beste Linie liegt von der ersten Messung an am tiefsten.",
        },
      },
    },
    {
      id: "the-best-is-lost",
      isBehind: ({ cost }) => Number(cost) > 8,
      text: {
        en: "“Whoever gives up early loses the best.” One loses the best only if it looks like one of the worst.",
        de: "„Wer früh aufgibt, verliert das beste.“ Nur wenn das beste aussieht wie eins der schlechten.",
      },
      counterExample: {
        ...run,
        seed: 9,
        look: {
          en: "More than half are given up, and the best that is left reads more than 19 of 20 digits.",
          de: "Mehr als die Hälfte ist aufgegeben, und das beste übrige liest mehr als 19 von 20 Ziffern.",
        },
      },
    },
    {
      id: "everybody-deserves-a-chance",
      isBehind: ({ saved }) => Number(saved) < 35,
      text: {
        en: "“Each network should have its full training.” Then most of the training goes to networks that never learn to read.",
        de: "„Jedes Netz soll sein ganzes Training haben.“ Dann geht das meiste Training an Netze, die nie lesen lernen.",
      },
      counterExample: {
        ...patient,
        look: {
          en: "More than half of the lines end near the top: trained to the end, and still useless.",
          de: "Mehr als die Hälfte der Linien endet weit oben: zu Ende trainiert und doch unbrauchbar.",
        },
      },
    },
    {
      id: "half-is-half",
      isBehind: ({ saved }) => Number(saved) > 65,
      text: {
        en: "“Half, and half again, and half again.” That would be so if all waited for each other. Who comes early has hardly anybody to be compared with, and goes on.",
        de: "„Die Hälfte, davon die Hälfte, davon die Hälfte.“ So wäre es, wenn alle aufeinander warteten. Wer früh kommt, hat kaum jemanden zum Vergleich und lernt weiter.",
      },
      counterExample: {
        ...run,
        seed: 10,
        untilUs: 10_600_000,
        speed: 0.8,
        look: {
          en: "Far more than one in eight is trained to its end.",
          de: "Weit mehr als jedes achte wird zu Ende trainiert.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "The bet can be lost: here one gets far that was among the last at its first measurement. Press the dots until you find its line.",
        de: "Die Wette kann man verlieren: Hier kommt eines weit, das bei der ersten Messung unter den letzten war. Drücke auf die Punkte, bis du seine Linie findest.",
      },
      run: { ...patient, seed: 15 },
    },
    {
      text: {
        en: "Let a sampler that learns say what to try next. Is there still as much to give up?",
        de: "Lass einen Sampler, der dazulernt, die Einstellungen wählen. Gibt es noch so viel aufzugeben?",
      },
      run: {
        ...run,
        parameters: { ...parametersOf("successive_halving"), sampler: "tpe", trials: 40 },
        untilUs: END_US,
        speed: 1,
      },
    },
    {
      text: {
        en: "Which setting matters most? Look at the bars, then type another seed: do twenty trials suffice to say?",
        de: "Welche Einstellung zählt am meisten? Sieh dir die Balken an und gib dann einen anderen Seed ein: Genügen zwanzig Versuche, um es zu sagen?",
      },
      run: { ...patient, fromUs: END_US - 1_000_000 },
    },
  ],
  elixir: {
    code: `# One process for each measurement that decides
def handle_call({:measured, error}, _from, seen) do
  better = Enum.count(seen, &(&1 < error))
  goes_on? = 2 * better <= length(seen)
  {:reply, goes_on?, [error | seen]}
end`,
    text: {
      en: "It answers at once, with what it has seen until then. A barrier would wait for the slowest agent.",
      de: "Er antwortet sofort, mit dem, was er bis dahin gesehen hat. Eine Schranke würde auf den langsamsten Agenten warten.",
    },
  },
};
