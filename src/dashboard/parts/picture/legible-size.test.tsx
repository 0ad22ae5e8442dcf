// On a small screen a picture takes its narrow layout, and then scrolls, before its text falls under 10 px.
// @vitest-environment happy-dom
import { cleanup, render } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { Picture, SMALL_SCREEN } from "./picture.tsx";

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

test.each([
  { widthPx: 620, layout: "wide", minHeight: "250px", scrolls: false },
  { widthPx: 560, layout: "narrow", minHeight: "400px", scrolls: false },
  { widthPx: 320, layout: "narrow", minHeight: "400px", scrolls: false },
  { widthPx: 280, layout: "narrow", minHeight: "400px", scrolls: true },
])("at $widthPx px the layout is $layout, and scrolling is $scrolls", ({ widthPx, ...expected }) => {
  vi.spyOn(window, "matchMedia").mockImplementation(
    (query) => Object.assign(new EventTarget(), { matches: query === SMALL_SCREEN }) as MediaQueryList,
  );
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(widthPx);
  vi.spyOn(HTMLElement.prototype, "clientHeight", "get").mockReturnValue(300);
  const sizes = { wide: { width: 720, height: 300 }, narrow: { width: 360, height: 480 } };
  render(
    <Picture label="Text" description="" playing={false} drawTimeUs={() => 0} {...sizes}>
      {({ isNarrow }) => (
        // happy-dom takes an element without child elements for empty.
        <text fontSize={12}>
          <tspan>{isNarrow ? "narrow" : "wide"}</tspan>
        </text>
      )}
    </Picture>,
  );
  const container = document.querySelector<HTMLElement>(".picture-container");
  expect({
    layout: container.textContent,
    minHeight: container.style.minHeight,
    scrolls: container.hasAttribute("data-scrolls"),
  }).toEqual(expected);
});
