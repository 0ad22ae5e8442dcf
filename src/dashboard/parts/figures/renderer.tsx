/** Draws a picture off screen, at any time of a private run, for exports and goals. */
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { ensure } from "#beam/base/index.ts";
import { startFigureWorker } from "#worker/start-figure-worker.ts";
import { untilState } from "../../state/arrival.ts";
import { IsOffScreen } from "../picture/motion.ts";
import { PictureWidth } from "../picture/picture.tsx";
import { accepted, type Connection, connect } from "./connection.ts";
import type { FrameRenderer } from "./handle.ts";
import { Player } from "./player.ts";
import { createPool } from "./pool.ts";
import type { FigureSpec } from "./spec.ts";

const NO_PICTURE = "This page has no picture of this run.";

/** It has a worker of its own, which does not wait for paints, so that it also works in a hidden tab. */
export function openRenderer(spec: FigureSpec, widthPx: number): FrameRenderer {
  let connection: Connection | undefined;
  const pool = createPool(() => {
    connection = connect({ startWorker: startFigureWorker, afterPaint: (callback) => callback() });
    return connection;
  });
  const player = new Player(spec, pool);
  const element = document.createElement("div");
  element.inert = true;
  element.translate = false;
  element.style.cssText = `position:fixed;top:0;left:${-2 * widthPx}px;width:${widthPx}px`;
  document.body.append(element);
  let failure: string | undefined;
  const root = createRoot(element, {
    onUncaughtError: (error) => (failure = `The picture failed to render: ${error}`),
  });
  const check = (): void => {
    const problem = failure ?? player.store.getState().problem;
    if (problem !== undefined) throw new Error(problem);
  };
  const draw = (content: ReactNode): HTMLElement => {
    flushSync(() =>
      root.render(
        <IsOffScreen value>
          <PictureWidth value={widthPx}>{content}</PictureWidth>
        </IsOffScreen>,
      ),
    );
    check();
    const picture = element.querySelector<HTMLElement>("figure.picture");
    if (picture === null) throw new Error(NO_PICTURE);
    return picture;
  };
  return {
    async frameAt(us) {
      await player.seek(us);
      check();
      const [picture, moment] = [draw(player.topic()?.picture), player.moment()];
      if (moment === null) throw new Error(NO_PICTURE);
      return { ...moment, picture };
    },
    listStills: () => player.topic()?.stills?.map(({ caption }) => caption) ?? [],
    drawStill: (index) => draw(player.topic()?.stills?.[index]?.picture),
    async press() {
      const isPressed = await player.press(false);
      check();
      return isPressed;
    },
    async facts() {
      const { client, store } = ensure(connection, "a frame is drawn before its facts are read");
      const frame = ensure(player.store.getState().frame, "a connected player has a frame");
      accepted(await client.mount({ view: "facts", params: {} }));
      await untilState(store, ({ assigns }) => assigns.facts?.nowUs === frame.run.nowUs);
      return { ...frame, facts: ensure(store.getState().assigns.facts, "the facts have arrived") };
    },
    close() {
      failure = "The export was cancelled.";
      player.close();
      root.unmount();
      element.remove();
    },
  };
}
