/** Whether the chapter is being printed, and its still figures, which must be there before that begins. */

import { useCallback, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { loadRenderer } from "#dashboard/parts/figure-export/renderer-loader.ts";
import { figureSpec } from "#dashboard/parts/figures/spec.ts";
import { useCode } from "#dashboard/parts/loading/use-code.ts";
import { loadTopic } from "#dashboard/parts/use-page.tsx";
import { useMedia } from "#dashboard/parts/widgets/use-media.ts";
import type { PageId } from "#dashboard/state/navigation/index.ts";
import { publishedVersion } from "#worker/published.ts";
import type { Chapter, FigureBlock } from "../model/chapter.ts";
import { figuresOf } from "../model/contents.ts";
import { COLUMN_PX, runKeyOf, type Still, type Stills } from "../model/still.ts";
import { needsApproval } from "./code-editor.tsx";
import { approvedOptions } from "./figure-options.ts";

const FILES = import.meta.glob<Stills>("../content/stills/*.json", { import: "default" });

/** Without the still of a figure whose directive has changed since it was drawn. */
async function loadStills(chapter: Chapter): Promise<ReadonlyMap<string, Still>> {
  // A published site leaves these files out.
  if (publishedVersion() !== undefined) return new Map();
  const drawn = new Map(Object.entries((await FILES[`../content/stills/${chapter.id}.json`]?.()) ?? {}));
  const entries = figuresOf(chapter).map(async (block): Promise<readonly [string, Still][]> => {
    const still = drawn.get(block.id);
    if (still?.key !== runKeyOf(block)) return [];
    // A picture's style sheet comes with its code.
    const features = still.features?.map((id) => ({ id }));
    await loadTopic(still.page as PageId, { scenario: block.scenario, features });
    return [[block.id, still]];
  });
  return new Map((await Promise.all(entries)).flat());
}

async function drawStill(block: FigureBlock, ownText: string | undefined): Promise<Still | undefined> {
  if (block.code !== undefined && needsApproval(ownText)) return undefined;
  const options = await approvedOptions(block, false);
  if (!options.ok) return undefined;
  const spec = figureSpec(options.value);
  const renderer = (await loadRenderer())(spec, COLUMN_PX);
  try {
    const { nowUs } = await renderer.frameAt(spec.startUs);
    await renderer.press();
    const { endUs } = (await renderer.frameAt(nowUs)).spec;
    const { outcome, picture } = await renderer.frameAt(endUs);
    return {
      key: runKeyOf(block),
      page: spec.page,
      outcome: outcome.text,
      tone: outcome.tone,
      picture: picture.outerHTML,
    };
  } finally {
    renderer.close();
  }
}

interface Printer {
  readonly stills: ReadonlyMap<string, Still> | undefined;
  readonly isDrawing: boolean;
  /** It first draws the figures that the build has not, which are those of a teacher's chapter. */
  print(): Promise<void>;
}

export function useStills(chapter: Chapter, ownText: string | undefined): Printer {
  const built = useCode(useCallback(() => loadStills(chapter), [chapter])).code;
  const [drawn, setDrawn] = useState<Printer["stills"]>();
  const [isDrawing, setIsDrawing] = useState(false);
  const isShown = useRef(false);
  useEffect(() => {
    isShown.current = true;
    return () => {
      isShown.current = false;
    };
  }, []);
  const print = async (): Promise<void> => {
    if (isDrawing) return;
    setIsDrawing(true);
    const all = new Map(drawn ?? built);
    for (const block of figuresOf(chapter).filter(({ id }) => !all.has(id))) {
      // A figure that cannot be drawn is printed as it is on the screen, where it says why.
      const still = await drawStill(block, ownText).catch(() => undefined);
      if (!isShown.current) return;
      if (still !== undefined) all.set(block.id, still);
    }
    flushSync(() => {
      setDrawn(all);
      setIsDrawing(false);
    });
    window.print();
  };
  return { stills: drawn ?? built, isDrawing, print };
}

export function useIsPrinting(): boolean {
  const [hasBegun, setHasBegun] = useState(false);
  useEffect(() => {
    const left = new AbortController();
    const root = document.documentElement.dataset;
    let theme: string | undefined;
    const begin = (): void => {
      // The dark theme's pale text would vanish on white paper.
      theme ??= root["theme"];
      root["theme"] = "light";
      flushSync(() => setHasBegun(true));
    };
    const end = (): void => {
      if (theme !== undefined) root["theme"] = theme;
      theme = undefined;
      setHasBegun(false);
    };
    addEventListener("beforeprint", begin, left);
    addEventListener("afterprint", end, left);
    return () => left.abort();
  }, []);
  return useMedia("print") || hasBegun;
}
