/** The Auctions page: what each agent bids for training slots, what it gets, and what that does to its accuracy. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { RuleOf } from "../names.ts";
import type { TraderReading } from "../readings/economy.ts";
import type { ComputeMarketData, ShownAuction } from "../view/assigns.ts";
import { auctionOutcome, nextBid, type SlotBid, sortedBids, subjectOf } from "./auction-outcome.ts";
import { declareAuctionDetails } from "./details.ts";
import { NoEconomy } from "./no-economy.tsx";
import { describeSurplus, SurplusPanel, signed } from "./surplus-panel.tsx";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"compute-market">): TopicParts | null {
  if (data === null) return null;
  const toggleBid = (trader: TraderReading): void =>
    act({ kind: "set_bid", target: trader.agent, percent: nextBid(trader).percent });
  const subject = subjectOf(data.summary.agents);
  const action = {
    label: subject === undefined ? "Let an agent bid double" : nextBid(subject).label,
    onPress: subject && (() => toggleBid(subject)),
  };
  const picture = (
    <AuctionPicture data={data} toggleBid={toggleBid} playing={playing} drawTimeUs={drawTimeUs} />
  );
  return { outcome: auctionOutcome(data), action, picture };
}

export function PageComponent(props: PageProps<"compute-market">): ReactNode {
  const { data } = props.assigns;
  if (data === null) return <NoEconomy />;
  return (
    <Page label="Auctions">
      <PageTopic of={topicOf} page={props} />
      <PanelSections of={declareAuctionDetails(data)} />
    </Page>
  );
}

// The last auction as sorted bids with their price and surplus, beside the running total of the agent that misreports.

interface AuctionProps extends Pick<PageProps<"compute-market">, "playing" | "drawTimeUs"> {
  readonly data: ComputeMarketData;
  readonly toggleBid: (trader: TraderReading) => void;
}

const SWATCH = { at: { x: -7, y: -7 }, width: 14, height: 14, radius: 2 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <Box {...SWATCH} tone="good" fill="solid" />, text: "surplus: worth more than the price" },
  { mark: <Box {...SWATCH} tone="bad" fill="solid" />, text: "loss: worth less" },
  { mark: <Box {...SWATCH} tone="bad" fill="dashed" />, text: "overbid" },
];
const BUNDLE_LEGEND: readonly LegendEntry[] = [
  { mark: <SlotMark x={0} y={0} />, text: "compute slot" },
  { mark: <DataMark x={0} y={0} />, text: "data batch" },
  ...LEGEND,
];

function AuctionPicture({ data, toggleBid, playing, drawTimeUs }: AuctionProps): ReactNode {
  const { agents } = data.summary;
  const bids = sortedBids(data);
  const subject = subjectOf(agents);
  const rule = ruleLines(data.shown);
  const won = bids.flatMap(({ trader, wanted, bid, value, price }) => {
    const what = typeof wanted === "string" ? `its ${wanted}` : bundleText(wanted);
    return price === null
      ? []
      : `${trader.agent} bid ${bid} for ${what}, worth ${value} to it, and paid ${price}.`;
  });
  return (
    <Picture
      label="Auction of training slots"
      description={`Auction ${data.shown.round}. ${rule.join(" ")} ${won.slice(0, 10).join(" ")} ${pluralize(bids.length - won.length, "bid")} lost.${subject ? ` ${describeSurplus(subject)}` : ""}`}
      legend={data.shown.rule === "combinatorial" ? BUNDLE_LEGEND : LEGEND}
      wide={{ width: 960, height: 340 }}
      playing={playing}
      drawTimeUs={drawTimeUs}
    >
      {({ isNarrow }) => (
        <>
          <Label at={{ x: 4, y: 10 }} anchor="start" size={isNarrow ? 12 : 14} isBold>
            {auctionTitle(data)}
          </Label>
          {(isNarrow ? rule : [rule.join(" ")]).map((line, index) => (
            <Label key={line} at={{ x: 4, y: 28 + 14 * index }} anchor="start" size={12} tone="neutral">
              {line}
            </Label>
          ))}
          <Bids
            bids={shownBids(bids, isNarrow ? 5 : 7, subject)}
            {...(isNarrow ? NARROW : WIDE)}
            toggleBid={toggleBid}
          />
          {subject && <SurplusPanel subject={subject} bids={bids} isNarrow={isNarrow} />}
        </>
      )}
    </Picture>
  );
}

const WIDE = { width: 640, topY: 66, baseY: 280 };
const NARROW = { width: 356, topY: 78, baseY: 220 };

/** Where there are too many: those around the margin between winning and losing, and the subject's best. */
function shownBids(
  bids: readonly SlotBid[],
  count: number,
  subject: TraderReading | undefined,
): readonly SlotBid[] {
  const winners = bids.filter(({ price }) => price !== null).length;
  const from = Math.max(0, Math.min(winners + (count > 5 ? 3 : 1), bids.length) - count);
  const shown = bids.slice(from, from + count);
  const own = bids.find(({ trader }) => trader === subject);
  if (own === undefined || shown.includes(own)) return shown;
  return bids.indexOf(own) < from ? [own, ...shown.slice(1)] : [...shown.slice(0, -1), own];
}

