/** An agent's surplus over all auctions, beside what truthful bids against the same rivals would have got it. */

import type { ReactNode } from "react";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { TraderReading } from "../readings/economy.ts";
import { biddingText, type SlotBid } from "./auction-outcome.ts";

interface PanelProps {
  readonly subject: TraderReading;
  readonly bids: readonly SlotBid[];
  readonly isNarrow: boolean;
}

const WIDE = { at: { x: 672, y: 2 }, width: 286, height: 336, firstY: 86, stepY: 66, noteY: 222 };
const NARROW = { at: { x: 2, y: 282 }, width: 356, height: 156, firstY: 52, stepY: 39, noteY: 140 };

export function signed(credits: number): string {
  return `${credits < 0 ? "−" : "+"}${formatCount(Math.abs(credits))}`;
}

/** The panel's figures, for the picture's text alternative. */
export function describeSurplus({ agent, surplus, misreportGain }: PanelProps["subject"]): string {
  return `The surplus of ${agent} so far is ${signed(surplus)}, and ${signed(surplus - misreportGain)} with truthful bids.`;
}

export function SurplusPanel(props: PanelProps): ReactNode {
  const { subject, isNarrow } = props;
  const { at, width, height, firstY, stepY, noteY } = isNarrow ? NARROW : WIDE;
  const { surplus, misreportGain: gain } = subject;
  const tone = gain < 0 ? "bad" : gain > 0 ? "warning" : "neutral";
  const rows = [
    { text: "with the bids it made", credits: surplus, tone: gain === 0 ? "accent" : tone },
    { text: "with truthful bids", credits: surplus - gain, tone: "accent" },
  ] as const;
  // Until the agent misreports, the two would be the same bar twice.
  const isCompared = gain !== 0 || subject.bidPercent !== 100;
  const [least, most] = [Math.min(0, surplus, surplus - gain), Math.max(1, surplus, surplus - gain)];
  const xOf = (credits: number): number => 16 + ((width - 32) * (credits - least)) / (most - least);
  const barHeight = isNarrow ? 14 : 28;
  return (
    <Box at={at} width={width} height={height} tone={tone}>
      <Label
        at={{ x: 16, y: isNarrow ? 15 : 26 }}
        anchor="start"
        size={15}
        isBold
        tone={subject.bidPercent === 100 ? undefined : "bad"}
      >
        {`${subject.agent} ${biddingText(subject)}`}
      </Label>
      <Label at={{ x: 16, y: isNarrow ? 33 : 52 }} anchor="start" size={12} tone="neutral">
        Surplus: value won minus price
      </Label>
      {rows.slice(isCompared ? 0 : 1).map(({ text, credits, tone: barTone }, index) => {
        const y = firstY + index * stepY;
        return (
          <g key={text}>
            <Label at={{ x: 16, y }} anchor="start">
              {text}
            </Label>
            <Label at={{ x: width - 16, y }} anchor="end" size={15} isBold tone={barTone}>
              {signed(credits)}
            </Label>
            <Box
              at={{ x: xOf(Math.min(0, credits)), y: y + 11 }}
              width={Math.abs(xOf(credits) - xOf(0))}
              height={barHeight}
              radius={2}
              tone={barTone}
              fill="solid"
            />
            <Link from={{ x: xOf(0), y: y + 8 }} to={{ x: xOf(0), y: y + barHeight + 14 }} tone="neutral" />
          </g>
        );
      })}
      {isCompared ? null : (
        <Label at={{ x: 16, y: noteY }} anchor="start" size={14} isBold tone={tone}>
          No false bid to compare yet
        </Label>
      )}
      {isNarrow ? null : <BadDeal {...props} />}
    </Box>
  );
}

/** Why winning more is no gain: the worst deal of the auction in the picture. */
function BadDeal({ subject, bids }: PanelProps): ReactNode {
  const [deal] = bids
    .filter(({ trader, price, value }) => trader === subject && price !== null && price > value)
    .sort((a, b) => a.value - b.value);
  if (deal === undefined) return null;
  const lines = [
    "Its high bids win extra slots,",
    "but at a loss: here it paid",
    `${formatCount(deal.price)} for a slot that was`,
    `worth ${formatCount(deal.value)} to it.`,
  ];
  return lines.map((text, index) => (
    <Label key={text} at={{ x: 16, y: WIDE.noteY + 20 * index }} anchor="start" size={14}>
      {text}
    </Label>
  ));
}
