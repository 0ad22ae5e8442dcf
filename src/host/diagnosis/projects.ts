/** The runs of a Mix project that its diagnosis is shown on. It needs no compiler. */

import { bundleOf, filesOfBundle, type ProjectFile } from "../../elixir/project/bundle.ts";
import { isTestFile, TESTS_MARK } from "../../elixir/project/files.ts";
import { decodeBytes } from "../../engine/base/index.ts";
import { fileNameOf } from "../../engine/world/attachments.ts";
import { NEWEST_EDITION } from "../../engine/world/edition.ts";
import { storedBytes } from "../attachments/store.ts";
import type { Parameters } from "../protocol.ts";
import { codeIn, type UserCode } from "../user-code.ts";

/** Those of `mabeam diagnose`, so that the page reports the same. */
export const DIAGNOSIS_SEED = 1;
export const APPLICATION_PARAMETERS: Parameters = { nodes: 1, edition: NEWEST_EDITION };

export const isMixProject = ({ text }: UserCode): boolean => /^# ==> mix\.exs <==/m.test(text);

/** A library has tests, and nothing that would start by itself. */
export function isLibrary({ fileName, text }: UserCode): boolean {
  const files = filesOfBundle(fileName, text).filter(({ file }) => !file.startsWith("deps/"));
  const starts = ({ file, text: source }: ProjectFile): boolean =>
    (file.endsWith("mix.exs") ? /^[^#\n]*\bmod: /m : /^\s*use MABEAM\.Simulation\b/m).test(source);
  return files.some(isTestFile) && !files.some(starts);
}

/** The code whose scenario is the project's tests. */
export function withTests({ fileName, text }: UserCode): UserCode {
  return { fileName, text: `${text}${text.endsWith("\n") ? "" : "\n"}${bundleOf([TESTS_MARK])}` };
}

/** The project of a run, whether that runs its application or its tests. */
export function projectIn(parameters: Parameters | undefined): UserCode | undefined {
  const reference = codeIn(parameters) ?? "";
  const bytes = storedBytes(reference);
  return (
    bytes && { fileName: fileNameOf(reference), text: decodeBytes(bytes).replace(bundleOf([TESTS_MARK]), "") }
  );
}