interface BidsProps extends Pick<AuctionProps, "toggleBid"> {
  readonly bids: readonly SlotBid[];
  readonly width: number;
  readonly topY: number;
  readonly baseY: number;
}

function Bids({ bids, width, topY, baseY, toggleBid }: BidsProps): ReactNode {
  const top = Math.max(1, ...bids.flatMap(({ bid, value }) => [bid, value]));
  const yOf = (credits: number): number => baseY - ((baseY - topY) * credits) / top;
  const step = width / Math.max(bids.length, 5);
  const prices = bids.flatMap(({ price }) => price ?? []);
  const [low, high] = [Math.min(...prices), Math.max(...prices)];
  // Bundles differ in size, so their prices make no common line.
  const isBundles = bids.some(({ wanted }) => typeof wanted !== "string");
  const groups = [
    { from: 0, to: prices.length, text: "won", tone: "accent" },
    { from: prices.length, to: bids.length, text: "lost", tone: "quiet" },
  ] as const;
  return (
    <>
      {bids.map((one, index) => (
        // By place, so that the focus stays where it is when the next round has other bids.
        // biome-ignore lint/suspicious/noArrayIndexKey: see above.
        <Control key={index} label={nextBid(one.trader).label} onPress={() => toggleBid(one.trader)}>
          <Bar slot={one} x={index * step + 5} width={step - 10} yOf={yOf} />
        </Control>
      ))}
      {prices.length === 0 || isBundles ? null : (
        <>
          <Link
            from={{ x: prices.length * step, y: yOf(high) }}
            to={{ x: Math.min(width, (prices.length + 1) * step), y: yOf(high) }}
            tone="neutral"
            isDashed
          />
          {width - prices.length * step < 200 ? null : (
            <Label
              at={{
                x: width,
                y: Math.max(topY - 16, Math.min(yOf(high), yOf(bids[prices.length]?.bid ?? 0) - 16) - 12),
              }}
              anchor="end"
              isBold
            >
              {`Price ${formatCount(low)}${high > low ? ` to ${formatCount(high)}` : ""} credits`}
            </Label>
          )}
        </>
      )}
      {groups.map(({ from, to, text, tone }) =>
        from === to ? null : (
          <g key={text}>
            <Link
              from={{ x: from * step + 5, y: baseY + 39 }}
              to={{ x: to * step - 5, y: baseY + 39 }}
              tone={tone}
              width={2}
            />
            <Label at={{ x: ((from + to) * step) / 2, y: baseY + 51 }} tone={tone} isBold>
              {text}
            </Label>
          </g>
        ),
      )}
    </>
  );
}

interface BarProps {
  readonly slot: SlotBid;
  readonly x: number;
  readonly width: number;
  readonly yOf: (credits: number) => number;
}

