/**
 * The teacher's panel: presenting, a quiz on moments of the run, and a live class. It is not modal.
 *
 * Invariants: focus moves to the panel when it opens and returns when it closes; Escape closes it.
 */
import { type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import { TabList, TabPanel, Tabs } from "#dashboard/parts/aria/tabs.tsx";
import { lazyComponent } from "#dashboard/parts/loading/lazy-component.tsx";
import { Button, IconButton } from "#dashboard/parts/widgets/button.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { usePanelFocus } from "#dashboard/parts/widgets/panel-focus.ts";
import { listFigureEntries } from "#dashboard/shell/menus/share-entries.ts";
import { uiStore, useRun } from "#dashboard/state/hooks.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { startPresenting } from "#dashboard/state/start-presenting.ts";
import { keepFocus } from "../../model/keep-focus.ts";
import { LiveTab } from "../live/live-tab.tsx";
import { PastClasses } from "../live/past-classes.tsx";
import { AnswersTab } from "./answers-tab.tsx";
import { type BenchTab, benchStore } from "./bench-store.ts";
import { LinkTab } from "./link-tab.tsx";
import { QuestionsTab } from "./questions-tab.tsx";
import { useQuizInterventions } from "./quiz-run.tsx";
import "./panel.css";
import "./bench.css";

const ChapterChoice = lazyComponent(
  async () => (await import("../../../chapters/ui/chapter-choice.tsx")).ChapterChoice,
  {
    subject: "Your chapters",
  },
);

const OpenChapterButton = lazyComponent(
  async () => (await import("../../../chapters/ui/chapter-files.tsx")).OpenChapterButton,
  { subject: "Your chapters" },
);

const TABS = [
  ["present", "Present"],
  ["quiz", "Quiz"],
  ["live", "Live"],
] as const;

const QUIZ_TABS = [
  ["questions", "Questions"],
  ["link", "Link"],
  ["answers", "Answers"],
] as const;

/** Of the quiz's own tabs while it is open. */
const SELECTED_TAB = "[role=tab][aria-selected=true]:not([data-key=quiz])";

const chooseTab = (tab: BenchTab) => benchStore.setState({ tab });
const close = () => uiStore.setState({ teachOpen: false });

export function BenchPanel() {
  const tab = useStore(benchStore, (state) => state.tab);
  const outer = tab === "present" || tab === "live" ? tab : "quiz";
  const panel = usePanelFocus(close, "#page");
  useEffect(() => keepFocus(panel.current as HTMLElement, SELECTED_TAB), [panel]);
  useQuizInterventions();
  return (
    <aside className="side-panel teach-panel bench" ref={panel} tabIndex={-1} aria-label="Teach">
      <Tabs tab={outer} onChoose={(chosen) => chooseTab(chosen === "quiz" ? "questions" : chosen)}>
        <header className="panel-header teach-header">
          <TabList label="Teach" tabs={TABS} />
          <IconButton label="Close Teach" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
        </header>
        <TabPanel key={outer} id={outer} className={outer === "quiz" ? "bench-quiz" : "teach-body"}>
          {outer === "present" ? <PresentTab /> : null}
          {outer === "quiz" ? <QuizTabs tab={tab} /> : null}
          {outer === "live" ? <LiveTab /> : null}
          {outer === "live" ? <PastClasses /> : null}
        </TabPanel>
      </Tabs>
      <footer className="control-row bench-footer">
        <a href="./manual/writing-chapters.html" target="_blank" rel="noreferrer">
          Write a chapter
        </a>
        <a href="./manual/teaching.html" target="_blank" rel="noreferrer">
          Guide
        </a>
      </footer>
    </aside>
  );
}

function QuizTabs({ tab }: { readonly tab: BenchTab }): ReactNode {
  return (
    <Tabs tab={tab} onChoose={chooseTab}>
      <TabList label="Quiz" tabs={QUIZ_TABS} />
      <TabPanel key={tab} id={tab} className="teach-body">
        {tab === "questions" ? <QuestionsTab /> : null}
        {tab === "link" ? <LinkTab /> : null}
        {tab === "answers" ? <AnswersTab /> : null}
      </TabPanel>
    </Tabs>
  );
}

function PresentTab(): ReactNode {
  const session = useSession();
  const hasRun = useRun(() => true) === true;
  return (
    <>
      <h3>Show this page on a projector</h3>
      <p>The picture and its sentence take the whole window, in large text. Esc leads back.</p>
      <Button variant="primary" onPress={startPresenting}>
        Presentation mode
      </Button>
      <h3>Present your own Markdown deck</h3>
      <OpenChapterButton />
      <h3>Use this figure</h3>
      <ChapterChoice />
      <ul className="bench-figure" aria-label="Use this figure">
        {listFigureEntries(session).map(({ title, description, run }) => (
          <li key={title}>
            <button type="button" className="tile-button" disabled={!hasRun} onClick={run}>
              <b>{title}</b> <span className="hint">{description}</span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
