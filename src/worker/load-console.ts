/** Loads Elixir on demand, and installs its console for this thread. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { type ConsoleRuntime, installConsole, needsConsole } from "#beam/world/console.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { loadCode, NOT_LOADED } from "./load-code.ts";

let loading: Promise<Result<ConsoleRuntime>> | undefined;

async function load(): Promise<Result<ConsoleRuntime>> {
  try {
    const runtime = await (await loadCode(() => import("#elixir/platform/index.ts"))).loadPlatformConsole();
    installConsole(runtime);
    return ok(runtime);
  } catch (error) {
    loading = undefined;
    return err(`${NOT_LOADED}: Elixir needs the network on first use (${String(error)})`);
  }
}

/** Never rejects. After a failure the next call tries again. */
export function loadConsole(): Promise<Result<ConsoleRuntime>> {
  loading ??= load();
  return loading;
}

/** To be awaited before a world gets these inputs. It loads nothing unless one of them is a console entry. */
export async function prepareInputs(
  inputs: readonly Pick<InputRecord, "action">[],
): Promise<Result<unknown>> {
  return needsConsole(inputs) ? loadConsole() : ok(undefined);
}
