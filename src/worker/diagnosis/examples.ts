/** The example projects, each as the bundle that dropping its folder would give. */

import { bundleOf } from "#elixir/project/bundle.ts";
import { inPathOrder } from "#elixir/project/files.ts";
import { attach } from "../attachments/attach.ts";
import type { Parameters } from "../protocol.ts";
import { approveCode } from "../sandbox/approval.ts";
import { CLUSTER_EXAMPLE, CODE_PARAMETER, ELIXIR_APPLICATION, type UserCode } from "../user-code.ts";
import { APPLICATION_PARAMETERS } from "./projects.ts";

const SOURCES = import.meta.glob<string>(
  ["../../../examples/*/**/*.{ex,exs}", "!**/examples/{playground,roadmap}/*"],
  {
    query: "?raw",
    import: "default",
    eager: true,
  },
);

export function exampleProject(name: string): UserCode {
  const folder = `../../../examples/${name.slice("example-".length)}/`;
  const files = Object.entries(SOURCES).flatMap(([path, text]) =>
    path.startsWith(folder) ? { file: path.slice(folder.length), text } : [],
  );
  return { fileName: `${name}.ex`, text: bundleOf(inPathOrder(files)) };
}

/** It runs in the sandbox like any project. Being part of the app, it needs no approval by the user. */
export function exampleRun(name: string): { readonly scenario: string; readonly parameters: Parameters } {
  const { fileName, text } = exampleProject(name);
  const reference = attach(fileName, text);
  approveCode(reference);
  return {
    scenario: ELIXIR_APPLICATION,
    parameters: {
      ...(!name.startsWith(CLUSTER_EXAMPLE) && APPLICATION_PARAMETERS),
      [CODE_PARAMETER]: reference,
    },
  };
}
