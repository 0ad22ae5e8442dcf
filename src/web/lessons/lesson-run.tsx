/** Opens a lesson's runs in the dashboard, detects that the user has left them, and shares the current step. */

import type { Lesson, LessonRun } from "../../analysis/lessons/lesson.ts";
import type { LensId } from "../pages/index.ts";
import { useSession } from "../shell/session-context.tsx";
import { uiStore, useAssigns, useRun } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { addNotice } from "../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import { useLesson } from "./lesson-context.ts";

/** Opens a run of the lesson at its first moment, resting or playing. */
export function openLessonRun(session: Session, run: LessonRun, isPlaying: boolean): Promise<boolean> {
  const { fromUs, inputs = [], lens, selection = null, parameters, defects, ...rest } = run;
  const { scenario, seed, untilUs, speed } = rest;
  const settings = { ...(parameters && { parameters }), ...(defects && { defects }) };
  const place = { lens: lens as LensId, selection, atUs: fromUs, untilUs, speed, inputs };
  return session.openLink({ scenario, seed, ...settings, ...place }, isPlaying);
}

/** The lesson's run, resting at a moment that gives no answer away. */
export function runToPredict({ run, predict }: Lesson): LessonRun {
  return { ...run, ...predict };
}

/** Whether another run than the lesson's is in the picture. */
export function useIsAway(): boolean {
  const { lesson } = useLesson();
  const { scenario, seed, inputs = [] } = lesson.run;
  const isOther = useRun((run) => run.scenario !== scenario || run.seed !== seed) ?? false;
  // What a person has done: the script of the scenario belongs to the lesson's run.
  const given =
    useAssigns(
      "timeline",
      (timeline) => timeline.inputs.filter(({ action }) => action.kind !== "class_tally").length,
    ) ?? 0;
  return isOther || given > inputs.length;
}

export function WayBack() {
  const { lesson, messages, place } = useLesson();
  const session = useSession();
  if (!useIsAway()) return null;
  return (
    <div className="lesson-away">
      <p>{messages.left}</p>
      <Button onPress={() => void openLessonRun(session, lesson.run, place.step === "run")}>
        {messages.backToRun}
      </Button>
    </div>
  );
}

/** The address bar holds run, moment, lesson and predictions: all there is to share. */
export async function copyLessonLink(session: Session, copied: string, notCopied: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(new URL(session.linkHash(), location.href).href);
    addNotice(uiStore, "info", copied);
  } catch {
    addNotice(uiStore, "problem", notCopied);
  }
}
