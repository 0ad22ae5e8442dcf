/** Entry point of the supervision checkers: OTP's guarantees about live processes, checked when a node is quiescent. */

import { formatTerm, Pid } from "../../../kernel/index.ts";
import { isRestartedManually, isStoppedOnPurpose, type SupervisedChild } from "../../../otp/index.ts";
import type { Checker } from "../checker.ts";
import { noOrphan } from "./no-orphan.ts";
import { treeChecker } from "./settled.ts";

/** S2 and S3: after a restart is over, every child that must run does. */
export const permanentChildrenRun = treeChecker({
  id: "permanent_children_run",
  title: "Permanent children: every permanent child of a live supervisor is running.",
  source: "OTP supervisor, restart strategies (S2, S3)",
  appliesTo: ({ children }) => children.some(({ restart }) => restart === "permanent"),
  problem({ children }, node, supervisor) {
    for (const { id, pid, restart } of children) {
      if (restart !== "permanent" || (pid instanceof Pid ? node.find(pid) : pid) !== undefined) continue;
      if (pid === undefined && supervisor !== undefined && isStoppedOnPurpose(node, supervisor, id)) continue;
      const was = pid === undefined ? "it has no process" : `its pid ${pid.toString()} is dead`;
      return `/${formatTerm(id, 40)} is permanent, but ${was} and no restart is pending on ${node.name}`;
    }
    return undefined;
  },
});

/** S5: a supervisor that is alive has not used more restarts than its intensity allows within the period. */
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

/** S2: whoever is restarted takes along the siblings that were started after it, or all of them. */
const groupsRestart = treeChecker({
  id: "restart_group",
  title: "Restart strategy: one_for_all and rest_for_one restart the affected siblings.",
  source: "OTP supervisor, restart strategies (S2)",
  appliesTo: ({ strategy }) => strategy === "one_for_all" || strategy === "rest_for_one",
  problem({ strategy, children }, node) {
    if (strategy !== "one_for_all" && strategy !== "rest_for_one") return undefined;
    let youngest: SupervisedChild | undefined;
    for (const child of children) {
      if (!(child.pid instanceof Pid) || isRestartedManually(node, child.pid)) continue;
      if (youngest?.pid instanceof Pid && child.pid.serial < youngest.pid.serial) {
        const [left, right] = [youngest.id, child.id].map((id) => formatTerm(id, 40));
        return ` on ${node.name} is ${strategy}, but ${right} is older than ${left}, which comes before it`;
      }
      youngest = child;
    }
    return undefined;
  },
});

/** S3: a temporary child is never started again. */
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
