/** The frame of a live picture: an SVG that scales to its container, with a text alternative and a legend. */
import {
  createContext,
  type ReactNode,
  type RefObject,
  use,
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { useAnimationFrame } from "../widgets/use-animation-frame.ts";
import { useContainerSize } from "../widgets/use-container-size.ts";
import { PROJECTOR, useMedia } from "../widgets/use-media.ts";
import { type Draw, IsOffScreen, MotionContext } from "./motion.ts";
import { Pace } from "./pace.ts";
import { LABEL_SIZE, LabelSizeMin } from "./shapes.tsx";
import "./picture.css";

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The units to draw in. One unit is about one pixel on a laptop and on a phone. */
export interface Canvas extends Size {
  readonly isNarrow: boolean;
}

export interface LegendEntry {
  /** Drawn around (0, 0), within 10 units. */
  readonly mark: ReactNode;
  readonly text: string;
  /** It only says how to operate the picture, so a still leaves it out. */
  readonly isHint?: boolean;
}

export interface PictureProps {
  /** Stands above the drawing, such as the newest figures of a chart. */
  readonly lead?: ReactNode;
  readonly label: string;
  /** What the picture shows now, in sentences, for those who cannot see it. */
  readonly description: string;
  readonly legend?: readonly LegendEntry[];
  readonly playing: boolean;
  readonly drawTimeUs: () => number;
  readonly wide?: Size;
  readonly narrow?: Size;
  /** The canvas is the container itself, in pixels, for a picture that lays itself out at any size. */
  readonly isFluid?: boolean;
  readonly children: (canvas: Canvas) => ReactNode;
}

const WIDE: Size = { width: 960, height: 400 };
const NARROW: Size = { width: 360, height: 440 };

/**
 * In a figure, the width in pixels that the picture has. It then takes its height from its own aspect ratio, measures
 * nothing, and is complete in its first render. Without it, a picture fits into its container.
 */
export const PictureWidth = createContext<number | null>(null);

/** In an embed, it is told by how many pixels the picture's container is lower than its natural size; negative if it is higher. */
export const OnMissingHeight = createContext<((missingPx: number) => void) | null>(null);

/** In a presentation: a fluid picture is scaled up with its container, as in a figure, so that its text grows. */
export const IsEnlarged = createContext(false);

/** On a slide, the size in pixels that the smallest text of a picture must have. */
export const TextMinPx = createContext(0);

/** Below this scale the text of the wide layout is too small to read. */
const SCALE_MIN = 0.72;
/** The narrow layout is tall, so it does not grow with a figure's width beyond this. */
const NARROW_SCALE_MAX = 1.25;
const PROJECTOR_ZOOM = 1.2;

export function Picture(props: PictureProps): ReactNode {
  const { label, description, playing, drawTimeUs, wide = WIDE, narrow = NARROW } = props;
  const container = useRef<HTMLDivElement>(null);
  const widthPx = use(PictureWidth);
  const size = useContainerSize(container, widthPx === null);
  const box = widthPx === null ? size : naturalSize(widthPx, wide, narrow);
  const onMissingHeight = use(OnMissingHeight);
  const isEmbedded = onMissingHeight !== null;
  const report = useEffectEvent(({ clientWidth, clientHeight }: Element) =>
    onMissingHeight?.(naturalSize(clientWidth, wide, narrow).height - clientHeight),
  );
  // The embed adds this to its frame's size, so both must be of one layout. `size` may be that of an earlier one.
  useEffect(() => {
    const element = container.current;
    if (!isEmbedded || element === null) return undefined;
    const observer = new ResizeObserver(() => report(element));
    observer.observe(element);
    return () => observer.disconnect();
  }, [isEmbedded]);
  const isFigure = widthPx !== null || isEmbedded;
  const isOnPhone = useMedia(SMALL_SCREEN) && !isFigure && !props.isFluid;
  const layouts = box && isOnPhone ? phoneLayouts(box.width, wide, narrow) : [];
  const { layout, least } = useLegibleLayout(container, layouts, box?.width ?? 0);
  const zoom = useMedia(PROJECTOR) ? PROJECTOR_ZOOM : 1;
  const grows = use(IsEnlarged) || isFigure;
  const textMinPx = use(TextMinPx);
  const scaleMin = Math.max(grows ? 1 : zoom, textMinPx / LABEL_SIZE);
  const fitted =
    box && (props.isFluid ? fluidCanvas(box, grows ? wide : null, scaleMin) : canvasFor(box, wide, narrow));
  const canvas = layout ?? fitted;
  const style =
    widthPx === null
      ? { minHeight: least?.height }
      : { flex: "none", aspectRatio: `${box?.width} / ${box?.height}` };
  const scrolls = least !== null && box !== null && least.width > box.width;
  const scale = box && canvas && !grows && !props.isFluid ? scaleToFit(box, canvas) : 1;
  return (
    <figure className="picture" aria-label={label}>
      {props.lead}
      <div className="picture-container" ref={container} style={style} {...(scrolls && SCROLLING)}>
        {canvas === null ? null : (
          // biome-ignore lint/a11y/noSvgWithoutTitle: the figure has the name and the caption; a title would be a tooltip everywhere.
          <svg
            viewBox={`0 0 ${canvas.width} ${canvas.height}`}
            ref={keepSizeInPixels}
            data-enlarged={scale > 1 || undefined}
            style={{
              minWidth: scrolls ? least.width : undefined,
              ...(scale > 1 && { "--picture-scale": scale }),
            }}
          >
            <LabelSizeMin value={box && textMinPx > 0 ? textMinPx / scaleToFit(box, canvas) : 0}>
              <Moving playing={playing} drawTimeUs={drawTimeUs}>
                {props.children(canvas)}
              </Moving>
            </LabelSizeMin>
          </svg>
        )}
      </div>
      <Legend legend={props.legend ?? []} />
      <figcaption className="visually-hidden">{description}</figcaption>
    </figure>
  );
}

function Legend({ legend }: { readonly legend: NonNullable<PictureProps["legend"]> }): ReactNode {
  if (legend.length === 0) return null;
  return (
    <ul className="picture-legend" aria-label="Legend">
      {legend.map(({ mark, text, isHint }) => (
        <li key={text} className={isHint ? "picture-hint" : undefined}>
          <svg viewBox="-11 -11 22 22" aria-hidden="true">
            {mark}
          </svg>
          {text}
        </li>
      ))}
    </ul>
  );
}

/**
 * Keeps an SVG at its parent's size, in pixels. With a size in per cent, each measuring pass of the grids around
 * a picture would lay out all of its texts again.
 */
function keepSizeInPixels(svg: SVGSVGElement): () => void {
  const observer = new ResizeObserver((entries) => {
    for (const entry of entries) {
      const { contentRect } = entry;
      svg.style.width = `${contentRect.width}px`;
      svg.style.height = `${contentRect.height}px`;
      svg.style.setProperty("--screen-zoom", String(screenZoomOf(entry)));
    }
  });
  observer.observe(svg.parentElement as Element);
  return () => observer.disconnect();
}

/** Chromium treats a screen's pixel ratio as a CSS zoom, unless the screen is emulated. Flows undo it; see picture.css. */
function screenZoomOf({ contentRect, devicePixelContentBoxSize }: ResizeObserverEntry): number {
  if (!navigator.userAgent.includes("Chrome/")) return 1;
  const devicePx = devicePixelContentBoxSize?.[0]?.inlineSize ?? contentRect.width;
  return Math.abs(devicePx - contentRect.width) > 1 ? devicePixelRatio : 1;
}

/** Gives the marks their clock. It asks for animation frames only while script has a mark to move. */
function Moving({
  playing,
  drawTimeUs,
  children,
}: Pick<PictureProps, "playing" | "drawTimeUs"> & { readonly children: ReactNode }): ReactNode {
  const isOffScreen = use(IsOffScreen);
  const isReduced = useMedia("(prefers-reduced-motion: reduce)") && !isOffScreen;
  const isMoving = playing && !isReduced;
  const pace = isMoving && !isOffScreen ? use(Pace) : 0;
  const draws = useRef(new Set<Draw>());
  const [hasDraws, setHasDraws] = useState(false);
  const follow = useCallback((draw: Draw) => {
    draws.current.add(draw);
    setHasDraws(true);
    return () => {
      draws.current.delete(draw);
      setHasDraws(draws.current.size > 0);
    };
  }, []);
  const drawnUs = useRef(Number.NaN);
  useAnimationFrame(() => {
    const nowUs = drawTimeUs();
    // At full speed the time stands still between two frames, and a repaint would only compete with the worker.
    if (nowUs === drawnUs.current) return;
    drawnUs.current = nowUs;
    for (const draw of draws.current) draw(nowUs);
  }, isMoving && hasDraws);
  const motion = useMemo(
    () => ({ drawTimeUs, isReduced, pace, follow }),
    [drawTimeUs, isReduced, pace, follow],
  );
  return <MotionContext value={motion}>{children}</MotionContext>;
}

/** Beyond `largest`, the picture is scaled up, so that its text grows with it. It is always scaled by at least `scaleMin`. */
function fluidCanvas({ width, height }: Size, largest: Size | null, scaleMin: number): Canvas {
  const scale = Math.max(scaleMin, largest === null ? 0 : scaleToFit({ width, height }, largest));
  return { width: Math.round(width / scale), height: Math.round(height / scale), isNarrow: width < height };
}

function naturalSize(width: number, wide: Size, narrow: Size): Size {
  const wideScale = width / wide.width;
  const narrowScale = Math.min(NARROW_SCALE_MAX, width / narrow.width);
  return {
    width,
    height: Math.ceil(wideScale < SCALE_MIN ? narrow.height * narrowScale : wide.height * wideScale),
  };
}

/** The preferred one first. On a phone the container's height follows the layout, so the layout must not follow the height. */
function phoneLayouts(widthPx: number, wide: Size, narrow: Size): readonly Canvas[] {
  const first = canvasFor(naturalSize(widthPx, wide, narrow), wide, narrow);
  return first.width > narrow.width ? [first, { ...narrow, isNarrow: true }] : [first];
}

const scaleToFit = (container: Size, { width, height }: Size): number =>
  Math.min(container.width / width, container.height / height);

/** Chooses the wide layout while its text stays readable in the container, and otherwise the one that scales larger. */
function canvasFor(container: Size, wide: Size, narrow: Size): Canvas {
  const scaleOf = (size: Size): number => scaleToFit(container, size);
  const isNarrow = scaleOf(wide) < SCALE_MIN && scaleOf(narrow) > scaleOf(wide);
  return { ...(isNarrow ? narrow : wide), isNarrow };
}

// On a phone, a picture stops shrinking where its smallest text has 10 px. It then takes its narrow layout, and if that is too
// wide as well, it scrolls sideways.

/** A phone, upright or on its side. */
export const SMALL_SCREEN = "(max-width: 640px), (max-height: 480px)";

const TEXT_MIN_PX = 10;

/** The attributes of a container that is narrower than its picture. */
const SCROLLING = {
  "data-scrolls": true,
  tabIndex: 0,
  role: "group",
  "aria-label": "The picture, which scrolls sideways",
} as const;

/**
 * The first of the `layouts` that is legible at a width of `widthPx`, or else the last, and its least size in pixels. That size
 * is null without a text. It only grows, so that the page does not jump as labels come and go.
 */
function useLegibleLayout<L extends Size>(
  container: RefObject<HTMLElement | null>,
  layouts: readonly L[],
  widthPx: number,
): { readonly layout?: L; readonly least: Size | null } {
  const [scalesByWidth, setScales] = useState<Readonly<Record<number, number>>>({});
  const scaleOf = ({ width }: Size): number => scalesByWidth[width] ?? 0;
  const layout = layouts.find((one) => one.width * scaleOf(one) <= widthPx) ?? layouts.at(-1);
  const scale = layout === undefined ? 0 : scaleOf(layout);
  useLayoutEffect(() => {
    if (layout === undefined) return;
    // Attributes are read without a layout, which matters at ten renders a second.
    const labels = [...(container.current?.querySelectorAll("text[font-size]:not(:empty)") ?? [])];
    const needed = TEXT_MIN_PX / Math.min(...labels.map((label) => Number(label.getAttribute("font-size"))));
    if (needed > scale && Number.isFinite(needed)) setScales({ ...scalesByWidth, [layout.width]: needed });
  });
  if (layout === undefined) return { least: null };
  const least = { width: Math.ceil(layout.width * scale), height: Math.ceil(layout.height * scale) };
  return { layout, least: scale === 0 ? null : least };
}
