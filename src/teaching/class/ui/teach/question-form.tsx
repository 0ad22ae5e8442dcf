/** One question being written: when it is asked, what, and what can be answered. */
import { useId, useRef } from "react";
import { Button, IconButton } from "../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../web/widgets/format.ts";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { benchStore, changeQuestion, type DraftQuestion } from "./bench-store.ts";
import { explainAtUsOf, questionOf } from "./draft.ts";

interface Props {
  readonly place: number;
  readonly draft: DraftQuestion;
  readonly nowUs: number;
}

const KINDS = { one: "Single choice", some: "Multiple choice", number: "Number" } as const;

export function QuestionForm({ place, draft, nowUs }: Props) {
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
