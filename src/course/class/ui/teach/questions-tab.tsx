/** Questions on moments of the run that is open: written here, or taken over from a chapter. */

import { useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import { CommandSelect } from "#dashboard/parts/command-select.tsx";
import { Button, IconButton } from "#dashboard/parts/widgets/button.tsx";
import { formatTime } from "#dashboard/parts/widgets/format.ts";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { NOTHING_CARRIED } from "#dashboard/state/carried.ts";
import { WHOLE_PAGE } from "#dashboard/state/display.ts";
import { runStore, uiStore, useRun } from "#dashboard/state/hooks.ts";
import { linkIn } from "#dashboard/state/link-repair.ts";
import { withCode } from "#dashboard/state/retry.ts";
import { addressOfHash, changedHash } from "#dashboard/state/run-spec.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { noteDeliberateSave } from "#dashboard/state/storage/persistence.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { useStoredChapters } from "../../../chapters/ui/stored-course.ts";
import { QUESTIONS_MAX, readSheet, wholeSheet } from "../../results/sheet.ts";
import {
  benchStore,
  changeQuestion,
  type Draft,
  type DraftQuestion,
  type EarlierDraft,
  forgetDraft,
  remember,
  replaceDraft,
} from "./bench-store.ts";
import { draftOf, explainAtUsOf, newQuestion, questionOf } from "./draft.ts";
import { adoptOpenRun, OtherRunNote, otherQuizRun } from "./quiz-run.tsx";

export function QuestionsTab() {
  const session = useSession();
  const title = useStore(benchStore, (state) => state.title);
  const intro = useStore(benchStore, (state) => state.intro);
  const questions = useStore(benchStore, (state) => state.questions);
  const nowUs = useRun((run) => run.nowUs) ?? 0;
  const speed = useRun((run) => run.speed) ?? 1;
  const isFull = questions.length >= QUESTIONS_MAX;
  const list = useRef<HTMLOListElement>(null);
  const add = (): void => {
    void session.transport({ kind: "pause" });
    if (otherQuizRun(session) === undefined) adoptOpenRun(session);
    flushSync(() => benchStore.setState({ questions: [...questions, newQuestion(nowUs, speed)] }));
    list.current?.lastElementChild?.querySelector("textarea")?.focus();
  };
  return (
    <>
      <OtherRunNote />
      <p className="hint">
        Inject the fault that you want to ask about, go back to before it, and add a question. For students,
        the run pauses there until they answer. With an explanation, they then watch the run and read it.
      </p>
      <label className="bench-field">
        Title
        <input
          type="text"
          value={title}
          maxLength={80}
          onChange={(event) => benchStore.setState({ title: event.currentTarget.value })}
        />
      </label>
      <label className="bench-field">
        Introduction, shown above every question
        <textarea
          rows={intro === "" ? 1 : 5}
          value={intro}
          maxLength={1_000}
          onChange={(event) => benchStore.setState({ intro: event.currentTarget.value })}
        />
      </label>
      <ol className="bench-questions" ref={list}>
        {questions.map((question, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: questions have no other name than their place.
          <QuestionForm key={i} place={i} draft={question} nowUs={nowUs} />
        ))}
      </ol>
      <div className="control-row">
        <Button variant="primary" disabled={isFull} onPress={add}>
          {`Add a question at ${formatTime(nowUs)}`}
        </Button>
        {questions.length === 0 ? null : (
          <Button onPress={() => benchStore.setState({ tab: "link" })}>Get the quiz link</Button>
        )}
      </div>
      <FromChapter />
      <FromLink />
      <EarlierDrafts />
    </>
  );
}

function startFrom(next: Partial<Draft>, hashBefore: string, hash: string): void {
  const kept = replaceDraft(next, hashBefore, hash);
  if (kept !== undefined)
    addNotice(uiStore, "info", `Your draft “${kept.title || "Untitled"}” is kept under Earlier drafts.`);
}

/** Opens the run of a prediction's figure, and takes its question over. */
export function FromChapter() {
  const session = useSession();
  const offers = useStoredChapters().flatMap((chapter) =>
    chapter.sections.flatMap(({ title, quizzes = {} }) =>
      Object.entries(quizzes).map(([id, figure]) => ({
        chapter,
        title,
        id,
        figure,
        key: `${chapter.id}/${id}`,
      })),
    ),
  );
  const take = ({ chapter, title, id }: (typeof offers)[number]): Promise<void> =>
    withCode(
      "The chapter",
      async () => (await import("../../../chapters/ui/chapter-quiz.ts")).readQuiz(chapter, id),
      async (quiz) => {
        if (!quiz.ok) return addNotice(uiStore, "problem", `The question was not copied: ${quiz.error}`);
        const { hash, intro, question } = quiz.value;
        const hashBefore = otherQuizRun(session) ?? session.linkHash();
        const address = addressOfHash(hash, runStore);
        if (address === null || !(await session.openLink(address, false))) return;
        // Headline and narration describe the run in words, which would answer the question.
        const hide = [...new Set([...benchStore.getState().hide, "headline", "narration"] as const)];
        startFrom({ title, intro, questions: [question], hide }, hashBefore, hash);
      },
    );
  return (
    <div className="teach-part">
      <CommandSelect
        label="Start from a chapter: a figure’s run and its question"
        options={offers.map(({ key, chapter, figure }) => [key, `${chapter.number} · ${figure}`])}
        verb="Use question"
        onRun={(chosen) => offers.filter(({ key }) => key === chosen).forEach(take)}
      />
    </div>
  );
}

const NO_QUESTIONS = {
  ok: false,
  error: "This link contains no questions; it may have been cut off.",
} as const;

/** What turns a quiz link back into a link to its run. */
const UNSHARED = { display: WHOLE_PAGE, carried: NOTHING_CARRIED, untilUs: null };

/** Restores the questions from a quiz link, for example on another machine. */
function FromLink() {
  const session = useSession();
  const [text, setText] = useState("");
  const open = async (): Promise<void> => {
    const hash = linkIn(text) ?? "";
    const address = addressOfHash(hash, runStore);
    const ask = address?.carried?.ask;
    const read = ask === undefined ? NO_QUESTIONS : readSheet(ask);
    const sheet = read.ok ? wholeSheet(read.value) : read;
    if (address === null || !sheet.ok) {
      addNotice(uiStore, "problem", sheet.ok ? "No run is open yet." : sheet.error);
      return;
    }
    const { display, carried: _carried, ...run } = address;
    const hashBefore = otherQuizRun(session) ?? session.linkHash();
    if (!(await session.openLink({ ...run, atUs: run.atUs ?? 0 }, false))) return;
    const { title, intro = "", questions } = sheet.value;
    const { lock = [], hide = [] } = display ?? {};
    startFrom(
      { title, intro, questions: questions.map(draftOf), lock, hide },
      hashBefore,
      changedHash(hash, UNSHARED, runStore) ?? "",
    );
    remember(ask ?? "");
    noteDeliberateSave();
    setText("");
  };
  return (
    <div className="bench-row">
      <label className="bench-field">
        Or import a quiz link
        <input type="text" value={text} onChange={(event) => setText(event.currentTarget.value)} />
      </label>
      <Button disabled={linkIn(text) === undefined} onPress={() => void open()}>
        Import
      </Button>
    </div>
  );
}

// One question being written: when it is asked, what, and what can be answered.

interface Props {
  readonly place: number;
  readonly draft: DraftQuestion;
  readonly nowUs: number;
}

const KINDS = { one: "Single choice", some: "Multiple choice", number: "Number" } as const;

function QuestionForm({ place, draft, nowUs }: Props) {
  const { atUs, kind, text, options } = draft;
  const question = questionOf(draft);
  const id = useId();
  const form = useRef<HTMLLIElement>(null);
  const change = (part: Partial<DraftQuestion>): void => changeQuestion(place, part);
  // The buttons that set a time are disabled once it is set. A text field would open a phone's keyboard.
  const setTime = (part: Partial<DraftQuestion>): void => {
    form.current?.focus({ preventScroll: true });
    change(part);
  };
  const remove = (): void =>
    benchStore.setState(({ questions }) => ({ questions: questions.filter((_, i) => i !== place) }));
  return (
    <li className="slab bench-question" ref={form} tabIndex={-1}>
      <div className="bench-row">
        <span className="bench-place">{`${place + 1} · ${formatTime(atUs)}`}</span>
        <Button
          disabled={atUs === nowUs}
          hint={`Move this question to ${formatTime(nowUs)}`}
          onPress={() => setTime({ atUs: nowUs })}
        >
          Move here
        </Button>
        <IconButton label={`Remove question ${place + 1}`} icon={<Icon name="close" />} onPress={remove} />
      </div>
      <select
        aria-label={`Type of question ${place + 1}`}
        value={kind}
        onChange={(event) => change({ kind: event.currentTarget.value as DraftQuestion["kind"] })}
      >
        {Object.entries(KINDS).map(([value, title]) => (
          <option key={value} value={value}>
            {title}
          </option>
        ))}
      </select>
      <label className="bench-field">
        {`Question ${place + 1}`}
        <textarea
          rows={2}
          maxLength={400}
          value={text}
          aria-describedby={question.ok ? undefined : id}
          onChange={(event) => change({ text: event.currentTarget.value })}
        />
      </label>
      {kind === "number" ? (
        <NumberFields draft={draft} change={change} />
      ) : (
        <label className="bench-field">
          {`Answers, one per line; mark correct ones with *${kind === "some" ? ", or add “* none of them”" : ""}`}
          <textarea
            rows={4}
            value={options}
            placeholder={"n1\n* n2\nnobody"}
            onChange={(event) => change({ options: event.currentTarget.value })}
          />
        </label>
      )}
      <ExplanationFields
        place={place}
        draft={draft}
        nowUs={nowUs}
        onHere={() => setTime({ explainAtUs: nowUs })}
      />
      {question.ok ? null : <p className="hint" id={id}>{`Incomplete: ${question.error}`}</p>}
    </li>
  );
}

function ExplanationFields({ place, draft, nowUs, onHere }: Props & { readonly onHere: () => void }) {
  const { atUs, explanation = "" } = draft;
  const explainAtUs = explainAtUsOf(draft);
  return (
    <>
      <label className="bench-field">
        Explanation (optional)
        <textarea
          rows={explanation === "" ? 1 : 4}
          maxLength={2_000}
          value={explanation}
          onChange={(event) => changeQuestion(place, { explanation: event.currentTarget.value })}
        />
      </label>
      {explanation === "" ? null : (
        <div className="bench-row">
          <span className="bench-place">{`Shown at ${formatTime(explainAtUs)}`}</span>
          <Button
            disabled={nowUs < atUs || nowUs === explainAtUs}
            hint="Go to where the run shows the answer, and press this"
            onPress={onHere}
          >
            Explain here
          </Button>
        </div>
      )}
    </>
  );
}

const FIELDS = [
  ["min", "From"],
  ["max", "To"],
  ["step", "Step"],
  ["unit", "Unit"],
  ["right", "Correct answer"],
  ["tolerance", "Tolerance"],
] as const;

function NumberFields({
  draft,
  change,
}: {
  readonly draft: DraftQuestion;
  readonly change: (part: Partial<DraftQuestion>) => void;
}) {
  return (
    <div className="bench-numbers">
      {FIELDS.map(([name, title]) => (
        <label key={name} className="bench-field">
          {title}
          <input
            type="text"
            inputMode={name === "unit" ? "text" : "decimal"}
            value={draft[name]}
            onChange={(event) => change({ [name]: event.currentTarget.value })}
          />
        </label>
      ))}
    </div>
  );
}

// Drafts that a chapter's question or a quiz link has replaced. They stay, with their runs, until the teacher deletes them.

function EarlierDrafts() {
  const session = useSession();
  const drafts = useStore(benchStore, (state) => state.earlier);
  if (drafts.length === 0) return null;
  const restore = async (earlier: EarlierDraft): Promise<void> => {
    const address = addressOfHash(earlier.hash, runStore);
    replaceDraft(earlier.draft, otherQuizRun(session) ?? session.linkHash(), earlier.hash);
    forgetDraft(earlier);
    if (address !== null) await session.openLink(address, false);
  };
  return (
    <section className="bench-earlier teach-part" aria-label="Earlier drafts">
      <h3>Earlier drafts</h3>
      {drafts.map((earlier) => {
        const { title, questions } = earlier.draft;
        const name = `${title || "Untitled"} (${pluralize(questions.length, "question")})`;
        return (
          // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be a flex row with its legend.
          <div key={JSON.stringify(earlier)} className="bench-row" role="group" aria-label={name}>
            <span>{name}</span>
            <Button onPress={() => void restore(earlier)}>Restore</Button>
            <Button onPress={() => forgetDraft(earlier)}>Delete</Button>
          </div>
        );
      })}
    </section>
  );
}
