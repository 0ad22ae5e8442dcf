/** The space-time canvas, redrawn on change, with a description of the hovered event that screen readers also get. */
import { type RefObject, useEffect, useId, useLayoutEffect, useRef, useState } from "react";
import type { SpacetimeAssigns } from "../../../../host/assigns/views.ts";
import { useRedraw } from "../../../../web/widgets/use-redraw.ts";
import type { CanvasController } from "./canvas-controller.ts";
import { isVertical, roomFor } from "./layout.ts";
import { pointLines } from "./spacetime-messages.ts";
import { useSpacetimeInput } from "./use-spacetime-input.ts";

export interface SpacetimeCanvasProps {
  readonly canvasController: CanvasController;
  readonly assigns: SpacetimeAssigns;
  readonly theme: string;
  readonly onPick: (id: string, isSecond: boolean) => void;
  readonly onName: (line: string) => void;
  /** Forgets the second event; true when there was one. */
  readonly onEscape: () => boolean;
}

/** The minimum interval between hover updates to the worker. */
const POINT_EVERY_MS = 40;
const TIP = { width: 340, height: 84, gap: 14 } as const;

export function SpacetimeCanvas({
  canvasController,
  assigns,
  theme,
  onPick,
  onName,
  onEscape,
}: SpacetimeCanvasProps) {
  const frame = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const hintId = useId();
  const [pointed, setPointed] = useState<{ readonly id: string; readonly by: "hand" | "keyboard" } | null>(
    null,
  );
  const tell = useTelling(canvasController);
  const input = useSpacetimeInput(canvasController, frame, {
    onPoint: (mark, by) => {
      const id = mark < 0 ? null : canvasController.idAt(mark);
      if (by === "hand") canvasController.setHover(mark);
      else canvasController.setHover(-1);
      if (id === null && pointed?.by === "keyboard") return;
      setPointed(id === null ? null : { id, by });
      tell(id ?? "");
    },
    onPick: (mark, isSecond) => onPick(canvasController.idAt(mark), isSecond),
    onName,
    onEscape,
  });
  useSize(canvasController, frame);
  useEffect(() => canvasController.take(assigns), [canvasController, assigns]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another theme means other colours under the same names.
  useEffect(() => canvasController.forgetColours(), [canvasController, theme]);
  useRedraw(canvasController, canvas);
  const { point } = assigns.answers;
  const index = point === null ? -1 : point.at - assigns.from;
  const lines =
    point === null || pointed?.id !== point.id
      ? []
      : pointLines(point, canvasController.scene.sizeOf[index] ?? 1, assigns);
  return (
    <div
      className="canvas-frame spacetime-frame"
      ref={frame}
      role="application"
      aria-label="Space-time diagram"
      aria-describedby={hintId}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the picture has keys of its own.
      tabIndex={0}
      {...input}
    >
      <div aria-hidden="true">
        <canvas ref={canvas} />
      </div>
      <p id={hintId} className="visually-hidden">
        Arrow keys move between events along a lane, and along messages to other lanes. Enter selects,
        Shift+Enter selects a second event. Plus and minus zoom, Home fits everything, End follows the newest
        events. The table has the same events.
      </p>
      <p className="visually-hidden" aria-live="polite">
        {pointed?.by === "keyboard" ? lines.join(". ") : ""}
      </p>
      {lines.length === 0 ? null : <Tip canvasController={canvasController} at={index} lines={lines} />}
    </div>
  );
}

function Tip({
  canvasController,
  at,
  lines,
}: {
  readonly canvasController: CanvasController;
  readonly at: number;
  readonly lines: readonly string[];
}) {
  const { width, height } = canvasController.size;
  const { x, y } = canvasController.pointAt(at);
  const left = Math.max(4, Math.min(x + TIP.gap, width - TIP.width - 4));
  const isLow = y + TIP.gap + TIP.height > height;
  const place = isLow ? { bottom: height - y + TIP.gap } : { top: Math.max(4, y + TIP.gap) };
  return (
    <div className="floating tooltip spacetime-tip" aria-hidden="true" style={{ left, ...place }}>
      {lines.map((line, i) => (
        <p key={line} className={i === 0 ? "spacetime-tip-head" : undefined}>
          {line}
        </p>
      ))}
    </div>
  );
}

/** Sends the hovered event to the worker, throttled. The last one is always sent. */
function useTelling(canvasController: CanvasController): (id: string) => void {
  const state = useRef({ atMs: Number.NEGATIVE_INFINITY, timer: 0 });
  useEffect(() => () => clearTimeout(state.current.timer), []);
  return (id) => {
    const send = () => {
      state.current.atMs = performance.now();
      canvasController.push({ point: id });
    };
    clearTimeout(state.current.timer);
    const waitMs = state.current.atMs + POINT_EVERY_MS - performance.now();
    if (waitMs <= 0) send();
    else state.current.timer = window.setTimeout(send, waitMs);
  };
}

/** Keeps the canvas controller as large as its frame, and the worker informed of how many lines fit. */
function useSize(canvasController: CanvasController, frame: RefObject<HTMLDivElement | null>): void {
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const measure = () => {
      const size = { width: element.clientWidth, height: element.clientHeight };
      canvasController.resize(size);
      element.dataset["time"] = isVertical(size) ? "down" : "right";
      if (size.height > 0) canvasController.push({ room: roomFor(size) });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [canvasController, frame]);
}
