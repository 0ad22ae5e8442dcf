/** React context of the open chapter. */

import { createContext, use, useMemo } from "react";
import { ensure } from "#beam/base/index.ts";
import type { FigureHandle } from "#dashboard/parts/figures/handle.ts";
import type { Chapter } from "../model/chapter.ts";
import type { Still } from "../model/still.ts";

export interface OpenChapter {
  readonly chapter: Chapter;
  /** The text of a chapter that is not built in, and whose code therefore needs approval and the sandbox. */
  readonly ownText: string | undefined;
  /** The figures on the page. Each is a promise, because its plan may still be on its way. */
  readonly figures: Map<string, Promise<FigureHandle | undefined>>;
  readonly isPrinting: boolean;
  /** While it is printed without answers, every prediction is shown as if it had not been made. */
  readonly hidesAnswers: boolean;
  /** Undefined while they load. */
  readonly stills: ReadonlyMap<string, Still> | undefined;
  /** It is shown to an audience, so the reader's progress is neither shown nor changed. */
  readonly isPresented?: true;
}

export const ChapterContext = createContext<OpenChapter | undefined>(undefined);

export function useChapter(): OpenChapter {
  return ensure(use(ChapterContext), "useChapter must be used inside a chapter");
}

/** The context for a chapter's slides, or for one of its figures in an embed. */
export function usePresentedChapter(chapter: Chapter, ownText: string | undefined): OpenChapter {
  return useMemo(() => {
    const onScreen = { isPrinting: false, hidesAnswers: false, stills: undefined };
    return { chapter, ownText, figures: new Map(), ...onScreen, isPresented: true };
  }, [chapter, ownText]);
}
