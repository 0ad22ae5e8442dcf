/** The last step of a lesson: predictions against measurements, misconceptions, explanation and variations. */
import { useEffect } from "react";
import { Terms } from "../../../web/glossary/terms.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { openCourse } from "../../../web/state/open-course.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { IncidentLink } from "../../../web/widgets/incident-link.tsx";
import { useChapterOfLesson } from "../../course/ui/stored-course.ts";
import type { LessonFacade } from "../host/lesson-facade.ts";
import type { Stated } from "../model/figures.ts";
import type { Lesson, LessonRun, Text } from "../model/lesson.ts";
import { readGuess, readGuesses } from "./guess.ts";
import { useLesson, useText } from "./lesson-context.ts";
import { copyLessonLink, openLessonRun, WayBack } from "./lesson-run.tsx";
import { LessonSeedSearches } from "./lesson-seed-searches.tsx";
import { progressStore } from "./progress.ts";
import { withFigures } from "./quantity.ts";
import type { Measurement } from "./use-measured.ts";
import { Verdict } from "./verdict.tsx";

interface ExplanationProps {
  readonly facade: LessonFacade;
  readonly measurement: Measurement;
}

export function LessonExplanation({ facade, measurement: { figures, done, of, error } }: ExplanationProps) {
  const { lesson, messages, place } = useLesson();
  useEffect(() => {
    if (figures !== null && done === of) keepScore(facade, lesson, place.guesses, figures);
  }, [facade, lesson, place.guesses, figures, done, of]);
  const progress =
    done === of ? null : (
      <p className="hint" role="status">
        {error ?? `${messages.measuring}: ${done} / ${of} ${messages.seeds}`}
      </p>
    );
  if (figures === null) return progress;
  return (
    <>
      {progress}
      {lesson.gates.map((gate) => {
        const [figure, stated] = [lesson.figures[gate.figure], figures[gate.figure]];
        return figure === undefined || stated === undefined ? null : (
          <Verdict key={gate.figure} gate={gate} figure={figure} stated={stated} gradeOf={facade.grade} />
        );
      })}
      <Misconception facade={facade} />
      <WayBack />
      <LessonSeedSearches />
      <section className="lesson-part">
        <h4>{messages.why}</h4>
        {lesson.explanation.map((paragraph) => (
          <Filled key={paragraph.en} text={paragraph} figures={figures} />
        ))}
      </section>
      <Variations />
      <section className="lesson-part">
        <h4>{messages.elixir}</h4>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: code that scrolls must be reached by keys */}
        <pre tabIndex={0}>{lesson.elixir.code}</pre>
        <Filled text={lesson.elixir.text} figures={figures} />
      </section>
      <Onwards />
    </>
  );
}

/** The misconception that matches the user's predictions, and a run that refutes it. */
function Misconception({ facade }: { readonly facade: LessonFacade }) {
  const { lesson, messages, language, place } = useLesson();
  const text = useText();
  const behind = facade.misconceptionBehind(lesson, readGuesses(lesson, place.guesses));
  if (behind === undefined) return null;
  const { counterExample } = behind;
  return (
    <section className="slab lesson-misconception">
      <p>
        <Terms text={text(behind.text)} language={language} />
      </p>
      <p className="hint">{text(counterExample.look)}</p>
      <OpenRun run={counterExample} label={messages.counterExample} />
    </section>
  );
}

function Variations() {
  const { lesson, messages } = useLesson();
  const text = useText();
  return (
    <section className="lesson-part">
      <h4>{messages.next}</h4>
      <ul className="lesson-variations">
        {lesson.variations.map(({ text: what, run }) => (
          <li key={what.en}>
            <span>{text(what)}</span>
            <OpenRun run={run} label={messages.play} />
          </li>
        ))}
        {lesson.incident === undefined ? null : (
          <li>
            <span>{text(lesson.incident)}</span>
            <IncidentLink>{messages.takeCall}</IncidentLink>
          </li>
        )}
      </ul>
    </section>
  );
}

function OpenRun({ run, label }: { readonly run: LessonRun; readonly label: string }) {
  const session = useSession();
  return <Button onPress={() => void openLessonRun(session, run, true)}>{label}</Button>;
}

function Onwards() {
  const { lesson, messages, go } = useLesson();
  const session = useSession();
  const chapter = useChapterOfLesson(lesson);
  return (
    <div className="control-row">
      <Button
        variant="primary"
        onPress={() => void copyLessonLink(session, messages.copied, messages.notCopied)}
      >
        {messages.share}
      </Button>
      <Button onPress={() => go({ step: null, guesses: {} })}>{messages.again}</Button>
      <Button onPress={() => openCourse(chapter?.place)}>{messages.toChapter}</Button>
    </div>
  );
}

/** A text with its placeholders replaced by the measured figures. */
function Filled({
  text,
  figures,
}: {
  readonly text: Text;
  readonly figures: Readonly<Record<string, Stated>>;
}) {
  const { lesson, language } = useLesson();
  const filled = withFigures(useText()(text), lesson, figures, language);
  return (
    <p>
      <Terms text={filled} language={language} />
    </p>
  );
}

function keepScore(
  facade: LessonFacade,
  lesson: Lesson,
  guesses: Readonly<Record<string, string>>,
  figures: Readonly<Record<string, Stated>>,
): void {
  const right = lesson.gates.filter((gate) => {
    const [guess, stated] = [readGuess(gate, guesses[gate.figure]), figures[gate.figure]];
    return guess !== undefined && stated !== undefined && facade.grade(gate, guess, stated.value).isRight;
  });
  const { taken } = progressStore.getState();
  const score = { right: right.length, of: lesson.gates.length };
  progressStore.setState({ taken: { ...taken, [lesson.id]: score } });
}
