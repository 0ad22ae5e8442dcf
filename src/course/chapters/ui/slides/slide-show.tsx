/** A chapter as slides, in the whole window. The slides that have been shown stay mounted, with their figures, guesses and edits. */

import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { NotesWindow, useNotesPlace } from "#dashboard/parts/presenter/notes-window.tsx";
import { isWithin, useRemoteKeys } from "#dashboard/parts/presenter/use-remote-keys.ts";
import { Button, IconButton } from "#dashboard/parts/widgets/button.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { keepParts } from "#worker/keep-offline.ts";
import { currentClass } from "../../../class/ui/live/current-class.ts";
import { needsSandbox } from "../../host/needs-sandbox.ts";
import type { Chapter } from "../../model/chapter.ts";
import { writeSlideSection } from "../../model/chapter-views.ts";
import { figureNumber, formulasOf } from "../../model/contents.ts";
import { readSpeakerNotes } from "../../model/speaker-notes.ts";
import { ChapterContext, useChapter, usePresentedChapter } from "../chapter-context.ts";
import { withMaths } from "../maths-view.tsx";
import { Words } from "../prose-view.tsx";
import { takeOverStaticPage } from "../static-page.ts";
import { useTeachOnCourseHome } from "../teach-figure.ts";
import { cutSlides } from "./cut-slides.ts";
import { Deck } from "./deck.ts";
import { SlideNotes } from "./slide-notes.tsx";
import { scrollSlide } from "./slide-overflow.ts";
import { SlideView } from "./slide-view.tsx";
import "./slides.css";

interface SlideShowProps {
  readonly chapter: Chapter;
  /** The text of a chapter that is not built in. */
  readonly ownText: string | undefined;
  /** The chapter's file, with the speaker's notes. */
  readonly text: string;
  /** The slide that the address names, from 1. */
  readonly number: number;
}

const CURRENT = ".slide:not([inert])";

/** The large optional parts are cached when the talk opens, so that no later slide needs the network. */
function listOfflineParts(chapter: Chapter): readonly string[] {
  return [
    ...(needsSandbox(chapter) ? ["elixir", "sandbox", "sandbox_elixir"] : []),
    ...(formulasOf(chapter).length > 0 ? ["maths"] : []),
  ];
}

const focusSlide = (): void => document.querySelector<HTMLElement>(CURRENT)?.focus({ preventScroll: true });

/** The deck follows the address and the live class, and the address follows the deck. */
function useDeck({ chapter, text, number }: SlideShowProps): Deck {
  const [deck] = useState(
    () => new Deck(cutSlides(chapter, readSpeakerNotes(text, chapter.hasFormerSlides)), number - 1),
  );
  const canAsk = useStore(currentClass, ({ live }) => live !== undefined);
  useLayoutEffect(() => deck.store.setState({ canAsk }), [deck, canAsk]);
  useLayoutEffect(() => {
    const writeAddress = (): void => {
      const { course } = uiStore.getState();
      const section = writeSlideSection(deck.store.getState().index + 1);
      if (course?.section !== section) uiStore.setState({ course: { ...course, section } });
    };
    const stop = deck.store.subscribe((now, before) => now.index !== before.index && writeAddress());
    deck.show(number - 1);
    writeAddress();
    return stop;
  }, [deck, number]);
  return deck;
}

/** The controls are shown while the presenter uses the mouse, and until the next press of the clicker. */
function useControls(deck: Deck, chapter: Chapter) {
  const [notesPlace, toggleNotes] = useNotesPlace();
  const [usesMouse, setUsesMouse] = useState(true);
  const turn = (by: 1 | -1): void => {
    const { index, presses, reruns } = deck.store.getState();
    const [slide, hasRun] = [document.querySelector(CURRENT), presses[index] !== 0];
    // The output of code that was edited since is not worth scrolling through.
    const canScroll = by > 0 ? reruns[index] === undefined : !hasRun;
    if (slide !== null && canScroll && scrollSlide(slide, by, hasRun)) return;
    if (by > 0) deck.next();
    else deck.back();
  };
  const click = (by: 1 | -1): void => {
    setUsesMouse(false);
    turn(by);
  };
  const end = (): void =>
    openCourse({ chapter: chapter.id, section: deck.slides[deck.store.getState().index]?.section });
  const findCommand = (event: KeyboardEvent): (() => void) | undefined => {
    // Leaving would lose the edits.
    if (event.key === "Escape" && isWithin(event, "textarea")) return focusSlide;
    if (event.key === " ") return () => click(event.shiftKey ? -1 : 1);
    return event.key.toLowerCase() === "r" ? () => void deck.playAgain() : undefined;
  };
  const popup = notesPlace === "page" ? null : notesPlace;
  useRemoteKeys({ home: CURRENT, turn: click, end, toggleNotes, findCommand }, popup);
  return { notesPlace, toggleNotes, popup, usesMouse, setUsesMouse, turn, end };
}

