/** Links between the things of a picture, and the tokens that travel on them. */
import { type ReactNode, useRef } from "react";
import { headingOn, type Path, type Point, pathData, pointOn, translate } from "./geometry.ts";
import { useMotion } from "./motion.ts";
import type { Tone } from "./tone.ts";

interface LinkProps extends Path {
  readonly tone?: Tone | undefined;
  readonly width?: number;
  readonly isDashed?: boolean;
  /** Dashed, red and struck through in the middle. */
  readonly isBroken?: boolean;
  readonly hasArrow?: boolean;
}

export function Link(props: LinkProps): ReactNode {
  const { isBroken = false, isDashed = isBroken, tone = isBroken ? "bad" : "quiet", width = 1.5 } = props;
  const placed = (share: number): string =>
    `${translate(pointOn(props, share))} rotate(${headingOn(props, share).toFixed(0)})`;
  return (
    <g className="picture-link" data-tone={tone} strokeWidth={width}>
      <path d={pathData(props)} strokeDasharray={isDashed ? "5 4" : undefined} />
      {isBroken ? <path d="M-6 7l4-14M2 7l4-14" strokeWidth={2.5} transform={placed(0.5)} /> : null}
      {props.hasArrow ? <path className="picture-arrow" d="M0 0l-9-4.5v9z" transform={placed(1)} /> : null}
    </g>
  );
}

/** A curve through measured points. */
export function Polyline(
  props: Pick<LinkProps, "tone" | "width" | "isDashed"> & { readonly points: readonly Point[] },
): ReactNode {
  const { points, tone = "quiet", width = 1.5, isDashed } = props;
  return (
    <polyline
      className="picture-link"
      data-tone={tone}
      points={points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(" ")}
      strokeWidth={width}
      strokeLinejoin="round"
      strokeDasharray={isDashed ? "5 4" : undefined}
    />
  );
}

interface MovingProps extends Path {
  readonly tone?: Tone | undefined;
  /** What moves, drawn around (0, 0). A dot by default. */
  readonly children?: ReactNode;
}

const DOT = <circle className="picture-dot" r={5} />;

function place(token: Element | null, path: Path, share: number): void {
  const isUnderWay = share >= 0 && share <= 1;
  token?.setAttribute("visibility", isUnderWay ? "visible" : "hidden");
  if (isUnderWay) token?.setAttribute("transform", translate(pointOn(path, share)));
}

/** One message or job, drawn only between its two virtual times. With reduced motion it stands in the middle. */
export function Token(
  props: MovingProps & { readonly sentUs: number; readonly arrivesUs: number },
): ReactNode {
  const { sentUs, arrivesUs, tone = "accent", children = DOT } = props;
  const token = useRef<SVGGElement>(null);
  useMotion((nowUs, isReduced) => {
    const share = (nowUs - sentUs) / Math.max(1, arrivesUs - sentUs);
    place(token.current, props, isReduced && share >= 0 && share <= 1 ? 0.5 : share);
  });
  return (
    <g ref={token} data-tone={tone} visibility="hidden">
      {children}
    </g>
  );
}

/** The virtual time that a token of a flow takes along its path. Real messages are too fast to see. */
const CROSSING_US = 1_200_000;

interface FlowProps extends MovingProps {
  readonly count: number;
  /** The run's speed. Given it, the tokens keep their pace on the screen in slow motion. */
  readonly speed?: number;
}

/** Traffic that is too dense to draw message by message. `count` tokens are under way: none where nothing flows. */
export function Flow(props: FlowProps): ReactNode {
  const { count, speed = 1, tone = "accent", children = DOT } = props;
  const tokens = useRef<SVGGElement>(null);
  const offsets = Array.from({ length: count }, (_, index) => (index + 0.5) / count);
  useMotion((nowUs, isReduced) => {
    const phase = isReduced ? 0 : nowUs / (CROSSING_US * Math.min(1, speed));
    for (const [index, offset] of offsets.entries())
      place(tokens.current?.children[index] ?? null, props, (phase + offset) % 1);
  });
  return (
    <g ref={tokens} data-tone={tone}>
      {offsets.map((offset) => (
        <g key={offset} visibility="hidden">
          {children}
        </g>
      ))}
    </g>
  );
}
