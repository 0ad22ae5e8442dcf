/** agent-memory: the platform's hyperparameter search, by agents that remember the team's trials. */

import { summaryIn } from "../../../analysis/catalog.ts";
import { err, mistake, ok, type Result } from "../../../engine/base/index.ts";
import { fileNameOf } from "../../../engine/world/attachments.ts";
import type { Parameters, Resources, Scenario } from "../../../engine/world/scenario.ts";
import { extendPlatform } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { CHECKERS } from "../checkers.ts";
import { manifest } from "../manifest.ts";
import { memoryDocument, parseMemory } from "../memory-file.ts";
import { forgetfulRole, memoryRole } from "../model/role.ts";
import type { Entry } from "../model/vector-store.ts";
import { readEntries, summarizeMemory } from "../readings.ts";
import { en } from "../text/en.ts";

function importedEntries(parameters: Parameters, resources: Resources): Result<readonly Entry[]> {
  const name = String(parameters["memory"] ?? "");
  if (name === "") return ok([]);
  const entries = parseMemory(resources[name] ?? mistake(`the host did not load the file ${name}`));
  return entries.ok ? entries : err(`${fileNameOf(name)}: ${entries.error}`);
}

const extended = extendPlatform({
  summary: summaryIn(manifest, "agent-memory"),
  parameters: [
    { name: "useMemory", title: "Agents use their memory", initial: true },
    { name: "memory", title: "Imported memory", initial: "", file: { accept: ".json" } },
  ],
  defaults: { nodes: 3, trialEveryTasks: 3 },
  campaignParameters: { taskEveryMs: 500, trialEveryTasks: 1 },
  cluster({ parameters, resources }) {
    const imported = importedEntries(parameters, resources);
    const entries = imported.ok ? imported.value : mistake(imported.error);
    return { role: parameters["useMemory"] === true ? memoryRole(entries) : forgetfulRole };
  },
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  sample: summarizeMemory,
  summarize: (nodes) => ({ memory: summarizeMemory(nodes) }),
});

export const SCENARIOS: readonly Scenario[] = [
  {
    ...extended,
    // Boot arguments are hashed, and a run must not depend on a file's name.
    boot: (node, { memory: _file, ...parameters }) => extended.boot(node, parameters),
    checkFiles(parameters, resources) {
      const imported = importedEntries(parameters, resources);
      return imported.ok ? extended.checkFiles?.(parameters, resources) : imported.error;
    },
    memory: (nodes) => memoryDocument(readEntries(nodes)),
  },
];
