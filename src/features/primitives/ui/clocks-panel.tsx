/** The stored events of two rounds with their vector clocks, each marked as before, after or concurrent with a selected one. */

import type { ReactNode } from "react";
import { Control } from "../../../web/picture/control.tsx";
import { Link } from "../../../web/picture/links.tsx";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import type { CausalOrder, EventCell } from "../view/causal-order.ts";
import { type Area, agentLabel, textSizeIn } from "./area.ts";

interface Props {
  readonly order: CausalOrder;
  readonly area: Area;
  readonly onSelect: (place: string) => void;
}

const TOP = 24;

export function ClocksPanel({ order: { agents, rounds, cells }, area, onSelect }: Props): ReactNode {
  const size = textSizeIn(area);
  const [left, columns, gap] = area.isNarrow ? [20, 3, 14] : [72, 4, 76];
  const width = (area.width - left - 2 - gap * (columns - 1)) / columns;
  const step = Math.min(60, (area.height - TOP) / Math.max(1, agents.length));
  const xOf = (column: number): number => left + column * (width + gap);
  const yOf = (lane: number): number => TOP + step * (lane + 0.5);
  const titles = rounds
    .flatMap((round) =>
      area.isNarrow
        ? [`shares in ${round}`, `gets average ${round}`]
        : [`shares weights in round ${round}`, `receives average ${round}`],
    )
    .slice(0, columns);
  const shown = cells.filter(({ column }) => column < columns);
  return (
    <>
      {titles.map((title, column) => (
        <Label key={title} at={{ x: xOf(column) + width / 2, y: 10 }} size={size} isBold>
          {title}
        </Label>
      ))}
      {agents.map((agent, lane) => (
        <g key={agent}>
          <Label at={{ x: 2, y: yOf(lane) }} anchor="start" size={size}>
            {agentLabel(agent, area)}
          </Label>
          <Link from={{ x: left, y: yOf(lane) }} to={{ x: area.width - 2, y: yOf(lane) }} width={1} />
        </g>
      ))}
      {shown.flatMap(({ lane, column, inputLanes, inTruth }) =>
        inputLanes.map((from) => (
          <Link
            key={`${from} ${lane} ${column}`}
            from={{ x: xOf(column) - gap, y: yOf(from) }}
            to={{ x: xOf(column), y: yOf(lane) }}
            {...(inTruth === "same" ? { tone: "accent", width: 2 } : { width: 0.4 })}
          />
        )),
      )}
      {shown.map((cell) => {
        const { lane, column } = cell;
        const height = Math.min(46, step - 5);
        return (
          <Control
            key={`${lane}:${column}`}
            label={`Compare with: ${agents[lane]} ${titles[column]}`}
            onPress={() => onSelect(`${lane}:${column}`)}
          >
            <Cell {...{ cell, width, height, size }} x={xOf(column)} y={yOf(lane) - height / 2} />
          </Control>
        );
      })}
    </>
  );
}

type CellProps = { readonly cell: EventCell } & Readonly<
  Record<"x" | "y" | "width" | "height" | "size", number>
>;

function Cell({ cell: { vector, byClocks, inTruth }, x, y, width, height, size }: CellProps): ReactNode {
  const isWrong = byClocks !== inTruth;
  const clock = `[${vector.join(" ")}]`;
  return (
    <Box
      {...{ at: { x, y }, width, height }}
      tone={isWrong ? "bad" : byClocks === "concurrent" ? "neutral" : "accent"}
      fill={inTruth === "same" ? "solid" : inTruth === "concurrent" && !isWrong ? "plain" : "tint"}
    >
      <Label at={{ x: width / 2, y: 0.31 * height }} size={Math.min(size, (1.75 * width) / clock.length)}>
        {clock}
      </Label>
      <Label
        at={{ x: width / 2, y: 0.71 * height }}
        size={size - 1}
        isBold
        tone={isWrong ? "bad" : undefined}
      >
        {isWrong ? `missed: ${inTruth}` : inTruth === "same" ? "selected" : byClocks}
      </Label>
    </Box>
  );
}