export function SlideShow(props: SlideShowProps): ReactNode {
  const { chapter, ownText } = props;
  const deck = useDeck(props);
  const { index, presses } = useStore(deck.store);
  const controls = useControls(deck, chapter);
  const { notesPlace, popup, usesMouse, setUsesMouse, turn } = controls;
  const context = usePresentedChapter(chapter, ownText);
  const startedMs = useRef(performance.now()).current;
  const nextFigure = useMemo(() => deck.findNextFigure(index), [deck, index]);
  useTeachOnCourseHome();
  useEffect(() => keepParts(...listOfflineParts(chapter)), [chapter]);
  useEffect(() => void takeOverStaticPage(), []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the slide that had the focus has become inert
  useEffect(focusSlide, [index]);
  const notes = <SlideNotes deck={deck} startedMs={startedMs} />;
  const playAgain = (
    <button type="button" disabled={deck.listCues(index)[0] !== "play"} onClick={() => void deck.playAgain()}>
      Play again
    </button>
  );
  return (
    <ChapterContext value={context}>
      <div
        className="slide-show"
        data-uses-mouse={usesMouse}
        onPointerMove={({ movementX, movementY }) => (movementX || movementY) && setUsesMouse(true)}
        onPointerDown={() => setUsesMouse(true)}
      >
        <SlideBar deck={deck} chapter={chapter} index={index} controls={controls} />
        <div className="slide-stack">
          {[...deck.slides.keys()]
            .filter((at) => at in presses || at === nextFigure)
            .map((at) => (
              <SlideView
                key={at}
                deck={deck}
                index={at}
                isCurrent={at === index}
                isNext={at === nextFigure}
              />
            ))}
        </div>
        <div className="slide-progress dark-frame" aria-hidden="true">
          {[...deck.slides.keys()].map((at) => (
            <i key={at} data-is-reached={at <= index} />
          ))}
        </div>
        {notesPlace === "page" && (
          <section className="slide-notes dark-frame" aria-label="Speaker notes">
            {notes}
          </section>
        )}
      </div>
      {popup && (
        <NotesWindow popup={popup} turn={turn} action={playAgain}>
          {notes}
        </NotesWindow>
      )}
    </ChapterContext>
  );
}

interface BarProps {
  readonly deck: Deck;
  readonly chapter: Chapter;
  readonly index: number;
  readonly controls: ReturnType<typeof useControls>;
}

function SlideBar({ deck, chapter, index, controls }: BarProps): ReactNode {
  const { notesPlace, toggleNotes, turn, end } = controls;
  const { ownText } = useChapter();
  const slide = deck.slides[index];
  const section = chapter.sections.find(({ id }) => id === slide?.section)?.heading.parts;
  // A figure has a title of its own. Any other slide has its heading as the title, which the bar does not repeat.
  const [block] = slide?.blocks ?? [];
  const heading = block?.kind === "figure" ? slide?.heading : slide?.heading !== section && section;
  return (
    <header className="slide-bar dark-frame">
      <p className="brand">
        <span>
          {ownText === undefined && `${chapter.number} `}
          <bdi>{withMaths(chapter.title)}</bdi>
        </span>
      </p>
      <p className="slide-section">{heading && section?.length ? <Words parts={heading} /> : null}</p>
      <div className="slide-controls">
        <Button onPress={toggleNotes} pressed={notesPlace !== null} hint="Speaker notes" shortcut="N">
          Notes
        </Button>
        <IconButton
          label="Back"
          shortcut="PageUp"
          icon={<Icon name="chevronLeft" />}
          onPress={() => turn(-1)}
        />
        <IconButton
          label="Next"
          shortcut="PageDown"
          icon={<Icon name="chevronRight" />}
          onPress={() => turn(1)}
        />
        <IconButton label="Leave the slides" shortcut="Esc" icon={<Icon name="close" />} onPress={end} />
      </div>
      {block?.kind === "figure" && (
        <p className="slide-figure">{`Figure ${figureNumber(chapter, block.id)}`}</p>
      )}
      <output className="number" aria-label="Slide">{`${index + 1} / ${deck.slides.length}`}</output>
    </header>
  );
}
