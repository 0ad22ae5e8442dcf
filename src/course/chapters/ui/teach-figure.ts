/**
 * Teach and the presentation mode work on the dashboard's run. Opened from a chapter, they get the run of the figure that is being
 * read. From the course's first page, they get the quiz's run or the landing run instead of the placeholder behind the course.
 */

import { type RefObject, useEffect } from "react";
import { dashboardLink } from "#dashboard/parts/figures/links.ts";
import { figureSpec } from "#dashboard/parts/figures/spec.ts";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import { BEHIND_SCREEN } from "#dashboard/state/lab-place.ts";
import { withCode } from "#dashboard/state/retry.ts";
import type { Session } from "#dashboard/state/session.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { addNotice, type UiState } from "#dashboard/state/ui-store.ts";
import { benchStore } from "../../class/ui/teach/bench-store.ts";
import type { Chapter, FigureBlock } from "../model/chapter.ts";
import { figureNumber, figuresOf } from "../model/contents.ts";
import { figureOptions } from "./figure-options.ts";

/** The share of the window's height, from its top, at which the reader is taken to look. */
const READING_LINE = 0.4;

/** `wanted` opens the tool; `undo` returns to the course. */
type ToolListener = (wanted: Partial<UiState>, undo: () => void) => void;

function onToolOpened(listener: ToolListener): () => void {
  return uiStore.subscribe(({ teachOpen, demoOpen, display }, before) => {
    const { course } = before;
    if (course === null || display.lock.includes("scenario")) return;
    const undo = (): void => uiStore.setState({ course, teachOpen: false, display: before.display });
    // The demo and a link to a presentation bring their own run.
    const isPresented = display.frame === "present" && !demoOpen && location.hash.startsWith("#/course");
    if (teachOpen && !before.teachOpen) listener({ teachOpen }, undo);
    else if (isPresented && before.display.frame !== "present") listener({ display }, undo);
  });
}

export function useTeachOnFigure(chapter: Chapter, article: RefObject<HTMLElement | null>): void {
  const session = useSession();
  useEffect(
    () =>
      onToolOpened((wanted, undo) => {
        const id = nearestFigure(article.current);
        const block = figuresOf(chapter).find((figure) => figure.id === id);
        if (block === undefined) return;
        const name = `figure ${figureNumber(chapter, block.id)}`;
        const press = (): void => void openFigure(session, block, name, wanted);
        const reason = reasonToKeepRun(session);
        if (reason !== undefined)
          return addNotice(uiStore, "info", `This run stays open for ${reason}.`, {
            label: `Open ${name}`,
            press,
          });
        // The chapter stays until the figure's link is ready, or the run behind it would get an entry in the history.
        undo();
        press();
      }),
    [session, chapter, article],
  );
}

export function useTeachOnCourseHome(): void {
  const session = useSession();
  useEffect(
    () =>
      onToolOpened((wanted) => {
        if (!isPlaceholder() || reasonToKeepRun(session) !== undefined) return;
        const { hash, questions } = benchStore.getState();
        void session.returnTo((questions.length > 0 && hash) || "#/", undefined);
        uiStore.setState(wanted);
      }),
    [session],
  );
}

function isPlaceholder(): boolean {
  const { run } = runStore.getState().assigns;
  return run === undefined || (run.scenario === BEHIND_SCREEN.scenario && run.nowUs === 0);
}

/** A prediction stands for the figure that it still hides. */
function nearestFigure(article: HTMLElement | null): string | undefined {
  const line = READING_LINE * window.innerHeight;
  const distanceOf = (element: Element): number => {
    const { top, bottom } = element.getBoundingClientRect();
    return Math.max(top - line, line - bottom);
  };
  const elements = [...(article?.querySelectorAll<HTMLElement>("[data-figure]") ?? [])];
  return elements.sort((a, b) => distanceOf(a) - distanceOf(b))[0]?.dataset["figure"];
}

function reasonToKeepRun(session: Session): string | undefined {
  if (session.client.inputs().some(({ action }) => action.kind === "class_tally"))
    return "your class’s answers";
  if (isPlaceholder()) return undefined;
  if (uiStore.getState().isClassLive) return "your live class";
  return benchStore.getState().questions.length > 0 ? "your quiz" : undefined;
}

function openFigure(
  session: Session,
  block: FigureBlock,
  name: string,
  wanted: Partial<UiState>,
): Promise<void> {
  return withCode(
    "The figure",
    // The dashboard asks before it runs a console line.
    () => figureOptions(block, true),
    async (options) => {
      if (!options.ok) return addNotice(uiStore, "problem", `Cannot open ${name}: ${options.error.cause}`);
      const spec = figureSpec(options.value);
      const before = runStore.getState().opened;
      const opening = session.returnTo(new URL(dashboardLink({ spec, nowUs: spec.startUs })).hash, undefined);
      uiStore.setState(wanted);
      await opening;
      if (runStore.getState().opened !== before)
        addNotice(uiStore, "info", `Opened the run of ${name}, “${block.title}”.`);
    },
  );
}
