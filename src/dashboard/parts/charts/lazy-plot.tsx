/**
 * The box that a plot is drawn in. The plots, and recharts with them, are fetched only after the first live event and when
 * the box is on the screen; until then it is empty and has its final size, so nothing moves when they arrive.
 */

import { memo, type ReactNode, useEffect, useState } from "react";
import { useRun, useRunState } from "../../state/hooks.ts";
import { LoadFailure } from "../loading/load-failure.tsx";
import { type Loader, preload, useCode } from "../loading/use-code.ts";
import { useIsOnScreen } from "../widgets/use-is-on-screen.ts";
import type * as Plots from "./plots/index.ts";
import { useWidth } from "./use-width.ts";
import "./chart.css";

interface LazyPlotProps {
  readonly height: number;
  readonly children: (plots: typeof Plots, width: number) => ReactNode;
  /** The same plot by the light renderer, shown instead while the timeline is dragged or the run plays. */
  readonly sketch?: LazyPlotProps["children"] | undefined;
  /** Whether the sketch is kept for a drag and for full speed, as for a plot with a cursor or one that is seldom redrawn. */
  readonly isPlottedLive?: boolean;
  /** For a part of a larger figure, which is saved as a whole. */
  readonly isDrawnOffScreen?: boolean;
}

const loadPlots: Loader<typeof Plots> = () => import("./plots/index.ts");

export function LazyPlot({
  height,
  children,
  sketch,
  isPlottedLive = false,
  isDrawnOffScreen = false,
}: LazyPlotProps): ReactNode {
  const { ref, width } = useWidth<HTMLDivElement>();
  const isWanted = useIsOnScreen(ref) || isDrawnOffScreen;
  const hasTurn = useTurn(isWanted);
  return (
    <div className="chart-plot" ref={ref} style={{ height }}>
      {hasTurn ? (
        <LoadedPlot isFrozen={!isWanted} draw={children} {...{ width, sketch, isPlottedLive }} />
      ) : null}
    </div>
  );
}

function LoadedPlot({
  draw,
  sketch,
  isPlottedLive,
  ...props
}: Omit<PlotProps, "children"> &
  Pick<LazyPlotProps, "sketch" | "isPlottedLive"> & { readonly draw: LazyPlotProps["children"] }): ReactNode {
  const { code: plots, failure } = useCode(loadPlots);
  const isHurried = useRunState(
    ({ scrub, assigns: { run } }) =>
      scrub !== undefined ||
      (run?.playing === true && (!isPlottedLive || run.speed === Number.POSITIVE_INFINITY)),
  );
  const isSketched = isHurried && sketch !== undefined && !props.isFrozen;
  if (failure !== undefined) return <LoadFailure subject="The chart" failure={failure} />;
  if (plots === undefined || props.width <= 0) return null;
  return (
    <>
      {isSketched ? sketch(plots, props.width) : null}
      <div data-sketched={isSketched}>
        <Plot width={props.width} isFrozen={props.isFrozen || isSketched}>
          {draw(plots, props.width)}
        </Plot>
      </div>
    </>
  );
}

interface PlotProps {
  readonly isFrozen: boolean;
  readonly width: number;
  readonly children: ReactNode;
}

/** Plots are the slowest part of a page to render, so a frozen one keeps its last picture unless that no longer fits. */
const Plot = memo(
  ({ children }: PlotProps) => <div aria-hidden="true">{children}</div>,
  (before, { isFrozen, width }) => isFrozen && width === before.width,
);

/** Each plot mounts in a task of its own, so that a page with a dozen of them stays responsive. One that is removed ends its turn. */
let lastTurn: Promise<unknown> = Promise.resolve();

function useTurn(isWanted: boolean): boolean {
  const [hasTurn, setHasTurn] = useState(false);
  // A run that is paused before its first event has no first live event to wait for.
  const isStarting = useRun((run) => run.events === 0 && run.playing) === true;
  useEffect(() => {
    if (isStarting || !isWanted) return undefined;
    const wanted = new AbortController();
    const cancelled = new Promise((resolve) => wanted.signal.addEventListener("abort", resolve));
    const load = async (): Promise<void> => {
      if (wanted.signal.aborted) return;
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      if (wanted.signal.aborted) return;
      await preload(loadPlots);
      if (!wanted.signal.aborted) setHasTurn(true);
    };
    lastTurn = lastTurn.then(() => Promise.race([load(), cancelled]));
    return () => wanted.abort();
  }, [isStarting, isWanted]);
  return hasTurn;
}
