/** Lesson 11, who gets the GPU: which rule wastes least, which is fairest, and under which does it pay to lie? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { LEARNING_AGENTS_PATH } from "../../../analysis/lessons/paths.ts";

const run: LessonRun = {
  scenario: "who-gets-the-gpu",
  seed: 1,
  parameters: { mechanism: "equal_share" },
  fromUs: 1_100_000,
  untilUs: 14_500_000,
  speed: 1,
  lens: "market",
};

export const whoGetsTheGpuLesson: Lesson = {
  id: "who-gets-the-gpu",
  number: 11,
  paths: [LEARNING_AGENTS_PATH],
  minutes: 8,
  after: ["set_rule", "shade_bids"],
  title: { en: "Auctions and truthful bidding", de: "Auktionen und wahrheitsgemäßes Bieten" },
  subtitle: { en: "Who gets the GPU?", de: "Wer bekommt die GPU?" },
  keywords: ["auction", "Vickrey", "second-price", "bid shading", "incentive compatibility", "efficiency"],
  question: {
    en: "Six agents want about twice the GPU time there is. Which rule wastes least, and under which does it pay to lie?",
    de: "Sechs Agenten wollen etwa doppelt so viel GPU-Zeit, wie es gibt. Welche Regel verschwendet am wenigsten, und unter welcher lohnt es sich zu lügen?",
  },
  setting: {
    en: "Every second there are 100 units of GPU time. Each agent has 20 to 40 jobs that need one unit each, and only it knows what they are worth to it: sometimes a lot, sometimes little. What gets no unit in its second is worth nothing any more.",
    de: "In jeder Sekunde gibt es 100 Einheiten GPU-Zeit. Jeder Agent hat 20 bis 40 Aufgaben, die je eine Einheit brauchen, und nur er weiß, was sie ihm wert sind: manchmal viel, manchmal wenig. Was in seiner Sekunde keine Einheit bekommt, ist nichts mehr wert.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: {
        en: "Everybody gets the same. Look for gaps among the high columns: valuable jobs that do not run.",
        de: "Alle bekommen gleich viel. Achte auf Lücken zwischen den hohen Säulen: wertvolle Aufgaben, die nicht laufen.",
      },
    },
    {
      atUs: 6_000_000,
      text: {
        en: "In some seconds nearly nothing is lost: when all agents need the time equally badly.",
        de: "In manchen Sekunden geht fast nichts verloren: wenn alle Agenten die Zeit gleich dringend brauchen.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "equal",
      question: {
        en: "Everybody gets an equal share. How much of the value that could be made is made?",
        de: "Alle bekommen gleich viel. Wie viel von dem Wert, der möglich wäre, entsteht?",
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
        en: "And when whoever comes first takes all it wants?",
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
        en: "Now the units are sold to the highest bids. agent_1 always bids 20 % less than its jobs are worth. Under which rule is it worse off than with the truth?",
        de: "Jetzt gehen die Einheiten an die höchsten Gebote. agent_1 bietet immer 20 % weniger, als ihm seine Aufgaben wert sind. Unter welcher Regel steht er schlechter da als mit der Wahrheit?",
      },
      options: [
        {
          id: "pay-as-bid",
          text: { en: "Everybody pays what it has bid", de: "Jeder zahlt, was er geboten hat" },
        },
        {
          id: "uniform-price",
          text: {
            en: "All pay the same: the highest bid that gets nothing",
            de: "Alle zahlen dasselbe: das höchste Gebot, das leer ausgeht",
          },
        },
        {
          id: "vcg",
          text: {
            en: "Everybody pays what the others lose because of it",
            de: "Jeder zahlt, was die anderen durch ihn verlieren",
          },
        },
      ],
    },
  ],
  figures: {
    equal: {
      title: { en: "Value made, equal shares", de: "Entstandener Wert, gleiche Anteile" },
      unit: "%",
      band: [90, 96],
      mean: { band: [92, 94.5] },
    },
    first: {
      title: { en: "Value made, first come", de: "Entstandener Wert, wer zuerst kommt" },
      unit: "%",
      band: [64, 76],
      mean: { band: [67, 73] },
    },
    sold: {
      title: { en: "Value made, sold to the highest bids", de: "Entstandener Wert, an die höchsten Gebote" },
      unit: "%",
      band: [99.99, 100],
      theory: {
        value: 100,
        text: {
          en: "Honest bids run the most valuable jobs.",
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
      title: { en: "Fairness (Jain), first come", de: "Fairness (Jain), wer zuerst kommt" },
      unit: "%",
      band: [50, 65],
    },
    soldFair: {
      title: { en: "Fairness (Jain), highest bids", de: "Fairness (Jain), höchste Gebote" },
      unit: "%",
      band: [74, 90],
    },
    gainBid: {
      title: {
        en: "Gain of the lie a second, pay as bid",
        de: "Gewinn der Lüge pro Sekunde, Zahlen nach Gebot",
      },
      unit: "credits",
      band: [80, 190],
      mean: { band: [110, 150] },
    },
    gainUniform: {
      title: {
        en: "Gain of the lie a second, one price",
        de: "Gewinn der Lüge pro Sekunde, ein Preis",
      },
      unit: "credits",
      band: [1, 14],
      mean: { band: [4, 10] },
    },
    gainVcg: {
      title: { en: "Gain of the lie a second, VCG", de: "Gewinn der Lüge pro Sekunde, VCG" },
      unit: "credits",
      band: [-12, -2],
      mean: { band: [-9, -4] },
    },
    loser: {
      title: { en: "Where the lie costs the liar", de: "Wo die Lüge den Lügner kostet" },
      unit: "",
      band: { is: "vcg" },
    },
  },
  seeds: Array.from({ length: 8 }, (_, i) => i + 1),
  explanation: [
    {
      en: "An equal share makes {equal} of the value that is possible: one agent runs jobs worth little while another leaves better ones undone. First come, first served makes {first}: chance decides, and whoever is late gets nothing.",
      de: "Gleiche Anteile schaffen {equal} des möglichen Werts: Ein Agent erledigt Aufgaben, die wenig wert sind, während bei einem anderen bessere liegen bleiben. Wer zuerst kommt, mahlt zuerst: {first}. Der Zufall entscheidet, und wer spät kommt, geht leer aus.",
    },
    {
      en: "Sold to the highest honest bids, the units make {sold}. But not everybody gets the same: fairness is {soldFair} instead of {equalFair}. Fair and efficient are two different questions.",
      de: "An die höchsten ehrlichen Gebote verkauft, schaffen die Einheiten {sold}. Aber nicht alle bekommen gleich viel: Die Fairness ist {soldFair} statt {equalFair}. Fair und effizient sind zwei verschiedene Fragen.",
    },
    {
      en: "Are the bids honest? Who pays what it bids gains {gainBid} a second by bidding 20 % less. Where all pay one price, less is left to gain, {gainUniform}: wanting fewer units makes the others cheaper.",
      de: "Sind die Gebote ehrlich? Wer zahlt, was er bietet, gewinnt mit 20 % weniger {gainBid} pro Sekunde. Wo alle einen Preis zahlen, ist weniger zu holen, {gainUniform}: Wer weniger Einheiten will, macht die übrigen billiger.",
    },
    {
      en: "Under VCG the lie brings {gainVcg}. What one pays depends only on the bids of the others, so a wrong bid changes nothing but which jobs run, and that for the worse (Vickrey, Clarke, Groves).",
      de: "Unter VCG bringt die Lüge {gainVcg}. Was man zahlt, hängt nur von den Geboten der anderen ab; ein falsches Gebot ändert also nur, welche Aufgaben laufen, und zwar zum Schlechteren (Vickrey, Clarke, Groves).",
    },
  ],
  misconceptions: [
    {
      id: "fair-is-efficient",
      isBehind: ({ equal }) => Number(equal) >= 98,
      text: {
        en: "“Who shares fairly wastes nothing.” It does when one needs the time more than another.",
        de: "„Wer gerecht teilt, verschwendet nichts.“ Doch, sobald einer die Zeit dringender braucht als ein anderer.",
      },
      counterExample: {
        ...run,
        untilUs: 9_500_000,
        look: {
          en: "Gaps among the high columns, filled ones at the right of the supply: the wrong jobs run.",
          de: "Lücken zwischen den hohen Säulen, gefüllte rechts vom Angebot: Es laufen die falschen Aufgaben.",
        },
      },
    },
    {
      id: "all-units-are-used-anyway",
      isBehind: ({ first }) => Number(first) >= 85,
      text: {
        en: "“All units are used, whoever gets them.” Used, yes: but for what?",
        de: "„Alle Einheiten werden genutzt, egal von wem.“ Genutzt schon, aber wofür?",
      },
      counterExample: {
        ...run,
        parameters: { mechanism: "first_come" },
        untilUs: 9_500_000,
        look: {
          en: "Two or three agents get nothing at all, however high their columns are.",
          de: "Zwei oder drei Agenten bekommen gar nichts, so hoch ihre Säulen auch sind.",
        },
      },
    },
    {
      id: "honesty-is-free",
      isBehind: ({ loser }) => loser === "pay-as-bid",
      text: {
        en: "“Who bids less gets less, and is worse off.” It gets a little less, and pays much less for all the rest.",
        de: "„Wer weniger bietet, bekommt weniger und steht schlechter da.“ Er bekommt etwas weniger und zahlt für den ganzen Rest viel weniger.",
      },
      counterExample: {
        ...run,
        parameters: { mechanism: "pay_as_bid", lie: 20 },
        untilUs: 9_500_000,
        look: {
          en: "agent_1 lies and is the only one that gains anything: the honest ones pay all that their jobs are worth.",
          de: "agent_1 lügt und gewinnt als Einziger etwas: Die Ehrlichen zahlen alles, was ihre Aufgaben wert sind.",
        },
      },
    },
    {
      id: "one-price-cannot-be-gamed",
      isBehind: ({ loser }) => loser === "uniform-price",
      text: {
        en: "“Where all pay one price, nobody can change it.” Who wants many units can: it pays the price for each of them.",
        de: "„Wo alle einen Preis zahlen, kann ihn niemand ändern.“ Wer viele Einheiten will, schon: Er zahlt ihn für jede davon.",
      },
      counterExample: {
        ...run,
        parameters: { mechanism: "uniform_price", lie: 50 },
        untilUs: 9_500_000,
        look: {
          en: "The others gain too when agent_1 lies: the price falls for all. What is lost is value: its good jobs do not run.",
          de: "Auch die anderen gewinnen, wenn agent_1 lügt: Der Preis fällt für alle. Was verloren geht, ist Wert: Seine guten Aufgaben laufen nicht.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "A price that rises until no more is wanted than there is: does it find the same one?",
        de: "Ein Preis, der steigt, bis nicht mehr gewollt wird, als da ist: Findet er denselben?",
      },
      run: { ...run, parameters: { mechanism: "english" }, speed: 0.25 },
    },
    {
      text: {
        en: "Twice the supply: what is a unit worth now, and who still needs a rule?",
        de: "Doppelt so viel Angebot: Was ist eine Einheit jetzt wert, und wer braucht noch eine Regel?",
      },
      run: { ...run, parameters: { mechanism: "uniform_price", supply: 200 } },
    },
    {
      text: {
        en: "Everybody pays what it has bid. Let more and more agents lie: who still gains by it?",
        de: "Jeder zahlt, was er geboten hat. Lass immer mehr Agenten lügen: Wem nützt es noch?",
      },
      run: { ...run, parameters: { mechanism: "pay_as_bid", lie: 30 } },
    },
  ],
  elixir: {
    code: `# One price for all: the highest bid that gets nothing.
{won, lost} = bids |> Enum.sort(:desc) |> Enum.split(supply)
price = List.first(lost, reserve)
%{sold: length(won), price: price, revenue: length(won) * price}`,
    text: {
      en: "Enum.split cuts the sorted bids where the supply ends. The price is the first one behind the cut.",
      de: "Enum.split trennt die sortierten Gebote dort, wo das Angebot endet. Der Preis ist das erste hinter dem Schnitt.",
    },
  },
};
