/** One slide: its title, its exhibit as the chapter draws it, and the new terms beside that. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the blocks and terms of a slide have no other identity
import { type CSSProperties, type ReactNode, useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { OnSlide, Presses } from "#dashboard/parts/figures/clicker.ts";
import type { Player } from "#dashboard/parts/figures/player.ts";
import { directionOf, wordsOf } from "../../model/prose.ts";
import { BlockView } from "../block-view.tsx";
import { useChapter } from "../chapter-context.ts";
import { BlockLine, withMaths } from "../maths-view.tsx";
import { Words } from "../prose-view.tsx";
import { countWords, type Slide } from "./cut-slides.ts";
import type { Deck } from "./deck.ts";
import { DeckSlide } from "./deck-slide.tsx";
import { fitCode } from "./slide-overflow.ts";
import { QuestionSlide, SlideAnswer } from "./slide-prediction.tsx";

interface SlideProps {
  readonly deck: Deck;
  readonly index: number;
  readonly isCurrent: boolean;
  /** It has the next figure, which is prepared out of sight. */
  readonly isNext: boolean;
}

/** The style sheet sizes a long list by its words. */
function measureSlide({ blocks, leadIn }: Slide): CSSProperties {
  return { "--words": Math.max(1, countWords(leadIn ? [leadIn, ...blocks] : blocks)) } as CSSProperties;
}

/** Whether the figure has shown its result since the presenter played it. */
function useHasEnded(player: Player | undefined, isPlayed: boolean): boolean {
  const [hasEnded, setHasEnded] = useState(false);
  useEffect(() => {
    const stop = player?.store.subscribe(({ endings, furthestUs, spec }, before) => {
      if (isPlayed && (endings > before.endings || furthestUs >= spec.endUs)) setHasEnded(true);
    });
    if (!isPlayed) setHasEnded(false);
    return stop;
  }, [player, isPlayed]);
  return hasEnded;
}

export function SlideView({ deck, index, isCurrent, isNext }: SlideProps): ReactNode {
  const { chapter } = useChapter();
  const slide = deck.slides[index] as Slide;
  const presses = useStore(deck.store, (state) => state.presses[index] ?? 0);
  const player = useStore(deck.store, (state) => state.players[index]);
  const isWaiting = useStore(deck.store, () => deck.isWaiting(index));
  const figureSlide = useMemo(() => deck.connect(index), [deck, index]);
  const isReserved = isCurrent || isNext;
  useEffect(() => (isReserved ? player?.reserve() : undefined), [player, isReserved]);
  const hasEnded = useHasEnded(player, presses > 0);
  const [block] = slide.blocks;
  const isFigure = block?.kind === "figure";
  const isTitle = index === 0 && block === undefined;
  if (slide.isOfDeck) return <DeckSlide slide={slide} index={index} isCurrent={isCurrent} />;
  const kind = isTitle ? "title" : (block?.kind ?? "heading");
  const title = isFigure ? block.title : wordsOf(slide.heading);
  return (
    <section
      ref={fitCode}
      className="chapter slide"
      aria-busy={isWaiting}
      aria-label={`Slide ${index + 1}`}
      data-kind={kind}
      style={measureSlide(slide)}
      tabIndex={-1}
      inert={!isCurrent}
    >
      <BlockLine value={block !== undefined && "line" in block ? block.line : 0}>
        <h1 dir={directionOf(title)}>{isFigure ? withMaths(title) : <Words parts={slide.heading} />}</h1>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a slide that scrolls must be reached by keys */}
        <div className="slide-body" tabIndex={0}>
          {isTitle && <p dir={directionOf(chapter.summary)}>{withMaths(chapter.summary)}</p>}
          {slide.leadIn && <BlockView block={slide.leadIn} withheld={[]} />}
          <OnSlide value={figureSlide}>
            <Presses value={presses}>
              {slide.blocks.map((one, at) =>
                one.kind === "predict" ? (
                  <QuestionSlide key={at} deck={deck} index={index} block={one} />
                ) : (
                  <BlockView key={at} block={one} withheld={[]} />
                ),
              )}
            </Presses>
          </OnSlide>
        </div>
        <Side
          deck={deck}
          slide={slide}
          showsResult={isFigure ? hasEnded : block?.kind !== "predict" || presses > 0}
        />
      </BlockLine>
    </section>
  );
}

interface SideProps {
  readonly deck: Deck;
  readonly slide: Slide;
  readonly showsResult: boolean;
}

/** It has its width from the start, so that the picture does not move when the answer and the later terms appear. */
function Side({ deck, slide: { prediction, before, after }, showsResult }: SideProps): ReactNode {
  if (prediction === undefined && before.terms.length + after.terms.length === 0) return null;
  const terms = [...before.terms, ...(showsResult ? after.terms : [])];
  return (
    <div className="slide-side">
      {prediction && <SlideAnswer deck={deck} block={prediction} isShown={showsResult} />}
      {terms.length > 0 && <h2 className="hint">New terms</h2>}
      <ul className="slide-terms">
        {terms.map((parts, at) => (
          <li
            key={at}
            dir="auto"
            style={
              {
                "--letters": Math.max(
                  ...wordsOf(parts)
                    .split(/[\s-]/)
                    .map(({ length }) => length),
                ),
              } as CSSProperties
            }
          >
            <Words parts={parts} />
          </li>
        ))}
      </ul>
    </div>
  );
}
