/** The 3-minute demo: a caption bar over one part of the live dashboard at a time. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { NotesWindow, useNotesPlace } from "../../../web/presenter/notes-window.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { runStore, uiStore, useRunState } from "../../../web/state/hooks.ts";
import { LANDING_RUN } from "../../../web/state/session-address.ts";
import { Button, IconButton } from "../../../web/widgets/button.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import { CAPTIONS, REWOUND_CAPTION } from "./captions.ts";
import { type Bookmark, createDirector, type Director } from "./director.ts";
import { factsOf } from "./facts.ts";
import { rememberRun } from "./replaced-run.ts";
import { chosenBookmark, keepBookmark, lastBookmark, offerResume, withdrawOffer } from "./resume.ts";
import { SCENES, type Scene } from "./scenes.ts";
import { STEPS } from "./steps.ts";
import { useKeys } from "./use-keys.ts";
import "./demo.css";
import "./subjects.css";

/** The run stays as it is, on the whole dashboard. */
function end(): void {
  uiStore.setState(({ display }) => ({ demoOpen: false, display: { ...display, frame: "page" } }));
  // The top bar is visible again only after the next render.
  requestAnimationFrame(() => document.querySelector<HTMLElement>(".demo-button")?.focus());
}

function endOnThisRun(director: Director): void {
  offerResume(director.bookmark());
  director.resumeRun();
  end();
}

export function Demo(): ReactNode {
  const session = useSession();
  const [director, setDirector] = useState<Director>();
  const [chosen] = useState(chosenBookmark);
  const [from, setFrom] = useState(chosen);
  useEffect(withdrawOffer, []);
  // The demo's own run is not offered back.
  useEffect(
    () => (chosen && chosen.runId === runStore.getState().opened?.id ? undefined : rememberRun(session)),
    [session, chosen],
  );
  useEffect(() => {
    const created = createDirector(session, from);
    setDirector(created);
    const onReload = (): void => keepBookmark(created.bookmark());
    window.addEventListener("pagehide", onReload);
    return () => {
      window.removeEventListener("pagehide", onReload);
      created.close();
    };
  }, [session, from]);
  return director && <Playing director={director} onResume={from ? undefined : setFrom} />;
}

interface PlayingProps {
  readonly director: Director;
  /** Present if the demo has started from its beginning. */
  readonly onResume: ((from: Bookmark) => void) | undefined;
}

function Playing({ director, onResume }: PlayingProps): ReactNode {
  const { index, isAutomatic, waits, isRewound, isOpening } = useStore(director.progress);
  const [notesPlace, toggleNotes] = useNotesPlace();
  const popup = notesPlace === "page" ? null : notesPlace;
  useKeys(director, () => endOnThisRun(director), toggleNotes, popup);
  const scene = SCENES[index] ?? SCENES[0];
  const { id, step, subject, hasCards, seconds, ask } = scene;
  const { title, notes } = STEPS[step] ?? STEPS[0];
  const hasBegun = waits > 0;
  const bar = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a scene can take away the control that had the focus.
  useEffect(() => {
    if (document.activeElement?.checkVisibility?.() !== true || document.activeElement === document.body)
      bar.current?.focus();
  }, [id, hasBegun]);
  const caption = <Caption {...{ scene, isRewound, isOpening }} />;
  const [left] = useState(lastBookmark);
  return (
    <>
      <section
        className="demo"
        aria-label="Demo"
        data-scene={id}
        data-subject={subject}
        data-cards={hasCards}
        data-opening={isOpening}
        ref={bar}
        tabIndex={-1}
      >
        <h1>{`${step + 1}/${STEPS.length} ${title}`}</h1>
        <Controls {...{ director, scene, isAutomatic, toggleNotes }} hasNotes={notesPlace !== null} />
        <div className="demo-line">
          {caption}
          {id === "end" ? <WaysOn director={director} /> : <NextButton {...{ director, scene, isRewound }} />}
        </div>
        <Announcement {...{ scene, isRewound }} />
        {step === 0 && left && onResume ? (
          <div className="demo-ways">
            <Button onPress={() => onResume(left)}>{`Resume at step ${left.step + 1}`}</Button>
          </div>
        ) : null}
        {notesPlace === "page" ? <p className="demo-notes">{notes}</p> : null}
        {isAutomatic && ask && hasBegun && !isRewound ? (
          <i key={waits} className="demo-timer" style={{ animationDuration: `${seconds}s` }} />
        ) : null}
      </section>
      {popup === null ? null : (
        <NotesWindow popup={popup} turn={director.takeOver}>
          <StepNotes {...{ step, isAutomatic, caption }} />
        </NotesWindow>
      )}
    </>
  );
}

