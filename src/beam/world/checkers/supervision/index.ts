/** Entry point of the supervision checkers: OTP's guarantees about live processes, checked when a node is quiescent. */

import { formatTerm, Pid } from "../../../kernel/index.ts";
import { isRestartedManually, isStoppedOnPurpose, type SupervisedChild } from "../../../otp/index.ts";
import type { Checker } from "../checker.ts";
import { noOrphan } from "./no-orphan.ts";
import { treeChecker } from "./settled.ts";

/** Once a restart has finished, every permanent child is running. */
export const permanentChildrenRun = treeChecker({
  id: "permanent_children_run",
  title: "Permanent children: every permanent child of a live supervisor is running.",
  source: "OTP supervisor, restart strategies (S2, S3)",
  appliesTo: ({ children }) => children.some(({ restart }) => restart === "permanent"),
  problem({ children }, node, supervisor) {
    for (const { id, pid, restart } of children) {
      if (restart !== "permanent" || (pid instanceof Pid ? node.find(pid) : pid) !== undefined) continue;
      // The news of an exit on another node takes time, so only a campaign judges such a child.
      if (pid instanceof Pid && pid.node !== node.index) continue;
      if (pid === undefined && supervisor !== undefined && isStoppedOnPurpose(node, supervisor, id)) continue;
      const was = pid === undefined ? "it has no process" : `its pid ${pid.toString()} is dead`;
      return `/${formatTerm(id, 40)} is permanent, but ${was} and no restart is pending on ${node.name}`;
    }
    return undefined;
  },
});

/** A live supervisor has not exceeded its restart intensity within the period. */
export const intensityKept = treeChecker({
  id: "restart_intensity",
  title: "Restart intensity: a supervisor that exceeds it terminates.",
  source: "OTP supervisor, maximum restart intensity (S5)",
  appliesTo: ({ restartsUs }) => restartsUs.length > 0,
  problem({ restartsUs, intensity }, node) {
    if (restartsUs.length <= intensity) return undefined;
    return ` on ${node.name} is still alive after ${restartsUs.length} restarts within its period; ${intensity} are allowed`;
  },
});

/** A restart includes the siblings started later (rest_for_one) or all siblings (one_for_all). */
const groupsRestart = treeChecker({
  id: "restart_group",
  title: "Restart strategy: one_for_all and rest_for_one restart the affected siblings.",
  source: "OTP supervisor, restart strategies (S2)",
  appliesTo: ({ strategy }) => strategy === "one_for_all" || strategy === "rest_for_one",
  problem({ strategy, children }, node) {
    if (strategy !== "one_for_all" && strategy !== "rest_for_one") return undefined;
    let youngest: SupervisedChild | undefined;
    for (const child of children) {
      if (
        !(child.pid instanceof Pid) ||
        child.pid.node !== node.index ||
        isRestartedManually(node, child.pid)
      )
        continue;
      if (youngest?.pid instanceof Pid && child.pid.serial < youngest.pid.serial) {
        const [left, right] = [youngest.id, child.id].map((id) => formatTerm(id, 40));
        return ` on ${node.name} is ${strategy}, but ${right} is older than ${left}, which comes before it`;
      }
      youngest = child;
    }
    return undefined;
  },
});

/** A temporary child is never restarted. */
const temporaryStayAway = treeChecker({
  id: "temporary_children_stay_away",
  title: "Temporary children: a temporary child is never restarted.",
  source: "OTP supervisor, restart types (S3)",
  appliesTo: ({ children }) => children.some(({ restart }) => restart === "temporary"),
  problem({ children }, node) {
    const back = children.find(({ restart, restarts }) => restart === "temporary" && restarts > 0);
    return back && `/${formatTerm(back.id, 40)} on ${node.name} is temporary but was restarted`;
  },
});

export const SUPERVISION_CHECKERS: readonly Checker[] = [
  noOrphan,
  permanentChildrenRun,
  intensityKept,
  groupsRestart,
  temporaryStayAway,
];
