/** The scenario in which each node runs a user's Elixir application. */

import { readPlainApplication } from "#analysis/application/application-system.ts";
import { recordCluster } from "#analysis/cluster/connection-history.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { readEventTotals } from "#beam/world/telemetry-totals.ts";
import {
  type Application,
  applicationOf,
  CLUSTER_PARAMETERS,
  type CompiledProject,
  clusterScenario,
  clusterSettings,
  describeWait,
  hasStartedOn,
  isFirstStartUnderWay,
  isStartUnderWay,
  NAME_TABLES,
  NODES_MAX,
  STATE_READER,
} from "#elixir/index.ts";
import { ELIXIR_APPLICATION, isExampleProject } from "#worker/user-code.ts";
import { defineScenario } from "../../define-scenario.ts";
import { CodeError, NOTHING_TO_RUN } from "../code-error.ts";
import { messagesOf, summaryOf, TELEMETRY_CHART } from "./application-views.ts";
import { codeReadOf } from "./code-read.ts";
import { processNamesOf } from "./process-names.ts";

const NOTES_SHOWN = 3;

function notRunning(nodes: readonly Node[]): string[] {
  const names = (some: readonly Node[]): string => some.map(({ name }) => name).join(", ");
  const down = nodes.filter(({ up }) => !up);
  const starting = nodes.filter((node) => node.up && !hasStartedOn(node) && isStartUnderWay(node));
  return [
    ...(down.length > 0 ? [`down at the end: ${names(down)}`] : []),
    ...starting
      .slice(0, 1)
      .map(
        (first) => `the application has not finished starting on ${names(starting)}: ${describeWait(first)}`,
      ),
  ];
}

/** Throws a `CompileError` or a `CodeError`. */
export function applicationIn(project: CompiledProject, fileName: string): Application {
  const application = applicationOf(project, fileName);
  if (application === undefined) throw new CodeError(fileName, undefined, NOTHING_TO_RUN);
  return application;
}

/** An example and its repaired twin have the same application, so they go by the names of their folders. */
function titleOf({ applications }: CompiledProject, fileName: string): string {
  const name = fileName.replace(/\.ex$/, "");
  return isExampleProject(name) ? name.slice("example-".length) : applications.join(", ") || fileName;
}

export function applicationScenario(
  project: CompiledProject,
  application: Application,
  fileName: string,
): Scenario {
  const { code, boot, nodes, names, checkers, actions, notes } = application;
  const { program } = project;
  const title = titleOf(project, fileName);
  const summary = [
    names.length > 0
      ? "Your Elixir application, started on each node."
      : "Your Elixir code, run on each node.",
    ...notes.slice(0, NOTES_SHOWN).map((note) => `Note: ${note}${note.endsWith("?") ? "" : "."}`),
    ...(notes.length > NOTES_SHOWN ? ["The editor lists all warnings."] : []),
  ].join(" ");
  return {
    ...defineScenario({ id: ELIXIR_APPLICATION, title, summary, nodes, children: [] }),
    ...codeReadOf(project, fileName),
    parameters: [
      { name: "nodes", title: "Nodes", initial: nodes, min: 1, max: NODES_MAX, isWhole: true },
      ...CLUSTER_PARAMETERS,
    ],
    withParameters: clusterScenario,
    nodesParameter: "nodes",
    // Those of supervision would refuse a server without a supervisor, which a program is free to have.
    checkers,
    ...(actions.length > 0 && { actions }),
    code: ({ nodes: count = nodes, ...others }) => code(clusterSettings(others, Number(count))),
    boot: () => boot,
    ...processNamesOf(project),
    isStarting: isFirstStartUnderWay,
    messages: messagesOf(program),
    ...(program.atoms.has("telemetry") && { charts: [TELEMETRY_CHART] }),
    eventTotals: readEventTotals,
    nameTables: NAME_TABLES,
    measure: recordCluster,
    readApplication: (run) => readPlainApplication(run, STATE_READER),
    summarize: summaryOf,
    loadNotes: notes,
    missingPackages: project.missingPackages,
    guessedStarts: application.guesses,
    warnings: notRunning,
  };
}