interface NotesProps {
  readonly step: number;
  readonly isAutomatic: boolean;
  /** What the audience reads now. */
  readonly caption: ReactNode;
}

function StepNotes({ step, isAutomatic, caption }: NotesProps): ReactNode {
  const { title, notes } = STEPS[step] ?? STEPS[0];
  const next = STEPS[step + 1];
  return (
    <>
      <h1>{`${step + 1}/${STEPS.length} ${title}`}</h1>
      <p>{notes}</p>
      {caption}
      <small>
        {next === undefined ? "This is the last step." : `Next: ${next.title}.`}
        {isAutomatic && next !== undefined
          ? " The demo goes on by itself until you turn a scene yourself."
          : ""}
      </small>
    </>
  );
}

interface ControlsProps {
  readonly director: Director;
  readonly scene: Scene;
  readonly isAutomatic: boolean;
  readonly hasNotes: boolean;
  readonly toggleNotes: () => void;
}

function Controls(props: ControlsProps): ReactNode {
  const { director, scene, isAutomatic, hasNotes, toggleNotes } = props;
  const isLast = scene.id === "end";
  return (
    <div className="demo-controls">
      {isLast ? null : (
        <Button
          onPress={() => director.progress.setState({ isAutomatic: !isAutomatic })}
          hint="Whether the captions change by themselves"
        >
          {isAutomatic ? "Take over" : "Run by itself"}
        </Button>
      )}
      <Button
        onPress={toggleNotes}
        pressed={hasNotes}
        hint="Speaker notes, in a window of their own"
        shortcut="N"
      >
        Notes
      </Button>
      <IconButton
        label="Back"
        shortcut="←"
        icon={<Icon name="chevronLeft" />}
        onPress={() => director.turn(-1)}
      />
      <IconButton
        label="End the demo"
        shortcut="Esc"
        icon={<Icon name="close" />}
        onPress={() => endOnThisRun(director)}
      />
    </div>
  );
}

interface CaptionProps {
  readonly scene: Scene;
  readonly isRewound: boolean;
}

/** It does what the scene asks for, so the pages' own buttons can stay hidden. */
function NextButton({
  director,
  scene: { ask },
  isRewound,
}: CaptionProps & { readonly director: Director }): ReactNode {
  return (
    <Button variant={ask || isRewound ? "primary" : "plain"} onPress={() => director.turn(1)} shortcut="→">
      {isRewound ? "Return" : (ask?.label ?? "Next")}
    </Button>
  );
}

function useCaption({ scene, isRewound }: CaptionProps): string | undefined {
  return useRunState((state) => {
    const facts = factsOf(state);
    return isRewound ? REWOUND_CAPTION : facts && CAPTIONS[scene.id](facts);
  });
}

function Caption(props: CaptionProps & { readonly isOpening: boolean }): ReactNode {
  const caption = useCaption(props);
  return <p className="demo-caption">{(!props.isOpening && caption) || "Starting the machines…"}</p>;
}

const SPOKEN_AFTER_MS = 2_000;

/** A screen reader hears the caption once, when the scene has settled. */
function Announcement({ scene, isRewound }: CaptionProps): ReactNode {
  const caption = useRef<string>(undefined);
  caption.current = useCaption({ scene, isRewound });
  const [spoken, setSpoken] = useState("");
  // biome-ignore lint/correctness/useExhaustiveDependencies: these are what makes it speak again.
  useEffect(() => {
    const timer = setTimeout(() => setSpoken(caption.current ?? ""), SPOKEN_AFTER_MS);
    return () => clearTimeout(timer);
  }, [scene, isRewound]);
  return (
    <p className="visually-hidden" role="status">
      {spoken}
    </p>
  );
}

function WaysOn({ director }: { readonly director: Director }): ReactNode {
  const session = useSession();
  /** On a new landing run, since the day is over. */
  const startAfresh = (): void => {
    uiStore.setState({ lens: "overview" });
    offerResume(undefined);
    end();
    void session.openRun(LANDING_RUN);
  };
  return (
    <div className="demo-ways">
      <Button variant="primary" onPress={startAfresh}>
        Try it yourself
      </Button>
      <Button onPress={() => endOnThisRun(director)}>Explore this day</Button>
    </div>
  );
}
