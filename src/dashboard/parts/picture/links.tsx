/** Links between the things of a picture, and the tokens that travel on them. */
import { type ReactNode, use, useEffectEvent, useLayoutEffect, useRef } from "react";
import { headingOn, type Path, type Point, pathData, pointOn, translate } from "./geometry.ts";
import { MotionContext, useMotion } from "./motion.ts";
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
/** The eye cannot follow a quicker crossing, so it is not animated. */
const CROSSING_MIN_MS = 100;
/** A bent path is animated along this many straight pieces. */
const PIECES = 16;

interface FlowProps extends MovingProps {
  readonly count: number;
  /** The run's speed. Given it, the tokens keep their pace on the screen in slow motion. */
  readonly speed?: number;
}

/**
 * Traffic that is too dense to draw message by message. `count` tokens are under way: none where nothing flows. At a steady
 * pace the browser's compositor moves them. Otherwise they stand where the virtual time of the last render puts them.
 */
export function Flow(props: FlowProps): ReactNode {
  const { count, speed = 1, tone = "accent", children = DOT } = props;
  const tokens = useRef<SVGGElement>(null);
  const offsets = Array.from({ length: count }, (_, index) => (index + 0.5) / count);
  const { drawTimeUs, isReduced, pace } = use(MotionContext);
  const crossingUs = CROSSING_US * Math.min(1, speed);
  const crossingMs = pace === 0 ? 0 : crossingUs / 1_000 / pace;
  const isAnimated = crossingMs >= CROSSING_MIN_MS && "animate" in Element.prototype;
  // An exported picture reads the attributes, so they are set under an animation too.
  const placeAll = useEffectEvent(() => {
    const phase = isReduced ? 0 : drawTimeUs() / crossingUs;
    return [...(tokens.current?.children ?? [])].map((token, index) => {
      const share = (phase + (offsets[index] ?? 0)) % 1;
      place(token, props, share);
      return { token, share };
    });
  });
  useLayoutEffect(() => {
    if (!isAnimated) placeAll();
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the path is compared by its text, and another count has other tokens.
  useLayoutEffect(() => {
    if (!isAnimated) return undefined;
    const timing = { duration: crossingMs, iterations: Number.POSITIVE_INFINITY };
    const animations = placeAll().map(({ token, share }) =>
      token.animate(keyframesOf(props), { ...timing, iterationStart: share }),
    );
    return () => {
      for (const animation of animations) animation.cancel();
    };
  }, [isAnimated, crossingMs, count, pathData(props)]);
  return (
    <g ref={tokens} className={isAnimated ? "picture-flow" : undefined} data-tone={tone}>
      {offsets.map((offset) => (
        <g key={offset} visibility="hidden">
          {children}
        </g>
      ))}
    </g>
  );
}

function keyframesOf(path: Path): Keyframe[] {
  const pieces = path.bend || path.reach ? PIECES : 1;
  return Array.from({ length: pieces + 1 }, (_, index) => {
    const { x, y } = pointOn(path, index / pieces);
    return { transform: `translate(${x}px, ${y}px)` };
  });
}
