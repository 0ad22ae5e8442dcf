/**
 * The bench of a teacher, beside the run: questions on its moments, one link for the class, and what came back. Not modal:
 * the run stays in sight and in reach.
 *
 * Invariants: the focus goes to the panel when it opens and back to where it was when it closes; Escape closes it.
 */
import { useId } from "react";
import { useStore } from "zustand";
import { uiStore } from "../state/hooks.ts";
import { IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
import { usePanelFocus } from "../widgets/panel-focus.ts";
import { TabList } from "../widgets/tab-list.tsx";
import { AnswersTab } from "./answers-tab.tsx";
import { type BenchTab, benchStore } from "./bench-store.ts";
import { LinkTab } from "./link-tab.tsx";
import { QuestionsTab } from "./questions-tab.tsx";
import { TalkTab } from "./talk-tab.tsx";
import "../lessons/lessons.css";
import "./bench.css";

const TABS: readonly (readonly [BenchTab, string])[] = [
  ["questions", "Questions"],
  ["link", "Link"],
  ["answers", "Answers"],
  ["talk", "Talk"],
];

const chooseTab = (tab: BenchTab) => benchStore.setState({ tab });
const close = () => uiStore.setState({ teachOpen: false });

export function BenchPanel() {
  const tab = useStore(benchStore, (state) => state.tab);
  const panel = usePanelFocus(close);
  const id = useId();
  return (
    <aside className="lesson bench" ref={panel} tabIndex={-1} aria-label="Teach">
      <header className="lesson-header">
        <TabList id={id} label="Teach" tabs={TABS} tab={tab} onChoose={chooseTab} />
        <IconButton label="Close Teach" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      <div className="lesson-body" role="tabpanel" id={`${id}-panel`} aria-labelledby={`${id}-${tab}`}>
        {tab === "questions" ? <QuestionsTab /> : null}
        {tab === "link" ? <LinkTab /> : null}
        {tab === "answers" ? <AnswersTab /> : null}
        {tab === "talk" ? <TalkTab /> : null}
      </div>
    </aside>
  );
}
