/** The form that chooses how run B differs and starts the comparison. */
import { type FormEvent, useEffect, useId, useState } from "react";
import { useCompare } from "../state/compare-store.ts";
import { runStore, useAssigns, useRun } from "../state/hooks.ts";
import type { ComparisonActions } from "./use-comparison.ts";
import {
  choiceGroups,
  choiceOf,
  type OtherBranch,
  otherBranches,
  suggestedValue,
  variationOf,
  wordsFor,
} from "./variation-choice.ts";

export function CompareForm({ comparison }: { readonly comparison: ComparisonActions }) {
  const choices = useCompare((state) => state.choices);
  const compared = useCompare((state) => state.variation);
  const scenario = useRun((run) => run.scenario);
  // These subscriptions re-render the form when the run or its inputs change.
  useRun((run) => run.inputs.length);
  useRun((run) => run.seed);
  const a = comparison.readRun();
  const branches = useOtherBranches();
  const features = useRun((run) => run.features) ?? null;
  const groups = choiceGroups(a, choices, branches, features);
  const shown = compared && choiceOf(compared, features, a?.inputs ?? []);
  const [chosen, setChosen] = useFollowing(shown?.id ?? null);
  const [typed, setTyped] = useFollowing(shown?.value ?? null);
  const [problem, setProblem] = useState<string | null>(null);
  const ids = groups.flatMap(({ entries }) => entries.map((entry) => entry.id));
  const choice = chosen !== null && ids.includes(chosen) ? chosen : (ids[0] ?? "seed");
  const suggested = suggestedValue(choice, a, choices);
  const value = typed ?? suggested ?? "";
  const problemId = useId();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const variation = variationOf(choice, value, { branches, features, inputs: a?.inputs });
    if (typeof variation === "string") return setProblem(variation);
    setProblem(null);
    // The default choice changes when the parameters arrive; the form keeps showing what is being compared.
    setChosen(choice);
    void comparison.start(variation);
  };
  const choose = (id: string) => {
    setChosen(id);
    setTyped(null);
    setProblem(null);
  };
  return (
    <form className="compare-form" onSubmit={submit} key={scenario}>
      <label>
        <span>Change in B</span>
        <select value={choice} onChange={(event) => choose(event.currentTarget.value)}>
          {groups.map(({ title, entries }) => (
            <optgroup key={title} label={title}>
              {entries.map(({ id, text }) => (
                <option key={id} value={id}>
                  {text}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </label>
      {suggested === null ? null : (
        <ValueField
          value={value}
          words={wordsFor(choice, choices)}
          problemId={problem === null ? null : problemId}
          onType={setTyped}
        />
      )}
      <button type="submit" className="button button-primary">
        {compared === null ? "Compare" : "Compare again"}
      </button>
      {problem === null ? null : (
        <p className="compare-problem" id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}

/** Re-renders when a branch is added or opened. */
function useOtherBranches(): readonly OtherBranch[] {
  useAssigns("timeline", (timeline) => timeline.recipes);
  useAssigns("timeline", (timeline) => timeline.branch);
  return otherBranches(runStore.getState().assigns.timeline ?? null);
}

interface ValueFieldProps {
  readonly value: string;
  /** Suggestions shown while typing. Empty if any value is allowed. */
  readonly words: readonly string[];
  /** Id of the element that shows the validation error. */
  readonly problemId: string | null;
  readonly onType: (value: string) => void;
}

function ValueField({ value, words, problemId, onType }: ValueFieldProps) {
  const id = useId();
  return (
    <label htmlFor={id}>
      <span>Value in B</span>
      <input
        id={id}
        className="data"
        value={value}
        size={12}
        list={`${id}-words`}
        autoComplete="off"
        aria-invalid={problemId !== null}
        aria-describedby={problemId ?? undefined}
        onChange={(event) => onType(event.currentTarget.value)}
      />
      <datalist id={`${id}-words`}>
        {words.map((word) => (
          <option key={word} value={word} />
        ))}
      </datalist>
    </label>
  );
}

/** A field of the form. It follows a comparison that was started without the form, as by a timeline or after a reload. */
function useFollowing(compared: string | null): readonly [string | null, (value: string | null) => void] {
  const [value, setValue] = useState(compared);
  useEffect(() => {
    if (compared !== null) setValue(compared);
  }, [compared]);
  return [value, setValue];
}
