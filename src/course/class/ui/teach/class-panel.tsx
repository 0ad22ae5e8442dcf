/**
 * The students' panel for a teacher's questions. The run plays up to each question and pauses until it is answered.
 * The last step shows a result code to hand in.
 *
 * Invariant: a damaged link says which question is damaged and shows the others; it never yields an unreadable code.
 */
import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { Button, IconButton } from "#dashboard/parts/widgets/button.tsx";
import { formatTime } from "#dashboard/parts/widgets/format.ts";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { NOTHING_CARRIED } from "#dashboard/state/carried.ts";
import { runStore, uiStore, useRun, useUi } from "#dashboard/state/hooks.ts";
import { exactNowUs } from "#dashboard/state/scrubbing.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { useLinkRefusal } from "#dashboard/state/use-link-refusal.ts";
import { readGuess } from "../../../questions/model/guess.ts";
import { QuestionField } from "../../../questions/ui/question-field.tsx";
import { writeCode } from "../../results/result-code.ts";
import { readSheet, type Sheet, type SheetQuestion, sheetSeal, wholeSheet } from "../../results/sheet.ts";
import { CLASS_WORDS } from "./class-messages.ts";
import { changeWork, guessKey, NO_WORK, type Work, workStore } from "./class-work.ts";
import { GivenAnswer } from "./given-answer.tsx";
import { CollapseButton, PhoneTransport } from "./phone-controls.tsx";
import "./panel.css";
import "./class.css";

export function ClassPanel() {
  const ask = useUi((state) => state.carried.ask) ?? "";
  const read = useMemo(() => readSheet(ask), [ask]);
  const whole = useMemo(() => (read.ok ? wholeSheet(read.value) : read), [read]);
  useLinkRefusal(!whole.ok && ask);
  const [isCollapsed, setIsCollapsed] = useState(false);
  const title = (read.ok && read.value.title) || CLASS_WORDS.class;
  return (
    <aside
      className="side-panel teach-panel class"
      data-size={isCollapsed ? "bar" : "full"}
      aria-label={CLASS_WORDS.class}
    >
      <header className="panel-header teach-header">
        <h2>{title}</h2>
        <CollapseButton isCollapsed={isCollapsed} onChange={setIsCollapsed} />
        <IconButton label={CLASS_WORDS.hide} icon={<Icon name="close" />} onPress={putAside} />
      </header>
      <div className="teach-body">
        {whole.ok ? (
          <ClassQuestions key={ask} sheet={whole.value} />
        ) : (
          <>
            <p role="alert">{whole.error}</p>
            <p>{CLASS_WORDS.askAgain}</p>
            <Remains questions={read.ok ? read.value.questions : []} title={CLASS_WORDS.readable} />
          </>
        )}
      </div>
    </aside>
  );
}

/** Hides the questions to make room for the inspector. A notice offers the way back until it is dismissed. */
function putAside(): void {
  const { hidden, show } = CLASS_WORDS;
  const { carried } = uiStore.getState();
  uiStore.setState({ carried: NOTHING_CARRIED });
  const press = (): void =>
    uiStore.setState(({ notices }) => ({ carried, notices: notices.filter(({ text }) => text !== hidden) }));
  addNotice(uiStore, "info", hidden, { label: show, press });
}

interface RemainsProps {
  readonly questions: readonly (Sheet["questions"][number] | null)[];
  readonly title: string;
}

function Remains({ questions, title }: RemainsProps) {
  if (questions.every((question) => question === null)) return null;
  return (
    <section>
      <p className="hint">{title}</p>
      <ol className="class-remains">
        {questions.flatMap((question, i) =>
          question === null
            ? []
            : [
                // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
                <li key={i} value={i + 1}>
                  {question.text}
                </li>,
              ],
        )}
      </ol>
    </section>
  );
}

// One question or explanation after the other, each at its moment of the run; then the code.

