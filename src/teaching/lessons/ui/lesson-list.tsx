/** The lessons to take from here: the unfinished one, and those about the open run. Search finds all of them. */

import { useStore } from "zustand";
import type { Language } from "../../../analysis/narration/language.ts";
import { uiStore, useAssigns, useRun } from "../../../web/state/hooks.ts";
import type { LessonPlace } from "../../../web/state/lesson-place.ts";
import { openCourse } from "../../../web/state/open-course.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { LessonFacade } from "../host/lesson-facade.ts";
import { MESSAGES } from "./messages.ts";
import { progressStore } from "./progress.ts";
import { relatedLessons } from "./related.ts";
import { languageOfLesson, textIn } from "./text.ts";

interface ListProps {
  readonly facade: LessonFacade;
  readonly language: Language;
}

const open = (lesson: LessonPlace): void => uiStore.setState({ lesson });

export function LessonList({ facade: { lessons }, language }: ListProps) {
  const messages = MESSAGES[language];
  const { open: left, taken } = useStore(progressStore);
  const leftLesson = lessons.find(({ id }) => id === left?.id);
  const last = useAssigns("timeline", ({ inputs }) => inputs.at(-1)?.action.kind);
  const scenario = useRun((run) => run.scenario);
  const fitting = relatedLessons(lessons, scenario, last);
  return (
    <>
      <p>{messages.intro}</p>
      {left === null || leftLesson === undefined ? null : (
        <Button variant="primary" onPress={() => open(left)}>
          {`${messages.goOn}: ${textIn(leftLesson.title, language)}`}
        </Button>
      )}
      {fitting.length === 0 ? null : <h3>{messages.fits}</h3>}
      <ul className="lesson-cards">
        {fitting.map((lesson) => {
          const { id, minutes, title, question } = lesson;
          const score = taken[id];
          return (
            <li key={id} lang={languageOfLesson(lesson, language)}>
              <button
                type="button"
                className="tile-button"
                onClick={() => open({ id, step: null, guesses: {} })}
              >
                <span className="lesson-card-title">{textIn(title, language)}</span>
                <span className="hint">
                  {`${minutes} ${messages.minutes}`}
                  {score === undefined ? "" : ` · ✓ ${score.right}/${score.of}`}
                </span>
                <span className="hint">{textIn(question, language)}</span>
              </button>
            </li>
          );
        })}
      </ul>
      <Button onPress={() => openCourse()}>{messages.all}</Button>
    </>
  );
}
