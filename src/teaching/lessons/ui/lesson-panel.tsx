/**
 * The lesson panel: the lessons related to the run, or an open lesson. Not modal: the run stays visible and usable.
 *
 * Invariants: the focus goes to the panel when it opens and back to where it was when it closes; Escape closes it. The
 * position in a lesson is kept in the URL and, until the lesson is finished, in local storage.
 */

import { type ReactNode, useCallback, useMemo, useState } from "react";
import { useStore } from "zustand";
import type { Language } from "../../../analysis/narration/language.ts";
import { LoadFailure } from "../../../web/loading/load-failure.tsx";
import { useCode } from "../../../web/loading/use-code.ts";
import { uiStore, useUi } from "../../../web/state/hooks.ts";
import { CATALOGUE, type LessonPlace } from "../../../web/state/lesson-place.ts";
import { openCourse } from "../../../web/state/open-course.ts";
import { useLinkRefusal } from "../../../web/state/use-link-refusal.ts";
import { Button, IconButton } from "../../../web/widgets/button.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import { usePanelFocus } from "../../../web/widgets/panel-focus.ts";
import { useChapterOfLesson } from "../../course/ui/stored-course.ts";
import type { LessonFacade } from "../host/lesson-facade.ts";
import { loadLessons } from "../host/load-lessons.ts";
import { LessonContext } from "./lesson-context.ts";
import { LessonList } from "./lesson-list.tsx";
import { LessonPlayer } from "./lesson-player.tsx";
import { LANGUAGE_NAMES, MESSAGES } from "./messages.ts";
import { CollapseButton } from "./phone-controls.tsx";
import { progressStore } from "./progress.ts";
import { languageOfLesson, textIn } from "./text.ts";
import "./lessons.css";
import "./verdict.css";

const close = () => uiStore.setState({ lesson: null });

export function LessonPanel() {
  const language = useStore(progressStore, (state) => state.language);
  const place = useUi((state) => state.lesson) ?? CATALOGUE;
  const { code: facade, failure } = useCode(loadLessons);
  const panel = usePanelFocus(close);
  const messages = MESSAGES[language];
  const [isCollapsed, setIsCollapsed] = useState(false);
  const chapter = useChapterOfLesson(facade?.lessons.find(({ id }) => id === place.id));
  const size = isCollapsed ? "bar" : place.step === "run" ? "caption" : "full";
  return (
    <aside
      className="side-panel lesson"
      data-size={size}
      ref={panel}
      tabIndex={-1}
      lang={language}
      aria-label={messages.lessons}
    >
      <header className="panel-header lesson-header">
        {chapter === undefined ? (
          <h2>{messages.lessons}</h2>
        ) : (
          <Button hint={chapter.title} onPress={() => openCourse(chapter.place)}>
            <Icon name="chevronLeft" size={16} /> {`${messages.chapter} ${chapter.number}`}
          </Button>
        )}
        <LanguageSwitch language={language} label={messages.language} />
        <CollapseButton language={language} isCollapsed={isCollapsed} onChange={setIsCollapsed} />
        <IconButton label={messages.close} shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      <div className="lesson-body">
        {facade !== undefined ? (
          <Content facade={facade} place={place} language={language} />
        ) : failure !== undefined ? (
          <LoadFailure subject="The lessons" failure={failure} />
        ) : (
          <p role="status">{messages.fetching}</p>
        )}
      </div>
    </aside>
  );
}

interface ContentProps {
  readonly facade: LessonFacade;
  readonly place: LessonPlace;
  readonly language: Language;
}

function Content({ facade, place, language }: ContentProps): ReactNode {
  if (place.id === null) return <LessonList facade={facade} language={language} />;
  return <OpenLesson facade={facade} place={place} language={language} />;
}

function OpenLesson({ facade, place, language: wanted }: ContentProps) {
  const lesson = facade.lessons.find(({ id }) => id === place.id);
  const language = lesson === undefined ? wanted : languageOfLesson(lesson, wanted);
  const messages = MESSAGES[language];
  const go = useCallback((change: Partial<LessonPlace>) => {
    const open = { ...(uiStore.getState().lesson ?? CATALOGUE), ...change };
    uiStore.setState({ lesson: open });
    progressStore.setState({ open });
  }, []);
  const context = useMemo(
    () => (lesson === undefined ? null : { lesson, language, messages, place, go }),
    [lesson, language, messages, place, go],
  );
  useLinkRefusal(lesson === undefined && place);
  if (context === null)
    return (
      <>
        <p role="status">{messages.unknown}</p>
        <Button onPress={() => openCourse()}>{messages.all}</Button>
      </>
    );
  return (
    <LessonContext value={context}>
      {language === wanted ? null : <p className="hint">{MESSAGES[wanted].onlyEnglish}</p>}
      <div className="lesson-content" lang={language}>
        <p className="hint lesson-title">{`${messages.lesson} · ${textIn(context.lesson.title, language)}`}</p>
        <LessonPlayer key={context.lesson.id} facade={facade} />
      </div>
    </LessonContext>
  );
}

function LanguageSwitch({ language, label }: { readonly language: Language; readonly label: string }) {
  return (
    <select
      className="lesson-language"
      aria-label={label}
      value={language}
      onChange={(event) => progressStore.setState({ language: event.currentTarget.value as Language })}
    >
      {Object.entries(LANGUAGE_NAMES).map(([id, name]) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  );
}
