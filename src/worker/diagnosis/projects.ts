/** The runs of a Mix project that its diagnosis is shown on. It needs no compiler. */

import { decodeBytes } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { bundleOf, filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import { TESTS_MARK } from "#elixir/project/files.ts";
import { storedBytes } from "../attachments/store.ts";
import type { Parameters } from "../protocol.ts";
import { codeIn, type UserCode } from "../user-code.ts";

/** Those of `mabeam diagnose`, so that the page reports the same. */
export const DIAGNOSIS_SEED = 1;
export const APPLICATION_PARAMETERS: Parameters = { nodes: 1 };

export const isMixProject = ({ text }: UserCode): boolean => /^# ==> mix\.exs <==/m.test(text);

/** The live run of a library is an idle node, on which its code is loaded for the console. */
const IDLE_NODE: ProjectFile = {
  file: "mabeam/idle_node.exs",
  text: "defmodule IdleNode.Simulation do\n  use MABEAM.Simulation\n  def children, do: []\nend\n",
};

export const marked = ({ fileName, text }: UserCode, mark: ProjectFile): UserCode => ({
  fileName,
  text: `${text}${text.endsWith("\n") ? "" : "\n"}${bundleOf([mark])}`,
});

/** The code of a project's live run. */
export function liveCodeOf(project: UserCode): UserCode {
  const starts = ({ file, text }: ProjectFile): boolean =>
    !file.startsWith("deps/") &&
    (file.endsWith("mix.exs") ? /^[^#\n]*\bmod: /m : /^\s*use MABEAM\.Simulation\b/m).test(text);
  return filesOfBundle(project.fileName, project.text).some(starts) ? project : marked(project, IDLE_NODE);
}

/** The code whose scenario is the project's tests. */
export const withTests = (project: UserCode): UserCode => marked(project, TESTS_MARK);

/** The project of a run, without the files that choose what runs. */
export function projectIn(parameters: Parameters | undefined): UserCode | undefined {
  const reference = codeIn(parameters) ?? "";
  const bytes = storedBytes(reference);
  if (bytes === undefined) return undefined;
  const text = decodeBytes(bytes)
    .replace(bundleOf([TESTS_MARK]), "")
    .replace(bundleOf([IDLE_NODE]), "");
  return { fileName: fileNameOf(reference), text };
}
