/** Compiles a user's attached file and makes it this thread's scenario. A built-in scenario runs without this module. */

import { restrictBuiltIns } from "#api/user-code/built-ins.ts";
import { checkCode } from "#api/user-code/check.ts";
import { installScenario } from "#api/user-code/install.ts";
import { loadLab, loadSolution } from "#api/user-code/labs/load-lab.ts";
import { loadCode } from "#api/user-code/load.ts";
import { loadPython } from "#api/user-code/python/load-python.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { isPython, type UserCode } from "#worker/user-code.ts";
import { codeOf } from "./file-parameters.ts";
import { pythonThread } from "./python/python-thread.ts";

/** `needsCheck` is false in a thread, because the command has checked the file. */
export async function installCode(
  reference: string,
  lab: string | undefined,
  needsCheck: boolean,
): Promise<Scenario> {
  return installScenario(
    await load(codeOf(reference), lab, needsCheck ? checkCode : loadCode),
    reference,
    lab,
  );
}

async function load(
  code: UserCode,
  lab: string | undefined,
  loadTypeScript: (code: UserCode) => Scenario,
): Promise<Scenario> {
  if (lab !== undefined) {
    restrictBuiltIns();
    return (await loadSolution(loadLab(codeOf(lab)), code)).scenario;
  }
  if (isElixirFile(code.fileName))
    return (await import("#api/user-code/elixir/load-elixir.ts")).scenarioOfElixir(code);
  return isPython(code.fileName) ? loadPython(code, pythonThread) : loadTypeScript(code);
}
