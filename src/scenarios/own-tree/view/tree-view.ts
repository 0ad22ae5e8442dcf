/** The tree with its measured crash impacts, which of its processes run now, and the last restart. */

import type { Crash } from "#analysis/crash/crash.ts";
import type { Run } from "#analysis/run/run.ts";
import { enterRestart, readSupervisor } from "#beam/otp/index.ts";
import { valueText } from "#beam/world/messages.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { World } from "#beam/world/world.ts";
import type { Restart } from "#worker/assigns/supervision.ts";
import type { LiveView } from "#worker/live-view.ts";
import { type DrawnExit, restartOf } from "#worker/views/restart-steps.ts";
import { type CrashImpact, measureImpacts } from "../model/crash-impact.ts";
import { processesOf, type Tree } from "../model/tree.ts";
import { ownTree, treeOf } from "../scenarios/index.ts";

interface Measured {
  readonly tree: Tree;
  readonly impacts: readonly CrashImpact[];
}

declare module "#worker/assigns/views.ts" {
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

const REASON_LENGTH_MAX = 80;
/** Workers crash at random, so a kill or an escalation stays on show for this long. */
const PINNED_US = 30_000_000;

/** What the supervisors saw and did in the latest crash. A child that falls and rises with its supervisor shares that one's steps. */
function lastRestart(
  { crashes: { recent }, world }: Run,
  parents: ReadonlyMap<string, unknown>,
): Restart | null {
  const isPinned = ({ isDeliberate, exits }: Crash): boolean =>
    world.nowUs - exits[0].atUs < PINNED_US &&
    (isDeliberate || exits.some(({ cause }) => cause === "gave_up"));
  const shown = recent.findLast(isPinned) ?? recent.at(-1);
  if (shown?.exits[0].spec === undefined) return null;
  const drawn = shown.exits.flatMap((exit): DrawnExit[] => {
    const { spec, address, cause, by, reason, successor } = exit;
    const row = String(spec?.id ?? address);
    if (!parents.has(row) || cause === "node" || (cause === "link" && by === spec?.supervisor)) return [];
    const kind = cause === "supervisor" ? "stopped" : "exited";
    const seen = successor?.budget ? exit : { ...exit, successor: undefined };
    return [[seen, { row, kind, reason: valueText(reason, REASON_LENGTH_MAX, undefined) }]];
  });
  return drawn.length === 0 ? null : restartOf(drawn);
}

export function createTreeView(): LiveView<"tree-editor"> {
  return {
    name: "tree-editor",
    render(run) {
      const { tree, impacts } = measure(run.world);
      const [node] = run.world.nodes;
      const parents = new Map(processesOf(tree).map(({ spec, parent }) => [spec.id, parent?.id]));
      const running = [...parents.keys()].filter((id) => node?.up === true && node.names.has(id));
      const restart = lastRestart(run, parents);
      const killsToGiveUpUs = killsToGiveUp(run.world, restart, parents.get(restart?.steps[0]?.row ?? ""));
      return { tree, impacts, running, restart, killsToGiveUpUs };
    },
  };
}
