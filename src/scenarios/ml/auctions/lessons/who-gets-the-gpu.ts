/** Lesson 11, who gets the GPU: which rule wastes least, which is fairest, and under which does it pay to lie? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";

const run: LessonRun = {
  scenario: "who-gets-the-gpu",
  seed: 1,
  parameters: { mechanism: "equal_share" },
  fromUs: 1_100_000,
  untilUs: 14_500_000,
  speed: 1,
  page: "market",
};

export const whoGetsTheGpuLesson: Lesson = {
  id: "who-gets-the-gpu",
  number: 11,
  minutes: 8,
  after: ["set_rule", "shade_bids"],
  title: { en: "Auctions and truthful bidding", de: "Auktionen und wahrheitsgemäßes Bieten" },
  subtitle: { en: "Who gets the GPU?", de: "Wer bekommt die GPU?" },
  keywords: ["auction", "Vickrey", "second-price", "bid shading", "incentive compatibility", "efficiency"],
  question: {
    en: "Six agents demand about twice the available GPU time. Which allocation rule is most efficient, and under which does it pay to underbid?",
    de: "Sechs Agenten fragen etwa doppelt so viel GPU-Zeit nach, wie es gibt. Welche Zuteilungsregel ist am effizientesten, und unter welcher lohnt es sich, niedriger zu bieten?",
  },
  setting: {
    en: "Every second 100 units of GPU time are allocated. Each agent has 20 to 40 jobs that need one unit each, and their values are private and vary widely. A job that gets no unit in its round is worthless.",
    de: "Jede Sekunde werden 100 Einheiten GPU-Zeit zugeteilt. Jeder Agent hat 20 bis 40 Aufgaben, die je eine Einheit brauchen; ihre Werte sind privat und schwanken stark. Eine Aufgabe, die in ihrer Runde leer ausgeht, ist wertlos.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "Every agent gets an equal share. Look for the red bars: valuable jobs that do not run.",
        de: "Alle bekommen gleich viel. Achte auf die roten Säulen: wertvolle Aufgaben, die nicht laufen.",
      },
    },
    {
      atUs: 6_000_000,
      text: {
        en: "Some rounds lose almost nothing, because all agents happen to have similar values.",
        de: "In manchen Sekunden geht fast nichts verloren: wenn alle Agenten die Zeit gleich dringend brauchen.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "equal",
      question: {
        en: "With equal shares, what is the efficiency: the share of the maximum possible value that is achieved?",
        de: "Bei gleichen Anteilen: Wie hoch ist die Effizienz, also der erreichte Anteil am größtmöglichen Wert?",
      },
      min: 0,
      max: 100,
      step: 1,
      tolerance: 4,
    },
    {
      kind: "number",
      figure: "first",
      question: {
        en: "And with first come, first served?",
        de: "Und wenn der Erste alles nimmt, was er will?",
      },
      min: 0,
      max: 100,
      step: 1,
      tolerance: 6,
    },
    {
      kind: "choice",
      figure: "loser",
      question: {
        en: "Now the units go to the highest bids, and agent_1 always bids 20% below its true values. Under which rule is it worse off than by bidding truthfully?",
        de: "Jetzt gehen die Einheiten an die höchsten Gebote, und agent_1 bietet immer 20 % unter seinen wahren Werten. Unter welcher Regel steht er schlechter da als mit wahrheitsgemäßen Geboten?",
      },
      options: [
        {
          id: "pay-as-bid",
          text: { en: "Pay as bid: each winner pays its own bid", de: "Gebotspreis: Jeder zahlt sein Gebot" },
        },
        {
          id: "uniform-price",
          text: {
            en: "Uniform price: all pay the highest losing bid",
            de: "Einheitspreis: Alle zahlen das höchste unterlegene Gebot",
          },
        },
        {
          id: "vcg",
          text: {
            en: "VCG: each winner pays the loss it causes the others",
            de: "VCG: Jeder zahlt, was die anderen durch ihn verlieren",
          },
        },
      ],
    },
  ],
  figures: {
    equal: {
      title: { en: "Efficiency, equal shares", de: "Effizienz, gleiche Anteile" },
      unit: "%",
      band: [90, 96],
      mean: { band: [92, 94.5] },
    },
    first: {
      title: { en: "Efficiency, first come", de: "Effizienz, Windhundprinzip" },
      unit: "%",
      band: [64, 76],
      mean: { band: [67, 73] },
    },
    sold: {
      title: { en: "Efficiency, auction", de: "Effizienz, Auktion" },
      unit: "%",
      band: [99.99, 100],
      theory: {
        value: 100,
        text: {
          en: "With truthful bids, the most valuable jobs run.",
          de: "Bei ehrlichen Geboten laufen die wertvollsten Aufgaben.",
        },
      },
    },
    equalFair: {
      title: { en: "Fairness (Jain), equal shares", de: "Fairness (Jain), gleiche Anteile" },
      unit: "%",
      band: [99, 100],
    },
    firstFair: {
      title: { en: "Fairness (Jain), first come", de: "Fairness (Jain), Windhundprinzip" },
      unit: "%",
      band: [50, 65],
    },
    soldFair: {
      title: { en: "Fairness (Jain), auction", de: "Fairness (Jain), Auktion" },
      unit: "%",
      band: [74, 90],
    },
    gainBid: {
      title: {
        en: "Gain per second from shading, pay as bid",
        de: "Gewinn durch Bid Shading pro Sekunde, Gebotspreis",
      },
      unit: "credits",
      band: [80, 190],
      mean: { band: [110, 150] },
    },
    gainUniform: {
      title: {
        en: "Gain per second from shading, uniform price",
        de: "Gewinn durch Bid Shading pro Sekunde, Einheitspreis",
      },
      unit: "credits",
      band: [1, 14],
      mean: { band: [4, 10] },
    },
    gainVcg: {
      title: { en: "Gain per second from shading, VCG", de: "Gewinn durch Bid Shading pro Sekunde, VCG" },
      unit: "credits",
      band: [-12, -2],
      mean: { band: [-9, -4] },
    },
    loser: {
      title: { en: "Rule under which shading loses", de: "Regel, unter der Bid Shading verliert" },
      unit: "",
      band: { is: "vcg" },
    },
  },
  seeds: Array.from({ length: 8 }, (_, i) => i + 1),
  explanation: [
    {
      en: "Equal shares achieve {equal} efficiency: one agent runs low-value jobs while another has to drop better ones. First come, first served achieves {first}: arrival order decides, and latecomers get nothing.",
      de: "Gleiche Anteile erreichen {equal} Effizienz: Ein Agent erledigt wenig wertvolle Aufgaben, während bei einem anderen bessere liegen bleiben. Das Windhundprinzip erreicht {first}: Die Reihenfolge entscheidet, und wer spät kommt, geht leer aus.",
    },
    {
      en: "An auction with truthful bids achieves {sold}, but the shares are less equal: fairness is {soldFair} instead of {equalFair}. Fairness and efficiency are different goals.",
      de: "Eine Auktion mit wahrheitsgemäßen Geboten erreicht {sold}, verteilt aber ungleicher: Die Fairness ist {soldFair} statt {equalFair}. Fairness und Effizienz sind verschiedene Ziele.",
    },
    {
      en: "Will agents bid truthfully? Under pay as bid, shading by 20% gains {gainBid} a second. Under a uniform price it gains less, {gainUniform}, through demand reduction: winning fewer units lowers the price of the rest.",
      de: "Bieten die Agenten wahrheitsgemäß? Beim Gebotspreis bringen 20 % niedrigere Gebote {gainBid} pro Sekunde. Beim Einheitspreis ist es weniger, {gainUniform}, durch Nachfragereduktion: Wer weniger Einheiten gewinnt, senkt den Preis der übrigen.",
    },
    {
      en: "Under VCG (Vickrey–Clarke–Groves) shading yields {gainVcg}. A bidder's payment depends only on the other bids, so misreporting can only worsen its allocation. VCG is incentive compatible.",
      de: "Unter VCG (Vickrey–Clarke–Groves) bringt Bid Shading {gainVcg}. Die Zahlung hängt nur von den Geboten der anderen ab; ein falsches Gebot kann also nur die eigene Zuteilung verschlechtern. VCG ist anreizkompatibel.",
    },
  ],
  misconceptions: [
    {
      id: "fair-is-efficient",
      isBehind: ({ equal }) => Number(equal) >= 98,
      text: {
        en: "“Equal shares waste nothing.” They do whenever one agent values the time more than another.",
        de: "„Wer gerecht teilt, verschwendet nichts.“ Doch, sobald einer die Zeit dringender braucht als ein anderer.",
      },
      counterExample: {
        ...run,
        untilUs: 9_500_000,
        look: {
          en: "Tall bars are red, and blue ones stand beyond the supply line: the wrong jobs run.",
          de: "Hohe Säulen sind rot, und blaue stehen rechts vom Angebot: Es laufen die falschen Aufgaben.",
        },
      },
    },
    {
      id: "all-units-are-used-anyway",
      isBehind: ({ first }) => Number(first) >= 85,
      text: {
        en: "“All units are used, whoever gets them.” Full utilisation is not the same as efficiency.",
        de: "„Alle Einheiten werden genutzt, egal von wem.“ Genutzt schon, aber wofür?",
      },
      counterExample: {
        ...run,
        parameters: { mechanism: "first_come" },
        untilUs: 9_500_000,
        look: {
          en: "Two or three agents get nothing, however high their values are.",
          de: "Zwei oder drei Agenten bekommen gar nichts, so hoch ihre Säulen auch sind.",
        },
      },
    },
    {
      id: "honesty-is-free",
      isBehind: ({ loser }) => loser === "pay-as-bid",
      text: {
        en: "“Bidding less wins less, so it must lose.” The bidder wins slightly fewer units but pays much less for all the rest.",
        de: "„Wer weniger bietet, bekommt weniger und steht schlechter da.“ Er bekommt etwas weniger und zahlt für den ganzen Rest viel weniger.",
      },
      counterExample: {
        ...run,
        parameters: { mechanism: "pay_as_bid", lie: 20 },
        untilUs: 9_500_000,
        look: {
          en: "agent_1 shades its bids and is the only one with a surplus: the truthful bidders pay their full value.",
          de: "agent_1 bietet niedriger und erzielt als Einziger einen Überschuss: Die anderen zahlen ihren vollen Wert.",
        },
      },
    },
    {
      id: "one-price-cannot-be-gamed",
      isBehind: ({ loser }) => loser === "uniform-price",
      text: {
        en: "“No single bidder can move a uniform price.” A bidder that wants many units can, and saves on each of them.",
        de: "„Wo alle einen Preis zahlen, kann ihn niemand ändern.“ Wer viele Einheiten will, schon: Er zahlt ihn für jede davon.",
      },
      counterExample: {
        ...run,
        parameters: { mechanism: "uniform_price", lie: 50 },
        untilUs: 9_500_000,
        look: {
          en: "When agent_1 shades, the price falls and the others gain too. Efficiency suffers, because some of its valuable jobs do not run.",
          de: "Bietet agent_1 niedriger, fällt der Preis, und auch die anderen gewinnen. Die Effizienz sinkt, weil wertvolle Aufgaben nicht laufen.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "An English auction raises the price until demand meets supply: does it reach the same price?",
        de: "Eine englische Auktion erhöht den Preis, bis die Nachfrage dem Angebot entspricht: Findet sie denselben Preis?",
      },
      run: { ...run, parameters: { mechanism: "english" }, speed: 0.25 },
    },
    {
      text: {
        en: "Double the supply: what is a unit worth now, and does the rule still matter?",
        de: "Doppelt so viel Angebot: Was ist eine Einheit jetzt wert, und wer braucht noch eine Regel?",
      },
      run: { ...run, parameters: { mechanism: "uniform_price", supply: 200 } },
    },
    {
      text: {
        en: "Under pay as bid, let more and more agents shade their bids: who still gains?",
        de: "Lass beim Gebotspreis immer mehr Agenten niedriger bieten: Wem nützt es noch?",
      },
      run: { ...run, parameters: { mechanism: "pay_as_bid", lie: 30 } },
    },
  ],
  elixir: {
    code: `# Uniform price: every winner pays the highest losing bid.
{won, lost} = bids |> Enum.sort(:desc) |> Enum.split(supply)
price = List.first(lost, reserve)
%{sold: length(won), price: price, revenue: length(won) * price}`,
    text: {
      en: "Enum.split divides the sorted bids where the supply ends. The first losing bid sets the price.",
      de: "Enum.split trennt die sortierten Gebote dort, wo das Angebot endet. Der Preis ist das erste hinter dem Schnitt.",
    },
  },
};
