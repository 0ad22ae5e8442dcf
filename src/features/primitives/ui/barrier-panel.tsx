/** Whose weights went into the last rounds, and how long each agent waited in the newest. */

import type { ReactNode } from "react";
import { Link } from "../../../web/picture/links.tsx";
import { Badge, Box, Label } from "../../../web/picture/shapes.tsx";
import type { PartyReading, RoundReading } from "../readings.ts";
import type { PrimitivesData } from "../view/primitives-view.ts";
import { type Area, agentLabel, textSizeIn } from "./area.ts";
import { absentFrom } from "./outcome.ts";

const LANES_MAX = 5;
const ROUNDS_SHOWN = 11;

interface PartProps {
  readonly rounds: PrimitivesData["rounds"];
  readonly agents: readonly string[];
  readonly area: Area;
}

export function BarrierPanel({
  data,
  area,
}: {
  readonly data: PrimitivesData;
  readonly area: Area;
}): ReactNode {
  const rounds = data.rounds.filter(({ state }) => state !== "open").slice(-ROUNDS_SHOWN);
  const all = rounds.flatMap(({ parties }) => parties.map(({ agent }) => agent)).sort();
  const agents = [...new Set([...rounds.flatMap(absentFrom), ...all])].slice(0, LANES_MAX).sort();
  const { width, height, isNarrow } = area;
  const grid = isNarrow ? { ...area, height: 0.53 * height } : { ...area, width: 0.56 * width };
  const waits = isNarrow ? { ...area, height: 0.47 * height } : { ...area, width: 0.4 * width };
  return (
    <>
      <Inputs {...{ rounds, agents }} area={grid} />
      <g transform={`translate(${width - waits.width} ${height - waits.height})`}>
        <Waits {...{ rounds, agents }} area={waits} />
      </g>
    </>
  );
}

function lanesIn({ height, isNarrow }: Area, count: number): { top: number; step: number } {
  const top = isNarrow ? 20 : 28;
  return { top, step: Math.min(48, (height - top - (isNarrow ? 24 : 34)) / count) };
}

function Inputs({ rounds, agents, area }: PartProps): ReactNode {
  const size = textSizeIn(area);
  const left = area.isNarrow ? 22 : 72;
  const slot = (area.width - left) / ROUNDS_SHOWN;
  const { top, step } = lanesIn(area, agents.length);
  const failedAt = rounds.findLastIndex(({ state }) => state === "abandoned");
  const failedX = Math.max(90, Math.min(area.width - 90, left + slot * (failedAt + 0.5)));
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start" size={size} isBold>
        Each column is an average, with the round of each input
      </Label>
      {agents.map((agent, lane) => (
        <g key={agent} transform={`translate(0 ${top + step * lane})`}>
          <Label at={{ x: 2, y: step / 2 }} anchor="start" size={size}>
            {agentLabel(agent, area)}
          </Label>
          {rounds.map((round, column) => (
            <Input
              key={round.round}
              {...{ round, size, x: left + slot * column, width: slot - 4, height: step - 3 }}
              party={round.parties.find((one) => one.agent === agent)}
            />
          ))}
        </g>
      ))}
      {failedAt < 0 ? null : (
        <Label at={{ x: failedX, y: top + step * agents.length + 10 }} size={size} tone="warning" isBold>
          Round {rounds[failedAt]?.round} abandoned
        </Label>
      )}
    </>
  );
}

interface InputProps {
  readonly round: RoundReading;
  readonly party: PartyReading | undefined;
  readonly x: number;
  readonly width: number;
  readonly height: number;
  readonly size: number;
}

function Input({ round: { round, state }, party, x, width, height, size }: InputProps): ReactNode {
  if (party === undefined) return null;
  const { inputRound, arrivedMs } = party;
  const centre = { x: width / 2, y: height / 2 };
  const box = { at: { x, y: 0 }, width, height, radius: 4 };
  if (state === "abandoned")
    return (
      <Box {...box} tone="warning" fill="dashed">
        <Badge at={centre} sign={arrivedMs === null ? "cross" : "wait"} radius={7} />
      </Box>
    );
  const isCurrent = inputRound === round;
  return (
    <Box {...box} tone={isCurrent ? "accent" : "bad"} fill={isCurrent ? "tint" : "solid"}>
      <Label at={centre} size={size} isBold={!isCurrent}>
        {inputRound ?? "–"}
      </Label>
    </Box>
  );
}

function Waits({ rounds, agents, area }: PartProps): ReactNode {
  const round = rounds.findLast(({ waits }) => waits !== null);
  if (round?.waits == null) return null;
  const size = textSizeIn(area);
  const { top, step } = lanesIn(area, agents.length);
  const left = area.isNarrow ? 22 : 0;
  const endMs = Math.max(1, ...round.parties.map(({ releasedMs }) => releasedMs ?? 0));
  const xOf = (ms: number | null): number => left + ((area.width - left - 84) * (ms ?? 0)) / endMs;
  const bottom = top + step * agents.length;
  const { waitedMs, forSlowestMs } = round.waits;
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start" size={size} isBold>
        Round {round.round}: working, then waiting (dashed)
      </Label>
      {agents.map((agent, lane) => {
        const party = round.parties.find((one) => one.agent === agent);
        if (party === undefined) return null;
        const [arrivedX, releasedX] = [xOf(party.arrivedMs), xOf(party.releasedMs)];
        const bar = { height: 0.7 * step, radius: 3 };
        return (
          <g key={agent} transform={`translate(0 ${top + step * (lane + 0.1)})`}>
            {area.isNarrow ? (
              <Label at={{ x: 2, y: bar.height / 2 }} anchor="start" size={size}>
                {agentLabel(agent, area)}
              </Label>
            ) : null}
            <Box at={{ x: left, y: 0 }} width={arrivedX - left} {...bar} tone="accent" fill="tint" />
            <Box at={{ x: arrivedX, y: 0 }} width={releasedX - arrivedX} {...bar} fill="dashed" />
            <Label at={{ x: area.width, y: bar.height / 2 }} anchor="end" size={size}>
              at {Math.round(party.arrivedMs ?? 0)} ms
            </Label>
          </g>
        );
      })}
      {round.state === "mixed" ? null : (
        <Link
          from={{ x: xOf(endMs), y: top - 2 }}
          to={{ x: xOf(endMs), y: bottom }}
          tone="neutral"
          width={3}
        />
      )}
      <Label at={{ x: 2, y: bottom + 10 }} anchor="start" size={size}>
        {round.state === "mixed"
          ? "Each went on as soon as its own weights were written"
          : `Waited ${waitedMs} ms in all, ${forSlowestMs} ms of it for the slowest`}
      </Label>
    </>
  );
}
