/** Four tiles that choose a primitive, its safeguard's switch, and its panel. */

import type { ReactNode } from "react";
import { Control } from "../../../web/picture/control.tsx";
import { type Canvas, Picture, type PictureProps } from "../../../web/picture/picture.tsx";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import type { Safeguard } from "../model/names.ts";
import type { PrimitivesData } from "../view/primitives-view.ts";
import type { Area } from "./area.ts";
import { VERDICT_OF } from "./outcome.ts";

interface Wording {
  readonly title: string;
  readonly job: string;
  readonly safeguard: string;
  readonly legend: string;
}

export const WORDING: Readonly<Record<Safeguard, Wording>> = {
  fencing: {
    title: "Lock",
    job: "One node publishes at a time",
    safeguard: "Fencing",
    legend: "A bar holds the lock, and an arrow is its write. Models are numbered by round.",
  },
  barrier: {
    title: "Barrier",
    job: "All wait, then all average",
    safeguard: "Barrier",
    legend: "A cross marks an agent that never arrived; red, weights of an earlier round.",
  },
  clocks: {
    title: "Vector clocks",
    job: "Which event affected which?",
    safeguard: "Merging",
    legend: "A clock counts the events known of each agent. Click an event to compare.",
  },
  escrow: {
    title: "Shared counter",
    job: "A node spends only its share",
    safeguard: "Escrow",
    legend: "Copies of the counter merge by gossip. Click a node to cut it off.",
  },
};

export const SAFEGUARDS = Object.keys(WORDING) as readonly Safeguard[];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: PrimitivesData;
  readonly shown: Safeguard;
  readonly onShow: (safeguard: Safeguard) => void;
  readonly onSwitch: () => void;
  readonly children: (area: Area) => ReactNode;
}

export function PrimitivesPicture({ data, shown, onShow, onSwitch, children, ...clock }: Props): ReactNode {
  return (
    <Picture
      label="The agents' coordination primitives"
      description={SAFEGUARDS.map((one) => `${WORDING[one].title}: ${VERDICT_OF[one](data).text}`).join(" ")}
      legend={[{ mark: null, text: WORDING[shown].legend }]}
      narrow={{ width: 360, height: 510 }}
      {...clock}
    >
      {(canvas) => {
        const { width, height, isNarrow } = canvas;
        const [headingY, top] = isNarrow ? [98, 138] : [58, 98];
        const isOff = data.off.includes(shown);
        const { job, safeguard } = WORDING[shown];
        return (
          <>
            {SAFEGUARDS.map((one) => (
              <Control
                key={one}
                label={`Show the ${WORDING[one].title.toLowerCase()}`}
                onPress={() => onShow(one)}
              >
                <Tile {...{ data, canvas }} safeguard={one} isShown={one === shown} />
              </Control>
            ))}
            <Label at={{ x: 2, y: headingY + 16 }} anchor="start" size={isNarrow ? 12 : 16} isBold>
              {job}
            </Label>
            <Control label={`Switch ${safeguard.toLowerCase()} ${isOff ? "on" : "off"}`} onPress={onSwitch}>
              <Switch x={width - 136} y={headingY} name={safeguard} isOff={isOff} />
            </Control>
            <g transform={`translate(0 ${top})`}>{children({ width, height: height - top, isNarrow })}</g>
          </>
        );
      }}
    </Picture>
  );
}

interface TileProps {
  readonly data: PrimitivesData;
  readonly canvas: Canvas;
  readonly safeguard: Safeguard;
  readonly isShown: boolean;
}

function Tile({ data, canvas, safeguard, isShown }: TileProps): ReactNode {
  const perRow = canvas.isNarrow ? 2 : 4;
  const index = SAFEGUARDS.indexOf(safeguard);
  const gap = canvas.isNarrow ? 4 : 10;
  const width = (canvas.width - 2 - gap * (perRow - 1)) / perRow;
  const at = { x: 1 + (index % perRow) * (width + gap), y: 1 + 47 * Math.floor(index / perRow) };
  const { tone, brief } = VERDICT_OF[safeguard](data);
  const trouble = tone === "bad" || tone === "warning" ? tone : undefined;
  return (
    <Box
      {...{ at, width }}
      height={43}
      tone={trouble ?? (isShown ? "accent" : "neutral")}
      fill={isShown ? "tint" : "plain"}
    >
      <Label at={{ x: 10, y: 14 }} anchor="start" isBold>
        {isShown ? "▸ " : ""}
        {WORDING[safeguard].title}
      </Label>
      <Label at={{ x: 10, y: 31 }} anchor="start" size={12} tone={trouble}>
        {brief}
      </Label>
    </Box>
  );
}

function Switch(props: {
  readonly x: number;
  readonly y: number;
  readonly name: string;
  readonly isOff: boolean;
}): ReactNode {
  const { x, y, name, isOff } = props;
  const tone = isOff ? "bad" : "accent";
  return (
    <Box at={{ x, y }} width={134} height={32} radius={16} tone={isOff ? "bad" : "neutral"}>
      <Box at={{ x: 8, y: 8 }} width={30} height={16} radius={8} tone={tone} fill="tint" />
      <Box at={{ x: isOff ? 8 : 22, y: 8 }} width={16} height={16} radius={8} tone={tone} fill="solid" />
      <Label at={{ x: 44, y: 16 }} anchor="start" size={12} isBold>
        {name} {isOff ? "off" : "on"}
      </Label>
    </Box>
  );
}
