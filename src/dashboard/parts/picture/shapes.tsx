/** The still parts of a picture: text, boxes, badges, nodes and agents. */
import { createContext, type ReactNode, use } from "react";
import { type Point, translate } from "./geometry.ts";
import type { Tone } from "./tone.ts";

interface LabelProps {
  /** The text is centred vertically on it. */
  readonly at: Point;
  readonly anchor?: "start" | "middle" | "end";
  readonly size?: number;
  readonly isBold?: boolean;
  /** Without it, the text has the colour that suits the shape around it. */
  readonly tone?: Tone | undefined;
  readonly children: ReactNode;
}

/** The size of a label that names none, in the units of its canvas. */
export const LABEL_SIZE = 13;

/** The size, in the units of the canvas, to which smaller labels are raised. */
export const LabelSizeMin = createContext(0);

/** Scales a part of a picture, whose labels keep their least size on the screen. */
export function Scaled({
  scale,
  children,
}: {
  readonly scale: number;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <LabelSizeMin value={use(LabelSizeMin) / scale}>
      <g transform={`scale(${scale})`}>{children}</g>
    </LabelSizeMin>
  );
}

export function Label({
  at,
  anchor = "middle",
  size = LABEL_SIZE,
  isBold,
  tone,
  children,
}: LabelProps): ReactNode {
  const fontSize = Math.max(size, use(LabelSizeMin));
  return (
    <text
      {...at}
      textAnchor={anchor}
      fontSize={fontSize}
      fontWeight={isBold ? 700 : undefined}
      data-tone={tone}
    >
      {children}
    </text>
  );
}

/** `tint` is a light fill, `pale` a lighter one for large areas, `solid` a full one, `dashed` an outline for what is not there, and `down` is dark. */
export type Fill = "plain" | "pale" | "tint" | "solid" | "dashed" | "down";

interface ShapeProps {
  readonly at: Point;
  readonly tone?: Tone | undefined;
  readonly fill?: Fill | undefined;
  /** Drawn relative to `at`. */
  readonly children?: ReactNode;
}

function Shape({ at, tone = "neutral", fill = "plain", children }: ShapeProps): ReactNode {
  return (
    <g className="picture-shape" transform={translate(at)} data-tone={tone} data-fill={fill}>
      {children}
    </g>
  );
}

/** `at` is its top left corner. */
export function Box(
  props: ShapeProps & { readonly width: number; readonly height: number; readonly radius?: number },
): ReactNode {
  const { width, height, radius = 8, children } = props;
  return (
    <Shape {...props}>
      <rect className="picture-body" width={Math.max(0, width)} height={Math.max(0, height)} rx={radius} />
      {children}
    </Shape>
  );
}

/** A machine or a replica. `at` is its centre. */
export function NodeShape(props: ShapeProps & { readonly radius: number }): ReactNode {
  return (
    <Shape {...props}>
      <circle className="picture-body" r={props.radius} />
      {props.children}
    </Shape>
  );
}

/** An agent is a hexagon in every picture. `at` is its centre. */
export function AgentShape(
  props: ShapeProps & { readonly radius?: number; readonly text?: string },
): ReactNode {
  const { radius = 20, text, tone = "accent", fill = "tint", at, children } = props;
  const [x, y] = [0.866 * radius, radius / 2];
  return (
    <Shape at={at} tone={tone} fill={fill}>
      <path className="picture-body" d={`M0 ${-radius}L${x} ${-y}V${y}L0 ${radius}L${-x} ${y}V${-y}z`} />
      {text === undefined ? null : (
        <Label at={{ x: 0, y: 0 }} size={Math.min(14, 0.62 * radius)} isBold>
          {text}
        </Label>
      )}
      {children}
    </Shape>
  );
}

const SIGNS = {
  tick: ["good", "M-4.5 0l3 3.5 6-7"],
  cross: ["bad", "M-3.5-3.5l7 7M3.5-3.5l-7 7"],
  alert: ["warning", "M0-4.5v5M0 4.4v.1"],
  pause: ["warning", "M-2.2-4v8M2.2-4v8"],
  stop: ["warning", "M-2.6-2.6h5.2v5.2h-5.2zM-.9-.9h1.8v1.8h-1.8z"],
  dash: ["quiet", "M-4 0h8"],
  wait: ["quiet", "M0-4.5V0l3 2"],
} as const satisfies Record<string, readonly [Tone, string]>;

export type Sign = keyof typeof SIGNS;

interface BadgeProps extends Pick<ShapeProps, "at" | "tone"> {
  readonly sign: Sign;
  readonly radius?: number;
}

/** A round sign, so that a state is never shown by colour alone. */
export function Badge({ at, sign, tone = SIGNS[sign][0], radius = 9 }: BadgeProps): ReactNode {
  return (
    <g className="picture-badge" transform={`${translate(at)} scale(${radius / 9})`} data-tone={tone}>
      <circle r={9} />
      <path d={SIGNS[sign][1]} />
    </g>
  );
}
