/** Prints a chapter with each figure at its end. A figure out of sight has computed nothing, so Ctrl+P comes here too. */

import { useEffect, useEffectEvent, useState } from "react";
import { afterPaint } from "../../../web/app/after-paint.ts";
import type { FigureHandle } from "../../../web/figures/handle.ts";
import type { OpenChapter } from "./chapter-context.ts";

function isUntouched(figure: FigureHandle): boolean {
  const moment = figure.moment();
  return moment === null || moment.nowUs <= moment.opening.startUs;
}

export function usePrinting(figures: OpenChapter["figures"]): {
  readonly isPrinting: boolean;
  print(): void;
} {
  const [isPrinting, setIsPrinting] = useState(false);
  useEffect(() => {
    if (!isPrinting) return undefined;
    const left = new AbortController();
    let untouched: readonly FigureHandle[] = [];
    const print = async (): Promise<void> => {
      const handles = (await Promise.all(figures.values())).filter((handle) => handle !== undefined);
      untouched = handles.filter(isUntouched);
      for (const handle of handles) if (!left.signal.aborted) await handle.showEnd();
      await new Promise<void>(afterPaint);
      if (left.signal.aborted) return;
      addEventListener("afterprint", () => setIsPrinting(false), left);
      window.print();
    };
    void print();
    return () => {
      left.abort();
      for (const handle of untouched) void handle.reset();
    };
  }, [isPrinting, figures]);
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== "p" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    setIsPrinting(true);
  });
  useEffect(() => {
    const left = new AbortController();
    const root = document.documentElement.dataset;
    let theme = root["theme"];
    window.addEventListener("keydown", (event) => onKeyDown(event), left);
    // The dark theme's pale text would vanish on white paper.
    addEventListener("beforeprint", () => ([theme, root["theme"]] = [root["theme"], "light"]), left);
    addEventListener("afterprint", () => (root["theme"] = theme), left);
    return () => left.abort();
  }, []);
  return { isPrinting, print: () => setIsPrinting(!isPrinting) };
}