export function ClassQuestions({ sheet }: { readonly sheet: Sheet }) {
  const id = useMemo(() => sheetSeal(sheet, 6), [sheet]);
  const work = useStore(workStore, (works) => works[id]) ?? NO_WORK;
  const session = useSession();
  useLeadIn(sheet.questions[0]?.atUs ?? 0);
  const step = nextStep(sheet, work);
  const question = step && sheet.questions[step.place];
  const finishStep = (change: Partial<Work>): void => {
    changeWork(id, change);
    const coming = nextStep(sheet, { ...work, ...change });
    const nowUs = exactNowUs(runStore.getState()) ?? 0;
    if (coming === undefined && step?.kind === "question") void session.transport({ kind: "play" });
    else if (coming !== undefined && coming.atUs > nowUs) void session.goOn(coming.atUs, false);
  };
  return (
    <>
      <PhoneTransport />
      {step === undefined || question === undefined ? (
        <ClassCode id={id} sheet={sheet} work={work} />
      ) : (
        <>
          {sheet.intro === undefined || step.kind === "explanation" ? null : (
            <p className="class-intro">{sheet.intro}</p>
          )}
          <p className="hint">{`${CLASS_WORDS.question} ${step.place + 1} ${CLASS_WORDS.of} ${sheet.questions.length}`}</p>
          <AtItsMoment key={`${step.kind} ${step.place}`} step={step}>
            {step.kind === "question" ? (
              <Prediction {...{ id, question, work, finishStep }} place={step.place} />
            ) : (
              <>
                <div className="class-review">
                  <dl>
                    <GivenAnswer
                      question={question}
                      answer={readGuess(question, work.guesses[guessKey(step.place)])}
                    />
                  </dl>
                </div>
                <div className="control-row">
                  <Button
                    variant="primary"
                    onPress={() => finishStep({ explained: [...(work.explained ?? []), step.place] })}
                  >
                    {CLASS_WORDS.goOn}
                  </Button>
                </div>
              </>
            )}
          </AtItsMoment>
        </>
      )}
    </>
  );
}

/** A link that starts shortly before the first question opens paused, like every link with a time. This plays it, once. */
function useLeadIn(firstUs: number): void {
  const session = useSession();
  const hasPlayed = useRef(false);
  const isAtStart = useRun(
    (run) => run.seekPercent === null && run.untilUs === firstUs && run.nowUs > 0 && run.nowUs < firstUs,
  );
  useEffect(() => {
    if (!isAtStart || hasPlayed.current) return;
    hasPlayed.current = true;
    // A run that is playing stops there by itself, and may have arrived before the worker reads the request.
    if (!runStore.getState().assigns.run?.playing) void session.goOn(firstUs, false);
  }, [isAtStart, session, firstUs]);
}

interface PredictionProps {
  /** The sheet's id. */
  readonly id: string;
  readonly question: SheetQuestion;
  readonly place: number;
  readonly work: Work;
  readonly finishStep: (change: Partial<Work>) => void;
}

function Prediction({ id, question, place, work, finishStep }: PredictionProps) {
  const done = work.done + 1;
  const { [guessKey(place)]: guess, ...others } = work.guesses;
  return (
    <>
      <QuestionField
        {...{ question, guess }}
        picksInPicture
        onGuess={(text) => changeWork(id, { guesses: { ...others, [guessKey(place)]: text } })}
      />
      <div className="control-row">
        <Button
          variant="primary"
          disabled={readGuess(question, guess) === null}
          onPress={() => finishStep({ done })}
        >
          {CLASS_WORDS.answer}
        </Button>
        <Button onPress={() => finishStep({ done, guesses: others })}>{CLASS_WORDS.skip}</Button>
      </div>
    </>
  );
}

interface MomentProps {
  readonly step: ClassStep;
  readonly children: React.ReactNode;
}

