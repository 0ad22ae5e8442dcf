/** The changes that the compare form offers for run B, and the parsing of a choice and its value. */

import { isSameInput, type Variation } from "../../analysis/variants/variation.ts";
import { hasOwnTeam } from "../../catalog/folders.ts";
import { defaultsOf } from "../../engine/world/parameter-defaults.ts";
import type { ActiveFeature, TimelineAssigns } from "../../host/assigns/views.ts";
import type { RunSpec, Variations } from "../../host/compare-protocol.ts";
import { inputTitle } from "../state/compare-messages.ts";
import { addedFeatures, featureChoices, toggled } from "../state/feature-choices.ts";
import { parseSeed } from "../state/url-state.ts";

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
export function choiceOf(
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
