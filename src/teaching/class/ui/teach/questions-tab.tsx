/** Questions on moments of the run that is open: written here, or taken over from a lesson. */

import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { pluralize } from "../../../../engine/base/index.ts";
import { LoadFailure } from "../../../../web/loading/load-failure.tsx";
import { useCode } from "../../../../web/loading/use-code.ts";
import { CommandSelect } from "../../../../web/parts/command-select.tsx";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { NOTHING_CARRIED } from "../../../../web/state/carried.ts";
import { WHOLE_PAGE } from "../../../../web/state/display.ts";
import { runStore, uiStore, useRun } from "../../../../web/state/hooks.ts";
import { linkIn } from "../../../../web/state/link-repair.ts";
import { addressOfHash, changedHash } from "../../../../web/state/run-spec.ts";
import { QUESTIONS_MAX, readSheet, wholeSheet } from "../../../../web/state/teach/sheet.ts";
import { addNotice } from "../../../../web/state/ui-store.ts";
import { noteDeliberateSave } from "../../../../web/storage/persistence.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../web/widgets/format.ts";
import type { LessonMeasurement } from "../../../lessons/host/lesson-facade.ts";
import { loadLessons } from "../../../lessons/host/load-lessons.ts";
import { openLessonRun, runToPredict } from "../../../lessons/ui/lesson-run.tsx";
import { progressStore } from "../../../lessons/ui/progress.ts";
import { textIn } from "../../../lessons/ui/text.ts";
import { benchStore, type Draft, remember, replaceDraft } from "./bench-store.ts";
import { draftOf, homeworkOf, newQuestion } from "./draft.ts";
import { EarlierDrafts } from "./earlier-drafts.tsx";
import { QuestionForm } from "./question-form.tsx";
import { adoptOpenRun, OtherRunNote, otherQuizRun, runKey } from "./quiz-run.tsx";

export function QuestionsTab() {
  const session = useSession();
  const title = useStore(benchStore, (state) => state.title);
  const intro = useStore(benchStore, (state) => state.intro);
  const questions = useStore(benchStore, (state) => state.questions);
  const nowUs = useRun((run) => run.nowUs) ?? 0;
  const speed = useRun((run) => run.speed) ?? 1;
  const isFull = questions.length >= QUESTIONS_MAX;
  const list = useRef<HTMLOListElement>(null);
  const add = (): void => {
    void session.transport({ kind: "pause" });
    if (otherQuizRun(session) === undefined) adoptOpenRun(session);
    flushSync(() => benchStore.setState({ questions: [...questions, newQuestion(nowUs, speed)] }));
    list.current?.lastElementChild?.querySelector("textarea")?.focus();
  };
  return (
    <>
      <OtherRunNote />
      <p className="hint">
        Inject the fault that you want to ask about, go back to before it, and add a question. For students,
        the run pauses there until they answer. With an explanation, it becomes a lesson: predict, run,
        explain.
      </p>
      <label className="bench-field">
        Title
        <input
          type="text"
          value={title}
          maxLength={80}
          onChange={(event) => benchStore.setState({ title: event.currentTarget.value })}
        />
      </label>
      <label className="bench-field">
        Introduction, shown above every question
        <textarea
          rows={intro === "" ? 1 : 5}
          value={intro}
          maxLength={1_000}
          onChange={(event) => benchStore.setState({ intro: event.currentTarget.value })}
        />
      </label>
      <ol className="bench-questions" ref={list}>
        {questions.map((question, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
          <QuestionForm key={i} place={i} draft={question} nowUs={nowUs} />
        ))}
      </ol>
      <div className="control-row">
        <Button variant="primary" disabled={isFull} onPress={add}>
          {`Add a question at ${formatTime(nowUs)}`}
        </Button>
        {questions.length === 0 ? null : (
          <Button onPress={() => benchStore.setState({ tab: "link" })}>Get the quiz link</Button>
        )}
      </div>
      <FromLesson />
      <FromLink />
      <EarlierDrafts />
    </>
  );
}

function startFrom(next: Partial<Draft>, hashBefore: string, hash: string): void {
  const kept = replaceDraft(next, hashBefore, hash);
  if (kept !== undefined)
    addNotice(uiStore, "info", `Your draft “${kept.title || "Untitled"}” is kept under Earlier drafts.`);
}

