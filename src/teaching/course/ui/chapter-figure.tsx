/** A figure of the chapter, with its number: live on the screen, and still on paper. */

import { type ReactNode, useCallback, useLayoutEffect, useMemo } from "react";
import { Figure } from "../../../web/figures/figure.tsx";
import { FigureOutcome, FigureTitle } from "../../../web/figures/figure-parts.tsx";
import type { FigureHandle } from "../../../web/figures/handle.ts";
import type { Player } from "../../../web/figures/player.ts";
import { figureSpec } from "../../../web/figures/spec.ts";
import { LoadFailure } from "../../../web/loading/load-failure.tsx";
import { useCode } from "../../../web/loading/use-code.ts";
import type { TopicOutcome } from "../../../web/picture/contract.ts";
import type { FigureBlock } from "../model/chapter.ts";
import { figureNumber } from "../model/contents.ts";
import { useChapter } from "./chapter-context.ts";
import { figureOptions } from "./figure-options.ts";
import { GoalExplanation, GoalPanel, PrintedGoal } from "./goal-panel.tsx";
import { withMaths } from "./maths-view.tsx";
import { MistakeNote } from "./prose-view.tsx";

interface ChapterFigureProps {
  readonly block: FigureBlock;
  readonly onEnd?: (() => void) | undefined;
}

function handleToCome() {
  let give: (handle: FigureHandle | undefined) => void = () => undefined;
  const handle = new Promise<FigureHandle | undefined>((resolve) => {
    give = resolve;
  });
  return { handle, give };
}

export function ChapterFigure({ block, onEnd }: ChapterFigureProps): ReactNode {
  return (
    <div className="chapter-figure" data-figure={block.id}>
      <StillFigure block={block} />
      <LiveFigure {...{ block, onEnd }} />
      {block.goal && <GoalExplanation block={block} goal={block.goal} />}
    </div>
  );
}

/** It is there only while printing, and then hides the live figure after it. */
export function StillFigure({ block }: Pick<ChapterFigureProps, "block">): ReactNode {
  const { chapter, isPrinting, stills } = useChapter();
  const still = stills?.get(block.id);
  if (!isPrinting) return null;
  const goal = block.goal && <PrintedGoal goal={block.goal} />;
  if (still === undefined) return goal;
  const outcome = { text: still.outcome, tone: still.tone as TopicOutcome["tone"] };
  return (
    <section className="card figure chapter-still" aria-label={block.title}>
      <FigureTitle label={`Figure ${figureNumber(chapter, block.id)}`} title={withMaths(block.title)} />
      <FigureOutcome topic={{ outcome }} />
      {/* biome-ignore lint/security/noDangerouslySetInnerHtml: React wrote this markup, and escaped its text */}
      <div className="figure-picture" dangerouslySetInnerHTML={{ __html: still.picture }} />
      {goal}
    </section>
  );
}

function LiveFigure({ block, onEnd }: ChapterFigureProps): ReactNode {
  const { chapter, ownText, figures } = useChapter();
  const { code: options, failure } = useCode(
    useCallback(() => figureOptions(block, ownText === undefined), [block, ownText]),
  );
  const isBroken = failure !== undefined || options?.ok === false;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a figure that loads at the second attempt has another handle
  const { handle, give } = useMemo(handleToCome, [isBroken]);
  useLayoutEffect(() => {
    figures.set(block.id, handle);
    if (isBroken) give(undefined);
    return () => void figures.delete(block.id);
  }, [figures, block, handle, give, isBroken]);
  const label = `Figure ${figureNumber(chapter, block.id)}`;
  if (failure !== undefined) return <LoadFailure subject={label} failure={failure} />;
  if (options === undefined) return <div className="chapter-figure-waiting" />;
  if (!options.ok) return <MistakeNote {...options.error} />;
  const ref = (given: FigureHandle | null): void => void (given && give(given));
  const origin = ownText === undefined ? undefined : `${chapter.file}:${block.line}`;
  const { goal } = block;
  const controls = goal && ((player: Player) => <GoalPanel {...{ block, goal, player }} />);
  return (
    <Figure
      spec={figureSpec(options.value)}
      title={block.title}
      heading={withMaths(block.title)}
      {...{ label, origin, ref, onEnd, controls }}
    />
  );
}
