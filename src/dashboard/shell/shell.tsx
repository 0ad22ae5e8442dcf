/** The shell's layout. It renders once; state that changes per frame is read by the small components that show it. */

import { type ReactNode, useEffect } from "react";
import { ACTION_TARGET } from "#analysis/incident/incident.ts";
import { isEventId } from "#beam/base/index.ts";
import {
  LiveSlot,
  loadCourseScreen,
  loadLabRunBar,
  loadLabsScreen,
  TeachSlot,
} from "#catalog/course/screens.ts";
import { FOLDER_PAGES } from "#catalog/generated/pages.ts";
import { isLabRun } from "#worker/user-code.ts";
import { Announcer } from "../parts/announcer.tsx";
import { BreakSlot } from "../parts/faults/break-slot.tsx";
import { GlossarySheet } from "../parts/glossary/glossary-sheet.tsx";
import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { takeFocus } from "../parts/widgets/panel-focus.ts";
import { partsOff } from "../state/display.ts";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { SessionProvider } from "../state/session-context.tsx";
import { toggleConsole, type UiState } from "../state/ui-store.ts";
import { CompareSlot } from "../tools/compare/compare-slot.tsx";
import { MeasureSlot } from "../tools/measure/measure-slot.tsx";
import { useIsPlayground } from "../tools/opening/open-playground.ts";
import { useShortcuts } from "../tools/shortcuts/use-shortcuts.ts";
import { Headline } from "./headline.tsx";
import { Inspector } from "./inspector.tsx";
import { NarrationLine } from "./narration-line.tsx";
import { Navigation } from "./navigation.tsx";
import { Notices } from "./notices.tsx";
import { PageArea } from "./page-area.tsx";
import { PaletteSheet } from "./palette-sheet.tsx";
import { SavedSlot } from "./saved/saved-slot.tsx";
import { TopBar } from "./top-bar.tsx";
import { TransportBar } from "./transport-bar.tsx";
import "./shell.css";
import "./frame.css";

const HelpDialog = lazyComponent(async () => (await import("./help-dialog.tsx")).HelpDialog, {
  subject: "The help",
  place: "floating",
  close: () => uiStore.setState({ helpOpen: false }),
});

/** The help sheet, fetched when it is first opened. */
function HelpSheet() {
  const isOpen = useUi((state) => state.helpOpen);
  if (!isOpen) return null;
  return <HelpDialog />;
}

const LabsScreen = lazyComponent(async () => (await loadLabsScreen()).LabsScreen, {
  subject: "The labs",
  place: "screen",
  close: () => uiStore.setState({ labs: null }),
});

/** Without it, the ordinary headline stays. */
const LabRunBar = lazyComponent(async () => (await loadLabRunBar()).LabRunBar);

/** Shows the Labs screen in front of the run, or else the bar above a lab's run. Both are fetched on first use. */
export function LabsSlot(): ReactNode {
  const isOpen = useUi((state) => state.labs !== null);
  const isLab = useRun((run) => isLabRun(run.parameters));
  return isOpen ? <LabsScreen /> : isLab && <LabRunBar />;
}

const Demo = lazyComponent(
  async () =>
    (
      await Object.values(FOLDER_PAGES)
        .find(({ demo }) => demo)
        ?.demo?.()
    )?.Demo,
  { subject: "The demo", place: "floating", close: () => uiStore.setState({ demoOpen: false }) },
);

/** Shows the 3-minute demo, which a feature provides and which is fetched when it is started. */
function DemoSlot(): ReactNode {
  const isOpen = useUi(({ demoOpen, display }) => demoOpen && display.frame === "present");
  // However the demo was left, a later presentation must not start it again.
  useEffect(() => {
    if (!isOpen) uiStore.setState({ demoOpen: false });
  }, [isOpen]);
  return isOpen ? <Demo /> : null;
}

const ConsolePanel = lazyComponent(
  async () => (await import("../tools/console/console-panel.tsx")).ConsolePanel,
  {
    subject: "The console",
    place: "floating",
    close: () => toggleConsole(uiStore),
  },
);

/** Shows the console, which is fetched when it is first opened. */
function ConsoleSlot(): ReactNode {
  return useUi((state) => state.consoleOpen) ? <ConsolePanel /> : null;
}

const EditorPanel = lazyComponent(
  async () => (await import("../tools/editor/editor-panel.tsx")).EditorPanel,
  {
    subject: "The editor",
    place: "floating",
    close: closeEditor,
  },
);

function closeEditor(): void {
  uiStore.getState().codeOffer?.postpone();
  uiStore.setState({ editorOpen: false });
}

/** Shows the code editor, which is fetched when it is first opened. */
function EditorSlot(): ReactNode {
  return useUi((state) => state.editorOpen) ? <EditorPanel /> : null;
}

const Presenter = lazyComponent(async () => (await import("./frame-bar.tsx")).Presenter, {
  subject: "The controls",
  place: "floating",
});
const Embed = lazyComponent(async () => (await import("./embed.tsx")).Embed, {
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

// Keeps the keyboard focus from being lost when the focused control disappears, as "Resume" does once it has worked. The focus
// moves to the enclosing region of the page, and never to another control, which a repeated key would press.

const PARTS = "main, dialog, nav, section[aria-label], [tabindex='-1']:not(button, a, input)";

function ancestorsOf({ parentElement }: Element): readonly HTMLElement[] {
  return parentElement === null ? [] : [parentElement, ...ancestorsOf(parentElement)];
}

function focusPart(ancestors: readonly HTMLElement[]): void {
  if (document.activeElement !== document.body) return;
  const part =
    ancestors.find((one) => one.isConnected && one.matches(PARTS)) ?? document.getElementById("page");
  if (part?.hasAttribute("tabindex") === false) {
    part.tabIndex = -1;
    part.addEventListener("blur", () => part.removeAttribute("tabindex"), { once: true });
  }
  takeFocus(part, { preventScroll: true });
}

/**
 * Starts watching, and returns a function that stops it. Only the focused element's ancestors are observed, so an animation costs
 * nothing.
 */
export function rescueFocus(): () => void {
  let observer: MutationObserver | undefined;
  const watch = ({ target }: FocusEvent): void => {
    const focused = target as Element;
    const ancestors = ancestorsOf(focused);
    observer?.disconnect();
    observer = new MutationObserver((_changes, self) => {
      // A click on the background gives up the focus on purpose.
      if (document.activeElement !== focused) self.disconnect();
      // A menu, a dialog or a tree that moves the focus itself has done so within a frame.
      if (!focused.isConnected)
        requestAnimationFrame(() => requestAnimationFrame(() => focusPart(ancestors)));
    });
    for (const ancestor of ancestors) observer.observe(ancestor, { childList: true });
  };
  document.addEventListener("focusin", watch);
  return () => {
    document.removeEventListener("focusin", watch);
    observer?.disconnect();
  };
}

// A close button uncovers whatever lies beneath it, which the second click of a double click must not press.

/** Starts watching, and returns a function that stops it. */
function ignoreSecondClick(): () => void {
  let hasClosed = false;
  const onClick = (event: MouseEvent): void => {
    if (event.detail === 2 && hasClosed) {
      event.preventDefault();
      event.stopPropagation();
    }
    hasClosed =
      (event.target as Partial<Element>).closest?.("button")?.querySelector("[data-closes]") != null;
  };
  window.addEventListener("click", onClick, true);
  return () => window.removeEventListener("click", onClick, true);
}
