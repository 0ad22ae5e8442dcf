// @vitest-environment happy-dom
import { render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { LazyPlot } from "./lazy-plot.tsx";

afterEach(() => vi.restoreAllMocks());

test("a plot that is removed while it waits for a frame does not hold up the next", async () => {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(400);
  const frame = vi.spyOn(globalThis, "requestAnimationFrame").mockReturnValueOnce(0);
  const first = render(<LazyPlot height={10}>{() => "first"}</LazyPlot>);
  await vi.waitFor(() => expect(frame).toHaveBeenCalled(), 30_000);
  first.unmount();
  render(<LazyPlot height={10}>{() => "second"}</LazyPlot>);
  expect(await screen.findByText("second")).toBeDefined();
});