/** Opens the run of a lesson and takes its questions over. */
export function FromLesson() {
  const session = useSession();
  const { code: facade, failure } = useCode(loadLessons);
  const language = useStore(progressStore, (state) => state.language);
  const [status, setStatus] = useState("");
  const [isMeasuring, setIsMeasuring] = useState(false);
  if (failure !== undefined) return <LoadFailure subject="The lessons" failure={failure} />;
  if (facade === undefined) return null;
  const take = async (id: string): Promise<void> => {
    const hashBefore = otherQuizRun(session) ?? session.linkHash();
    const lesson = facade.lessons.find((one) => one.id === id);
    if (lesson === undefined || !(await openLessonRun(session, runToPredict(lesson), false))) return;
    let figures: LessonMeasurement["figures"] = null;
    setIsMeasuring(true);
    setStatus("Measuring the correct answers…");
    const reply = await facade.measure(lesson, (progress) => {
      figures = progress.figures;
      setStatus(`Measuring the correct answers: ${progress.done} of ${pluralize(progress.of, "seed")}…`);
    });
    facade.rest();
    setIsMeasuring(false);
    if (!reply.ok) return setStatus(`The questions were not copied: ${reply.error}`);
    const { leftOut, ...homework } = homeworkOf(lesson, figures ?? {}, language);
    // Headline and narration describe the run in words, which would answer the questions.
    const hide = [...new Set([...benchStore.getState().hide, "headline", "narration"] as const)];
    startFrom({ ...homework, hide }, hashBefore, "");
    if (
      runKey(runStore.getState().assigns.run) === runKey(runToPredict(lesson)) &&
      uiStore.getState().course === null
    )
      adoptOpenRun(session);
    const note = `Left out, because students cannot draw a curve here: “${leftOut.join("”, “")}”`;
    setStatus(leftOut.length === 0 ? "" : note);
    if (leftOut.length > 0) addNotice(uiStore, "info", note);
  };
  return (
    <>
      <div className="lesson-part">
        <CommandSelect
          label="Start from a lesson: its run and its questions"
          options={facade.lessons.map(({ id, title }) => [id, textIn(title, language)])}
          verb="Use lesson"
          onRun={(id) => void (isMeasuring || take(id))}
        />
      </div>
      {status === "" ? null : (
        <p role="status" className="hint">
          {status}
        </p>
      )}
    </>
  );
}

const NO_QUESTIONS = {
  ok: false,
  error: "This link contains no questions; it may have been cut off.",
} as const;

/** What turns a quiz link back into a link to its run. */
const UNSHARED = { display: WHOLE_PAGE, carried: NOTHING_CARRIED, untilUs: null };

/** Restores the questions from a quiz link, for example on another machine. */
function FromLink() {
  const session = useSession();
  const [text, setText] = useState("");
  const open = async (): Promise<void> => {
    const hash = linkIn(text) ?? "";
    const address = addressOfHash(hash, runStore);
    const ask = address?.carried?.ask;
    const read = ask === undefined ? NO_QUESTIONS : readSheet(ask);
    const sheet = read.ok ? wholeSheet(read.value) : read;
    if (address === null || !sheet.ok) {
      addNotice(uiStore, "problem", sheet.ok ? "No run is open yet." : sheet.error);
      return;
    }
    const { display, lesson: _lesson, carried: _carried, ...run } = address;
    const hashBefore = otherQuizRun(session) ?? session.linkHash();
    if (!(await session.openLink({ ...run, atUs: run.atUs ?? 0 }, false))) return;
    const { title, intro = "", questions } = sheet.value;
    const { lock = [], hide = [] } = display ?? {};
    startFrom(
      { title, intro, questions: questions.map(draftOf), lock, hide },
      hashBefore,
      changedHash(hash, UNSHARED, runStore) ?? "",
    );
    remember(ask ?? "");
    noteDeliberateSave();
    setText("");
  };
  return (
    <div className="bench-row">
      <label className="bench-field">
        Or import a quiz link
        <input type="text" value={text} onChange={(event) => setText(event.currentTarget.value)} />
      </label>
      <Button disabled={linkIn(text) === undefined} onPress={() => void open()}>
        Import
      </Button>
    </div>
  );
}
