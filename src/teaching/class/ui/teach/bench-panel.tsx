/**
 * The teacher's panel: questions placed on moments of the run, a link for the class, and the answers. It is not modal.
 *
 * Invariants: focus moves to the panel when it opens and returns when it closes; Escape closes it.
 */
import { useEffect } from "react";
import { useStore } from "zustand";
import { TabList, TabPanel, Tabs } from "../../../../web/aria/tabs.tsx";
import { uiStore } from "../../../../web/state/hooks.ts";
import { startPresenting } from "../../../../web/state/start-presenting.ts";
import { Button, IconButton } from "../../../../web/widgets/button.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { usePanelFocus } from "../../../../web/widgets/panel-focus.ts";
import { keepFocus } from "../../model/keep-focus.ts";
import { LiveTab } from "../live/live-tab.tsx";
import { PastClasses } from "../live/past-classes.tsx";
import { AnswersTab } from "./answers-tab.tsx";
import { type BenchTab, benchStore } from "./bench-store.ts";
import { LinkTab } from "./link-tab.tsx";
import { QuestionsTab } from "./questions-tab.tsx";
import { useQuizInterventions } from "./quiz-run.tsx";
import { TalkTab } from "./talk-tab.tsx";
import "../../../lessons/ui/lessons.css";
import "./bench.css";

const TABS: readonly (readonly [BenchTab, string])[] = [
  ["questions", "Questions"],
  ["link", "Link"],
  ["answers", "Answers"],
  ["live", "Live"],
  ["talk", "Talk"],
];

const chooseTab = (tab: BenchTab) => benchStore.setState({ tab });
const close = () => uiStore.setState({ teachOpen: false });

export function BenchPanel() {
  const tab = useStore(benchStore, (state) => state.tab);
  const panel = usePanelFocus(close, "#page");
  useEffect(() => keepFocus(panel.current as HTMLElement, "[role=tab][aria-selected=true]"), [panel]);
  useQuizInterventions();
  return (
    <aside className="side-panel lesson bench" ref={panel} tabIndex={-1} aria-label="Teach">
      <Tabs tab={tab} onChoose={chooseTab}>
        <header className="panel-header lesson-header">
          <TabList label="Teach" tabs={TABS} />
          <IconButton label="Close Teach" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
        </header>
        <TabPanel key={tab} id={tab} className="lesson-body">
          {tab === "questions" ? <QuestionsTab /> : null}
          {tab === "link" ? <LinkTab /> : null}
          {tab === "answers" ? <AnswersTab /> : null}
          {tab === "live" ? <LiveTab /> : null}
          {tab === "live" ? <PastClasses /> : null}
          {tab === "talk" ? <TalkTab /> : null}
        </TabPanel>
      </Tabs>
      <footer className="control-row bench-footer">
        <Button hint="Large text and no tools, for a projector" onPress={startPresenting}>
          Presentation mode
        </Button>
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
