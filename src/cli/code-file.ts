/** A user's TypeScript or Python file, or Elixir project, on the command line. There is no sandbox here: the file runs with the user's own rights. */

import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { attachText, hasResource, readResource } from "../api/resources.ts";
import { findScenario } from "../catalog/scenarios.ts";
import { checkCode } from "../code/check.ts";
import { CodeError } from "../code/code-error.ts";
import { installScenario } from "../code/install.ts";
import { loadCode } from "../code/load.ts";
import { loadPython } from "../code/python/load-python.ts";
import { bundleOf } from "../elixir/project/bundle.ts";
import { isElixirFile, isErlangFile } from "../elixir/project/files.ts";
import { decodeBytes, err, ok, type Result } from "../engine/base/index.ts";
import { fileNameOf } from "../engine/world/attachments.ts";
import type { Journal } from "../engine/world/journal.ts";
import type { Scenario } from "../engine/world/scenario.ts";
import { codeIn, isPython, type UserCode } from "../host/user-code.ts";
import { readProject } from "./elixir-project.ts";
import { attachEmbedded, attachFile } from "./file-parameters.ts";
import { namesFolder } from "./files.ts";
import { pythonThread } from "./python/python-thread.ts";
import { note } from "./subcommand.ts";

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

/** Only an Elixir project can have several paths. */
export async function scenarioOfFile(path: string, ...others: readonly string[]): Promise<Result<Scenario>> {
  const reference = isProjectPath(path) ? attachProject([path, ...others]) : attachFile(path);
  return reference.ok ? install(reference.value, path) : reference;
}

/** A single file is attached as it is, as on the page. */
function attachProject(paths: readonly string[]): Result<string> {
  const project = readProject(paths);
  if (!project.ok) return project;
  const { name, files } = project.value;
  const [first] = files;
  if (first?.file === name && files.length === 1) return ok(attachText(name, first.text));
  return ok(attachText(`${name}.ex`, bundleOf(files)));
}

/** Undefined for a journal without code. */
export async function scenarioOfJournal(
  journal: Journal,
  isAllowed: boolean,
): Promise<Result<Scenario> | undefined> {
  const reference = codeIn(journal.parameters);
  if (reference === undefined) return undefined;
  const name = fileNameOf(reference);
  attachEmbedded(journal.attachments);
  if (!hasResource(reference))
    return err(
      `the run needs the file ${name}, which the journal does not hold unchanged; give it in place of SCENARIO`,
    );
  if (isAllowed) return install(reference, `${name} from the journal`);
  return err(
    `the journal contains code (${name}), which would run with your rights. Read it under "attachments", and add --allow-code if you trust it. The dashboard opens it in a sandbox.`,
  );
}

/** In a worker thread: loads the file that the command has loaded, if any. */
export async function inheritCode(): Promise<void> {
  const reference = getEnvironmentData(INHERITED);
  if (typeof reference === "string") await adoptCode(reference);
}

/** The reference of the file that the command has loaded, if any. */
export function loadedCode(): string | undefined {
  return getEnvironmentData(INHERITED) as string | undefined;
}

/** In a thread of `worker`: loads the file that a command on another machine has loaded. It must be attached. */
export async function adoptCode(reference: string): Promise<Scenario> {
  return installScenario(await load(codeOf(reference), loadCode), reference);
}

async function install(reference: string, origin: string): Promise<Result<Scenario>> {
  // Elixir code reaches nothing but the simulated cluster.
  if (!isElixirFile(fileNameOf(reference)))
    note(`running ${origin} with your user's rights, without a sandbox`);
  try {
    const scenario = installScenario(await load(codeOf(reference), checkCode), reference);
    for (const text of scenario.loadNotes ?? []) note(text);
    setEnvironmentData(INHERITED, reference);
    return ok(scenario);
  } catch (error) {
    if (error instanceof CodeError) return err(error.message);
    throw error;
  }
}

async function load(code: UserCode, loadTypeScript: (code: UserCode) => Scenario): Promise<Scenario> {
  if (isElixirFile(code.fileName))
    return (await import("../code/elixir/load-elixir.ts")).scenarioOfElixir(code);
  return isPython(code.fileName) ? loadPython(code, pythonThread) : loadTypeScript(code);
}

function codeOf(reference: string): UserCode {
  return { fileName: fileNameOf(reference), text: decodeBytes(readResource(reference)) };
}
