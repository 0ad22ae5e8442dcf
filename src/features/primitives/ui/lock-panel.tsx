/** Who held the lock when, and what became of each write in the model store. */

import type { ReactNode } from "react";
import { Link } from "../../../web/picture/links.tsx";
import { Badge, Box, Label } from "../../../web/picture/shapes.tsx";
import type { HoldReading } from "../readings.ts";
import type { PrimitivesData } from "../view/primitives-view.ts";
import { type Area, textSizeIn } from "./area.ts";
import { endOf, incidentIn, isStalled, WINDOW_US } from "./outcome.ts";

const LANES_MAX = 5;
const BAR_HEIGHT = 26;

interface Props {
  readonly data: PrimitivesData;
  readonly area: Area;
}

interface Layout {
  readonly xOf: (us: number) => number;
  readonly storeY: number;
}

export function LockPanel({ data, area }: Props): ReactNode {
  const { width, height, isNarrow } = area;
  const size = textSizeIn(area);
  const left = isNarrow ? 42 : 84;
  const startUs = Math.max(0, data.nowUs - WINDOW_US);
  const xOf = (us: number): number => left + ((width - left - 12) * Math.max(0, us - startUs)) / WINDOW_US;
  const holds = data.holds.filter((hold) => (endOf(hold, data) ?? hold.fromUs) > startUs);
  const incident = incidentIn(data);
  const names = data.nodes.map(({ node }) => node);
  const newestFirst = [...(incident ? [incident] : []), ...holds.toReversed()].map(({ node }) => node);
  const chosen = [...new Set([...newestFirst, ...names])].slice(0, LANES_MAX);
  const lanes = names.filter((node) => chosen.includes(node));
  const layout = { xOf, storeY: height - 76 };
  const yOf = (node: string): number => ((layout.storeY - 14) / lanes.length) * (lanes.indexOf(node) + 0.5);
  return (
    <>
      {lanes.map((node) => (
        <g key={node}>
          <Label at={{ x: 2, y: yOf(node) }} anchor="start" size={size} isBold>
            {node}
          </Label>
          <Link from={{ x: left, y: yOf(node) }} to={{ x: width, y: yOf(node) }} width={0.5} />
        </g>
      ))}
      {["Model", "store"].map((word, line) => (
        <Label key={word} at={{ x: 2, y: layout.storeY + 6 + 14 * line }} anchor="start" size={size} isBold>
          {word}
        </Label>
      ))}
      <Published {...{ data, area, layout, holds }} />
      {/* The longest bar is drawn last, over the arrows that cross it. */}
      {holds
        .filter(({ node }) => lanes.includes(node))
        .sort((a, b) => Number(a === incident) - Number(b === incident))
        .map((hold) => (
          <Hold key={hold.round} {...{ data, area, layout, hold }} y={yOf(hold.node)} />
        ))}
      {incident && <LateWrite {...{ data, area, layout }} hold={incident} />}
    </>
  );
}

type PartProps = Props & { readonly layout: Layout };

function Hold({
  data,
  area,
  layout,
  hold,
  y,
}: PartProps & { readonly hold: HoldReading; readonly y: number }): ReactNode {
  const { round, token, fromUs, write } = hold;
  const endUs = endOf(hold, data);
  const [x, endX] = [layout.xOf(fromUs), layout.xOf(endUs ?? fromUs + 500_000)];
  const isLate = isStalled(hold, data);
  const width = endX - x;
  const long = area.isNarrow
    ? `paused with model ${round}`
    : `paused with model ${round}, token ${token}: lease expires`;
  const text = isLate && width > long.length * (area.isNarrow ? 5.8 : 7.4) ? long : String(round);
  const isHarmless = write?.outcome === "published";
  return (
    <>
      {write === null ? null : (
        <Link
          from={{ x: endX, y }}
          to={{ x: endX, y: layout.storeY - (isHarmless ? 0 : 10) }}
          tone={isHarmless ? "quiet" : "bad"}
          width={isHarmless ? 1 : 2.5}
          hasArrow
        />
      )}
      <Box
        at={{ x, y: y - BAR_HEIGHT / 2 }}
        {...{ width, height: BAR_HEIGHT, radius: 4 }}
        tone={isLate || endUs === null ? "warning" : "accent"}
        fill={endUs === null ? "dashed" : "tint"}
      >
        {width < 5 + 7 * String(round).length ? null : (
          <Label at={{ x: width / 2, y: BAR_HEIGHT / 2 }} size={area.isNarrow ? 10.5 : 13} isBold={isLate}>
            {text}
          </Label>
        )}
      </Box>
    </>
  );
}

function Published({
  data,
  area,
  layout,
  holds,
}: PartProps & { readonly holds: readonly HoldReading[] }): ReactNode {
  const accepted = holds
    .flatMap(({ write, writtenUs }) =>
      write && writtenUs !== null && write.outcome !== "refused" ? [{ ...write, writtenUs }] : [],
    )
    .sort((a, b) => a.writtenUs - b.writtenUs);
  return accepted.map(({ round, outcome, writtenUs }, i) => {
    const x = layout.xOf(writtenUs);
    const width = layout.xOf(accepted[i + 1]?.writtenUs ?? data.nowUs) - x;
    const isOlder = outcome === "overwrote";
    return (
      <Box
        key={round}
        at={{ x, y: layout.storeY }}
        {...{ width, height: BAR_HEIGHT, radius: 2 }}
        tone={isOlder ? "bad" : "neutral"}
        fill={isOlder ? "solid" : "plain"}
      >
        {width < 13 ? null : (
          <Label at={{ x: width / 2, y: BAR_HEIGHT / 2 }} size={area.isNarrow ? 10.5 : 13}>
            {round}
          </Label>
        )}
      </Box>
    );
  });
}

function LateWrite({
  area,
  layout,
  hold: { write, writtenUs },
}: PartProps & { readonly hold: HoldReading }): ReactNode {
  if (write === null || writtenUs === null || write.outcome === "published") return null;
  const { outcome, token, fence, round, replaced } = write;
  const x = layout.xOf(writtenUs);
  const margin = area.isNarrow ? 125 : 150;
  const textX = Math.max(margin, Math.min(area.width - margin, x));
  const [effect, cause] =
    outcome === "refused"
      ? [`Late write of model ${round} refused`, `its token ${token} is below the store's ${fence}`]
      : [`Model ${round} overwrote model ${replaced}`, `nobody compared its token ${token} with ${fence}`];
  const size = textSizeIn(area);
  return (
    <>
      <Badge at={{ x, y: layout.storeY - 4 }} sign={outcome === "refused" ? "cross" : "alert"} tone="bad" />
      <Label
        at={{ x: textX, y: layout.storeY + 44 }}
        size={size + 1}
        isBold
        tone={outcome === "refused" ? "good" : "bad"}
      >
        {effect}
      </Label>
      <Label at={{ x: textX, y: layout.storeY + 62 }} size={size}>
        {cause}
      </Label>
    </>
  );
}
