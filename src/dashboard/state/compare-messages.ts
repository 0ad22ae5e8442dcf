/** Describes the differences between two runs: one line for the seed, each parameter, intervention and seeded bug. */

import { ActionSet } from "#beam/world/faults/action-set.ts";
import { describeAction } from "#beam/world/input.ts";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { RunSpec, Variations } from "#worker/compare-protocol.ts";
import type { InputRecord } from "#worker/protocol.ts";
import { runStore } from "./hooks.ts";
import { writeSeconds } from "./virtual-time.ts";

export interface SpecDifference {
  readonly title: string;
  readonly a: string;
  readonly b: string;
}

/** `choices` gives parameters their names and the scenario's own values. */
export function specDifferences(
  a: RunSpec,
  b: RunSpec,
  choices: Variations | null,
): readonly SpecDifference[] {
  const rows: SpecDifference[] = [];
  const add = (title: string, left: string, right: string): void => {
    if (left !== right) rows.push({ title, a: left, b: right });
  };
  add("Scenario", a.scenario, b.scenario);
  add("Seed", String(a.seed), String(b.seed));
  const specs = new Map((choices?.parameters ?? []).map((spec) => [spec.name, spec]));
  // With the defaults, so that a parameter which only one run sets has a value in both.
  const [inA, inB] = [a, b].map(({ parameters = {} }) => ({
    ...defaultsOf(choices?.parameters ?? []),
    ...parameters,
  }));
  const names = new Set(Object.keys({ ...inA, ...inB }));
  add(
    "Features",
    String(a.parameters?.["with" satisfies keyof PlatformParameters] || "none"),
    String(b.parameters?.["with" satisfies keyof PlatformParameters] || "none"),
  );
  names.delete("with");
  for (const name of [...names].sort())
    add(specs.get(name)?.title ?? name, String(inA?.[name] ?? "default"), String(inB?.[name] ?? "default"));
  const has = (run: RunSpec, input: InputRecord): boolean =>
    run.inputs.some((other) => JSON.stringify(other) === JSON.stringify(input));
  for (const input of a.inputs) if (!has(b, input)) add(inputTitle(input), "applied", "omitted");
  for (const input of b.inputs) if (!has(a, input)) add(inputTitle(input), "omitted", "applied");
  const defects = new Set([...(a.defects ?? []), ...(b.defects ?? [])]);
  for (const id of defects) {
    const title = choices?.defects.find((seededBug) => seededBug.id === id)?.description ?? id;
    const isIn = (run: RunSpec): string => ((run.defects ?? []).includes(id) ? "present" : "absent");
    add(`Seeded bug: ${title}`, isIn(a), isIn(b));
  }
  return rows;
}

/** An intervention as a line: when, and what. */
export function inputTitle({ atUs, action }: InputRecord): string {
  // A user's action is written by its kind and fields, also if a built-in one has its name.
  const isOwn = runStore.getState().assigns.run?.customActions?.some(({ kind }) => kind === action.kind);
  return `t ${writeSeconds(atUs)} s: ${describeAction(action, isOwn ? new ActionSet([]) : ALL_ACTIONS)}`;
}
