/** A user's TypeScript, Python or Elixir file in a run: the file parameter `code`. A run that has it takes its scenario from that file. */

import { CODE_PARAMETER, fileNameOf, isReference, referencesIn } from "#beam/world/attachments.ts";
import type { Parameters } from "#beam/world/scenario.ts";

export { CODE_PARAMETER };

export interface UserCode {
  readonly fileName: string;
  readonly text: string;
}

/** The scenario of a user's ExUnit tests. */
export const TESTS_SCENARIO = "elixir-tests";

export function isPython(fileName: string): boolean {
  return /\.py$/i.test(fileName);
}

export function isLabFile(fileName: string): boolean {
  return fileName.endsWith(".lab.ts");
}

/** The reference of a run's code, if it has any. */
export function codeIn(parameters: Parameters | undefined): string | undefined {
  const value = parameters?.[CODE_PARAMETER];
  return isReference(value) ? value : undefined;
}

/** All files that a run executes, and that therefore need approval: a lab file, if it has one, and then its code. */
export function programsIn(parameters: Parameters | undefined): readonly string[] {
  const code = codeIn(parameters);
  return code === undefined
    ? []
    : [...referencesIn(parameters).filter((file) => isLabFile(fileNameOf(file))), code];
}

/** Whether the run's code is the solution of a lab. */
export function isLabRun(parameters: Parameters | undefined): boolean {
  return programsIn(parameters).length > 1;
}

/** Runs with the same key can share a worker. It is empty for those that need no sandbox. */
export function sandboxKeyOf(parameters: Parameters | undefined): string {
  return codeIn(parameters) === undefined ? "" : referencesIn(parameters).toSorted().join();
}

/** The id of the scenario that runs a user's Elixir application. */
export const ELIXIR_APPLICATION = "elixir-application";

/** It and its twin run on several nodes. The other examples open on their diagnosis. */
export const CLUSTER_EXAMPLE = "example-singleton";

/** The Mix projects in `examples/`. Links, the gallery and the course name them like scenarios; the prefix keeps them apart from users' ids. */
export const EXAMPLE_PROJECTS = [
  "example-shop",
  "example-shop-repaired",
  CLUSTER_EXAMPLE,
  `${CLUSTER_EXAMPLE}-repaired`,
] as const;

export const isExampleProject = (id: string): boolean => EXAMPLE_PROJECTS.some((name) => name === id);

/** Whether a run of this scenario has a project that can be diagnosed. */
export const isProjectScenario = (id: string): boolean => id === ELIXIR_APPLICATION || id === TESTS_SCENARIO;
