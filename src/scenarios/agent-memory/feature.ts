/** The platform's agents remember the team's trials, and consult them before they propose or vote. */

import { err, mistake, ok, type Result } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import type { ParameterSpec, ParametersOf, Resources } from "#beam/world/scenario.ts";
import type { PlatformFeature, PlatformParameters } from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { parseMemory } from "./memory-file.ts";
import { forgetfulRole, memoryRole } from "./model/role.ts";
import type { Entry } from "./model/vector-store.ts";
import { summarizeMemory } from "./readings.ts";
import { en } from "./text/en.ts";

function importedEntries(parameters: AgentMemoryParameters, resources: Resources): Result<readonly Entry[]> {
  const name = String(parameters.memory ?? "");
  if (name === "") return ok([]);
  const entries = parseMemory(resources[name] ?? mistake(`the host did not load the file ${name}`));
  return entries.ok ? entries : err(`${fileNameOf(name)}: ${entries.error}`);
}

const PARAMETERS = [
  { name: "useMemory", title: "Agents use their memory", initial: true },
  { name: "memory", title: "Imported memory", initial: "", file: { accept: ".json" } },
] as const satisfies readonly ParameterSpec[];

export type AgentMemoryParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

export const FEATURE: PlatformFeature<AgentMemoryParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  campaignParameters: { taskEveryMs: 500, trialEveryTasks: 1 },
  check(parameters, resources) {
    const imported = importedEntries(parameters, resources);
    return imported.ok ? undefined : imported.error;
  },
  cluster({ parameters, resources }) {
    const imported = importedEntries(parameters, resources);
    const entries = imported.ok ? imported.value : mistake(imported.error);
    return { role: parameters.useMemory === true ? memoryRole(entries) : forgetfulRole };
  },
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  sample: summarizeMemory,
  summarize: (nodes) => ({ memory: summarizeMemory(nodes) }),
};
