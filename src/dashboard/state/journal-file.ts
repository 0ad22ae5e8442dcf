/** Opens a journal file in the page, with the decoder, limits and parser of the command line. */

import { decodeFile, INPUT_LIMITS, tooManyBytes } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { attach } from "#worker/attachments/attach.ts";
import { isMixProject, projectIn } from "#worker/diagnosis/projects.ts";
import * as format from "#worker/journal-format.ts";
import type { RunSettings } from "#worker/protocol.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { ELIXIR_APPLICATION, TESTS_SCENARIO } from "#worker/user-code.ts";
import type { Parsed, TimedAction } from "./input-codec.ts";
import { keepPartialProject } from "./partial-projects.ts";
import { addNotice, type UiStore } from "./ui-store.ts";

export interface JournalRun extends RunSettings {
  readonly scenario: string;
  readonly seed: number;
  readonly inputs: readonly TimedAction[];
  /** Where the run was when it was written down, and its hash there; empty if it has none. */
  readonly untilUs: number;
  readonly hash: string;
  readonly events: number | undefined;
  /** The version of the engine that made it, if that is another one. */
  readonly otherEngine: string | undefined;
}

/** The run inside a journal file, or a sentence about what is wrong with the file. */
export function parseJournal(text: string): Parsed<JournalRun> {
  const journal = format.parseJournal(text);
  if (!journal.ok) return { ok: false, error: refusal(journal.error) };
  const { scenario, seed, inputs, untilUs, events, hash, engine, parameters, defects } = journal.value;
  const otherEngine = format.isOfOtherEngine(journal.value) ? engine : undefined;
  for (const [reference, embedded] of Object.entries(journal.value.attachments ?? {})) {
    attach(fileNameOf(reference), embedded);
    keepPartialProject(reference, embedded);
  }
  const settings: RunSettings = {
    ...(Object.keys(parameters).length === 0 ? {} : { parameters }),
    ...(defects === undefined ? {} : { defects }),
  };
  return { ok: true, value: { scenario, seed, inputs, untilUs, events, hash, otherEngine, ...settings } };
}

/** The page for the journal of a Mix project's test or application. `mabeam diagnose` runs it on one node. */
export function pageOfProject({
  scenario,
  parameters,
}: Pick<JournalRun, "scenario" | "parameters">): "events" | "diagnosis" | "distribution" | undefined {
  if (scenario === TESTS_SCENARIO) return "events";
  const { nodes } = parameters ?? {};
  const project =
    scenario === ELIXIR_APPLICATION && !isSessionRun(parameters) ? projectIn(parameters) : undefined;
  if (project === undefined || !isMixProject(project)) return undefined;
  return nodes === 1 ? "diagnosis" : "distribution";
}

/** Hands the file's text to `importJournal`. */
export async function openJournalFile(
  file: Blob,
  importJournal: (text: string) => Promise<void>,
  uiStore: UiStore,
): Promise<void> {
  if (file.size > INPUT_LIMITS.bytes)
    return addNotice(uiStore, "problem", refusal(tooManyBytes(INPUT_LIMITS.bytes)));
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return addNotice(uiStore, "problem", refusal("it could not be read"));
  const text = decodeFile(new Uint8Array(bytes));
  if (!text.ok) return addNotice(uiStore, "problem", refusal(text.error));
  await importJournal(text.value);
}

function refusal(reason: string): string {
  return `The file was not opened: ${reason}.`;
}
