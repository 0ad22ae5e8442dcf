/**
 * The process map's canvas, redrawn on change, with a description of the hovered or focused cell that screen readers
 * also get.
 */
import { type RefObject, useEffect, useId, useLayoutEffect, useRef, useState } from "react";
import type { DensityAssigns, DensityProbe } from "../../../../host/assigns/views.ts";
import { useRedraw } from "../../../../web/widgets/use-redraw.ts";
import type { CanvasController, Point } from "./canvas-controller.ts";
import { placeAt } from "./density-camera.ts";
import { probeLines } from "./density-messages.ts";
import { useDensityInput } from "./use-density-input.ts";

export interface DensityCanvasProps {
  readonly canvasController: CanvasController;
  readonly density: DensityAssigns;
  readonly theme: string;
  readonly select: (pid: string) => void;
}

/** The minimum interval between pointer updates to the worker. */
const POINT_EVERY_MS = 40;
const TOOLTIP = { width: 330, height: 64, gap: 14 } as const;

export function DensityCanvas({ canvasController, density, theme, select }: DensityCanvasProps) {
  const frame = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const hintId = useId();
  const [pointed, setPointed] = useState<Point | null>(null);
  const onPick = usePick(density, select, canvasController);
  const tell = useTelling(canvasController);
  const onPoint = (at: Point | null) => {
    setPointed(at);
    tell(at);
  };
  const input = useDensityInput(canvasController, frame, { onPoint, onPick });
  useViewport(canvasController, frame);
  useEffect(() => canvasController.take(density), [canvasController, density]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another theme or measure means other colours under the same names.
  useEffect(() => canvasController.forgetColours(), [canvasController, theme, density.measure]);
  useRedraw(canvasController, canvas);
  const lines = density.probe === null || pointed === null ? [] : probeLines(density.measure, density.probe);
  return (
    <div
      className="canvas-frame density-frame"
      ref={frame}
      role="application"
      aria-label="Process map"
      aria-describedby={hintId}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the picture has keys of its own.
      tabIndex={0}
      {...input}
    >
      <div aria-hidden="true">
        <canvas ref={canvas} />
      </div>
      <p id={hintId} className="visually-hidden">
        Arrow keys pan, plus and minus zoom, Home fits everything, Enter opens the process at the centre. The
        table has the same data.
      </p>
      <p className="visually-hidden" aria-live="polite">
        {canvasController.byKeyboard ? lines.join(". ") : ""}
      </p>
      {pointed === null || lines.length === 0 ? null : (
        <Tooltip at={pointed} lines={lines} canvasController={canvasController} />
      )}
    </div>
  );
}

function Tooltip({
  at,
  lines,
  canvasController,
}: {
  readonly at: Point;
  readonly lines: readonly string[];
  readonly canvasController: CanvasController;
}) {
  const { width, height } = canvasController.viewport;
  const left = Math.max(4, Math.min(at.x + TOOLTIP.gap, width - TOOLTIP.width - 4));
  const isLow = at.y + TOOLTIP.gap + TOOLTIP.height > height;
  const top = isLow ? at.y - TOOLTIP.gap - TOOLTIP.height : at.y + TOOLTIP.gap;
  return (
    <div
      className="floating tooltip density-tooltip"
      aria-hidden="true"
      style={{ left, top: Math.max(4, top) }}
    >
      {lines.map((line, i) => (
        <p key={line} className={i === 0 ? "density-tooltip-head" : undefined}>
          {line}
        </p>
      ))}
    </div>
  );
}

/** Sends the pointer position to the worker, throttled. The last position is always sent. */
function useTelling(canvasController: CanvasController): (at: Point | null) => void {
  const state = useRef({ atMs: Number.NEGATIVE_INFINITY, timer: 0 });
  useEffect(() => () => clearTimeout(state.current.timer), []);
  return (at) => {
    // Not in `send`: by then the inspector may have opened and resized the canvas.
    const place =
      at === null ? { x: -1, y: -1 } : placeAt(canvasController.eye, at, canvasController.viewport);
    const send = () => {
      state.current.atMs = performance.now();
      canvasController.push({ probeX: place.x, probeY: place.y });
    };
    clearTimeout(state.current.timer);
    const waitMs = state.current.atMs + POINT_EVERY_MS - performance.now();
    if (waitMs <= 0) send();
    else state.current.timer = window.setTimeout(send, waitMs);
  };
}

/** Selects the process in a slot, once the worker has reported which one it is. */
function usePick(
  density: DensityAssigns,
  select: (pid: string) => void,
  canvasController: CanvasController,
): (place: Point) => void {
  const wanted = useRef<Point | null>(null);
  const { probe } = density;
  useEffect(() => {
    const place = wanted.current;
    if (place === null || !isAt(probe, place)) return;
    wanted.current = null;
    if (probe?.top != null) select(probe.top.pid);
  }, [probe, select]);
  return (place) => {
    const floored = { x: Math.floor(place.x), y: Math.floor(place.y) };
    const known = density.near.find(({ x, y }) => x === floored.x && y === floored.y);
    if (known !== undefined) {
      select(known.pid);
      return;
    }
    if (isAt(probe, floored) && probe?.top != null) {
      select(probe.top.pid);
      return;
    }
    wanted.current = floored;
    canvasController.push({ probeX: place.x, probeY: place.y });
  };
}

function isAt(probe: DensityProbe | null, place: Point): boolean {
  return probe !== null && probe.cell === 1 && probe.x === place.x && probe.y === place.y;
}

function useViewport(canvasController: CanvasController, frame: RefObject<HTMLDivElement | null>): void {
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const measure = () =>
      canvasController.resize({ width: element.clientWidth, height: element.clientHeight });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => {
      observer.disconnect();
      canvasController.stop();
    };
  }, [canvasController, frame]);
}
