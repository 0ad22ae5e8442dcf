/** The invariant of the event replay. */

import type { Node } from "../../../engine/kernel/index.ts";
import { Cell } from "../../../engine/world/checkers/memory/memory.ts";
import { hasCompactedLog } from "../../foundation/event-store/index.ts";
import { AGENT_DIRECTORY } from "../../mabeam/agents/index.ts";
import { variablesChecker } from "../../mabeam/checkers/index.ts";
import { type Difference, readStoredHistory } from "./stored-history.ts";
import { readAgentStates } from "./team.ts";

/** A difference may last until the next snapshot, which takes up to a second. */
const LOOK_EVERY_US = 1_500_000;
/** A replay reads every stored event, so it is compared only for this long after a crash or a restart. */
const WATCHED_US = 8_000_000;

const CRASHES: readonly string[] = ["crash_node", "restart_node"];
/** Other inputs can hang or kill a store, which may lose the events on their way to it. */
const JUDGED: readonly string[] = [...CRASHES, "propose", "rollback"];

/** An agent without a process is left out: it can be between two nodes for longer than a look. */
function differencesIn(nodes: readonly Node[]): readonly string[] {
  const { differences, variables } = readStoredHistory(nodes);
  const subjects = new Set([...variables.map(({ name }) => name), ...readAgentStates(nodes).keys()]);
  const describe = ({ subject, fact, stored, live }: Difference): string =>
    `the replay has ${stored ?? "nothing"} for "${fact}" of ${subject}, and the live state ${live}`;
  return differences.filter(({ subject, live }) => subjects.has(subject) && live !== "paused").map(describe);
}

export const replayEqualsLive = variablesChecker(
  {
    id: "replay_equals_live_state",
    title:
      "Event replay: after nodes have crashed, the stored events still rebuild the variables and the running agents.",
    source: "Event sourcing",
  },
  (world) => {
    const dueUs = new Cell(0);
    const earlier = new Cell<readonly string[] | undefined>(undefined);
    const look = (node: Node, compared: () => void): string | undefined => {
      const { nodes, nowUs } = world;
      if (nowUs < dueUs.value || !hasCompactedLog(node)) return undefined;
      dueUs.value = nowUs + LOOK_EVERY_US;
      const past = world.inputs?.filter(({ atUs }) => atUs < nowUs) ?? [];
      const isWatched = past.some(
        ({ atUs, action }) => CRASHES.includes(action.kind) && nowUs - atUs < WATCHED_US,
      );
      if (!isWatched || !past.every(({ action }) => JUDGED.includes(action.kind))) return undefined;
      compared();
      const before = earlier.value;
      earlier.value = differencesIn(nodes);
      return earlier.value.find((difference) => before?.includes(difference));
    };
    const appliesTo = (): boolean => earlier.value !== undefined;
    // The directory serves as a clock: its health check makes it run on every node that is up.
    return { memory: [dueUs, earlier], ofServer: { name: AGENT_DIRECTORY, look, appliesTo } };
  },
);
