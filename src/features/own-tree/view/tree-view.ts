/** The tree with its measured crash impacts, and which of its processes run now. */

import type { World } from "../../../engine/world/world.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { type CrashImpact, measureImpacts } from "../model/crash-impact.ts";
import { processesOf, type Tree } from "../model/tree.ts";
import { ownTree, treeOf } from "../scenarios/index.ts";

interface Measured {
  readonly tree: Tree;
  readonly impacts: readonly CrashImpact[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly "tree-editor": Measured & { readonly running: readonly string[] };
  }
}

/** By the run's resources, because a view is made anew after every seek. */
const measured = new WeakMap<object, Measured>();

function measure({ parameters, resources }: World): Measured {
  const known = measured.get(resources);
  if (known !== undefined) return known;
  const tree = treeOf(parameters, resources);
  const fresh = { tree, impacts: measureImpacts(ownTree, tree) };
  measured.set(resources, fresh);
  return fresh;
}

export function createTreeView(): LiveView<"tree-editor"> {
  return {
    name: "tree-editor",
    render({ world }) {
      const { tree, impacts } = measure(world);
      const [node] = world.nodes;
      const ids = processesOf(tree).map(({ spec }) => spec.id);
      return { tree, impacts, running: ids.filter((id) => node?.up === true && node.names.has(id)) };
    },
  };
}
