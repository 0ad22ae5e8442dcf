/** What a chapter shows of lessons and labs: cards that lead to them, with the reader's scores. */

import { type ReactNode, useCallback } from "react";
import { useStore } from "zustand";
import { LABS } from "../../../catalog/labs.ts";
import { pluralize } from "../../../engine/base/index.ts";
import { LoadFailure } from "../../../web/loading/load-failure.tsx";
import { useCode } from "../../../web/loading/use-code.ts";
import { writeLabPlace } from "../../../web/state/lab-place.ts";
import { writeAddress } from "../../../web/state/url-state.ts";
import { Icon } from "../../../web/widgets/icon.tsx";
import type { StageResult } from "../../labs/model/results.ts";
import { keptStore, progressOf, recordOf } from "../../labs/ui/storage.ts";
import type { LessonFacade } from "../../lessons/host/lesson-facade.ts";
import { loadLessons } from "../../lessons/host/load-lessons.ts";
import type { Lesson } from "../../lessons/model/lesson.ts";
import { addressOf, runToPredict } from "../../lessons/ui/lesson-run.tsx";
import { progressStore } from "../../lessons/ui/progress.ts";
import { languageOfLesson, textIn } from "../../lessons/ui/text.ts";
import type { CardBlock } from "../model/chapter.ts";
import { FULL_MARKS } from "./chapter-progress.ts";
import { unknownName } from "./figure-options.ts";
import { MistakeNote, Words } from "./prose-view.tsx";

interface WithLessonProps {
  readonly id: string;
  readonly line: number;
  readonly children: (lesson: Lesson, facade: LessonFacade) => ReactNode;
}

export function WithLesson({ id, line, children }: WithLessonProps): ReactNode {
  // A facade of its own, because one that has finished measuring stops all its workers.
  const { code: facade, failure } = useCode(useCallback(() => loadLessons(), []));
  if (failure !== undefined) return <LoadFailure subject="The lesson" failure={failure} />;
  if (facade === undefined) return <div className="card chapter-card" aria-busy="true" />;
  const lesson = facade.lessons.find((one) => one.id === id);
  const ids = facade.lessons.map((one) => one.id);
  return lesson ? (
    children(lesson, facade)
  ) : (
    <MistakeNote line={line} cause={unknownName("lesson", id, ids)} />
  );
}

/** It names the lesson's run too, so that one Back returns to the chapter. */
function lessonLink(lesson: Lesson): string {
  const { open } = progressStore.getState();
  const guesses = open?.id === lesson.id && open.step === "predict" ? open.guesses : {};
  return writeAddress({
    ...addressOf(runToPredict(lesson)),
    lesson: { id: lesson.id, step: "predict", guesses },
  });
}

export function LessonCard({ block: { id, line, text } }: { readonly block: CardBlock }): ReactNode {
  const { language, taken } = useStore(progressStore);
  const score = taken[id];
  return (
    <WithLesson id={id} line={line}>
      {(lesson) => (
        <section className="card chapter-card" aria-label={`Lesson: ${lesson.title.en}`}>
          <p className="chapter-card-kind">
            Lesson <span className="hint">{`about ${lesson.minutes} minutes, in the dashboard`}</span>
            {score && (
              <span className="course-done">{`${score.right} of ${pluralize(score.of, "prediction")} right`}</span>
            )}
          </p>
          <h3 lang={languageOfLesson(lesson, language)}>{textIn(lesson.title, language)}</h3>
          <p>{text.length > 0 ? <Words parts={text} /> : lesson.question.en}</p>
          <div className="control-row course-actions">
            <a className="button" href={lessonLink(lesson)}>
              {score ? "Retake the lesson" : "Take the lesson"}
            </a>
          </div>
        </section>
      )}
    </WithLesson>
  );
}

export function LabCard({ block: { id, line, text, minutes } }: { readonly block: CardBlock }): ReactNode {
  const kept = useStore(keptStore);
  const lab = LABS.find((one) => one.id === id);
  const ids = LABS.map((one) => one.id);
  if (lab === undefined) return <MistakeNote line={line} cause={unknownName("lab", id, ids)} />;
  const { best, language } = progressOf(kept, id);
  const checked = recordOf(kept, "checked", `${id}.${language}`)?.result.stages;
  return (
    <section className="card chapter-card chapter-task chapter-lab" aria-label={`Lab: ${lab.title}`}>
      <div>
        <p className="chapter-card-kind">
          Lab{" "}
          <span className="hint">{`${minutes ? `about ${minutes} minutes, ` : ""}in Elixir or TypeScript`}</span>
        </p>
        <h3>{lab.title}</h3>
        <p>{text.length > 0 ? <Words parts={text} /> : lab.summary}</p>
        <div className="control-row course-actions">
          <a className="button button-primary" href={writeLabPlace({ id })}>
            {best === FULL_MARKS
              ? "Open the lab"
              : recordOf(kept, "progress", id)
                ? "Continue the lab"
                : "Start the lab"}
          </a>
        </div>
      </div>
      <LabStages titles={lab.stages} {...{ checked, best }} />
    </section>
  );
}

interface LabStagesProps {
  readonly titles: readonly string[];
  /** Of the last check, if there was one. */
  readonly checked: readonly StageResult[] | undefined;
  readonly best: number | null;
}

function LabStages({ titles, checked, best }: LabStagesProps): ReactNode {
  const stages = checked ?? titles.map((title) => ({ title, passed: undefined }));
  const count = `${stages.filter(({ passed }) => passed).length} of ${pluralize(stages.length, "stage")} passed`;
  return (
    <div className="slab chapter-lab-score">
      <p className="hint">{best === null ? count : `${count} · best score ${best} of ${FULL_MARKS}`}</p>
      <ul aria-label="Stages">
        {stages.map(({ title, passed }) => (
          <li key={title} data-passed={passed}>
            {passed === undefined ? <i /> : <Icon name={passed ? "check" : "close"} size={16} />}
            {title}
            {passed !== undefined && (
              <span className="visually-hidden">{passed ? ": passed" : ": failed"}</span>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}
