/** Door of the supervision checkers: OTP's promises about who is alive, looked at whenever a node comes to rest. */

import { formatTerm, Pid, type Process } from "../../../kernel/index.ts";
import type { SupervisedChild } from "../../../otp/index.ts";
import type { Checker } from "../checker.ts";
import { treeChecker } from "./settled.ts";

/** S13: the seed's nineteen unsupervised spawns are what it looks like when this does not hold. */
export const noOrphan = treeChecker({
  id: "no_orphan",
  title: "Every process has a supervisor",
  source: "OTP design principles, supervision trees (S13)",
  problem(node, tree) {
    const orphan = tree.findOrphans().find((process) => !isToHearOfIt(process));
    return orphan === undefined
      ? undefined
      : `${orphan.label} ${orphan.pid.toString()} on ${node.name} is alive and nobody supervises it`;
  },
});

/** Whoever is at work, or hangs, has not come to the end of its supervisor in its mailbox. */
function isToHearOfIt({ busy, suspensions, isHandling, isHung }: Process): boolean {
  return busy || suspensions > 0 || isHandling || isHung;
}

/** S2 and S3: after a restart is over, every child that must run does. */
export const permanentChildrenRun = treeChecker({
  id: "permanent_children_run",
  title: "Every permanent child of a live supervisor runs",
  source: "OTP supervisor, restart strategies (S2, S3)",
  problem(node, tree) {
    for (const row of tree.rows) {
      const { child } = row;
      if (child?.restart !== "permanent" || child.pid === "restarting" || row.process !== undefined) continue;
      const was = child.pid instanceof Pid ? `its pid ${child.pid.toString()} is dead` : "it has no process";
      return `${row.path} is permanent, but ${was} and no restart is under way on ${node.name}`;
    }
    return undefined;
  },
});

/** S5: a supervisor that is alive has not used more restarts than its intensity allows within the period. */
export const intensityKept = treeChecker({
  id: "restart_intensity",
  title: "No supervisor outlives its restart intensity",
  source: "OTP supervisor, maximum restart intensity (S5)",
  problem(node, tree) {
    for (const { path, supervisor } of tree.rows) {
      if (supervisor === undefined || supervisor.restartsUs.length <= supervisor.intensity) continue;
      return `${path} on ${node.name} lives on after ${supervisor.restartsUs.length} restarts within its period; ${supervisor.intensity} are allowed`;
    }
    return undefined;
  },
});

/** S2: whoever is restarted takes along the siblings that were started after it, or all of them. */
export const groupsRestart = treeChecker({
  id: "restart_group",
  title: "One_for_all and rest_for_one restart the group",
  source: "OTP supervisor, restart strategies (S2)",
  problem(node, tree) {
    for (const { path, supervisor } of tree.rows) {
      if (supervisor?.strategy !== "one_for_all" && supervisor?.strategy !== "rest_for_one") continue;
      let youngest: SupervisedChild | undefined;
      for (const child of supervisor.children) {
        if (!(child.pid instanceof Pid)) continue;
        if (youngest?.pid instanceof Pid && child.pid.serial < youngest.pid.serial) {
          const [left, right] = [youngest.id, child.id].map((id) => formatTerm(id, 40));
          return `${path} on ${node.name} is ${supervisor.strategy}, but ${right} is older than ${left}, which comes before it`;
        }
        youngest = child;
      }
    }
    return undefined;
  },
});

/** S3: a temporary child is never started again. */
export const temporaryStayAway = treeChecker({
  id: "temporary_children_stay_away",
  title: "No temporary child is restarted",
  source: "OTP supervisor, restart types (S3)",
  problem(node, tree) {
    const back = tree.rows.find(({ child }) => child?.restart === "temporary" && child.restarts > 0);
    return back === undefined
      ? undefined
      : `${back.path} on ${node.name} is temporary and was restarted all the same`;
  },
});

export const SUPERVISION_CHECKERS: readonly Checker[] = [
  noOrphan,
  permanentChildrenRun,
  intensityKept,
  groupsRestart,
  temporaryStayAway,
];
