/**
 * Replaces the transport bar in the embed and presentation frames. Embedded: play, time and a link to the full app.
 * Presenting: a highlight ring around the pointer, and the keys of a presenter's remote.
 */

import { useEffect, useRef } from "react";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { NOTHING_CARRIED } from "../state/carried.ts";
import { type Display, WHOLE_PAGE } from "../state/display.ts";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";
import { Button, IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
import { useSession } from "./session-context.tsx";
import { PlayControls, VirtualTime } from "./transport-bar.tsx";

const TalkBar = lazyComponent(
  async () => (await import("../../teaching/class/ui/teach/talk-bar.tsx")).TalkBar,
  {
    subject: "The talk",
    place: "floating",
  },
);
const SlideStory = lazyComponent(async () => (await import("./slide-story.tsx")).SlideStory);

export function FrameBar({ frame }: { readonly frame: Exclude<Display["frame"], "page"> }) {
  return frame === "embed" ? <EmbedBar /> : <Presenter />;
}

function EmbedBar() {
  const session = useSession();
  const title = useRun((run) => run.scenarioTitle) ?? "";
  const display = useUi((state) => state.display);
  const openFull = () => {
    uiStore.setState({ display: WHOLE_PAGE });
    const hash = session.linkHash();
    uiStore.setState({ display });
    window.open(`${location.pathname}${location.search}${hash}`, "_blank", "noopener");
  };
  return (
    <section className="embed-bar" aria-label="Playback controls">
      <PlayControls />
      <VirtualTime />
      <h1 className="embed-title">{title}</h1>
      <Button onPress={openFull} hint="Open the full dashboard at this time in a new tab">
        Open dashboard
      </Button>
    </section>
  );
}

/** Leaves the frame. If the link carried a talk, a way back to it stays until it is dismissed. */
function leave(): void {
  const { display, carried } = uiStore.getState();
  uiStore.setState({ display: WHOLE_PAGE, carried: NOTHING_CARRIED });
  if (carried.deck === undefined) return;
  const press = () => uiStore.setState({ display, carried });
  addNotice(uiStore, "info", "You have left the talk.", { label: "Back to the talk", press });
}

/** A remote sends Page Up and Page Down, which go to the previous and next important moment. */
function Presenter() {
  const session = useSession();
  const ring = useRef<HTMLDivElement>(null);
  const deck = useUi((state) => state.carried.deck);
  const title = useRun((run) => run.scenarioTitle) ?? "";
  useEffect(() => {
    const follow = ({ clientX, clientY }: PointerEvent) => {
      if (ring.current === null) return;
      ring.current.style.visibility = "visible";
      ring.current.style.transform = `translate(${clientX}px, ${clientY}px)`;
    };
    const turn = (event: KeyboardEvent) => {
      const direction = event.key === "PageDown" ? 1 : event.key === "PageUp" ? -1 : undefined;
      if (direction === undefined) return;
      event.preventDefault();
      void session.transport({ kind: "seek_mark", direction, importance: 2 });
    };
    window.addEventListener("pointermove", follow);
    window.addEventListener("keydown", turn);
    return () => {
      window.removeEventListener("pointermove", follow);
      window.removeEventListener("keydown", turn);
    };
  }, [session]);
  return (
    <>
      <div ref={ring} className="pointer-ring" aria-hidden="true" />
      <header className="present-leave">
        {deck === undefined ? <h1 className="visually-hidden">{title}</h1> : null}
        <IconButton label="Exit to the full dashboard" icon={<Icon name="close" />} onPress={leave} />
      </header>
      {deck === undefined ? null : (
        <>
          <TalkBar deck={deck} onLeave={leave} />
          <SlideStory deck={deck} />
        </>
      )}
    </>
  );
}
