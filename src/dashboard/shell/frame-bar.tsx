/** The presentation frame: a highlight ring around the pointer, and the keys of a presenter's remote. */

import { useEffect, useRef } from "react";
import { TYPING } from "../parts/typing.ts";
import { IconButton } from "../parts/widgets/button.tsx";
import { Icon } from "../parts/widgets/icon.tsx";
import { NOTHING_CARRIED } from "../state/carried.ts";
import { WHOLE_PAGE } from "../state/display.ts";
import { uiStore, useRun } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import "./frame-bar.css";

function leave(): void {
  uiStore.setState({ display: WHOLE_PAGE, carried: NOTHING_CARRIED });
}

/** Escape first closes what is open over the run, and clears the selection. */
function mayLeave({ key, target }: KeyboardEvent): boolean {
  const isInField = target instanceof Element && target.matches(TYPING);
  if (key !== "Escape" || isInField) return false;
  const { breakOpen, teachOpen, demoOpen, selection } = uiStore.getState();
  const hasDialog = document.querySelector("dialog[open], [role=dialog], .popover") !== null;
  const isAnythingOpen = hasDialog || breakOpen || teachOpen || demoOpen;
  return !isAnythingOpen && selection === null;
}

/** Returns the function that stops listening. */
function leaveOnEscape(): () => void {
  let isLeaving = false;
  // The capture phase sees what is open before the key closes it.
  const before = (event: KeyboardEvent): void => {
    isLeaving = mayLeave(event);
  };
  // A control that has used the key, such as a chart that clears its cursor, has prevented its default or stopped it.
  const after = ({ defaultPrevented }: KeyboardEvent): void => {
    if (isLeaving && !defaultPrevented) leave();
  };
  window.addEventListener("keydown", before, true);
  document.addEventListener("keydown", after);
  return () => {
    window.removeEventListener("keydown", before, true);
    document.removeEventListener("keydown", after);
  };
}

/** A remote sends Page Up and Page Down, which go to the previous and next important moment. */
export function Presenter() {
  const session = useSession();
  const ring = useRef<HTMLDivElement>(null);
  const title = useRun((run) => run.scenarioTitle) ?? "";
  useEffect(leaveOnEscape, []);
  useEffect(() => {
    const follow = ({ type, pointerType, clientX, clientY }: PointerEvent) => {
      if (ring.current === null) return;
      // A ring that stayed where the pointer was last seen would seem to point at something.
      const isGone = type === "pointerleave" || pointerType === "touch";
      ring.current.style.visibility = isGone ? "hidden" : "visible";
      ring.current.style.transform = `translate(${clientX}px, ${clientY}px)`;
    };
    const turn = (event: KeyboardEvent) => {
      const direction = event.key === "PageDown" ? 1 : event.key === "PageUp" ? -1 : undefined;
      if (direction === undefined) return;
      event.preventDefault();
      void session.transport({ kind: "seek_mark", direction, importance: 2 });
    };
    window.addEventListener("pointermove", follow);
    document.documentElement.addEventListener("pointerleave", follow);
    window.addEventListener("keydown", turn);
    return () => {
      window.removeEventListener("pointermove", follow);
      document.documentElement.removeEventListener("pointerleave", follow);
      window.removeEventListener("keydown", turn);
    };
  }, [session]);
  return (
    <>
      <div ref={ring} className="pointer-ring" aria-hidden="true" />
      <header className="present-leave">
        <h1 className="visually-hidden">{title}</h1>
        <IconButton
          label="Exit to the full dashboard"
          shortcut="Esc"
          icon={<Icon name="close" />}
          onPress={leave}
        />
      </header>
    </>
  );
}