function Bar({ slot: { trader, wanted, bid, value, price }, x, width, yOf }: BarProps): ReactNode {
  const middle = x + width / 2;
  const isFalse = bid !== value;
  const part = (
    [from, to]: readonly [number, number],
    tone: Tone,
    fill: "tint" | "solid" | "dashed",
    text: string,
  ): ReactNode => {
    const height = yOf(from) - yOf(to);
    return to <= from ? null : (
      <Box at={{ x, y: yOf(to) }} radius={1} width={width} height={height} tone={tone} fill={fill}>
        {height < 14 ? null : (
          <Label
            at={{ x: width / 2, y: Math.min(12, height / 2) }}
            size={width < 70 ? 10.5 : 12}
            isBold={fill === "solid"}
          >
            {text}
          </Label>
        )}
      </Box>
    );
  };
  const paid = price ?? value;
  return (
    <>
      {part(
        [0, Math.min(value, paid)],
        price === null ? "quiet" : "accent",
        "tint",
        paid < value ? `pays ${paid}` : isFalse || price !== null ? `worth ${value}` : "",
      )}
      {part([Math.max(value, paid), bid], "bad", "dashed", "overbid")}
      {part([paid, value], "good", "solid", signed(value - paid))}
      {part([value, paid], "bad", "solid", signed(value - paid))}
      {price === null ? null : (
        <Link
          from={{ x: x - 5, y: yOf(price) }}
          to={{ x: x + width + 5, y: yOf(price) }}
          tone="neutral"
          width={2}
        />
      )}
      <Label
        at={{ x: middle, y: yOf(Math.max(bid, value)) - 10 }}
        size={12}
        isBold={price !== null}
        tone={isFalse ? "bad" : undefined}
      >
        {`bid ${bid}`}
      </Label>
      <Label
        at={{ x: middle, y: yOf(0) + 13 }}
        size={width < 70 ? 11 : 12}
        isBold={isFalse}
        tone={isFalse ? "bad" : undefined}
      >
        {trader.agent}
      </Label>
      <Wanted wanted={wanted} x={middle} y={yOf(0) + 27} />
    </>
  );
}

// What a bid is for: one of an agent's slots in words, or a bundle as a square for each slot and a dot for each batch.

const MARK_STEP = 13;

function SlotMark({ x, y }: Point): ReactNode {
  return <Box at={{ x: x - 4.5, y: y - 4.5 }} width={9} height={9} radius={1} tone="accent" fill="solid" />;
}

function DataMark(at: Point): ReactNode {
  return <NodeShape at={at} radius={4.5} tone="second" fill="solid" />;
}

function Wanted({ wanted, x, y }: Point & Pick<SlotBid, "wanted">): ReactNode {
  if (typeof wanted === "string")
    return (
      <Label at={{ x, y }} size={12} tone="neutral">
        {wanted}
      </Label>
    );
  const count = wanted.slots + wanted.data;
  const offsets = Array.from({ length: count }, (_, i) => (i - (count - 1) / 2) * MARK_STEP);
  return offsets.map((offset, i) => {
    const Mark = i < wanted.slots ? SlotMark : DataMark;
    return <Mark key={offset} x={x + offset} y={y} />;
  });
}

// The headings of the auction's picture: what is on sale, and by which rule.

type Lines = readonly [name: string, rule: string];

const RULE_TEXT: Readonly<Record<RuleOf<"auction">, Lines>> = {
  vcg: ["VCG auction:", "a winner pays, per slot, the mean bid that it displaced."],
  uniform_price: ["Uniform-price auction:", "every winner pays the highest losing bid."],
  pay_as_bid: ["Pay-as-bid auction:", "each winner pays its own bid."],
  english: ["English auction:", "the price rises until demand fits the supply."],
  dutch: ["Dutch auction:", "the price falls until bidders accept it."],
  equal_share: ["Equal shares:", "slots are free, and divided evenly."],
  first_come: ["First come, first served:", "slots are free, and go to the earliest bids."],
  combinatorial: [
    "Combinatorial auction: the best total of bids wins,",
    "and each winner pays what it costs the others.",
  ],
};

function ruleLines({ rule, isFree }: ShownAuction): Lines {
  return isFree ? ["Payments are turned off:", "the winners get their slots for nothing."] : RULE_TEXT[rule];
}

function bundleText({ slots, data }: ShownAuction["supply"]): string {
  return `${pluralize(slots, "slot")} and ${pluralize(data, "data batch", "data batches")}`;
}

function auctionTitle({ shown, progress }: ComputeMarketData): string {
  if (progress.round === 0) return "No auction has closed yet";
  if (shown.round !== progress.round)
    return `Auction ${shown.round} of ${progress.round}: the last that a false bid changed`;
  return shown.rule === "combinatorial"
    ? `Auction ${shown.round}: ${bundleText(shown.supply)}, in bundles`
    : `Auction ${shown.round}: ${pluralize(shown.supply.slots, "training slot")}, up to two for each agent`;
}
