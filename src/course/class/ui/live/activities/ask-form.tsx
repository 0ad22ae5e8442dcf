/** Where a prediction comes from: typed on the spot, from the presenter's quiz, or from a chapter by way of the quiz. */

import { type FormEvent, useState } from "react";
import { useStore } from "zustand";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { formatTime } from "#dashboard/parts/widgets/format.ts";
import type { Part } from "#dashboard/state/display.ts";
import { runStore, uiStore, useRun, useUi } from "#dashboard/state/hooks.ts";
import { addressOfHash } from "#dashboard/state/run-spec.ts";
import { exactNowUs } from "#dashboard/state/scrubbing.ts";
import type { SheetQuestion } from "../../../results/sheet.ts";
import { type Bench, benchStore } from "../../teach/bench-store.ts";
import { NEW_QUESTION, questionOf } from "../../teach/draft.ts";
import { FromChapter } from "../../teach/questions-tab.tsx";
import { openQuizRun, otherQuizRun, runKey, useOtherQuizRun } from "../../teach/quiz-run.tsx";
import type { ActivityContext } from "../activity.ts";
import { asked, type PredictionState } from "./prediction-rules.ts";

interface Props {
  readonly context: ActivityContext<PredictionState>;
}

/** Each recorded tally moves a paused run on by 1 µs, which must not count as having left the question's time. */
const SAME_TIME_US = 1_000;

async function ask(
  { session, update }: Props["context"],
  question: SheetQuestion,
  hide: readonly Part[],
): Promise<void> {
  // A question that is typed in the course is not about the run behind it.
  if (uiStore.getState().course !== null) return update((state) => asked(state, question, hide, null));
  const nowUs = exactNowUs(runStore.getState()) ?? 0;
  const isElsewhere = Math.abs(nowUs - question.atUs) > SAME_TIME_US;
  await session.client.transport(isElsewhere ? { kind: "seek", us: question.atUs } : { kind: "pause" });
  update((state) => asked(state, question, hide, runKey(runStore.getState().assigns.run)));
}

/** Shows the quiz's run in the place of the course or of another run. */
async function askFromQuiz(
  context: Props["context"],
  question: SheetQuestion,
  hide: readonly Part[],
): Promise<void> {
  const hash = otherQuizRun(context.session);
  if (hash === undefined) {
    uiStore.setState({ course: null });
    return ask(context, question, hide);
  }
  const run = runKey(addressOfHash(hash, runStore) ?? undefined);
  if (await openQuizRun(context.session, question.atUs))
    context.update((state) => asked(state, question, hide, run));
}

function quizOf({ questions }: Bench): readonly SheetQuestion[] {
  return questions
    .map(questionOf)
    .flatMap((made) => (made.ok ? made.value : []))
    .sort((a, b) => a.atUs - b.atUs);
}

/** Plays on after a question, but not past the quiz's next one, which that would answer. */
export function playOn({ session }: Props["context"], { atUs, text }: SheetQuestion): Promise<void> {
  const quiz = quizOf(benchStore.getState());
  const place = quiz.findIndex((one) => one.atUs === atUs && one.text === text);
  const next = place < 0 ? undefined : quiz[place + 1];
  if (next === undefined) return session.transport({ kind: "play" });
  const isAhead = (exactNowUs(runStore.getState()) ?? 0) < next.atUs - SAME_TIME_US;
  return isAhead ? session.goOn(next.atUs, false) : Promise.resolve();
}

export function AskForm({ context }: Props) {
  const [problem, setProblem] = useState("");
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const atUs = exactNowUs(runStore.getState()) ?? 0;
    const options = String(form.get("options")).trim() || "Yes\nNo";
    const question = questionOf({ ...NEW_QUESTION, atUs, text: String(form.get("text")), options });
    if (question.ok) void ask(context, question.value, []);
    else setProblem(`Incomplete: ${question.error}`);
  };
  return (
    <>
      <Quiz context={context} />
      <form className="live-poll" onSubmit={submit}>
        <label className="bench-field">
          Question
          <textarea name="text" rows={2} maxLength={400} placeholder="Will the cluster elect a new leader?" />
        </label>
        <label className="bench-field">
          Answers, one per line; mark a correct one with *, or at the reveal
          <textarea name="options" rows={3} maxLength={1_000} placeholder={"Yes\nNo"} />
        </label>
        {problem === "" ? null : <p role="alert">{problem}</p>}
        <div className="control-row">
          <button type="submit" className="button button-primary">
            Pause and ask
          </button>
        </div>
      </form>
      <FromChapter />
    </>
  );
}

function Quiz({ context }: Props) {
  const bench = useStore(benchStore);
  const { title, hide } = bench;
  const ready = quizOf(bench);
  if (ready.length === 0) return null;
  return (
    <section className="live-poll">
      <h3>{title || "Your quiz"}</h3>
      <ol className="bench-questions">
        {ready.map((question, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
          <QuizQuestion key={i} question={question} hide={hide} context={context} />
        ))}
      </ol>
    </section>
  );
}

function QuizQuestion({
  question,
  hide,
  context,
}: Props & { readonly question: SheetQuestion; readonly hide: readonly Part[] }) {
  const { atUs, text } = question;
  const isShown = useUi(({ course }) => course === null);
  const isAhead = useRun((run) => run.nowUs < atUs - SAME_TIME_US);
  const isQuizRun = useOtherQuizRun() === undefined;
  return (
    <li className="slab bench-question">
      <p>{text}</p>
      <div className="control-row">
        <Button
          onPress={() => void askFromQuiz(context, question, hide)}
        >{`Ask at ${formatTime(atUs)}`}</Button>
        {isAhead && isShown && isQuizRun ? (
          <Button onPress={() => void context.session.goOn(atUs, false)}>Play until then</Button>
        ) : null}
      </div>
    </li>
  );
}
