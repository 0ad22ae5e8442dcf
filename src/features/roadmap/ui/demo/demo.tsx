/** The 3-minute demo: a caption bar over the live Overview, which stays usable, and at the end the crash beside stage 0. */

import { type ReactNode, useEffect, useRef } from "react";
import type { InputRecord } from "../../../../host/protocol.ts";
import { Spotlight } from "../../../../teaching/class/ui/teach/spotlight.tsx";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { uiStore, useAssigns, useRunState } from "../../../../web/state/hooks.ts";
import { LANDING_RUN } from "../../../../web/state/session-address.ts";
import { Button, IconButton } from "../../../../web/widgets/button.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { CrashReplay } from "../replay/crash-replay.tsx";
import { type Crash, orderOfCrash } from "../replay/pair-order.ts";
import { useRecordings } from "../replay/use-recordings.ts";
import { captionOf } from "./captions.ts";
import { crashIn, createDirector, type Director } from "./director.ts";
import { NotesWindow, useNotesPlace } from "./notes-window.tsx";
import { rememberRun } from "./replaced-run.ts";
import { STEPS, type StepId } from "./steps.ts";
import { type Pace, usePace } from "./use-pace.ts";
import "./demo.css";

/** The run stays as it is, on the whole dashboard. */
function end(): void {
  uiStore.setState(({ display }) => ({ demoOpen: false, display: { ...display, frame: "page" } }));
  // The top bar is visible again only after the next render. On a phone the demo's button is in its menu.
  requestAnimationFrame(() =>
    document.querySelector<HTMLElement>(".demo-button, .top-bar-tools > .icon-button")?.focus(),
  );
}

export function Demo(): ReactNode {
  const session = useSession();
  const [notesPlace, toggleNotes] = useNotesPlace();
  const popup = notesPlace === "page" ? null : notesPlace;
  const pace = usePace(end, toggleNotes, popup);
  const { index, isAutomatic } = pace;
  const { id, title, notes, spotlight, subject, seconds } = STEPS[index] ?? STEPS[0];
  const director = useRef<Director>(null);
  const bar = useRef<HTMLElement>(null);
  useEffect(() => rememberRun(session), [session]);
  useEffect(() => {
    director.current = createDirector(session);
    bar.current?.focus();
    return director.current.close;
  }, [session]);
  useEffect(() => director.current?.enter(id), [id]);
  useEffect(() => {
    if (subject !== undefined) document.querySelector(subject)?.scrollIntoView({ block: "center" });
  }, [subject]);
  const crash = useCrash();
  const isLast = index === STEPS.length - 1;
  return (
    <>
      <section className="demo" aria-label="Demo" ref={bar} tabIndex={-1}>
        <h1 aria-live="polite">{`${index + 1}/${STEPS.length} ${title}`}</h1>
        <Controls pace={pace} hasNotes={notesPlace !== null} toggleNotes={toggleNotes} />
        <Caption step={id} />
        {notesPlace === "page" ? <p className="demo-notes">{notes}</p> : null}
        {isAutomatic && !isLast ? (
          <i key={id} className="demo-timer" style={{ animationDuration: `${seconds}s` }} />
        ) : null}
      </section>
      {popup === null ? null : <NotesWindow {...{ popup, pace }} caption={<Caption step={id} />} />}
      {spotlight === undefined ? null : <Spotlight target={spotlight} />}
      {crash === undefined ? null : isLast ? (
        <main className="demo-replay" aria-label="The crash at stages 0 and 4">
          <h2 className="visually-hidden">The two runs</h2>
          <CrashReplay crash={crash} isAutoplay />
        </main>
      ) : (
        <EarlyRecording crash={crash} />
      )}
    </>
  );
}

interface ControlsProps {
  readonly pace: Pace;
  readonly hasNotes: boolean;
  readonly toggleNotes: () => void;
}

function Controls({
  pace: { index, isAutomatic, setAutomatic, turn },
  hasNotes,
  toggleNotes,
}: ControlsProps): ReactNode {
  return (
    <div className="demo-controls">
      {index === STEPS.length - 1 ? null : (
        <Button onPress={() => setAutomatic(!isAutomatic)} hint="Any click or key also takes over">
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
        label="Previous step"
        shortcut="←"
        icon={<Icon name="chevronLeft" />}
        onPress={() => turn(-1)}
      />
      <IconButton
        label="Next step"
        shortcut="→"
        icon={<Icon name="chevronRight" />}
        onPress={() => turn(1)}
      />
      <IconButton label="End the demo" shortcut="Esc" icon={<Icon name="close" />} onPress={end} />
    </div>
  );
}

function Caption({ step }: { readonly step: StepId }): ReactNode {
  const text = useRunState((state) =>
    captionOf(step, {
      overview: state.assigns.overview,
      nowUs: state.assigns.run?.nowUs ?? 0,
      crash: crashIn(state),
    }),
  );
  return <p className="demo-caption">{text}</p>;
}

/** The live run's crash, with all else that was done to the run before it. */
function useCrash(): Crash | undefined {
  const inputs: readonly InputRecord[] = useAssigns("timeline", (timeline) => timeline.inputs) ?? [];
  const crash = useRunState(crashIn);
  if (crash === undefined) return undefined;
  const before = inputs.slice(0, inputs.indexOf(crash));
  return { ...LANDING_RUN, inputs: before, crashUs: crash.atUs, node: crash.action.target, stages: [0, 4] };
}

/** Records both stages in the background, so that the last step need not wait for them. */
function EarlyRecording({ crash }: { readonly crash: Crash }): ReactNode {
  useRecordings(orderOfCrash(crash));
  return null;
}
