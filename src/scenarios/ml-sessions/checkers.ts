/** The invariants of this feature. Each looks at a session manager whenever that has run. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { isQueued } from "#foundation/consensus/index.ts";
import { firstProblem, variablesChecker } from "#mabeam/checkers/index.ts";
import { readServerState } from "#mabeam/platform/index.ts";
import { STEP_TIMEOUT_US } from "./model/assignments.ts";
import { SESSION_MANAGER } from "./model/names.ts";
import { isCorrect, type Session } from "./model/session.ts";
import { endKey, type Manager } from "./model/session-server.ts";

function sessionChecker(
  id: string,
  title: string,
  problemWith: (session: Session, manager: Manager, memory: SmallMap<number, string>) => string | undefined,
  isSubject: (session: Session) => boolean = () => true,
): Checker {
  return variablesChecker({ id, title, source: "ML sessions" }, () => {
    const memory = new SmallMap<number, string>();
    const look = (node: Node, compared: () => void): string | undefined => {
      const manager = readServerState<Manager>(node, SESSION_MANAGER);
      if (manager === undefined) return undefined;
      return firstProblem(manager.sessions, (session) => {
        compared();
        const problem = problemWith(session, manager, memory);
        return problem && `session ${session.id} ${problem}`;
      });
    };
    const appliesTo = (node: Node): boolean =>
      readServerState<Manager>(node, SESSION_MANAGER)?.sessions.some(isSubject) === true;
    return { memory: [memory], ofServer: { name: SESSION_MANAGER, look, appliesTo } };
  });
}

export const CHECKERS: readonly Checker[] = [
  sessionChecker(
    "ml_sessions_end_once",
    "A session ends once, in the same way on every node, and gains no step afterwards.",
    ({ id, outcome, endedUs, steps }, _manager, endings) => {
      if (outcome === null) return undefined;
      const ending = `${outcome.status} at ${endedUs} µs after ${steps.length} steps`;
      const known = endings.get(id);
      if (known === undefined) endings.set(id, ending);
      return (known ?? ending) === ending ? undefined : `ended twice: ${known}, and ${ending}`;
    },
  ),
  sessionChecker(
    "ml_sessions_meet_deadlines",
    "The leader ends every session whose deadline has passed.",
    ({ id, outcome, deadlineUs }, { drivenUs, log }) => {
      const isOverdue = outcome === null && drivenUs !== null && drivenUs >= deadlineUs;
      return isOverdue && !isQueued(log, endKey(id)) ? "is still running after its deadline" : undefined;
    },
  ),
  sessionChecker(
    "ml_session_steps_retried",
    "A step that an agent has not answered in time is sent again or skipped.",
    (session, { drivenUs, assignments }) => {
      if (drivenUs === null) return undefined;
      const stuck = assignments.find(
        ({ id, sentUs }) => id === session.id && drivenUs - sentUs >= STEP_TIMEOUT_US,
      );
      return stuck && `still waits for ${stuck.agent} to answer "${stuck.title}"`;
    },
  ),
  sessionChecker(
    "ml_workflow_answers_exact",
    "A tool workflow gives the same answer as the direct computation, whichever agents were lost.",
    ({ outcome }) => {
      if (outcome?.status !== "completed" || outcome.result.kind !== "tool_workflow") return undefined;
      const { result } = outcome;
      return isCorrect(result)
        ? undefined
        : `answered ${result.answer}; the direct computation gives ${result.expected}`;
    },
    ({ outcome }) => outcome?.status === "completed" && outcome.result.kind === "tool_workflow",
  ),
];
