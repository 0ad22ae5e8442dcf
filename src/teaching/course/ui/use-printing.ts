/** Whether the chapter is being printed, and its still figures, which must be there before that begins. */

import { useCallback, useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { useCode } from "../../../web/loading/use-code.ts";
import type { PageId } from "../../../web/pages/index.ts";
import { loadTopic } from "../../../web/pages/use-page.tsx";
import { useMedia } from "../../../web/widgets/use-media.ts";
import type { Chapter } from "../model/chapter.ts";
import { figuresOf } from "../model/contents.ts";
import { runKeyOf, type Still, type Stills } from "../model/still.ts";

const FILES = import.meta.glob<Stills>("../chapters/stills/*.json", { import: "default" });

/** Without the still of a figure whose directive has changed since it was drawn. */
async function loadStills(chapter: Chapter): Promise<ReadonlyMap<string, Still>> {
  const drawn = new Map(Object.entries((await FILES[`../chapters/stills/${chapter.id}.json`]?.()) ?? {}));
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

export function useStills(chapter: Chapter): ReadonlyMap<string, Still> | undefined {
  return useCode(useCallback(() => loadStills(chapter), [chapter])).code;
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
