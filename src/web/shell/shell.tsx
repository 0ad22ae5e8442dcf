/** The shell's layout. It renders once; state that changes per frame is read by the small components that show it. */

import { useEffect } from "react";
import { ACTION_TARGET } from "../../analysis/incident/incident.ts";
import { LiveSlot, loadCourseScreen, TeachSlot } from "../../catalog/course/screens.ts";
import { isEventId } from "../../engine/base/index.ts";
import { CompareSlot } from "../compare/compare-slot.tsx";
import { BreakSlot } from "../faults/break-slot.tsx";
import { GlossarySheet } from "../glossary/glossary-sheet.tsx";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { MeasureSlot } from "../measure/measure-slot.tsx";
import { SavedSlot } from "../saved/saved-slot.tsx";
import { partsOff } from "../state/display.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import type { UiState } from "../state/ui-store.ts";
import { Announcer } from "./announcer.tsx";
import { ConsoleSlot } from "./console-slot.tsx";
import { DemoSlot } from "./demo-slot.tsx";
import { EditorSlot } from "./editor-slot.tsx";
import { Headline } from "./headline.tsx";
import { HelpSheet } from "./help-sheet.tsx";
import { ignoreSecondClick } from "./ignore-second-click.ts";
import { Inspector } from "./inspector.tsx";
import { LabsSlot } from "./labs-slot.tsx";
import { NarrationLine } from "./narration-line.tsx";
import { Navigation } from "./navigation.tsx";
import { Notices } from "./notices.tsx";
import { useIsPlayground } from "./open-playground.ts";
import { PageArea } from "./page-area.tsx";
import { PaletteSheet } from "./palette-sheet.tsx";
import { rescueFocus } from "./rescue-focus.ts";
import { SessionProvider } from "./session-context.tsx";
import { TopBar } from "./top-bar.tsx";
import { TransportBar } from "./transport-bar.tsx";
import { useShortcuts } from "./use-shortcuts.ts";
import "./shell.css";
import "./frame.css";

const Presenter = lazyComponent(async () => (await import("./frame-bar.tsx")).Presenter, {
  subject: "The controls",
  place: "floating",
});
const Embed = lazyComponent(async () => (await import("../figures/embed.tsx")).Embed, {
  subject: "This figure",
});

const CourseScreen = lazyComponent(async () => (await loadCourseScreen()).CourseScreen, {
  subject: "The course",
  place: "screen",
  close: () => uiStore.setState({ course: null }),
});

export function Shell({ session }: { readonly session: Session }) {
  return (
    <SessionProvider session={session}>
      <Frame />
    </SessionProvider>
  );
}

/** Presentation mode has no inspector, except to answer "Why?" about an action or an event. Events answers that itself. */
function showsWhyWhilePresenting({ display, selection, lens, demoOpen }: UiState): boolean {
  if (display.frame !== "present" || display.hide.includes("inspector")) return false;
  if (demoOpen || selection === null) return false;
  return selection.startsWith(ACTION_TARGET) || (isEventId(selection) && lens !== "events");
}

function Frame() {
  useShortcuts();
  useEffect(rescueFocus, []);
  useEffect(ignoreSecondClick, []);
  const display = useUi((state) => state.display);
  const isInCourse = useUi((state) => state.course !== null);
  const isWhyAsked = useUi(showsWhyWhilePresenting);
  const off = partsOff(display).filter((part) => part !== "inspector" || !isWhyAsked);
  // Set on the root element, so that the text size also applies to pictures.
  useEffect(() => {
    document.documentElement.dataset["frame"] = display.frame;
  }, [display.frame]);
  return (
    <div className="shell" data-off={off.join(" ")}>
      <button type="button" className="shell-skip" onClick={focusPage}>
        Skip to main content
      </button>
      <TopBar />
      {isInCourse ? <CourseScreen /> : <Dashboard isEmbed={display.frame === "embed"} />}
      <MeasureSlot />
      <LiveSlot />
      {isInCourse ? null : <NarrationLine />}
      {isInCourse || display.frame === "embed" ? null : <TransportBar />}
      {display.frame === "present" ? <Presenter /> : null}
      <Announcer />
      <Notices />
      <HelpSheet />
      <PaletteSheet />
      <SavedSlot />
      <GlossarySheet />
    </div>
  );
}

function Dashboard({ isEmbed }: { readonly isEmbed: boolean }) {
  const isPlayground = useIsPlayground();
  return (
    <>
      <Navigation />
      {isPlayground ? null : <Headline />}
      <LabsSlot />
      <DemoSlot />
      {isEmbed ? <Embed /> : <PageArea />}
      <CompareSlot />
      {isPlayground ? null : <ConsoleSlot />}
      <Inspector />
      <BreakSlot />
      <TeachSlot />
      <EditorSlot />
    </>
  );
}

/** The skip link is a button, not an anchor, because the URL hash holds the run. */
function focusPage(): void {
  const compare = document.querySelector<HTMLElement>("main.compare");
  (compare ?? document.getElementById("page"))?.focus();
}
