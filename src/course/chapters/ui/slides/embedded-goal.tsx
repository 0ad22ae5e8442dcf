/** A chapter's figure with its goal and sliders, alone in the frame of another site. It exchanges the messages of any embed. */

import { type ReactNode, useEffect, useRef } from "react";
import { Presses } from "#dashboard/parts/figures/clicker.ts";
import { tellHeight, useHost } from "#dashboard/parts/figures/embed-host.ts";
import type { Chapter } from "../../model/chapter.ts";
import { figuresOf } from "../../model/contents.ts";
import { ChapterContext, usePresentedChapter } from "../chapter-context.ts";
import { ChapterFigure } from "../chapter-figure.tsx";
import { BlockLine } from "../maths-view.tsx";
import "./embedded-goal.css";

interface EmbeddedGoalProps {
  readonly chapter: Chapter;
  /** The text of a chapter that is not built in. */
  readonly ownText: string | undefined;
  /** The figure's id as the address has it, in lower case. */
  readonly figure: string;
}

export function EmbeddedGoal({ chapter, ownText, figure }: EmbeddedGoalProps): ReactNode {
  const context = usePresentedChapter(chapter, ownText);
  const { presses } = useHost();
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = root.current as HTMLElement;
    // A frame that is not displayed has no size to go by.
    const observer = new ResizeObserver(
      () => element.offsetHeight > 0 && tellHeight(element.offsetHeight + 1),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const block = figuresOf(chapter).find(({ id }) => id.toLowerCase() === figure);
  return (
    <div ref={root} className="chapter embedded-goal">
      <h1 className="visually-hidden">{chapter.title}</h1>
      {block === undefined ? (
        <p
          className="chapter-mistake"
          role="alert"
        >{`The chapter “${chapter.title}” has no figure “${figure}”.`}</p>
      ) : (
        <ChapterContext value={context}>
          <BlockLine value={block.line}>
            <Presses value={presses}>
              <ChapterFigure block={block} />
            </Presses>
          </BlockLine>
        </ChapterContext>
      )}
    </div>
  );
}
