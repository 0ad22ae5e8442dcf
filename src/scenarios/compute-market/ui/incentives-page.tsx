/** The Incentives page: what cheating earns against each of the nine mechanisms, and what it earns without them. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { isAhead } from "../incentives/scoreboard.ts";
import type { Enforcement } from "../names.ts";
import type { IncentiveReading, TallyReading } from "../readings/incentives.ts";
import type { IncentivesData } from "../view/assigns.ts";
import { declareIncentiveDetails } from "./details.ts";
import { incentivesOutcome, nextStep, toggleDeviation, turn } from "./incentives-outcome.ts";
import { MECHANISM_TEXT } from "./mechanism-text.ts";
import { NoEconomy } from "./no-economy.tsx";
import { signed } from "./surplus-panel.tsx";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"incentives">): TopicParts | null {
  if (data === null) return null;
  const { label, actions } = nextStep(data);
  const onPress = (): void => {
    for (const action of actions) act(action);
  };
  return {
    outcome: incentivesOutcome(data),
    action: { label, onPress: actions.length > 0 ? onPress : undefined },
    picture: <IncentivesPicture {...{ data, act, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"incentives">): ReactNode {
  const { data } = page.assigns;
  if (data === null) return <NoEconomy />;
  return (
    <Page label="Incentives">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareIncentiveDetails(data)} />
    </Page>
  );
}

// For each mechanism, what a cheat and an honest agent earn per round: with it on the left, and without it on the right.

interface PictureProps extends Pick<PageProps<"incentives">, "playing" | "drawTimeUs" | "act"> {
  readonly data: IncentivesData;
}

const WIDE = { top: 24, step: 41.5, cellX: 262, cellY: 0, cellWidth: 344, cellHeight: 38, size: 12 };
const NARROW = { top: 20, step: 46.5, cellX: 1, cellY: 16, cellWidth: 176, cellHeight: 28, size: 10.5 };
type Layout = typeof WIDE;

const COLUMNS = ["on", "off"] as const;
const COLUMN_GAP = 6;

const SWATCH = { at: { x: -7, y: -7 }, width: 14, height: 14, radius: 2 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <Box {...SWATCH} tone="second" fill="solid" />, text: "a cheat's credits per round" },
  { mark: <Box {...SWATCH} tone="accent" fill="solid" />, text: "an honest agent's" },
  { mark: <Box {...SWATCH} tone="warning" fill="tint" />, text: "cheating pays" },
  { mark: <Box {...SWATCH} tone="quiet" fill="dashed" />, text: "not in force; press to switch" },
];

function describe({ id, on, off }: IncentiveReading): string {
  const result = (tally: TallyReading | null, state: Enforcement): string =>
    tally === null || tally.deviator === null
      ? ""
      : ` Turned ${state}, a cheat earns ${tally.deviator} and an honest agent ${tally.honest ?? "nothing"}.`;
  return `${MECHANISM_TEXT[id].title}.${result(on, "on")}${result(off, "off")}`;
}

function IncentivesPicture({ data, act, playing, drawTimeUs }: PictureProps): ReactNode {
  return (
    <Picture
      label="Earnings by mechanism"
      description={data.mechanisms.map(describe).join(" ")}
      legend={LEGEND}
      {...{ playing, drawTimeUs }}
    >
      {({ isNarrow }) => {
        const layout = isNarrow ? NARROW : WIDE;
        const { top, step, cellX, cellWidth } = layout;
        return (
          <>
            {COLUMNS.map((state, i) => (
              <Label
                key={state}
                at={{ x: cellX + i * (cellWidth + COLUMN_GAP) + cellWidth / 2, y: 9 }}
                isBold
              >
                {`Mechanism ${state}`}
              </Label>
            ))}
            {data.mechanisms.map((row, i) => {
              const toggle = toggleDeviation(row, data.agents);
              return (
                <g key={row.id} transform={`translate(0 ${top + i * step})`}>
                  <Control
                    label={toggle.label}
                    onPress={() => {
                      for (const action of toggle.actions) act(action);
                    }}
                  >
                    <RowTitle {...{ row, isNarrow }} />
                  </Control>
                  {COLUMNS.map((state) => (
                    <Control
                      key={state}
                      label={`${MECHANISM_TEXT[row.id].title}: turn ${state}. ${MECHANISM_TEXT[row.id][state]}`}
                      onPress={() => act(turn(row.id, state))}
                    >
                      <Cell {...{ row, state, layout }} />
                    </Control>
                  ))}
                </g>
              );
            })}
          </>
        );
      }}
    </Picture>
  );
}

function RowTitle({
  row,
  isNarrow,
}: {
  readonly row: IncentiveReading;
  readonly isNarrow: boolean;
}): ReactNode {
  const { title, deviation } = MECHANISM_TEXT[row.id];
  const [first, ...others] = row.deviators;
  const who = others.length > 0 ? `each of ${row.deviators.length}` : first;
  const text = who === undefined ? "all honest; press to cheat" : `${who} ${deviation}`;
  const tone = who === undefined ? "neutral" : "second";
  const titleLabel = (
    <Label
      at={isNarrow ? { x: 2, y: 8 } : { x: 10, y: 11 }}
      anchor="start"
      size={isNarrow ? 11.5 : 13}
      isBold
    >
      {title}
    </Label>
  );
  return isNarrow ? (
    <>
      {titleLabel}
      <Label at={{ x: 358, y: 8 }} anchor="end" size={11} tone={tone}>
        {text}
      </Label>
    </>
  ) : (
    <Box at={{ x: 1, y: 0 }} width={WIDE.cellX - COLUMN_GAP - 1} height={WIDE.cellHeight} radius={5}>
      {titleLabel}
      <Label at={{ x: 10, y: 27 }} anchor="start" size={12} tone={tone}>
        {text}
      </Label>
    </Box>
  );
}

interface CellProps {
  readonly row: IncentiveReading;
  readonly state: Enforcement;
  readonly layout: Layout;
}

/** Both cells of a row have one scale. Zero is in the middle of every cell, so that a loss always points left. */
function Cell({ row, state, layout }: CellProps): ReactNode {
  const { cellX, cellY, cellWidth: width, cellHeight: height, size } = layout;
  const tally = row[state];
  const isInForce = row.status === state;
  const pays = tally !== null && isAhead(tally);
  const amounts = [row.on, row.off].flatMap((one) => [one?.deviator ?? 0, one?.honest ?? 0]);
  const most = Math.max(1, ...amounts.map(Math.abs));
  const [left, right] = [4.4 * size, width - 5.2 * size];
  const xOf = (credits: number): number => left + ((right - left) * (1 + credits / most)) / 2;
  const bars = [
    { text: "cheat", credits: tally?.deviator ?? null, tone: "second", y: 0.28 * height },
    { text: "honest", credits: tally?.honest ?? null, tone: "accent", y: 0.72 * height },
  ] as const;
  return (
    <Box
      at={{ x: cellX + COLUMNS.indexOf(state) * (width + COLUMN_GAP), y: cellY }}
      {...{ width, height }}
      radius={5}
      tone={pays ? "warning" : isInForce ? "neutral" : "quiet"}
      fill={isInForce ? (pays ? "tint" : "plain") : "dashed"}
    >
      {tally === null ? (
        <Label at={{ x: width / 2, y: height / 2 }} size={size} tone="neutral">
          {isInForce ? "waiting for a round" : `turn ${state}`}
        </Label>
      ) : (
        <>
          {bars.map(({ text, credits, tone, y }) => (
            <g key={text}>
              <Label at={{ x: 6, y }} anchor="start" size={size} tone="neutral">
                {text}
              </Label>
              {credits === null ? null : (
                <Box
                  at={{ x: xOf(Math.min(0, credits)), y: y - 0.14 * height }}
                  width={Math.abs(xOf(credits) - xOf(0))}
                  height={0.28 * height}
                  radius={1}
                  tone={tone}
                  fill="solid"
                />
              )}
              <Label at={{ x: width - 6, y }} anchor="end" size={size} tone={tone} isBold>
                {credits === null ? "–" : signed(credits)}
              </Label>
            </g>
          ))}
          <Link from={{ x: xOf(0), y: 2 }} to={{ x: xOf(0), y: height - 2 }} tone="neutral" />
        </>
      )}
    </Box>
  );
}
