/** The tree with its measured crash impacts, which of its processes run now, and the last restart. */

import { enterRestart, readSupervisor } from "../../../../engine/otp/index.ts";
import { processAt } from "../../../../engine/world/process-at.ts";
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
      /** When to kill the process of that restart again, counted from now, for its supervisor to give up; null if that will not do. */
      readonly killsToGiveUpUs: readonly number[] | null;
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

/** A supervisor that allows more restarts takes too long to wear out. */
const KILLS_MAX = 11;
/** From the end of one restart to the next kill. */
const PAUSE_US = 150_000;

/** Only for a kill that the supervisor has absorbed. */
function killsToGiveUp(
  { nodes: [node], nowUs }: World,
  restart: Restart | null,
  parent: string | undefined,
): readonly number[] | null {
  const [first] = restart?.steps ?? [];
  const process = node && parent !== undefined ? processAt(node, parent) : undefined;
  const supervisor = process && readSupervisor(process);
  if (
    !restart ||
    !supervisor ||
    first?.reason !== "killed" ||
    restart.steps.some(({ kind }) => kind === "gave_up")
  )
    return null;
  if (!restart.steps.some(({ kind, row }) => kind === "restarted" && row === first.row)) return null;
  let restartsUs: readonly number[] = supervisor.restartsUs.toSorted((a, b) => b - a);
  const kills: number[] = [];
  while (kills.length < KILLS_MAX) {
    const afterUs = kills.length * (restart.tookUs + PAUSE_US);
    const window = enterRestart(restartsUs, nowUs + afterUs, supervisor);
    kills.push(afterUs);
    if (window.exceeded) return kills;
    restartsUs = window.restartsUs;
  }
  return null;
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
      const killsToGiveUpUs = killsToGiveUp(run.world, restart, parents.get(restart?.steps[0]?.row ?? ""));
      return { tree, impacts, running, restart, killsToGiveUpUs };
    },
  };
}
