/** What is left of the budget in each second, and each node's share and copy of the counter. */

import type { ReactNode } from "react";
import { Control } from "../../../web/picture/control.tsx";
import { Gauge } from "../../../web/picture/gauges.tsx";
import { Link } from "../../../web/picture/links.tsx";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import { PERIOD_US } from "../model/names.ts";
import type { NodeRow, PrimitivesData } from "../view/primitives-view.ts";
import { type Area, textSizeIn } from "./area.ts";

const NODES_MAX = 5;
const BARS = 16;

interface Props {
  readonly data: PrimitivesData;
  readonly area: Area;
  readonly onCut: (node: string) => void;
}

export function BudgetPanel({ data, area, onCut }: Props): ReactNode {
  const { width, height, isNarrow } = area;
  const chart = isNarrow ? { ...area, height: 0.42 * height } : { ...area, width: 0.54 * width };
  const list = isNarrow ? { ...area, height: 0.58 * height } : { ...area, width: 0.42 * width };
  const chosen = [...data.nodes.filter(({ status }) => status !== "up"), ...data.nodes];
  const shown = [...new Set(chosen)].slice(0, NODES_MAX);
  const step = (list.height - 4) / NODES_MAX;
  const fullShare = Math.ceil(data.budget.perPeriod / data.nodes.length);
  return (
    <>
      <BudgetLeft data={data} area={chart} />
      {data.nodes
        .filter((row) => shown.includes(row))
        .map((row, i) => (
          <g
            key={row.node}
            transform={`translate(${width - list.width} ${height - list.height + 4 + i * step})`}
          >
            <Control label={`Cut off ${row.node}`} onPress={() => onCut(row.node)}>
              <NodeShare
                {...{ row, fullShare }}
                area={{ ...list, width: list.width - 2, height: step - 5 }}
              />
            </Control>
          </g>
        ))}
    </>
  );
}

function BudgetLeft({ data: { budget, budgetLeft }, area }: Omit<Props, "onCut">): ReactNode {
  const size = textSizeIn(area);
  const values = [...budgetLeft, budget.limit - budget.spent];
  const [most, least] = [Math.max(budget.perPeriod, ...values), Math.min(0, ...values)];
  const scale = (area.height - (least < 0 ? 74 : 58)) / (most - least);
  const zeroY = 38 + most * scale;
  const slot = area.width / BARS;
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start" size={size} isBold>
        Tasks left, second by second (+{budget.perPeriod} every {PERIOD_US / 1_000_000} s)
      </Label>
      {Array.from(values.entries(), ([second, left]) => (
        <g key={second} transform={`translate(${slot * second} ${zeroY})`}>
          <Box
            at={{ x: 2, y: Math.min(0, -left * scale) }}
            {...{ width: slot - 4, height: Math.abs(left) * scale, radius: 2 }}
            tone={left < 0 ? "bad" : "accent"}
            fill={left < 0 ? "solid" : "tint"}
          />
          <Label
            at={{ x: slot / 2, y: -left * scale + (left < 0 ? 9 : -9) }}
            size={size}
            tone={left < 0 ? "bad" : undefined}
          >
            {left < 1_000 ? left : `${Math.floor(left / 1_000)}k`}
          </Label>
        </g>
      ))}
      <Link from={{ x: 0, y: zeroY }} to={{ x: area.width, y: zeroY }} tone="neutral" width={2} />
      <Label
        at={{ x: 2, y: area.height - 9 }}
        anchor="start"
        size={size}
        tone={least < 0 ? "bad" : undefined}
      >
        {least < 0
          ? "Below the line: spent beyond the budget"
          : "Never below 0. A lost node's share stays unspent."}
      </Label>
    </>
  );
}

function NodeShare({
  row,
  fullShare,
  area,
}: {
  readonly row: NodeRow;
  readonly fullShare: number;
  readonly area: Area;
}): ReactNode {
  const { node, status, shareLeft, seen } = row;
  const { width, height } = area;
  const size = textSizeIn(area);
  const y = height / 2;
  const isUp = status === "up";
  return (
    <Box
      {...{ at: { x: 1, y: 0 }, width, height }}
      tone={isUp ? "neutral" : "warning"}
      fill={isUp ? "plain" : status === "down" ? "down" : "tint"}
    >
      <Label at={{ x: 10, y }} anchor="start" size={size} isBold>
        {isUp ? node : `${node} ${status}`}
      </Label>
      {seen === null ? null : (
        <>
          <Gauge at={{ x: 0.25 * width, y: y - 5 }} width={0.18 * width} share={shareLeft / fullShare} />
          <Label at={{ x: 0.45 * width, y }} anchor="start" size={size}>
            share {shareLeft}
          </Label>
          <Label at={{ x: width - 10, y }} anchor="end" size={size}>
            sees {seen} spent
          </Label>
        </>
      )}
    </Box>
  );
}
