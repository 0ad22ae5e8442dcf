/** The scenario in which each node runs a user's Elixir application. */

import { defineScenario } from "../../api/define-scenario.ts";
import { applicationOf, type CompiledProject, NODES_MAX } from "../../elixir/index.ts";
import type { Scenario } from "../../engine/world/scenario.ts";

/** Throws a `CompileError` if the project has nothing to run. */
export function applicationScenario(project: CompiledProject, fileName: string): Scenario {
  const { code, boot, nodes, notes } = applicationOf(project, fileName);
  const warnings = project.warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`);
  return {
    ...defineScenario({ id: "elixir-application", title: fileName, nodes, children: [] }),
    parameters: [{ name: "nodes", title: "Nodes", initial: nodes, min: 1, max: NODES_MAX, isWhole: true }],
    nodesParameter: "nodes",
    checkers: [],
    code: () => code,
    boot: () => boot,
    warnings: () => [...project.notes, ...notes, ...warnings],
  };
}
