/** Predictions: the presenter asks, the run pauses, the tally grows, and after the reveal the run goes on. */

import { isSameAction } from "#beam/world/faults/action.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import type { SheetQuestion } from "../../../results/sheet.ts";
import { HistogramBars } from "../../teach/histogram.tsx";
import { runKey } from "../../teach/quiz-run.tsx";
import { type ActivityContext, defineActivity } from "../activity.ts";
import { RecordedTallies } from "../recorded-tallies.tsx";
import { labelledBars } from "../tally.ts";
import { AskForm, playOn } from "./ask-form.tsx";
import { PREDICTION_RULES, type PredictionState, revealed, rightAnswerText } from "./prediction-rules.ts";

interface Props {
  readonly state: PredictionState;
  readonly context: ActivityContext<PredictionState>;
}

// Moves revealed tallies into the journal, each exactly once, whatever a reload or a seek interrupts.

type Context = ActivityContext<PredictionState>;

const RETRY_MS = 500;

let recording: Promise<void> = Promise.resolve();

function recordTallies(context: Context): Promise<void> {
  recording = recording.then(() => recordEach(context));
  return recording;
}

/** Retries what the run could not take, for as long as the class lasts. Returns how to stop. */
function keepRecording(context: Context): () => void {
  const timer = setInterval(() => void recordTallies(context), RETRY_MS);
  return () => clearInterval(timer);
}

async function recordEach({ session: { client }, state, update }: Context): Promise<void> {
  for (const tally of state().unrecorded) {
    // Until a reloaded run is open, its inputs are not known.
    if (runStore.getState().assigns.run?.seekPercent !== null) return;
    const isRecorded = client.inputs().some(({ action }) => isSameAction(tally, action));
    if (!isRecorded && !(await client.act(tally)).ok) return;
    update((now) => ({ ...now, unrecorded: now.unrecorded.filter((other) => other !== tally) }));
  }
}

export const prediction = defineActivity({
  ...PREDICTION_RULES,
  title: "Predict",
  start: keepRecording,
  finish: reveal,
  Panel: PredictionPanel,
});

const openRun = (): string => runKey(runStore.getState().assigns.run);

function reveal(context: Props["context"]): Promise<void> {
  context.update((state) => revealed(state, openRun()));
  return recordTallies(context);
}

function PredictionPanel({ state, context }: Props) {
  const { question, round, isRevealed, tallies } = state;
  return (
    <>
      {question === null ? (
        <AskForm context={context} />
      ) : (
        <Poll question={question} state={state} context={context} />
      )}
      {question === null || isRevealed ? (
        <RecordedTallies own={tallies} except={question === null ? undefined : round} />
      ) : null}
    </>
  );
}

function Poll({
  question,
  state: { guesses, isRevealed, hide, hidesTally, run = openRun() },
  context,
}: Props & { readonly question: SheetQuestion }) {
  const answers = Object.values(guesses);
  const close = (): void => context.update((state) => ({ ...state, question: null, guesses: {} }));
  const revealAndPlay = async (): Promise<void> => {
    await reveal(context);
    // A chapter plays its own figure, and the run behind it stays where it is.
    if (uiStore.getState().course === null && run === openRun()) await playOn(context, question);
  };
  const revealAs = (right: number): void => {
    if (question.kind === "one")
      context.update((state) => ({ ...state, question: { ...question, right: [right] } }));
    void revealAndPlay();
  };
  const rightAnswer = rightAnswerText(question);
  return (
    <section className="live-poll" data-hide={isRevealed ? "" : hide.join(" ")}>
      <h3 className="teach-question">{question.text}</h3>
      <p className="hint">{`${answers.length} of ${Math.max(answers.length, context.students().length)} answered`}</p>
      {hidesTally && !isRevealed ? null : (
        <HistogramBars bars={labelledBars(isRevealed ? question : withoutRight(question), answers)} />
      )}
      {isRevealed && rightAnswer !== "" ? <p>{`Correct answer: ${rightAnswer}`}</p> : null}
      {isRevealed && question.explanation ? <p>{question.explanation}</p> : null}
      <div className="control-row">
        <Button variant="primary" onPress={isRevealed ? close : () => void revealAndPlay()}>
          {isRevealed ? "Next question" : "Reveal and continue"}
        </Button>
        {isRevealed ? null : <Button onPress={() => void reveal(context)}>Reveal only</Button>}
        {isRevealed ? null : <Button onPress={close}>Discard</Button>}
        {isRevealed ? null : (
          <Button onPress={() => context.update((state) => ({ ...state, hidesTally: !hidesTally }))}>
            {hidesTally ? "Show the tally" : "Hide the tally"}
          </Button>
        )}
      </div>
      {!isRevealed && question.kind === "one" && rightAnswer === "" ? (
        <details className="teach-details">
          <summary>Reveal with a correct answer</summary>
          <div className="control-row">
            {[...question.options.entries()].map(([at, option]) => (
              <Button key={at} onPress={() => revealAs(at)}>
                {option}
              </Button>
            ))}
          </div>
        </details>
      ) : null}
    </section>
  );
}

/** The class sees this screen, and the ranges of a number are cut at the right answer. */
function withoutRight(question: SheetQuestion): SheetQuestion {
  return question.kind === "number" ? { ...question, right: null } : { ...question, right: [] };
}
