/** An agent's surplus over all auctions, beside what truthful bids against the same rivals would have got it. */

import type { ReactNode } from "react";
import { percentText } from "../../../engine/base/index.ts";
import { Link } from "../../../web/picture/links.tsx";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import type { TraderReading } from "../readings/economy.ts";
import { biddingText } from "./auction-outcome.ts";

interface PanelProps {
  readonly subject: TraderReading;
  readonly traders: readonly TraderReading[];
  readonly isRegression: boolean;
  readonly isNarrow: boolean;
}

const WIDE = { at: { x: 672, y: 2 }, width: 286, height: 394, firstY: 96, stepY: 76, verdictY: 262 };
const NARROW = { at: { x: 2, y: 282 }, width: 356, height: 156, firstY: 52, stepY: 39, verdictY: 140 };

export function signed(credits: number): string {
  return `${credits < 0 ? "−" : "+"}${formatCount(Math.abs(credits))}`;
}

export function SurplusPanel(props: PanelProps): ReactNode {
  const { subject, isNarrow } = props;
  const { at, width, height, firstY, stepY, verdictY } = isNarrow ? NARROW : WIDE;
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
    <Box {...{ at, width, height, tone }}>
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
        Surplus so far: value won minus price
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
      <Label at={{ x: 16, y: verdictY }} anchor="start" size={14} isBold tone={tone}>
        {gain === 0
          ? isCompared
            ? "No difference so far"
            : "No false bid to compare yet"
          : `False bids ${gain < 0 ? "cost" : "gained"} it ${formatCount(Math.abs(gain))} credits`}
      </Label>
      {isNarrow ? null : <Purchases {...props} />}
    </Box>
  );
}

/** What the credits bought, which is why an overbidder looks like the winner. */
function Purchases({ subject, traders, isRegression }: PanelProps): ReactNode {
  const others = traders.filter((one) => one !== subject);
  const mean = (values: readonly number[]): number | null =>
    values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length;
  const score = (value: number | null): string =>
    isRegression ? (value?.toFixed(2) ?? "–") : percentText(value);
  const rows = [
    ["", subject.agent, "others"],
    ["Slots", `${subject.slots}`, mean(others.map(({ slots }) => slots))?.toFixed(0) ?? "–"],
    [
      isRegression ? "R²" : "Accuracy",
      score(subject.accuracy),
      score(mean(others.flatMap(({ accuracy }) => accuracy ?? []))),
    ],
  ] as const;
  return rows.map(([title, own, ofOthers], index) => {
    const y = 318 + 24 * index;
    return (
      <g key={title}>
        <Label at={{ x: 16, y }} anchor="start" tone="neutral">
          {title}
        </Label>
        <Label at={{ x: 190, y }} anchor="end" tone="neutral">
          {own}
        </Label>
        <Label at={{ x: 270, y }} anchor="end" tone="neutral">
          {ofOthers}
        </Label>
      </g>
    );
  });
}
