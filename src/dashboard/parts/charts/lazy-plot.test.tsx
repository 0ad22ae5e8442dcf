// @vitest-environment happy-dom
import { act, render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { runStore } from "../../state/hooks.ts";
import { LazyPlot } from "./lazy-plot.tsx";

vi.mock("./use-width.ts", () => ({ useWidth: () => ({ ref: { current: null }, width: 300 }) }));
vi.mock("./plots/index.ts", () => ({}));

test.each([false, true])(
  "the sketch stands in while the run plays, unless a cursor needs the plot (%s)",
  async (isPlottedLive) => {
    const show = (playing: boolean, speed: number) => {
      act(() => runStore.setState({ assigns: { run: { events: 1, playing, speed } } }));
      return [
        screen.queryByText("sketch") !== null,
        screen.getByText("plot").closest("[data-sketched=true]") === null,
      ];
    };
    const { unmount } = render(
      <LazyPlot height={100} sketch={() => <p>sketch</p>} isPlottedLive={isPlottedLive}>
        {() => <p>plot</p>}
      </LazyPlot>,
    );
    await screen.findByText("plot", {}, { timeout: 60_000 });
    expect(show(true, 1)).toEqual([!isPlottedLive, isPlottedLive]);
    expect(show(true, Number.POSITIVE_INFINITY)).toEqual([true, false]);
    expect(show(false, Number.POSITIVE_INFINITY)).toEqual([false, true]);
    unmount();
  },
);
