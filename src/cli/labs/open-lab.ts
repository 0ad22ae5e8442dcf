/** A lab by its id or number, or from a teacher's file. */

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { LabInfo } from "#analysis/labs/results.ts";
import { note } from "#api/node/subcommand.ts";
import { CodeError } from "#api/user-code/code-error.ts";
import { loadLab } from "#api/user-code/labs/load-lab.ts";
import { err, nearestName, ok, type Result } from "#beam/base/index.ts";
import type { LabEntry } from "#catalog/lab-entry.ts";
import { LABS } from "#catalog/labs.ts";
import { labFileName } from "#worker/labs/lab-files.ts";
import type { UserCode } from "#worker/user-code.ts";
import { isCheckout } from "../checkout.ts";
import { isPrivateFile } from "../private-paths.ts";
import { readSource } from "./source-file.ts";

export interface OpenLab {
  readonly info: LabInfo;
  /** Named as in a journal. */
  readonly file: UserCode;
  /** The path of a teacher's file, if that is hidden or git-ignored. */
  readonly privateFile?: string | undefined;
}

export function listedLab(name: string): LabEntry | undefined {
  return LABS.find(({ id, order }) => id === name || String(order) === name);
}

export async function openLab(name: string): Promise<Result<OpenLab>> {
  const listed = listedLab(name);
  if (listed !== undefined) {
    const file = { fileName: labFileName(listed.id), text: await listed.lab() };
    const [typescript, elixir] = [await listed.starters.typescript(), await listed.starters.elixir()];
    return ok({ info: { ...loadLab(file).info, starters: { typescript, elixir } }, file });
  }
  if (!/\.m?[jt]s$/i.test(name)) {
    const ids = LABS.map(({ id }) => id);
    return err(
      `there is no lab "${name}"; did you mean ${nearestName(name, ids)}? "mabeam lab list" lists them. A lab of your own is a .ts file`,
    );
  }
  const source = readSource(name);
  if (!source.ok) return err(`${name}: ${source.error}`);
  note(`loading the lab ${name} with your user's rights, without a sandbox`);
  try {
    const { info } = loadLab(source.value);
    const file = { fileName: labFileName(info.id), text: source.value.text };
    return ok({ info, file, privateFile: isPrivateFile(name) ? name : undefined });
  } catch (error) {
    if (error instanceof CodeError) return err(error.message);
    throw error;
  }
}

/** The package is not a checkout, so its bundle has copies of the starters beside it (tools/build/node-bundle.mjs). */
export function starterPaths(folder: string): readonly string[] {
  const copies = folder.replace(/^src\//, "./files/");
  const base = isCheckout() ? folder : fileURLToPath(new URL(copies, import.meta.url));
  return ["starter.ts", "starter.ex"].map((name) => resolve(base, name));
}
