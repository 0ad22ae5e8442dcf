/**
 * The interactive part of a chart: a slider over virtual time that wraps the plot, for pointer and keyboard.
 *
 * Keys: left and right move by a sample, page keys by ten, Home and End to the ends, Escape clears the cursor.
 * Invariant: only the chart with keyboard focus announces to screen readers; the others just show the same time.
 */
import { type KeyboardEvent, useId, useState } from "react";
import { useStore } from "zustand";
import type { ChartData } from "./chart-types.ts";
import { type ChartCursorStore, isCursorKey, moveIndex } from "./cursor.ts";
import { LazyPlot } from "./lazy-plot.tsx";
import { cursorTimeText, indexAt, readoutAt, readoutSentence, type ValueFormat } from "./readout.ts";

export interface ChartPictureProps {
  readonly title: string;
  readonly unit: string;
  readonly data: ChartData;
  readonly height: number;
  readonly cursor: ChartCursorStore;
  readonly format: ValueFormat;
}

export function ChartPicture({ title, unit, data, height, cursor, format }: ChartPictureProps) {
  const [isPointed, setPointed] = useState(false);
  const id = useId();
  const atS = useStore(cursor, (state) => state.atS);
  const speaking = useStore(cursor, (state) => state.speaking === id);
  const index = indexAt(data, atS);
  const timeS = index === null ? null : (data.timeS[index] ?? null);
  const clear = () => cursor.setState({ atS: null, speaking: null });
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    if (event.key === "Escape" && atS !== null) {
      event.preventDefault();
      event.stopPropagation();
      clear();
    }
    if (!isCursorKey(event.key) || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    const target = moveIndex(atS === null ? null : index, event.key, data.timeS.length);
    if (target !== null) cursor.setState({ atS: data.timeS[target] ?? null, speaking: id });
  };
  return (
    <>
      <div
        className="chart-slider"
        role="slider"
        tabIndex={0}
        aria-label={`${title}: time cursor`}
        aria-orientation="horizontal"
        aria-valuemin={data.timeS[0] ?? 0}
        aria-valuemax={data.timeS.at(-1) ?? 0}
        aria-valuenow={timeS ?? data.timeS.at(-1) ?? 0}
        aria-valuetext={timeS === null ? "no sample here" : cursorTimeText(timeS)}
        onPointerEnter={() => setPointed(true)}
        onPointerLeave={() => {
          setPointed(false);
          clear();
        }}
        onKeyDown={onKeyDown}
        onBlur={clear}
      >
        <LazyPlot
          height={height}
          isPlottedLive={isPointed || atS !== null}
          sketch={({ LightTimePlot }, width) => <LightTimePlot {...{ data, unit, width, height }} />}
        >
          {({ TimePlot }, width) => <TimePlot {...{ data, unit, width, height, cursor, isPointed }} />}
        </LazyPlot>
      </div>
      <p className="visually-hidden" aria-live="polite">
        {speaking ? readoutSentence(readoutAt(data, atS, format), unit) : ""}
      </p>
    </>
  );
}
