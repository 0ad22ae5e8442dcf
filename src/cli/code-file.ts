/** A user's TypeScript or Python file, or Elixir project, on the command line. There is no sandbox here: the file runs with the user's own rights. */

import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { namesFolder } from "#api/node/files.ts";
import { attachText, hasResource } from "#api/node/resources.ts";
import { parseSettings } from "#api/node/run-options.ts";
import { note, type ParsedOptions } from "#api/node/subcommand.ts";
import { CodeError } from "#api/user-code/code-error.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import type { Journal } from "#beam/world/journal.ts";
import { listLeftOutFiles } from "#beam/world/private-files.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { findScenario } from "#catalog/scenarios.ts";
import { bundleOf } from "#elixir/project/bundle.ts";
import { isElixirFile, isErlangFile } from "#elixir/project/files.ts";
import { LAB_PARAMETER, labFileName, labIdIn, labIn } from "#worker/labs/lab-files.ts";
import { sessionFileName } from "#worker/session-file.ts";
import { codeIn, isPython, type UserCode } from "#worker/user-code.ts";
import { readCheckout } from "./elixir-project.ts";
import { attachEmbedded, attachFile, codeOf } from "./file-parameters.ts";
import { attachWithIgnoredFiles } from "./private-files.ts";

const INHERITED = "mabeam:code";

export function isCodeFile(name: string | undefined): name is string {
  return name !== undefined && (/\.m?[jt]s$/i.test(name) || isPython(name) || isProjectPath(name));
}

/** An Elixir file or a folder. A scenario's id means that scenario, even beside a folder of its name. */
export function isProjectPath(name: string): boolean {
  return (
    isElixirFile(name) || isErlangFile(name) || (name !== "" && namesFolder(name) && !findScenario(name).ok)
  );
}

/** What a console opens on: the running application, or a session as under `iex -S mix`. */
export type ConsoleKind = "application" | "session";

/** Only an Elixir project can have several paths. A solution runs with the lab that `--set lab=FILE` names, if any. */
export async function scenarioOfFile(
  [path = "", ...others]: readonly string[],
  values?: ParsedOptions["values"],
  consoleKind?: ConsoleKind,
): Promise<Result<Scenario>> {
  const reference = isProjectPath(path) ? attachProject([path, ...others], consoleKind) : attachFile(path);
  if (!reference.ok) return reference;
  const settings = parseSettings(values?.get("set"));
  const labPath = settings.ok ? settings.value[LAB_PARAMETER] : undefined;
  // Any other file may have a parameter of its own with this name.
  if (labPath === undefined || labIdIn(codeOf(reference.value).text) === undefined)
    return install(reference.value, path);
  const lab = attachFile(String(labPath));
  return lab.ok ? install(reference.value, `${path} and ${labPath}`, lab.value) : lab;
}

/** A single file is attached as it is, as on the page. */
function attachProject(paths: readonly string[], consoleKind: ConsoleKind | undefined): Result<string> {
  const project = readCheckout(paths, { hasConsole: consoleKind !== undefined });
  if (!project.ok) return project;
  const { name, files } = project.value;
  const [first] = files;
  const isSingle = first?.file === name && files.length === 1;
  const [fileName, text] = isSingle ? [name, first.text] : [`${name}.ex`, bundleOf(files)];
  return ok(attachText(consoleKind === "session" ? sessionFileName(fileName) : fileName, text));
}

/** Undefined for a journal without code. `folder` has the git-ignored files that it has left out. */
export async function scenarioOfJournal(
  journal: Journal,
  isAllowed: boolean,
  folder: string | undefined,
): Promise<Result<Scenario> | undefined> {
  const reference = codeIn(journal.parameters);
  if (reference === undefined) return undefined;
  const name = fileNameOf(reference);
  attachEmbedded(journal.attachments);
  const project = journal.attachments?.[reference] ?? "";
  const isPartial = listLeftOutFiles(project).length > 0;
  if (!isPartial && !hasResource(reference))
    return err(
      `the run needs the file ${name}, which the journal does not contain; give that file or its project's folder in place of SCENARIO`,
    );
  const lab = labIn(journal.parameters);
  if (lab !== undefined && !hasResource(lab))
    return err(`the run needs the file ${fileNameOf(lab)}, which the journal does not contain`);
  const names = lab === undefined ? name : `${name} and ${fileNameOf(lab)}`;
  if (!isAllowed)
    return err(
      `the journal contains code (${names}), which would run with your rights. Read it under "attachments", and add --allow-code if you trust it. The dashboard opens it in a sandbox.`,
    );
  const whole = isPartial ? attachWithIgnoredFiles(project, reference, folder) : ok(reference);
  return whole.ok ? install(whole.value, `${names} from the journal`, lab) : whole;
}

/** In a worker thread: loads the file that the command has loaded, if any. */
export async function inheritCode(): Promise<void> {
  const reference = getEnvironmentData(INHERITED);
  if (typeof reference === "string") await adoptCode(reference);
}

/** The reference of the file that the command has loaded, if any. A solution's is followed by "+" and its lab's. */
export function loadedCode(): string | undefined {
  return getEnvironmentData(INHERITED) as string | undefined;
}

/** In a thread of `worker`: loads the file that a command on another machine has loaded. It must be attached. */
export async function adoptCode(loaded: string): Promise<Scenario> {
  const [reference = "", lab] = loaded.split("+");
  return (await import("./install-code.ts")).installCode(reference, lab, false);
}

/** The reference of the built-in lab that a solution names; undefined for a file that is no solution. */
async function builtInLabOf({ fileName, text }: UserCode): Promise<string | undefined> {
  const id = labIdIn(text);
  if (id === undefined) return undefined;
  const { LABS } = await import("#catalog/labs.ts");
  const entry = LABS.find((one) => one.id === id);
  if (entry !== undefined) return attachText(labFileName(id), await entry.lab());
  const ids = LABS.map((one) => one.id).join(", ");
  const problem = `"${id}" is none of the built-in labs (${ids}); to run it, give the lab's file with --set lab=FILE`;
  throw new CodeError(fileName, undefined, problem);
}

async function install(reference: string, origin: string, givenLab?: string): Promise<Result<Scenario>> {
  // Elixir code reaches nothing but the simulated cluster.
  if (!isElixirFile(fileNameOf(reference)) || givenLab !== undefined)
    note(`running ${origin} with your user's rights, without a sandbox`);
  try {
    const lab = givenLab ?? (await builtInLabOf(codeOf(reference)));
    const scenario = await (await import("./install-code.ts")).installCode(reference, lab, true);
    for (const text of scenario.loadNotes ?? []) note(text);
    setEnvironmentData(INHERITED, lab === undefined ? reference : `${reference}+${lab}`);
    return ok(scenario);
  } catch (error) {
    if (error instanceof CodeError) return err(error.message);
    throw error;
  }
}
