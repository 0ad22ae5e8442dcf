/** Entry point of `elixir-platform`: the console, with the platform's API under its original Elixir names. */

import type { ConsoleRuntime } from "../../engine/world/console.ts";
import { hookModules } from "../../platform/foundation/hooks/index.ts";
import { nativeDefinition } from "../compiler/definitions.ts";
import { loadElixir } from "../index.ts";
import { EMPTY_PROGRAM } from "../runtime/modules.ts";
import { CONFIG_FUNCTIONS, CONFIG_REQUESTS_IN_ELIXIR } from "./configuration.ts";
import { EVENT_FUNCTIONS } from "./events.ts";
import text from "./platform.ex?raw";
import { SERVICE_FUNCTIONS } from "./services.ts";
import { VARIABLE_FUNCTIONS } from "./variables.ts";

const NATIVE = "mabeam";

export async function loadPlatformConsole(): Promise<ConsoleRuntime> {
  const elixir = await loadElixir();
  const natives = { ...SERVICE_FUNCTIONS, ...CONFIG_FUNCTIONS, ...EVENT_FUNCTIONS, ...VARIABLE_FUNCTIONS };
  const functions = new Map(
    Object.entries(natives).map(([key, run]) => [key, nativeDefinition(NATIVE, key, run)]),
  );
  const base = { ...EMPTY_PROGRAM, modules: new Map([[NATIVE, { name: NATIVE, functions }]]) };
  const { program } = elixir.compile({ file: "mabeam.ex", text }, base);
  return elixir.consoleWith({ program, modules: hookModules([CONFIG_REQUESTS_IN_ELIXIR]) });
}
