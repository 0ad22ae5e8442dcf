/** own-tree: one node that runs the user's supervision tree, or an example until there is one. */

import { summaryIn } from "#analysis/catalog.ts";
import { decodeBytes, mistake, type Result } from "#beam/base/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import type { ParameterSpec, ParametersOf, Resources, Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { measureImpacts } from "../model/crash-impact.ts";
import { EXAMPLE_TREE } from "../model/example.ts";
import { TREE_BOOT, treeModules } from "../model/processes.ts";
import { readTree, readTreeText } from "../model/read-tree.ts";
import { processesOf, type Tree } from "../model/tree.ts";
import { TreeNames } from "../model/tree-names.ts";
import { en } from "../text/en.ts";

function readGiven(parameters: OwnTreeParameters, resources: Resources, names?: TreeNames): Result<Tree> {
  const bytes = resources[String(parameters.tree ?? "")];
  return bytes === undefined ? readTree(EXAMPLE_TREE, names) : readTreeText(decodeBytes(bytes), names);
}

/** `checkFiles` has accepted it. */
export function treeOf(parameters: OwnTreeParameters, resources: Resources): Tree {
  const tree = readGiven(parameters, resources);
  return tree.ok ? tree.value : mistake(tree.error);
}

const PARAMETERS = [
  { name: "tree", title: "Supervision tree", initial: "", file: { accept: ".json,.ex,.exs" } },
] as const satisfies readonly ParameterSpec[];

export type OwnTreeParameters = ParametersOf<typeof PARAMETERS>;

export const ownTree: Scenario<OwnTreeParameters> = {
  ...summaryIn(manifest, "own-tree"),
  nodes: 1,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 1,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  resources: [],
  checkers: SUPERVISION_CHECKERS,
  messages: { en },
  checkFiles(parameters, resources) {
    const tree = readGiven(parameters, resources);
    return tree.ok ? undefined : tree.error;
  },
  startUpUs: (parameters, resources) =>
    processesOf(treeOf(parameters, resources)).reduce(
      (sum, { spec }) => sum + (spec.type === "worker" ? spec.startMs * 1_000 : 0),
      0,
    ),
  laterProcesses: (parameters, resources) =>
    processesOf(treeOf(parameters, resources)).map(({ spec }) => spec.id),
  aliases(parameters, resources) {
    const names = new TreeNames();
    readGiven(parameters, resources, names);
    return names.aliases();
  },
  code: (parameters, resources) => treeModules(treeOf(parameters, resources), true),
  boot: () => TREE_BOOT,
  summarize([node], { parameters, resources }) {
    const tree = treeOf(parameters, resources);
    const running = processesOf(tree).flatMap(({ spec }) =>
      node?.up && node.names.has(spec.id) ? spec.id : [],
    );
    const { assumptions } = tree;
    return {
      isRunning: running.includes(tree.id),
      running,
      assumptions,
      impacts: measureImpacts(ownTree, tree),
    };
  },
};

export const SCENARIOS: readonly Scenario[] = [ownTree];
