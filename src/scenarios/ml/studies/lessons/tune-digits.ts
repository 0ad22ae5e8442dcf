/** Lesson 17, twenty networks of which one is kept: when may one give up on the others? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { END_US, NETWORKS, parametersOf, scenario } from "./tune-digits-setup.ts";

const run: LessonRun = {
  scenario,
  seed: 6,
  parameters: parametersOf("successive_halving"),
  fromUs: 400_000,
  untilUs: 6_200_000,
  speed: 0.4,
  page: "variables",
};
/** The same networks, each trained to its end. */
const patient: LessonRun = { ...run, parameters: parametersOf("none"), untilUs: END_US, speed: 1 };

export const tuneDigitsLesson: Lesson = {
  id: "tune-digits",
  number: 17,
  minutes: 7,
  after: [],
  title: { en: "Pruning hyperparameter trials", de: "Pruning in der Hyperparametersuche" },
  subtitle: { en: "When to give up", de: "Wann aufgeben?" },
  keywords: ["pruning", "early stopping", "median pruner", "hyperparameter", "Optuna"],
  question: {
    en: "Twenty networks are trained and only the best is kept. How early can the others be pruned?",
    de: "Zwanzig Netze werden trainiert, nur das beste wird behalten. Wie früh kann man die anderen abbrechen (Pruning)?",
  },
  setting: {
    en: "Six agents train small digit classifiers with randomly sampled hyperparameters. Each trial is evaluated on validation data eight times during training. One study runs every trial to completion. The other prunes a trial if more than half of the earlier trials did better at the first, second or fourth evaluation.",
    de: "Sechs Agenten trainieren kleine Ziffernklassifikatoren mit zufällig gezogenen Hyperparametern. Jeder Trial wird während des Trainings achtmal auf Validierungsdaten ausgewertet. Eine Studie führt alle Trials zu Ende. Die andere bricht einen Trial ab, wenn bei der ersten, zweiten oder vierten Auswertung mehr als die Hälfte seiner Vorgänger besser war.",
  },
  run,
  captions: [
    {
      atUs: 400_000,
      text: {
        en: "Each line is the learning curve of one trial. Higher means more accurate.",
        de: "Jede Linie ist die Lernkurve eines Trials: je höher, desto genauer.",
      },
    },
    {
      atUs: 2_000_000,
      text: {
        en: "Crosses are pruned trials. Their agents have already moved on to new trials.",
        de: "Kreuze sind abgebrochene Trials. Ihre Agenten arbeiten schon an neuen.",
      },
    },
    {
      atUs: 4_000_000,
      text: {
        en: "Few curves reach the right edge. Was the best trial among those pruned?",
        de: "Nur wenige Kurven erreichen den rechten Rand. War der beste Trial unter den abgebrochenen?",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "place",
      question: {
        en: "Without pruning, how does the eventual best of the twenty trials rank at the first evaluation (median of twelve studies)?",
        de: "Ohne Pruning: Welchen Rang hat der am Ende beste der zwanzig Trials bei der ersten Auswertung (Median aus zwölf Studien)?",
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
        en: "How much training does pruning save?",
        de: "Wie viel Training spart das Pruning?",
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
        en: "What does it cost? On average, how many more of 1,000 digits does the best model misclassify?",
        de: "Und was kostet es? Wie viele von 1.000 Ziffern klassifiziert das beste Modell im Mittel zusätzlich falsch?",
      },
      min: 0,
      max: 100,
      step: 1,
      tolerance: 8,
    },
  ],
  figures: {
    place: {
      title: { en: "Rank at the first evaluation", de: "Rang bei der ersten Auswertung" },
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
          en: "Synchronous successive halving prunes half of the trials after 1, 2 and 4 of 8 evaluations, which leaves 1 + ½ + ½ + ½ = 2.5 of 8 parts of the training.",
          de: "Synchrones Successive Halving bricht nach 1, 2 und 4 von 8 Auswertungen je die Hälfte ab: Von 8 Teilen des Trainings bleiben 1 + ½ + ½ + ½ = 2,5.",
        },
      },
    },
    cost: {
      title: { en: "Additional errors per 1,000 digits", de: "Zusätzliche Fehler je 1.000 Ziffern" },
      unit: "",
      band: [-40, 40],
      mean: { band: [-6, 6] },
    },
    patient: {
      title: { en: "Errors without pruning", de: "Fehler ohne Pruning" },
      unit: "",
      band: [20, 90],
      mean: { band: [38, 56] },
    },
    hasty: {
      title: { en: "Errors with pruning", de: "Fehler mit Pruning" },
      unit: "",
      band: [20, 90],
      mean: { band: [38, 56] },
    },
    same: {
      title: {
        en: "Studies with the same best trial",
        de: "Studien mit demselben besten Trial",
      },
      unit: "%",
      band: [0, 100],
      mean: { band: [65, 100] },
    },
  },
  seeds: Array.from({ length: 12 }, (_, i) => run.seed + i),
  explanation: [
    {
      en: "Good hyperparameters show early: at the first of eight evaluations the eventual winner ranked {place}. The worse half rarely contains the best trial.",
      de: "Gute Hyperparameter zeigen sich früh: Bei der ersten von acht Auswertungen lag der spätere Sieger auf Rang {place}. Der beste Trial steckt selten in der schlechteren Hälfte.",
    },
    {
      en: "Pruning saves {saved} of the training. The best model misclassifies {hasty} of 1,000 digits instead of {patient}, which is not a significant difference. In {same} of the studies both select the same hyperparameters.",
      de: "Pruning spart {saved} des Trainings. Das beste Modell klassifiziert {hasty} von 1.000 Ziffern falsch statt {patient}; der Unterschied ist nicht signifikant. In {same} der Studien wählen beide dieselben Hyperparameter.",
    },
    {
      en: "This is asynchronous successive halving (ASHA): each trial is compared with earlier ones without waiting for a full round. Some weak trials survive, but no agent is ever idle.",
      de: "Das ist asynchrones Successive Halving (ASHA): Jeder Trial wird mit den früheren verglichen, ohne auf eine volle Runde zu warten. Manche schwachen Trials laufen weiter, aber kein Agent steht still.",
    },
    {
      en: "Pruning assumes that early performance predicts final performance. That fails for slow starters, such as a small learning rate in a long training run. In that case, start pruning later.",
      de: "Pruning setzt voraus, dass frühe Ergebnisse das Endergebnis vorhersagen. Für Spätstarter gilt das nicht, etwa für kleine Lernraten in einem langen Training. Dann muss das Pruning später einsetzen.",
    },
  ],
  misconceptions: [
    {
      id: "slow-starters",
      isBehind: ({ place }) => Number(place) > 4,
      text: {
        en: "“Good networks take time to stand out.” They take time to converge, but they lead the others from the start.",
        de: "„Gute Netze zeigen sich erst spät.“ Sie konvergieren spät, liegen aber von Anfang an vorn.",
      },
      counterExample: {
        ...patient,
        seed: 16,
        look: {
          en: "No trial is pruned. The best curve is the highest from the first evaluation on.",
          de: "Kein Trial wird abgebrochen. Die beste Kurve liegt von der ersten Auswertung an am höchsten.",
        },
      },
    },
    {
      id: "the-best-is-lost",
      isBehind: ({ cost }) => Number(cost) > 8,
      text: {
        en: "“Pruning early loses the best trial.” Only if it starts out among the worst.",
        de: "„Frühes Pruning verliert den besten Trial.“ Nur wenn er anfangs zu den schlechtesten gehört.",
      },
      counterExample: {
        ...run,
        seed: 9,
        look: {
          en: "More than half of the trials are pruned, and the best remaining one is over 95% accurate.",
          de: "Mehr als die Hälfte der Trials ist abgebrochen, und der beste übrige erreicht über 95 % Genauigkeit.",
        },
      },
    },
    {
      id: "everybody-deserves-a-chance",
      isBehind: ({ saved }) => Number(saved) < 35,
      text: {
        en: "“Every trial deserves its full budget.” Then most of the budget goes to networks that never learn.",
        de: "„Jeder Trial verdient sein ganzes Budget.“ Dann geht das meiste Budget an Netze, die nie etwas lernen.",
      },
      counterExample: {
        ...patient,
        look: {
          en: "More than half of the curves end near the bottom: fully trained and still useless.",
          de: "Mehr als die Hälfte der Linien endet weit unten: zu Ende trainiert und doch unbrauchbar.",
        },
      },
    },
    {
      id: "half-is-half",
      isBehind: ({ saved }) => Number(saved) > 65,
      text: {
        en: "“Half, then half again, then half again.” That holds for synchronous halving. Here, early trials have few others to be compared with, so they continue.",
        de: "„Die Hälfte, davon die Hälfte, davon die Hälfte.“ Das gilt für synchrones Halving. Hier haben frühe Trials kaum Vergleichswerte und laufen weiter.",
      },
      counterExample: {
        ...run,
        seed: 10,
        untilUs: 10_600_000,
        speed: 0.8,
        look: {
          en: "Far more than one trial in eight runs to completion.",
          de: "Weit mehr als jeder achte Trial läuft zu Ende.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Pruning can be wrong: here a trial that ranked near the bottom at first ends up among the best. Select trials in the table below the picture to find its curve.",
        de: "Pruning kann irren: Hier endet ein Trial weit vorn, der anfangs zu den letzten gehörte. Wähle Trials in der Tabelle unter dem Bild, bis du seine Kurve findest.",
      },
      run: { ...patient, seed: 15 },
    },
    {
      text: {
        en: "Use an adaptive sampler instead of random search. Are as many trials pruned?",
        de: "Nimm einen adaptiven Sampler statt der Zufallssuche. Werden noch so viele Trials abgebrochen?",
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
        en: "Which hyperparameter matters most? Open the importance bars below the picture, then try another seed: are twenty trials enough to tell?",
        de: "Welcher Hyperparameter ist am wichtigsten? Öffne die Balken unter dem Bild und probiere einen anderen Seed: Genügen zwanzig Trials für eine Aussage?",
      },
      run: { ...patient, fromUs: END_US - 1_000_000 },
    },
  ],
  elixir: {
    code: `# One process per rung (pruning checkpoint)
def handle_call({:measured, error}, _from, seen) do
  better = Enum.count(seen, &(&1 < error))
  continue? = 2 * better <= length(seen)
  {:reply, continue?, [error | seen]}
end`,
    text: {
      en: "The server replies at once, based on the results so far. A barrier would wait for the slowest agent.",
      de: "Der Server antwortet sofort, anhand der bisherigen Ergebnisse. Eine Barriere würde auf den langsamsten Agenten warten.",
    },
  },
};
