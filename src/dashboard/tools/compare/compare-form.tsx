/** The form that chooses how run B differs and starts the comparison. */
import { type FormEvent, useEffect, useId, useState } from "react";
import { isSameInput, type Variation } from "#analysis/variants/variation.ts";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import { hasOwnTeam } from "#catalog/folders.ts";
import type { ActiveFeature, TimelineAssigns } from "#worker/assigns/views.ts";
import type { RunSpec, Variations } from "#worker/compare-protocol.ts";
import { inputTitle } from "../../state/compare-messages.ts";
import { useCompare } from "../../state/compare-store.ts";
import { addedFeatures, featureChoices, toggled } from "../../state/feature-choices.ts";
import { runStore, useAssigns, useRun } from "../../state/hooks.ts";
import { parseSeed } from "../../state/url-state.ts";
import type { ComparisonActions } from "../../state/use-comparison.ts";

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

// The changes that the compare form offers for run B, and the parsing of a choice and its value.

export interface ChoiceGroup {
  readonly title: string;
  readonly entries: readonly { readonly id: string; readonly text: string }[];
}

/** A branch of the run other than the open one. */
export type OtherBranch = Extract<Variation, { readonly kind: "branch" }>;

export function otherBranches(timeline: TimelineAssigns | null): readonly OtherBranch[] {
  if (timeline === null) return [];
  return timeline.branchOrder.flatMap((id) => {
    const name = timeline.branches[id]?.name ?? id;
    const inputs = timeline.recipes[id]?.inputs;
    return id === timeline.branch || inputs === undefined ? [] : [{ kind: "branch", id, name, inputs }];
  });
}

export function choiceGroups(
  a: RunSpec | null,
  choices: Variations | null,
  branches: readonly OtherBranch[] = [],
  features: readonly ActiveFeature[] | null = null,
): readonly ChoiceGroup[] {
  const switches =
    features === null || hasOwnTeam({ features }) ? [] : featureChoices(features, addedFeatures(features));
  const groups: ChoiceGroup[] = [
    {
      title: "Scenario parameter",
      entries: (choices?.parameters ?? []).map(({ name, title }) => ({
        id: `parameter ${name}`,
        text: title,
      })),
    },
    {
      title: "Feature",
      entries: switches
        .filter(({ isFixed, conflict }) => !isFixed && conflict === undefined)
        .map(({ id, title, isOn }) => ({
          id: `feature ${id}`,
          text: `${isOn ? "Without" : "With"}: ${title}`,
        })),
    },
    { title: "Randomness", entries: [{ id: "seed", text: "Another seed" }] },
    {
      title: "Another branch of this run",
      entries: branches.map(({ id, name }) => ({ id: `branch ${id}`, text: name })),
    },
    {
      title: "Without an intervention",
      entries: (a?.inputs ?? []).map((input, index) => ({ id: `input ${index}`, text: inputTitle(input) })),
    },
    {
      title: "With a seeded bug",
      entries: (choices?.defects ?? []).map(({ id, description }) => ({
        id: `bug ${id}`,
        text: description,
      })),
    },
  ];
  return groups.filter(({ entries }) => entries.length > 0);
}

/** An initial value for the field, clearly different from the run's. */
export function suggestedValue(id: string, a: RunSpec | null, choices: Variations | null): string | null {
  const [kind, name = ""] = id.split(" ");
  if (kind === "seed") return String(((a?.seed ?? 0) + 1) % 4_294_967_296);
  if (kind !== "parameter") return null;
  const spec = choices?.parameters.find((parameter) => parameter.name === name);
  const now = a?.parameters?.[name] ?? defaultsOf(choices?.parameters ?? [])[name];
  if (typeof now === "boolean") return String(!now);
  if (typeof now !== "number") return spec?.choices?.find((word) => word !== now) ?? String(now ?? "");
  const up = now === 0 ? 1 : now * (Number.isInteger(now) ? 2 : 10);
  const isAllowed = up <= (spec?.max ?? Number.POSITIVE_INFINITY);
  return String(
    isAllowed
      ? Number(up.toPrecision(6))
      : Math.max(spec?.min ?? 0, spec?.isWhole ? Math.floor(now / 2) : now / 2),
  );
}

/** The allowed values of an enumerated parameter. */
export function wordsFor(id: string, choices: Variations | null): readonly string[] {
  const name = id.replace(/^parameter /, "");
  return choices?.parameters.find((parameter) => parameter.name === name)?.choices ?? [];
}

interface OpenRunParts {
  readonly branches?: readonly OtherBranch[];
  readonly features?: readonly ActiveFeature[] | null;
  readonly inputs?: RunSpec["inputs"] | undefined;
}

/** The variation, or a sentence that says what is wrong with the value. */
export function variationOf(
  id: string,
  value: string,
  { branches = [], features = null, inputs = [] }: OpenRunParts = {},
): Variation | string {
  const [kind, name = ""] = id.split(" ");
  if (kind === "seed") {
    const seed = parseSeed(value);
    return typeof seed === "string" ? seed : { kind: "seed", seed };
  }
  if (kind === "branch")
    return branches.find((branch) => branch.id === name) ?? "This branch no longer exists.";
  if (kind === "feature") return { kind: "features", features: toggled(addedFeatures(features ?? []), name) };
  if (kind === "input") {
    const input = inputs[Number(name)];
    return input ? { kind: "without_input", input } : "This run no longer has that action.";
  }
  if (kind === "bug") return { kind: "bug", id: name };
  const text = value.trim();
  if (text === "") return "Enter a value for the parameter.";
  if (text === "true" || text === "false") return { kind: "parameter", name, value: text === "true" };
  return { kind: "parameter", name, value: Number.isFinite(Number(text)) ? Number(text) : text };
}

/** The entry and the value that give this variation. Undefined if the form has no such entry. */
function choiceOf(
  variation: Variation,
  features: readonly ActiveFeature[] | null,
  inputs: RunSpec["inputs"],
): { readonly id: string; readonly value?: string } | undefined {
  switch (variation.kind) {
    case "parameter":
      return { id: `parameter ${variation.name}`, value: String(variation.value) };
    case "seed":
      return { id: "seed", value: String(variation.seed) };
    case "without_input":
      return { id: `input ${inputs.findIndex((input) => isSameInput(input, variation.input))}` };
    case "bug":
    case "branch":
      return { id: `${variation.kind} ${variation.id}` };
    case "features": {
      const [inA, inB] = [addedFeatures(features ?? []), variation.features];
      const switched = [...inB, ...inA].find((id) => inA.includes(id) !== inB.includes(id));
      return switched === undefined ? undefined : { id: `feature ${switched}` };
    }
    default:
      return undefined;
  }
}
