/** A file and line in the picture. On the dashboard it opens in the editor; in a figure it is only text. */

import { createContext, type ReactNode, use } from "react";
import type { Place } from "#elixir/diagnosis/report.ts";
import { Control } from "../../../parts/picture/control.tsx";
import type { Point } from "../../../parts/picture/geometry.ts";
import { Label } from "../../../parts/picture/shapes.tsx";
import { placeText, tailOf } from "./wording.ts";

export const OpenPlace = createContext<((place: Place) => void) | null>(null);

/** The mean width of a character at size 13, with some room. */
export const CHARACTER = 7;

interface PlaceLinkProps {
  readonly place: Place;
  readonly at: Point;
  readonly width: number;
  readonly anchor?: "start" | "middle" | "end";
}

export function PlaceLink({ place, at, width, anchor = "middle" }: PlaceLinkProps): ReactNode {
  const open = use(OpenPlace);
  const line = `:${place.line}`;
  const text = tailOf(place.file, Math.floor(width / CHARACTER) - line.length, "/") + line;
  const label = (
    <Label {...{ at, anchor }} tone="accent">
      <tspan textDecoration={open === null ? undefined : "underline"}>{text}</tspan>
    </Label>
  );
  if (open === null) return label;
  const length = text.length * CHARACTER;
  const x = at.x - { start: 0, middle: length / 2, end: length }[anchor];
  return (
    <Control label={`Open ${placeText(place)} in the editor`} onPress={() => open(place)}>
      <rect x={x} y={at.y - 13} width={length} height={26} fill="transparent" />
      {label}
    </Control>
  );
}
