/** Draws a figure as it stands, for paper. The result does not depend on what was drawn before, or on the JavaScript engine. */

import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { IsOffScreen } from "#dashboard/parts/picture/motion.ts";
import { PictureWidth } from "#dashboard/parts/picture/picture.tsx";
import type { HeadlessFigure } from "#testing/testkit/figure-run.ts";
import type { FigureBlock } from "../model/chapter.ts";
import { runKeyOf, type Still } from "../model/still.ts";

const REACT_ID = /_r_\w+?_/g;
const LONG_NUMBER = /-?\d+\.\d{4,}(?:e-\d+)?/g;

function normalise(markup: string, name: string): string {
  const ids = [...new Set(markup.match(REACT_ID))];
  return markup.replace(/<[^>]+>/g, (tag) =>
    tag
      .replace(REACT_ID, (id) => `still-${name}-${ids.indexOf(id)}`)
      .replace(LONG_NUMBER, (number) => String(Number(Number(number).toFixed(3)))),
  );
}

export function drawStill(block: FigureBlock, figure: HeadlessFigure, widthPx: number): Still {
  const { picture, outcome } = figure.read();
  const holder = document.createElement("div");
  const root = createRoot(holder);
  // Moving tokens are placed by effects, which a render to a string would not run.
  flushSync(() =>
    root.render(
      <IsOffScreen value>
        <PictureWidth value={widthPx}>{picture}</PictureWidth>
      </IsOffScreen>,
    ),
  );
  const markup = normalise(holder.innerHTML, block.id);
  root.unmount();
  return {
    key: runKeyOf(block),
    page: figure.spec.page,
    features: figure.simulation().world.scenario.features?.map(({ id }) => id),
    outcome: outcome.text,
    tone: outcome.tone,
    picture: markup,
  };
}
