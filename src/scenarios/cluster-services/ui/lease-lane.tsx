/** A node's leases as bars with a mark for each renewal, and what the page says of them. */

import type { ReactNode } from "react";
import type { LegendEntry } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label } from "#dashboard/parts/picture/shapes.tsx";
import { Span } from "#dashboard/parts/picture/time-lanes.tsx";
import { secondsText } from "#dashboard/parts/widgets/words.ts";
import type { FailoverHistory } from "../view/failover-view.ts";
import type { Lease } from "../view/leases.ts";

const BAR_HEIGHT = 14;
/** Half the width of the label above a lane. */
const LABEL_ROOM = 80;

export const LEASE_LEGEND: readonly LegendEntry[] = [
  { mark: <Span left={-9} right={9} y={0} height={12} tone="accent" fill="tint" />, text: "lease" },
  { mark: <Renewals xs={[0]} y={0} />, text: "renewal" },
  { mark: <Badge at={{ x: 0, y: 0 }} radius={7} sign="cross" />, text: "the lease has expired" },
];

function Renewals({ xs, y }: { readonly xs: readonly number[]; readonly y: number }): ReactNode {
  const d = xs.map((x) => `M${x.toFixed(1)} ${y - BAR_HEIGHT / 2}v${BAR_HEIGHT}`).join("");
  return <path className="picture-link" data-tone="accent" strokeWidth={2} d={d} />;
}

interface Gap {
  readonly fromUs: number;
  readonly toUs: number;
}

/** The longest time without a renewal around an outage of the node. It ends with the lease at the latest. */
function longestGapOf({ leases, outages, nowUs }: FailoverHistory, node: string): Gap | undefined {
  const gaps = (leases ?? [])
    .filter((lease) => lease.node === node)
    .flatMap(({ fromUs, untilUs, renewalsUs }) =>
      [fromUs, ...renewalsUs].map((us, i) => ({
        fromUs: us,
        toUs: renewalsUs[i] ?? Math.min(nowUs, untilUs),
      })),
    );
  const own = outages.filter(({ nodes }) => nodes.includes(node));
  return gaps
    .filter((gap) => own.some(({ fromUs, toUs }) => fromUs < gap.toUs && (toUs ?? nowUs) > gap.fromUs))
    .sort((a, b) => b.toUs - b.fromUs - (a.toUs - a.fromUs))[0];
}

function gapText({ fromUs, toUs }: Gap): string {
  return `${secondsText(toUs - fromUs)} without a renewal`;
}

export function describeLeases(history: FailoverHistory, nodes: readonly string[]): readonly string[] {
  return nodes.flatMap((node) => {
    const gap = longestGapOf(history, node);
    return gap === undefined ? [] : `${node} went ${gapText(gap)}.`;
  });
}

/** The leases that have expired, and those of crashed nodes that have not. Empty if there are none. */
export function leaseNews({ leases, nowUs }: FailoverHistory, crashed: readonly string[]): string {
  const newsOf = ({ node, untilUs }: Lease): string | [] => {
    if (untilUs <= nowUs) return `The lease of ${node} expired at ${secondsText(untilUs)}.`;
    return crashed.includes(node)
      ? `${node} has crashed, but its lease lasts until ${secondsText(untilUs)}.`
      : [];
  };
  return (leases ?? [])
    .toSorted((a, b) => a.untilUs - b.untilUs)
    .flatMap(newsOf)
    .slice(-2)
    .join(" ");
}

interface LeaseLaneProps {
  readonly history: FailoverHistory;
  readonly node: string;
  readonly xOf: (us: number) => number;
  readonly y: number;
}

export function LeaseLane({ history, node, xOf, y }: LeaseLaneProps): ReactNode {
  const leases = (history.leases ?? []).filter((lease) => lease.node === node);
  const gap = longestGapOf(history, node);
  const middle = gap && (xOf(gap.fromUs) + xOf(gap.toUs)) / 2;
  const [leftmost, rightmost] = [xOf(history.fromUs) + LABEL_ROOM, xOf(history.toUs) - LABEL_ROOM];
  return (
    <>
      {leases.map(({ fromUs, untilUs, renewalsUs }) => (
        <g key={fromUs}>
          <Span
            left={xOf(fromUs)}
            right={xOf(Math.min(untilUs, history.nowUs))}
            y={y}
            height={BAR_HEIGHT}
            tone="accent"
            fill="tint"
          />
          <Renewals xs={renewalsUs.filter((us) => us >= history.fromUs).map(xOf)} y={y} />
        </g>
      ))}
      {leases.map(({ untilUs }) =>
        untilUs > history.nowUs ? null : (
          <Badge key={untilUs} at={{ x: xOf(untilUs), y }} radius={7} sign="cross" />
        ),
      )}
      {gap && middle !== undefined && (
        <Label at={{ x: Math.max(leftmost, Math.min(rightmost, middle)), y: y - 20 }}>{gapText(gap)}</Label>
      )}
    </>
  );
}
