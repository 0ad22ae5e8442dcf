/** What the market page of 0.5.0 said about an auction's last round, and about an exchange. */

import { listed, percentText } from "../../../../engine/base/index.ts";
import { formatCount } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Market = FormerInput<"market">["assigns"];
type Round = NonNullable<Market["round"]>;
type Sale = NonNullable<Round["sales"]>[number];

const RULES: Readonly<Record<string, string>> = {
  equal_share: "Equal share",
  first_come: "First come, first served",
  pay_as_bid: "Pay as bid",
  uniform_price: "Uniform price",
  vcg: "VCG",
  english: "English auction",
  dutch: "Dutch auction",
};

export function formerWords({ assigns: market }: FormerInput<"market">): FormerWords {
  const { exchange, rule, round } = market;
  if (exchange !== null) return exchangeWords(exchange);
  if (rule === null || round === null || round.voidReason !== null) return {};
  const outcome = outcomeOf(market, round);
  // The outcome was also the picture's text alternative.
  return { outcome, shows: [outcome, ...shadingLines(round)] };
}

function exchangeWords({
  pid,
  trades,
  traders,
  order,
  gainShare,
}: NonNullable<Market["exchange"]>): FormerWords {
  const gaps = trades
    .slice(-10)
    .flatMap(({ price, equilibrium }) => (equilibrium === null ? [] : Math.abs(price - equilibrium)));
  if (gaps.length === 0) return { shows: ["Credits per GPU hour"] };
  const gap = (gaps.reduce((sum, one) => sum + one, 0) / gaps.length).toFixed(1);
  const label = `Credits per GPU hour; the latest are ${gap} from equilibrium`;
  if (pid === null) return { shows: [label] };
  const random = Object.values(traders).filter(({ strategy }) => strategy === "zero_intelligence").length;
  const who =
    random === 0 ? "All traders adapt their prices" : `${random} of ${order.length} traders quote at random`;
  const outcome = `${who}. The latest trades were ${gap} credits from the equilibrium price, and trading has made ${percentText(gainShare)} of the possible gain.`;
  return { outcome, shows: [label, outcome] };
}

function outcomeOf({ agents }: Market, round: Round): string {
  const { sales, shading, revenue, number, bids, sold, efficiency } = round;
  if (sales !== null) return hoursOutcome(round, sales);
  const name = RULES[round.rule];
  if (shading !== null && revenue !== 0) {
    const gain = shading.surplus - shading.truthfulSurplus;
    const effect =
      gain === 0
        ? "changed nothing for it"
        : `${gain > 0 ? "gained" : "cost"} it ${counted(Math.abs(gain), "credit")}`;
    return `${name}: ${shading.agent} bid ${agents[shading.agent]?.shadePercent}% below its values, which ${effect} in round ${number}.`;
  }
  const lowest = bids.findLast(({ won }) => won)?.credits ?? Number.POSITIVE_INFINITY;
  const skipped = bids.filter(({ won, credits }) => !won && credits > lowest).length;
  const cause =
    skipped > 0
      ? `${counted(skipped, "job")} had to give way to less valuable ones`
      : `the ${counted(sold, "highest bid")} won`;
  return `${name}: ${cause}, so round ${number} made ${percentText(efficiency)} of the possible value.`;
}

function hoursOutcome({ rule, number }: Round, sales: readonly Sale[]): string {
  const [separate, bundled] = sales as readonly [Sale, Sale];
  const worthOf = ({ rows }: Sale): number => rows.reduce((sum, { worth }) => sum + worth, 0);
  const [made, possible] = [formatCount(worthOf(separate)), counted(worthOf(bundled), "credit")];
  if (rule === bundled.rule)
    return `With whole bundles every winner can run its job: round ${number} is worth ${possible}, against ${made} hour by hour.`;
  const wasted = separate.rows.flatMap(({ agent, places, worth }) =>
    places.length > 0 && worth === 0 ? agent : [],
  );
  return wasted.length === 0
    ? `Hour by hour, each winner of round ${number} happened to get all its hours: ${made} of a possible ${possible}.`
    : `Hour by hour, ${listed(wasted)} won too few hours to run a job: round ${number} is worth ${made} of a possible ${possible}.`;
}

function shadingLines({ shading, number }: Round): readonly string[] {
  if (shading === null) return [];
  const gain = shading.surplus - shading.truthfulSurplus;
  return [
    `${shading.agent} in round ${number}: ${formatCount(shading.surplus)}`,
    `with truthful bids: ${formatCount(shading.truthfulSurplus)}`,
    `Bidding less ${gain === 0 ? "changed nothing" : `${gain > 0 ? "gained" : "cost"} it ${formatCount(Math.abs(gain))}`}`,
  ];
}
