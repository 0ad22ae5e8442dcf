/** The lesson on truthful bidding: a learning agent that overbids gets the best model. Is it better off? */

import type { Lesson, LessonRun, Option } from "../../../teaching/lessons/model/lesson.ts";
import { biddingAt, OVERBID_PERCENT, SCENARIO, SHADE_PERCENT, UNTIL_US } from "./truthful-bidding-setup.ts";

const run: LessonRun = {
  scenario: SCENARIO,
  seed: 1,
  parameters: biddingAt(OVERBID_PERCENT),
  fromUs: 500_000,
  untilUs: UNTIL_US,
  speed: 1,
  page: "compute-market",
};

const DIRECTIONS: readonly Option[] = [
  { id: "higher", text: { en: "Higher", de: "Höher" } },
  { id: "same", text: { en: "The same", de: "Gleich" } },
  { id: "lower", text: { en: "Lower", de: "Niedriger" } },
];

export const truthfulBiddingLesson: Lesson = {
  id: "truthful-bidding",
  number: 20,
  minutes: 8,
  after: ["set_bid", "set_auction"],
  title: { en: "Does truthful bidding pay?", de: "Lohnt sich ehrliches Bieten?" },
  keywords: ["truthful bidding", "overbidding", "dominant strategy", "strategy-proof", "compute market"],
  question: {
    en: "Six learning agents bid for training time. One bids twice what the time is worth to it. Does it get a better model, and is it better off?",
    de: "Sechs lernende Agenten bieten um Trainingszeit. Einer bietet doppelt so viel, wie ihm die Zeit wert ist. Bekommt er ein besseres Modell, und steht er besser da?",
  },
  setting: {
    en: "Every second, a VCG auction sells four training slots: a winner pays the bids that it displaces, not its own. In each round, customers offer an agent credits for tasks, and that is what a slot is worth to it. Every task also trains its model. Its surplus is the value that it wins, less what it pays.",
    de: "Jede Sekunde verkauft eine VCG-Auktion vier Trainingsslots: Wer gewinnt, zahlt die Gebote, die er verdrängt, nicht sein eigenes. In jeder Runde bieten Kunden einem Agenten Credits für Aufgaben; so viel ist ihm ein Slot wert. Jede Aufgabe trainiert auch sein Modell. Sein Überschuss ist der gewonnene Wert abzüglich der Zahlungen.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "agent_01 bids twice its values. Compare its values with what it pays.",
        de: "agent_01 bietet das Doppelte seiner Werte. Vergleiche seine Werte mit dem, was er zahlt.",
      },
    },
    {
      atUs: 6_000_000,
      text: {
        en: "The bar “with truthful bids” replays each auction with the true values, against the same rivals.",
        de: "Der Balken „with truthful bids“ spielt jede Auktion mit den wahren Werten gegen dieselben Rivalen nach.",
      },
    },
  ],
  gates: [
    {
      kind: "choice",
      figure: "accuracyChange",
      question: {
        en: "agent_01 bids 200% of its values. How does its final accuracy compare with a run in which it bids truthfully?",
        de: "agent_01 bietet 200 % seiner Werte. Wie ist seine Genauigkeit am Ende, verglichen mit einem Lauf, in dem er wahrheitsgemäß bietet?",
      },
      options: DIRECTIONS,
    },
    {
      kind: "choice",
      figure: "surplusChange",
      question: { en: "And its surplus?", de: "Und sein Überschuss?" },
      options: DIRECTIONS,
    },
    {
      kind: "number",
      figure: "betterRounds",
      question: {
        en: "In a further run it bids 60%. Of the two dozen auctions in both runs, in how many does its false bid earn more than the true one would have?",
        de: "In einem weiteren Lauf bietet er 60 %. In wie vielen der zwei Dutzend Auktionen beider Läufe bringt das falsche Gebot mehr ein, als das wahre gebracht hätte?",
      },
      min: 0,
      max: 24,
      step: 1,
      tolerance: 0,
    },
  ],
  figures: {
    accuracyChange: {
      title: { en: "Accuracy when overbidding", de: "Genauigkeit beim Überbieten" },
      unit: "",
      band: { is: "higher" },
    },
    surplusChange: {
      title: { en: "Surplus when overbidding", de: "Überschuss beim Überbieten" },
      unit: "",
      band: { is: "lower" },
    },
    betterRounds: {
      title: {
        en: "Auctions in which a false bid gained",
        de: "Auktionen, in denen ein falsches Gebot gewann",
      },
      unit: "",
      band: [0, 0],
      theory: {
        value: 0,
        text: {
          en: "In a VCG auction, the true value is a dominant strategy.",
          de: "In einer VCG-Auktion ist der wahre Wert eine dominante Strategie.",
        },
      },
    },
    worseRounds: {
      title: { en: "Auctions in which it lost", de: "Auktionen, in denen es verlor" },
      unit: "",
      band: [6, 24],
    },
    truthfulAccuracy: {
      title: { en: "Accuracy at 100%", de: "Genauigkeit bei 100 %" },
      unit: "%",
      band: [25, 60],
    },
    overAccuracy: {
      title: { en: "Accuracy at 200%", de: "Genauigkeit bei 200 %" },
      unit: "%",
      band: [45, 75],
    },
    shadingChange: {
      title: { en: "Surplus when underbidding", de: "Überschuss beim Unterbieten" },
      unit: "",
      band: { is: "lower" },
    },
    truthfulSurplus: {
      title: { en: "Surplus at 100%", de: "Überschuss bei 100 %" },
      unit: "credits",
      band: [200, 600],
    },
    overSurplus: {
      title: { en: "Surplus at 200%", de: "Überschuss bei 200 %" },
      unit: "credits",
      band: [-100, 200],
    },
    shadedSurplus: {
      title: { en: "Surplus at 60%", de: "Überschuss bei 60 %" },
      unit: "credits",
      band: [0, 200],
    },
  },
  seeds: [1, 2, 3],
  explanation: [
    {
      en: "Overbidding does buy a better model: {overAccuracy} accuracy instead of {truthfulAccuracy}. But the extra slots are exactly those that cost more than they are worth. Truthful bids earn a surplus of {truthfulSurplus}, bids of 200% earn {overSurplus}, and bids of 60% earn {shadedSurplus}.",
      de: "Überbieten kauft tatsächlich ein besseres Modell: {overAccuracy} Genauigkeit statt {truthfulAccuracy}. Aber die zusätzlichen Slots sind genau die, die mehr kosten, als sie wert sind. Ehrliche Gebote bringen einen Überschuss von {truthfulSurplus}, Gebote von 200 % bringen {overSurplus} und Gebote von 60 % bringen {shadedSurplus}.",
    },
    {
      en: "A bid decides whether the agent wins, and the other bids decide the price. A higher bid can only add bad deals, and a lower one can only miss good ones. The false bids gained in {betterRounds} auctions and lost in {worseRounds}.",
      de: "Das eigene Gebot entscheidet, ob der Agent gewinnt; den Preis bestimmen die anderen Gebote. Ein höheres Gebot kann nur schlechte Geschäfte hinzufügen, ein niedrigeres nur gute verpassen. Die falschen Gebote gewannen in {betterRounds} Auktionen und verloren in {worseRounds}.",
    },
    {
      en: "The guarantee covers one auction at a time. Here it adds up over the run, because an order expires with its round. If a lost slot keeps its value for later, waiting can pay, and that calls for a dynamic mechanism.",
      de: "Die Garantie gilt für jede Auktion einzeln. Hier summiert sie sich über den Lauf, weil ein Auftrag mit seiner Runde verfällt. Behält ein verpasster Slot seinen Wert für später, kann sich Warten lohnen; dann braucht es einen dynamischen Mechanismus.",
    },
  ],
  misconceptions: [
    {
      id: "bids-change-nothing",
      isBehind: ({ accuracyChange }) => accuracyChange === "same" || accuracyChange === "lower",
      text: {
        en: "“Under VCG a false bid gets you nothing.” It does get more slots. What it cannot get is a lower price.",
        de: "„Unter VCG bringt ein falsches Gebot nichts.“ Mehr Slots bringt es schon, nur keinen niedrigeren Preis.",
      },
      counterExample: {
        ...run,
        look: {
          en: "Open “Bidders, rules, resale and accuracy”: the accuracy of agent_01 pulls away from the others.",
          de: "Öffne „Bidders, rules, resale and accuracy“: Die Genauigkeit von agent_01 zieht den anderen davon.",
        },
      },
    },
    {
      id: "winning-is-gaining",
      isBehind: ({ surplusChange }) => surplusChange === "higher" || surplusChange === "same",
      text: {
        en: "“I never pay my own bid, so a high one is free.” You pay a rival's bid, which may exceed your value.",
        de: "„Ich zahle nie mein eigenes Gebot, also kostet ein hohes nichts.“ Du zahlst das Gebot eines anderen, und das kann über deinem Wert liegen.",
      },
      counterExample: {
        ...run,
        look: {
          en: "agent_01 often pays more than its values, and its surplus falls behind that with truthful bids.",
          de: "agent_01 zahlt oft mehr als seine Werte, und sein Überschuss fällt hinter den mit wahren Geboten zurück.",
        },
      },
    },
    {
      id: "shading-lowers-the-price",
      isBehind: ({ betterRounds }) => Number(betterRounds) > 0,
      text: {
        en: "“With a lower bid I sometimes pay less.” Only if you pay your own bid. Under VCG you pay the same, or lose the slot.",
        de: "„Mit einem niedrigeren Gebot zahle ich manchmal weniger.“ Nur, wenn du dein eigenes Gebot zahlst. Unter VCG zahlst du dasselbe oder verlierst den Slot.",
      },
      counterExample: {
        ...run,
        parameters: biddingAt(SHADE_PERCENT),
        look: {
          en: "The surplus of agent_01 falls behind that with truthful bids, and never catches up.",
          de: "Der Überschuss von agent_01 fällt hinter den mit wahren Geboten zurück und holt nie auf.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "Let winners pay their own bids, and agent_01 bid 80%: which of its two surplus bars is longer now?",
        de: "Lass die Gewinner ihr eigenes Gebot zahlen und agent_01 80 % bieten: Welcher seiner beiden Überschussbalken ist jetzt länger?",
      },
      run: { ...run, parameters: { ...biddingAt(80), auction: "pay_as_bid" } },
    },
    {
      text: {
        en: "Let agents share their models for free: what is left of the overbidder's lead?",
        de: "Lass die Agenten ihre Modelle kostenlos teilen: Was bleibt vom Vorsprung des Überbietenden?",
      },
      run: { ...run, parameters: { ...biddingAt(OVERBID_PERCENT), sharing: "free" } },
    },
    {
      text: {
        en: "Value a slot by the loss that it removes, and let agent_01 bid 60%: what happens to prices while it waits?",
        de: "Bewerte einen Slot nach dem Loss, den er abbaut, und lass agent_01 60 % bieten: Was geschieht mit den Preisen, während er wartet?",
      },
      run: { ...run, parameters: biddingAt(SHADE_PERCENT, "learning") },
    },
  ],
  elixir: {
    code: `# One slot at the second price: the bid decides whether, never how much.
surplus = fn value, bid, rival -> if bid > rival, do: value - rival, else: 0 end

for bid <- [60, 100, 200], do: {surplus.(100, bid, 80), surplus.(100, bid, 150)}
# [{0, 0}, {20, 0}, {20, -50}]`,
    text: {
      en: "The slot is worth 100. Only a bid of 100 is best against both a rival at 80 and one at 150.",
      de: "Der Slot ist 100 wert. Nur ein Gebot von 100 ist sowohl gegen ein fremdes Gebot von 80 als auch gegen eines von 150 das beste.",
    },
  },
};
