/**
 * The students' panel for a teacher's questions. The run plays up to each question and pauses until it is answered.
 * The last step shows a result code to hand in.
 *
 * Invariant: a damaged link says which question is damaged and shows the others; it never yields an unreadable code.
 */
import { useMemo, useState } from "react";
import { useStore } from "zustand";
import { NOTHING_CARRIED } from "../../../../web/state/carried.ts";
import { uiStore, useUi } from "../../../../web/state/hooks.ts";
import { readSheet, type Sheet, wholeSheet } from "../../../../web/state/teach/sheet.ts";
import { addNotice } from "../../../../web/state/ui-store.ts";
import { useLinkRefusal } from "../../../../web/state/use-link-refusal.ts";
import { IconButton } from "../../../../web/widgets/button.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { CollapseButton } from "../../../lessons/ui/phone-controls.tsx";
import { progressStore } from "../../../lessons/ui/progress.ts";
import { CLASS_WORDS, type ClassWords } from "./class-messages.ts";
import { ClassQuestions } from "./class-questions.tsx";
import "../../../lessons/ui/lessons.css";
import "../../../lessons/ui/verdict.css";
import "./class.css";

export function ClassPanel() {
  const language = useStore(progressStore, (state) => state.language);
  const ask = useUi((state) => state.carried.ask) ?? "";
  const read = useMemo(() => readSheet(ask), [ask]);
  const whole = useMemo(() => (read.ok ? wholeSheet(read.value) : read), [read]);
  useLinkRefusal(!whole.ok && ask);
  const [isCollapsed, setIsCollapsed] = useState(false);
  const words = CLASS_WORDS[language];
  const title = (read.ok && read.value.title) || words.class;
  return (
    <aside
      className="side-panel lesson class"
      data-size={isCollapsed ? "bar" : "full"}
      lang={language}
      aria-label={words.class}
    >
      <header className="panel-header lesson-header">
        <h2>{title}</h2>
        <CollapseButton language={language} isCollapsed={isCollapsed} onChange={setIsCollapsed} />
        <IconButton label={words.hide} icon={<Icon name="close" />} onPress={() => putAside(words)} />
      </header>
      <div className="lesson-body">
        {whole.ok ? (
          <ClassQuestions key={ask} sheet={whole.value} language={language} />
        ) : (
          <>
            <p role="alert">{whole.error}</p>
            <p>{words.askAgain}</p>
            <Remains questions={read.ok ? read.value.questions : []} title={words.readable} />
          </>
        )}
      </div>
    </aside>
  );
}

/** Hides the questions to make room for the inspector. A notice offers the way back until it is dismissed. */
function putAside({ hidden, show }: ClassWords): void {
  const { carried } = uiStore.getState();
  uiStore.setState({ carried: NOTHING_CARRIED });
  const press = (): void =>
    uiStore.setState(({ notices }) => ({ carried, notices: notices.filter(({ text }) => text !== hidden) }));
  addNotice(uiStore, "info", hidden, { label: show, press });
}

interface RemainsProps {
  readonly questions: readonly (Sheet["questions"][number] | null)[];
  readonly title: string;
}

function Remains({ questions, title }: RemainsProps) {
  if (questions.every((question) => question === null)) return null;
  return (
    <section>
      <p className="hint">{title}</p>
      <ol className="class-remains">
        {questions.flatMap((question, i) =>
          question === null
            ? []
            : [
                // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
                <li key={i} value={i + 1}>
                  {question.text}
                </li>,
              ],
        )}
      </ol>
    </section>
  );
}