/** Shows a step once its moment was reached, or a violation has ended the run before it, and holds the run there. */
function AtItsMoment({ step: { kind, atUs }, children }: MomentProps) {
  const session = useSession();
  const block = useRef<HTMLDivElement>(null);
  const isThere =
    useRun(
      (run) =>
        run.seekPercent === null &&
        (run.nowUs >= atUs || Object.values(run.invariants).some(({ violation }) => violation)),
    ) ?? false;
  const isBeyond = useRun((run) => run.playing && run.seekPercent === null && run.nowUs >= atUs) ?? false;
  const [wasThere, setWasThere] = useState(false);
  useEffect(() => {
    if (isBeyond) void session.transport({ kind: "pause" });
  }, [isBeyond, session]);
  useEffect(() => {
    if (!isThere) return;
    setWasThere(true);
    block.current?.focus();
  }, [isThere]);
  if (isThere || wasThere)
    return (
      <div ref={block} tabIndex={-1} className="class-question">
        {children}
      </div>
    );
  const [waiting, playThere, goThere] =
    kind === "question"
      ? [CLASS_WORDS.waiting, CLASS_WORDS.playThere, CLASS_WORDS.goThere]
      : [CLASS_WORDS.watching, CLASS_WORDS.playToExplanation, CLASS_WORDS.goToExplanation];
  return (
    <div className="class-waiting">
      <p role="status">{waiting.replace("{time}", formatTime(atUs))}</p>
      <div className="control-row">
        <Button onPress={() => void session.goOn(atUs, false)}>{playThere}</Button>
        <Button onPress={() => void session.goOn(atUs, true)}>{goThere}</Button>
      </div>
    </div>
  );
}

// The order in which a student meets a sheet's questions and explanations.

export interface ClassStep {
  readonly kind: "question" | "explanation";
  /** Of the question. */
  readonly place: number;
  readonly atUs: number;
}

/**
 * Undefined at the end. Within one moment, a question of an earlier moment is explained before the next is asked. Questions that
 * share their moment are all asked first, so that no explanation gives their answers away.
 */
export function nextStep(
  { questions }: Sheet,
  { done, explained = [] }: Pick<Work, "done" | "explained">,
): ClassStep | undefined {
  const asked = questions[done];
  const steps: ClassStep[] = asked === undefined ? [] : [{ kind: "question", place: done, atUs: asked.atUs }];
  for (const [place, { explainAtUs }] of questions.slice(0, done).entries())
    if (explainAtUs !== undefined && !explained.includes(place))
      steps.push({ kind: "explanation", place, atUs: explainAtUs });
  const askedUs = ({ place }: ClassStep): number => questions[place]?.atUs ?? 0;
  return steps.sort((a, b) => a.atUs - b.atUs || askedUs(a) - askedUs(b))[0];
}

// The final step for a student: the result code, in groups that can be read aloud, and the answers given.

interface Props {
  readonly id: string;
  readonly sheet: Sheet;
  readonly work: Work;
}

function ClassCode({ id, sheet, work }: Props) {
  const answers = sheet.questions.map((question, place) =>
    readGuess(question, work.guesses[guessKey(place)]),
  );
  const code = writeCode(sheet, answers);
  const name = work.name.trim();
  const line = name === "" ? code : `${name}: ${code}`;
  const heading = useRef<HTMLParagraphElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(line);
      addNotice(uiStore, "info", CLASS_WORDS.copied);
    } catch {
      addNotice(uiStore, "problem", CLASS_WORDS.notCopied);
    }
  };
  return (
    <>
      <p ref={heading} tabIndex={-1} className="teach-question">
        {CLASS_WORDS.done}
      </p>
      <output className="class-code data">{line}</output>
      <div className="control-row">
        <Button variant="primary" onPress={() => void copy()}>
          {CLASS_WORDS.copy}
        </Button>
        <Button onPress={() => changeWork(id, { ...NO_WORK, name: work.name })}>{CLASS_WORDS.again}</Button>
      </div>
      <label className="class-name">
        {CLASS_WORDS.name}
        <input
          type="text"
          maxLength={24}
          autoComplete="off"
          value={work.name}
          onChange={(event) => changeWork(id, { name: event.currentTarget.value.replace(/[:\n]/g, "") })}
        />
      </label>
      <p className="hint">{CLASS_WORDS.aloud}</p>
      <section className="teach-part class-review">
        <h3>{CLASS_WORDS.yours}</h3>
        <dl>
          {sheet.questions.map((question, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
            <GivenAnswer key={i} question={question} answer={answers[i] ?? null} />
          ))}
        </dl>
      </section>
      <p className="hint">{CLASS_WORDS.stored}</p>
    </>
  );
}
