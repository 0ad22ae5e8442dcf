/** The 3-minute demo: a caption bar over one part of the live dashboard at a time. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { NotesWindow, useNotesPlace } from "../../../parts/presenter/notes-window.tsx";
import { useRemoteKeys } from "../../../parts/presenter/use-remote-keys.ts";
import { Button, IconButton } from "../../../parts/widgets/button.tsx";
import { formatTime } from "../../../parts/widgets/format.ts";
import { Icon } from "../../../parts/widgets/icon.tsx";
import { runStore, uiStore, useRunState } from "../../../state/hooks.ts";
import { INPUTS_MAX } from "../../../state/input-codec.ts";
import { addressOfHash } from "../../../state/run-spec.ts";
import type { Session } from "../../../state/session.ts";
import { LANDING_RUN } from "../../../state/session-address.ts";
import { useSession } from "../../../state/session-context.tsx";
import { startDemo } from "../../../state/start-demo.ts";
import { addNotice, dismissNotice } from "../../../state/ui-store.ts";
import { shortcutFor, togglePlay } from "../../../tools/shortcuts/shortcuts.ts";
import { mayRun } from "../../../tools/shortcuts/use-shortcuts.ts";
import { CAPTIONS, REWOUND_CAPTION } from "./captions.ts";
import { type Bookmark, createDirector, type Director } from "./director.ts";
import { factsOf } from "./facts.ts";
import { SCENES, type Scene } from "./scenes.ts";
import { STEPS } from "./steps.ts";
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
    void created.wasReplaced.then((wasReplaced) => wasReplaced && end());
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
  const caption = <Caption scene={scene} isRewound={isRewound} isOpening={isOpening} />;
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
        <Controls
          director={director}
          scene={scene}
          isAutomatic={isAutomatic}
          toggleNotes={toggleNotes}
          hasNotes={notesPlace !== null}
        />
        <div className="demo-line">
          {caption}
          {id === "end" ? (
            <WaysOn director={director} />
          ) : (
            <NextButton director={director} scene={scene} isRewound={isRewound} />
          )}
        </div>
        <Announcement scene={scene} isRewound={isRewound} />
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
          <StepNotes step={step} isAutomatic={isAutomatic} caption={caption} />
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

// A presenter leaves the demo to show another page. A notice then offers the way back to the same step, and so does the next demo, also after a reload.

const LABEL = "Resume the demo";
/** A bookmark fits only the script that it was made with, so the key changes with the steps. */
const STORAGE_KEY = "mabeam-demo-bookmark-3";
let chosen: Bookmark | undefined;

/** Undefined for a demo that has ended, or has hardly begun. */
function offerResume(bookmark: Bookmark | undefined): void {
  keepBookmark(bookmark);
  if (bookmark === undefined) return;
  const press = (): void => {
    chosen = bookmark;
    startDemo();
  };
  addNotice(uiStore, "info", `You left the demo in step\u00a0${bookmark.step + 1}.`, { label: LABEL, press });
}

/** Where a demo that is starting has to resume, if the offer was taken. */
function chosenBookmark(): Bookmark | undefined {
  return chosen;
}

/** Stores where the demo was left, for this tab. */
function keepBookmark(bookmark: Bookmark | undefined): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(bookmark ?? null));
  } catch {
    // Without storage, only the notice offers the way back.
  }
}

/** Where the last demo in this tab was left. */
function lastBookmark(): Bookmark | undefined {
  try {
    const kept = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null") as Bookmark | null;
    const isValid =
      kept && kept.step in STEPS && typeof kept.hash === "string" && Array.isArray(kept.startsUs);
    return isValid ? kept : undefined;
  } catch {
    return undefined;
  }
}

/** Once a demo has started, the offer is out of date. */
function withdrawOffer(): void {
  chosen = undefined;
  for (const { id, action } of uiStore.getState().notices)
    if (action?.label === LABEL) dismissNotice(uiStore, id);
}

// The demo opens a run of its own, and the browser's Back does not restore interventions. So it offers the earlier run when it ends.

/** Call it before the demo opens its run. The returned function makes the offer, if the run had interventions or branches and fits a link. */
export function rememberRun(session: Session): () => void {
  const { inputs = [], branchOrder = [], runId } = runStore.getState().assigns.timeline ?? {};
  const isUntouched = inputs.length === 0 && branchOrder.length < 2;
  const address =
    isUntouched || inputs.length > INPUTS_MAX ? null : addressOfHash(session.linkHash(), runStore);
  return () => {
    if (address === null) return;
    // The time keeps this offer apart from that of an earlier demo.
    const offer = `The demo replaced your run at ${formatTime(address.atUs)}.`;
    const press = (): void => {
      for (const { id, text } of uiStore.getState().notices) if (text === offer) dismissNotice(uiStore, id);
      void session.openLink({ ...address, runId }, false);
    };
    addNotice(uiStore, "info", offer, { label: "Back to my run", press });
  };
}

// The demo's keys, which are those of a presenter's remote. Any other key or click on the page makes the demo wait longer.

export function useKeys(
  director: Director,
  end: () => void,
  toggleNotes: () => void,
  popup: Window | null,
): void {
  const findCommand = (event: KeyboardEvent): (() => void) | undefined => {
    const shortcut = shortcutFor(event);
    return shortcut?.run === togglePlay && mayRun(shortcut, event.target) ? director.togglePause : undefined;
  };
  const { takeOver: turn, postpone: onOtherKey } = director;
  useRemoteKeys({ home: ".demo", turn, end, toggleNotes, findCommand, onOtherKey }, popup);
  useEffect(() => {
    window.addEventListener("pointerdown", director.postpone, true);
    return () => window.removeEventListener("pointerdown", director.postpone, true);
  }, [director]);
}
