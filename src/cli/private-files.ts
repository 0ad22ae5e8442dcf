/** Tables, hidden files and git-ignored files on the command line: what a journal leaves out, and how its replay gets them back. */

import { hasReadIgnoredFiles } from "#analysis/exports/private-values.ts";
import { attachText } from "#api/node/resources.ts";
import { note } from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { fileNameOf, givenNameOf, referencesIn } from "#beam/world/attachments.ts";
import { type Journal, journalOf } from "#beam/world/journal.ts";
import type { World } from "#beam/world/world.ts";
import { filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import { manifestOf } from "#elixir/project/checkout.ts";
import {
  completeProject,
  describeLeftOutFiles,
  matchesReference,
} from "#worker/attachments/left-out-files.ts";
import { readCheckout } from "./elixir-project.ts";

export const INCLUDE_PRIVATE = "include-private";

/** Stands in a report file for the text of a failure. */
export const VALUES_LEFT_OUT = `The reason is in the command's output only, because it may quote a git-ignored file (--${INCLUDE_PRIVATE} keeps it here).`;

export function mustHideValues(files: readonly ProjectFile[], includesPrivate: boolean): boolean {
  return !includesPrivate && files.some(({ isIgnored }) => isIgnored);
}

/** Tells the user which files a replay of the journal will need. */
export function noteFilesLeftOut(
  { parameters, attachments = {} }: Pick<Journal, "parameters" | "attachments">,
  includesPrivate: boolean,
): void {
  const needed = referencesIn(parameters).flatMap((reference) => {
    const text = attachments[reference];
    return text === undefined ? givenNameOf(reference) : (describeLeftOutFiles(text) ?? []);
  });
  if (needed.length === 0) return;
  const why = includesPrivate ? "it would exceed its size limit" : `--${INCLUDE_PRIVATE} adds private files`;
  note(`the journal does not contain ${needed.join(" or ")}, which a replay needs (${why})`);
}

const FORMATS_WITH_VALUES = ["html", "perfetto", "shiviz", "otlp-traces"];

/** For an export without private files. */
export function noteExportLeavesOut(world: World, format: string): void {
  if (format === "journal") noteFilesLeftOut(journalOf(world), false);
  else if (FORMATS_WITH_VALUES.includes(format) && hasReadIgnoredFiles(world))
    note(
      `the run read git-ignored files, so its events are written without their values (--${INCLUDE_PRIVATE} keeps them)`,
    );
}

function fillFromFolder(project: string, folder: string): Result<string> {
  // With a console, more files of the dependencies are read.
  const checkout = readCheckout([folder], { hasConsole: hasConsole(project) });
  return checkout.ok ? ok(completeProject(project, checkout.value.files)) : checkout;
}

function hasConsole(project: string): boolean {
  try {
    return manifestOf(filesOfBundle("", project))?.hasConsole === true;
  } catch {
    // The compiler reports a damaged manifest.
    return false;
  }
}

/**
 * Attaches a journal's project with its git-ignored files, and returns the reference. Those of the current folder are taken
 * only if they are the very files of the run, so a journal cannot make the command use a file that its author did not have.
 */
export function attachWithIgnoredFiles(
  project: string,
  reference: string,
  folder: string | undefined,
): Result<string> {
  const filled = fillFromFolder(project, folder ?? ".");
  if (filled.ok && matchesReference(filled.value, reference))
    return ok(attachText(fileNameOf(reference), filled.value));
  const needed = describeLeftOutFiles(project);
  if (folder === undefined)
    return err(
      `the run needs ${needed}, which the journal does not contain and this folder does not have unchanged; give the project's folder with --project DIR`,
    );
  if (!filled.ok) return err(`--project ${filled.error}`);
  const lacking = describeLeftOutFiles(filled.value);
  if (lacking !== undefined) return err(`--project ${folder}: the run needs ${lacking}, which is not there`);
  note(`the run was made with other contents of ${needed}, so the hash is not compared`);
  return ok(attachText(fileNameOf(reference), filled.value));
}
