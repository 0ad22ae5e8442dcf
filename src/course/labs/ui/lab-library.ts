/** The labs that this browser has: the built-in ones, and those that the user has added from a file or a link. */

import type { LabInfo, LabLanguage } from "#analysis/labs/results.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import type { LabEntry } from "#catalog/lab-entry.ts";
import { LABS } from "#catalog/labs.ts";
import { type Kept, keep, keptStore, recordOf } from "#dashboard/state/saved/lab-storage.ts";
import { noteDeliberateSave } from "#dashboard/state/storage/persistence.ts";
import { describeLab } from "#worker/labs/lab-client.ts";
import { labFileName } from "#worker/labs/lab-files.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import type { UserCode } from "#worker/user-code.ts";

export interface OpenLab {
  readonly file: UserCode;
  readonly info: LabInfo;
}

export const LANGUAGES: Readonly<
  Record<LabLanguage, { readonly title: string; readonly extension: string }>
> = {
  elixir: { title: "Elixir", extension: "ex" },
  typescript: { title: "TypeScript", extension: "ts" },
};

/** By the lab file's text. */
const described = new Map<string, LabInfo>();

/** The built-in labs, except those whose id the user has given to an added lab. */
export function listBuiltInLabs(kept: Kept = keptStore.getState()): readonly LabEntry[] {
  return LABS.filter(({ id }) => recordOf(kept, "file", id) === undefined);
}

export function solutionName(id: string, language: LabLanguage): string {
  return `${id}.${LANGUAGES[language].extension}`;
}

export async function labFileOf(id: string): Promise<Result<UserCode>> {
  const builtIn = listBuiltInLabs().find((lab) => lab.id === id);
  const file = (text: string): Result<UserCode> => ok({ fileName: labFileName(id), text });
  if (builtIn !== undefined) {
    const text = await tryLoadCode(builtIn.lab);
    return text.ok ? file(text.value) : text;
  }
  const added = recordOf(keptStore.getState(), "file", id);
  if (added !== undefined) return file(added.text);
  return err(`There is no lab “${id}” in this browser. If it is your teacher’s, open its file or link.`);
}

async function describe(file: UserCode): Promise<Result<LabInfo>> {
  const known = described.get(file.text);
  const info = known === undefined ? await describeLab(file) : ok(known);
  if (info.ok) described.set(file.text, info.value);
  return info;
}

export async function openLab(id: string): Promise<Result<OpenLab>> {
  const file = await labFileOf(id);
  if (!file.ok) return file;
  const info = await describe(file.value);
  if (!info.ok) return info;
  const starters = listBuiltInLabs().find((lab) => lab.id === id)?.starters;
  if (starters === undefined) return ok({ file: file.value, info: info.value });
  const texts = await tryLoadCode(() => Promise.all([starters.elixir(), starters.typescript()]));
  if (!texts.ok) return texts;
  const [elixir, typescript] = texts.value;
  return ok({ file: file.value, info: { ...info.value, starters: { elixir, typescript } } });
}

/** Runs an approved lab file and adds it to the list, in place of an earlier version. Returns its id. */
export async function addLab(file: UserCode): Promise<Result<string>> {
  const info = await describe(file);
  if (!info.ok) return info;
  const { id, title, summary } = info.value;
  keep("file", id, { title, summary, text: file.text });
  noteDeliberateSave();
  return ok(id);
}
