/**
 * The interface of an export format: renders a run as text for an external tool.
 *
 * Invariants
 * - `write` reads the run and touches nothing: the hash is the same with and without exports.
 * - The same run at the same moment gives the same bytes: no clock, no chance, no order that could differ.
 */

import type { Result } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { Run } from "../run/run.ts";
import type { FormatFacts } from "./formats.ts";

interface FormatWriter {
  /** The text, or why this run has none at present. `includesPrivate` is true only if the user has asked for that. */
  readonly write: (run: Run, includesPrivate?: boolean) => string | Result<never>;
  /** Why no run of this scenario can be written in the format. */
  readonly whyUnavailable?: (scenario: Scenario) => string | undefined;
}

/** What a scenario folder's `exports/index.ts` exports, by format id. */
export type FormatWriters = Readonly<Record<string, FormatWriter>>;

export interface ExportFormat extends FormatFacts, FormatWriter {}

/** An export, written: what a person gets as a file. */
export interface ExportFile {
  readonly fileName: string;
  readonly mime: string;
  /** Empty for a binary file. */
  readonly text: string;
  readonly bytes?: Uint8Array<ArrayBuffer>;
}

export function fileNameOf({ world: { scenario, seed } }: Run, ending: string): string {
  return `mabeam-${scenario.id}-seed-${seed}${ending}`;
}

/** JSON as a file: indented, with a line break at its end. */
export function jsonFile(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
