/** One bar for each of the last seconds: how long its writes took to commit, or that they timed out. */

import type { ReactNode } from "react";
import { formatRoundedDuration } from "#analysis/figures/numbers.ts";
import { translate } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { RegionsData } from "../view/regions-view.ts";
import type { WriteSecond } from "../view/write-history.ts";
import type { Rect } from "./map-layout.ts";
import { currentLatencyUs } from "./regions.ts";

const SLOTS_MIN = 16;
const TOP = 36;
const CHARACTER_WIDTH = 7.8;

/** The seconds in which a node was down, as runs of indices. */
function outageSpans(seconds: readonly WriteSecond[]): readonly (readonly [first: number, last: number])[] {
  const isDown = (index: number): boolean => (seconds[index]?.nodesDown ?? 0) > 0;
  const starts = [...seconds.keys()].filter((index) => isDown(index) && !isDown(index - 1));
  const ends = [...seconds.keys()].filter((index) => isDown(index) && !isDown(index + 1));
  return starts.map((first, index) => [first, ends[index] ?? first]);
}

export function WritesStrip({ data, area }: { readonly data: RegionsData; readonly area: Rect }): ReactNode {
  const { seconds, lastHealthy } = data;
  const step = area.width / Math.max(SLOTS_MIN, seconds.length);
  const base = area.height - 16;
  const nowUs = currentLatencyUs(data);
  const latencies = seconds.flatMap(({ latencyUs }) => latencyUs ?? []).sort((a, b) => a - b);
  // A write that has waited for an election would flatten all other bars, so the slowest second is clipped.
  const fullUs = Math.max(latencies.at(-2) ?? latencies[0] ?? 1, nowUs ?? 1);
  const heightOf = (us: number): number => Math.max(2, (base - TOP) * Math.min(1, us / fullUs));
  const before = seconds.findIndex(({ endS }) => endS === lastHealthy?.endS);
  const figures = [
    ...(before >= 0 && before < seconds.length - 4 ? [[before, lastHealthy?.latencyUs ?? 0] as const] : []),
    ...(nowUs === null ? [] : [[seconds.length - 1, nowUs] as const]),
  ];
  return (
    <g transform={translate(area)}>
      <Label at={{ x: 0, y: 9 }} anchor="start" isBold>
        Time to commit, second by second
      </Label>
      {outageSpans(seconds).map(([first, last]) => (
        <g key={seconds[last]?.endS}>
          <Link
            from={{ x: first * step, y: base + 3 }}
            to={{ x: (last + 1) * step - 3, y: base + 3 }}
            tone="bad"
            width={3}
          />
          {(last + 1 - first) * step < 84 ? null : (
            <Label at={{ x: first * step, y: base + 12 }} anchor="start" size={12} tone="bad" isBold>
              nodes down
            </Label>
          )}
        </g>
      ))}
      {seconds.map(({ endS, latencyUs, failed }, index) => {
        const centre = { x: (index + 0.5) * step - 1.5, y: base - 9 };
        if (failed > 0) return <Badge key={endS} at={centre} sign="cross" radius={Math.min(9, step / 2)} />;
        if (latencyUs === null) return null;
        const height = heightOf(latencyUs);
        const at = { x: index * step, y: base - height };
        return <Box key={endS} {...{ at, height }} width={step - 3} radius={2} tone="accent" fill="tint" />;
      })}
      {figures.map(([index, us]) => {
        const text = `${index === seconds.length - 1 ? "" : "was "}${formatRoundedDuration(us)}`;
        const width = CHARACTER_WIDTH * text.length;
        const x = Math.max(width, (index + 1) * step - 3);
        // It stands above all bars that it spans, not only its own.
        const spanned = seconds.slice(Math.floor((x - width) / step), Math.ceil(x / step));
        const y = base - heightOf(Math.max(us, ...spanned.map(({ latencyUs }) => latencyUs ?? 0))) - 9;
        return (
          <Label key={index} at={{ x, y }} anchor="end" size={12} isBold>
            {text}
          </Label>
        );
      })}
    </g>
  );
}
