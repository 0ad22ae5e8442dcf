/** Faults, splits and the owners of a name on one time axis, so that each effect stands below its cause. */

import type { ComponentProps, ReactNode } from "react";
import type { DistributionAssigns, NodeRole, Period } from "#worker/assigns/distribution.ts";
import { TimeAxis } from "../../../../parts/picture/axes.tsx";
import { Label } from "../../../../parts/picture/shapes.tsx";
import { FaultLane, Lane, Span, timeScale } from "../../../../parts/picture/time-lanes.tsx";

type Style = Pick<ComponentProps<typeof Span>, "tone" | "fill" | "texts">;

interface Stretch extends Style {
  readonly fromUs: number;
  /** Null while it lasts. */
  readonly toUs: number | null;
}

const NAME_WIDTH = 62;
const AXIS_HEIGHT = 22;

const ROLE_STYLES: Readonly<Partial<Record<NodeRole, Style>>> = {
  owner: { tone: "accent", fill: "solid", texts: ["owns the name", "owner"] },
  paused: { tone: "warning", fill: "tint", texts: ["paused"] },
  down: { tone: "bad", fill: "down", texts: ["down"] },
};

function sidesStyle(count: number): Style | undefined {
  if (count > 1) return { tone: "warning", fill: "tint", texts: [`split into ${count}`, "split"] };
  return count === 0 ? undefined : { tone: "neutral", fill: "pale", texts: ["connected"] };
}

function ownersStyle(count: number): Style {
  if (count === 0) return { tone: "bad", fill: "solid", texts: ["no owner", "0"] };
  if (count === 1) return { tone: "neutral", fill: "pale", texts: ["1 owner", "1"] };
  return { tone: "warning", fill: "solid", texts: [`${count} owners`, `${count}`] };
}

function stretchesOf<T>(periods: readonly Period<T>[], styleOf: (value: T) => Style | undefined): Stretch[] {
  return periods.flatMap(({ fromUs, value }, index) => {
    const style = styleOf(value);
    return style === undefined ? [] : { ...style, fromUs, toUs: periods[index + 1]?.fromUs ?? null };
  });
}

function lanesOf({ sides, nodes, chosen }: DistributionAssigns): Map<string, readonly Stretch[]> {
  const lanes = new Map([["Cluster", stretchesOf(sides, sidesStyle)]]);
  for (const { id, history } of nodes)
    lanes.set(
      id,
      stretchesOf(history, (role) => ROLE_STYLES[role]),
    );
  if (chosen !== null) lanes.set("Name", stretchesOf(chosen.ownerCounts, ownersStyle));
  return lanes;
}

interface LanesProps {
  readonly assigns: DistributionAssigns;
  readonly width: number;
  readonly height: number;
}

export function OwnershipLanes({ assigns, width, height }: LanesProps): ReactNode {
  const { window, nodes, nodeCount } = assigns;
  const lanes = lanesOf(assigns);
  const ends = { left: NAME_WIDTH, right: width - 4 };
  const x = timeScale(window, ends.left, ends.right);
  const top = nodes.length < nodeCount ? 18 : 4;
  const pitch = (height - top - AXIS_HEIGHT) / (lanes.size + 1);
  const spanHeight = Math.min(26, pitch - 3);
  return (
    <>
      {nodes.length < nodeCount && (
        <Label
          at={{ x: ends.right, y: 8 }}
          anchor="end"
          size={12}
          tone="neutral"
        >{`${nodes.length} of ${nodeCount} nodes are shown`}</Label>
      )}
      <FaultLane {...{ window, ...ends }} y={top + pitch / 2} height={spanHeight} />
      {[...lanes].map(([name, stretches], row) => {
        const y = top + pitch * (row + 1.5);
        return (
          <g key={name}>
            <Lane {...{ name, y }} {...ends} />
            {stretches
              .filter(({ toUs }) => toUs === null || toUs > window.fromUs)
              .map(({ fromUs, toUs, ...style }, index) => (
                <Span
                  // biome-ignore lint/suspicious/noArrayIndexKey: two spans may begin at once, and a span has no state
                  key={index}
                  left={x(fromUs)}
                  right={x(toUs ?? window.nowUs)}
                  y={y}
                  height={spanHeight}
                  {...style}
                />
              ))}
          </g>
        );
      })}
      <TimeAxis {...ends} y={height - AXIS_HEIGHT} fromS={window.fromUs / 1e6} toS={window.toUs / 1e6} />
    </>
  );
}
