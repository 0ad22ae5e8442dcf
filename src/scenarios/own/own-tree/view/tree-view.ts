/** The tree with its measured crash impacts, which of its processes run now, and the last restart. */

import type { World } from "../../../../engine/world/world.ts";
import type { Restart } from "../../../../host/assigns/supervision.ts";
import type { LiveView } from "../../../../host/live-view.ts";
import { RestartLog } from "../../../../host/views/restart-log.ts";
import { type CrashImpact, measureImpacts } from "../model/crash-impact.ts";
import { processesOf, type Tree } from "../model/tree.ts";
import { ownTree, treeOf } from "../scenarios/index.ts";

interface Measured {
  readonly tree: Tree;
  readonly impacts: readonly CrashImpact[];
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly "tree-editor": Measured & {
      readonly running: readonly string[];
      readonly restart: Restart | null;
    };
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
  const restarts = new RestartLog();
  return {
    name: "tree-editor",
    render(run) {
      const { tree, impacts } = measure(run.world);
      const [node] = run.world.nodes;
      const parents = new Map(processesOf(tree).map(({ spec, parent }) => [spec.id, parent?.id]));
      const running = [...parents.keys()].filter((id) => node?.up === true && node.names.has(id));
      const restart = restarts.latest(run, ({ id }, kind) => {
        if (typeof id !== "string" || !parents.has(id)) return undefined;
        return kind === "gave_up" ? parents.get(id) : id;
      });
      return { tree, impacts, running, restart };
    },
  };
}
