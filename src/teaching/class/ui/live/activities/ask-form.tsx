/** Where a prediction comes from: typed on the spot, from the presenter's quiz, or from a lesson by way of the quiz. */

import { type FormEvent, useState } from "react";
import { useStore } from "zustand";
import type { Part } from "../../../../../web/state/display.ts";
import { runStore, useRun } from "../../../../../web/state/hooks.ts";
import { exactNowUs } from "../../../../../web/state/scrubbing.ts";
import type { Question } from "../../../../../web/state/teach/sheet.ts";
import { Button } from "../../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../../web/widgets/format.ts";
import { benchStore } from "../../teach/bench-store.ts";
import { NEW_QUESTION, questionOf } from "../../teach/draft.ts";
import { FromLesson } from "../../teach/questions-tab.tsx";
import type { ActivityContext } from "../activity.ts";
import { asked, type PredictionState } from "./prediction-rules.ts";

interface Props {
  readonly context: ActivityContext<PredictionState>;
}

/** Each recorded tally moves a paused run on by 1 µs, which must not count as having left the question's time. */
const SAME_TIME_US = 1_000;

async function ask(
  { session, update }: Props["context"],
  question: Question,
  hide: readonly Part[],
): Promise<void> {
  const nowUs = exactNowUs(runStore.getState()) ?? 0;
  const isElsewhere = Math.abs(nowUs - question.atUs) > SAME_TIME_US;
  await session.client.transport(isElsewhere ? { kind: "seek", us: question.atUs } : { kind: "pause" });
  update((state) => asked(state, question, hide));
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
        <div className="lesson-verbs">
          <button type="submit" className="button button-primary">
            Pause and ask
          </button>
        </div>
      </form>
      <FromLesson />
    </>
  );
}

function Quiz({ context }: Props) {
  const { title, questions, hide } = useStore(benchStore);
  const ready = questions.map(questionOf).flatMap((made) => (made.ok ? made.value : []));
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
}: Props & { readonly question: Question; readonly hide: readonly Part[] }) {
  const { atUs, text } = question;
  const isAhead = useRun((run) => run.nowUs < atUs - SAME_TIME_US);
  return (
    <li className="bench-question">
      <p>{text}</p>
      <div className="lesson-verbs">
        <Button onPress={() => void ask(context, question, hide)}>{`Ask at ${formatTime(atUs)}`}</Button>
        {isAhead ? (
          <Button onPress={() => void context.session.goOn(atUs, false)}>Play until then</Button>
        ) : null}
      </div>
    </li>
  );
}
