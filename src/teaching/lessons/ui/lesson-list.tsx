/** The list of lessons, with their duration, the user's progress and the topic paths. */

import { useRef } from "react";
import { useStore } from "zustand";
import type { Language } from "../../../analysis/narration/language.ts";
import { decodeText } from "../../../engine/base/index.ts";
import { saveFile } from "../../../web/shell/save-file.ts";
import { uiStore, useAssigns, useRun } from "../../../web/state/hooks.ts";
import type { LessonPlace } from "../../../web/state/lesson-place.ts";
import { addNotice } from "../../../web/state/ui-store.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { LessonFacade } from "../host/lesson-facade.ts";
import type { Lesson } from "../model/lesson.ts";
import { pathsOf } from "../model/paths.ts";
import { MESSAGES } from "./messages.ts";
import { emptyProgress, mergeProgress, parseProgress, progressStore } from "./progress.ts";
import { relatedLessons } from "./related.ts";
import { languageOfLesson, textIn } from "./text.ts";

interface ListProps {
  readonly facade: LessonFacade;
  readonly language: Language;
}

const open = (lesson: LessonPlace): void => uiStore.setState({ lesson });

export function LessonList({ facade: { lessons }, language }: ListProps) {
  const messages = MESSAGES[language];
  const left = useStore(progressStore, (state) => state.open);
  const leftLesson = lessons.find(({ id }) => id === left?.id);
  const last = useAssigns("timeline", ({ inputs }) => inputs.at(-1)?.action.kind);
  const scenario = useRun((run) => run.scenario);
  const fitting = relatedLessons(lessons, scenario, last);
  const rest = lessons.filter((lesson) => !fitting.includes(lesson));
  return (
    <>
      <p>{messages.intro}</p>
      {left === null || leftLesson === undefined ? null : (
        <Button variant="primary" onPress={() => open(left)}>
          {`${messages.goOn}: ${textIn(leftLesson.title, language)}`}
        </Button>
      )}
      <PathMap lessons={lessons} language={language} />
      {fitting.length === 0 ? null : <h3>{messages.fits}</h3>}
      <Cards lessons={fitting} language={language} />
      {rest.length === 0 ? null : <h3>{messages.all}</h3>}
      <Cards lessons={rest} language={language} />
      <ProgressActions language={language} />
    </>
  );
}

interface CardsProps {
  readonly lessons: readonly Lesson[];
  readonly language: Language;
}

function Cards({ lessons, language }: CardsProps) {
  const messages = MESSAGES[language];
  const taken = useStore(progressStore, (state) => state.taken);
  return (
    <ul className="lesson-cards">
      {lessons.map((lesson) => {
        const { id, number, minutes, title, question } = lesson;
        const score = taken[id];
        return (
          <li key={id} lang={languageOfLesson(lesson, language)}>
            <button type="button" onClick={() => open({ id, step: null, guesses: {} })}>
              <span className="lesson-card-number">{number}</span>
              <span className="lesson-card-title">{textIn(title, language)}</span>
              <span className="lesson-card-facts">
                {`${minutes} ${messages.minutes}`}
                {score === undefined ? "" : ` · ✓ ${score.right}/${score.of}`}
              </span>
              <span className="lesson-hint">{textIn(question, language)}</span>
            </button>
          </li>
        );
      })}
    </ul>
  );
}

/** Each topic path unfolds to its lessons, in the order to take them. */
function PathMap({ lessons, language }: CardsProps) {
  const taken = useStore(progressStore, (state) => state.taken);
  return (
    <section className="lesson-part">
      <h3>{MESSAGES[language].paths}</h3>
      {pathsOf(lessons).map((path) => (
        <details key={path.title.en} className="lesson-path">
          <summary>
            {textIn(path.title, language)}
            <span className="lesson-hint">{` · ${path.lessons.filter(({ id }) => id in taken).length}/${path.lessons.length} ${MESSAGES[language].taken}`}</span>
          </summary>
          <Cards lessons={path.lessons} language={language} />
        </details>
      ))}
    </section>
  );
}

function ProgressActions({ language }: { readonly language: Language }) {
  const messages = MESSAGES[language];
  const picker = useRef<HTMLInputElement>(null);
  const save = (): void => {
    const text = JSON.stringify(progressStore.getState(), null, 2);
    saveFile("mabeam-lessons.json", new Blob([text], { type: "application/json" }));
  };
  const load = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    const loaded = parseProgress(decodeText(new Uint8Array(await file.arrayBuffer())));
    // Otherwise choosing the same file again would do nothing.
    if (picker.current !== null) picker.current.value = "";
    if (loaded === null) return addNotice(uiStore, "problem", messages.notProgress);
    progressStore.setState(mergeProgress(progressStore.getState(), loaded));
    addNotice(uiStore, "info", messages.merged);
  };
  return (
    <section className="lesson-part">
      <p className="lesson-hint">{messages.progress}</p>
      <div className="lesson-verbs">
        <Button onPress={save}>{messages.save}</Button>
        <Button onPress={() => picker.current?.click()}>{messages.load}</Button>
        <Button onPress={() => progressStore.setState({ ...emptyProgress(), language })}>
          {messages.forget}
        </Button>
      </div>
      <input
        ref={picker}
        type="file"
        accept="application/json"
        hidden
        aria-label={messages.load}
        onChange={(event) => void load(event.currentTarget.files?.[0])}
      />
    </section>
  );
}
