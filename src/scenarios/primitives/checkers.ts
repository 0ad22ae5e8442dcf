/** One invariant for each primitive. Each is about what the agents do with it; the Foundation checks the primitive itself. */

import type { Node, Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { type Seen, sharedReaders } from "#beam/world/checkers/shared-reader.ts";
import { type ChangeWatchOptions, watchChanges } from "#beam/world/checkers/watch.ts";
import { compareClocks } from "#foundation/shared-data/index.ts";
import { LEARNER } from "#mabeam/agents/core/index.ts";
import { variablesChecker } from "#mabeam/checkers/index.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import { ancestorsOf, type ModelEvent, RECEIVED } from "./model/causality.ts";
import { MODEL_STORE, type Safeguard } from "./model/names.ts";
import { partyOf } from "./model/role.ts";
import { type Machines, readLimit } from "./readings.ts";

export const CHECKER_OF = {
  fencing: "published_model_never_older",
  barrier: "rounds_do_not_mix",
  clocks: "vector_clocks_match_causality",
  escrow: "compute_budget_kept",
} as const satisfies Record<Safeguard, string>;

interface AgentChange {
  readonly agent: AgentState;
  readonly newTasks: number;
  readonly newEvent: ModelEvent | null;
}

type SeenAgents = Readonly<Record<string, { pid: Process["pid"]; tasks: number; event: ModelEvent | null }>>;

function lookAgain({ ran }: Node, last: SeenAgents = {}): Seen<SeenAgents, AgentChange> | undefined {
  const server = ran?.alive === true ? serverStateOf(ran) : undefined;
  if (ran === undefined || server?.module !== LEARNER) return undefined;
  const agent = server.state as AgentState;
  const now = { pid: ran.pid, tasks: agent.learnt.tasks, event: partyOf(agent).lastEvent };
  const known = last[agent.spec.id];
  const before = known?.pid === now.pid ? known : undefined;
  if (before?.tasks === now.tasks && before.event === now.event) return undefined;
  const newEvent = before?.event === now.event ? null : now.event;
  const change = { agent, newTasks: now.tasks - (before ?? now).tasks, newEvent };
  return { seen: { ...last, [agent.spec.id]: now }, change };
}

const agentChanges = sharedReaders(lookAgain, "turn");

function agentChecker(
  description: Pick<Checker, "id" | "title" | "source">,
  open: (world: WorldView) => ChangeWatchOptions<AgentChange>,
): Checker {
  return { ...description, create: (world) => watchChanges(agentChanges(world), 1, open(world)) };
}

const publishedModelNeverOlder = variablesChecker(
  {
    id: CHECKER_OF.fencing,
    title: "The published model is never replaced by that of an earlier round",
    source: "Fencing tokens (Kleppmann 2016)",
    appliesTo: ({ after }) => (after as unknown as Machines)[MODEL_STORE].model !== null,
  },
  () => ({
    memory: [],
    ofChange(change) {
      const [before, after] = [change.before, change.after].map(
        (state) => (state as unknown as Machines | undefined)?.[MODEL_STORE].model,
      );
      if (!before || !after || after.round >= before.round) return undefined;
      return `${after.agent} replaced the model of round ${before.round} with that of round ${after.round}`;
    },
  }),
);

const roundsDoNotMix = agentChecker(
  {
    id: CHECKER_OF.barrier,
    title: "An average holds the weights of every member of its round, and of no other round",
    source: "Bulk synchronous parallel (Valiant 1990)",
  },
  () => ({
    memory: [],
    look({ agent, newEvent }, compared) {
      if (newEvent?.type !== RECEIVED) return undefined;
      compared();
      // This reads the contributions that the host lists, and does not recompute the average.
      const { round, inputs } = newEvent;
      const stale = inputs.find((input) => input.round !== round);
      if (stale)
        return `the average of round ${round} has the weights of ${stale.agent} from round ${stale.round}`;
      const missing = partyOf(agent).invitation?.members.find((one) =>
        inputs.every((input) => input.agent !== one),
      );
      return missing && `the average of round ${round} lacks the weights of ${missing}`;
    },
  }),
);

/** A little more than one round of the largest team. */
const EVENTS_COMPARED = 50;

const clocksMatchCausality = agentChecker(
  {
    id: CHECKER_OF.clocks,
    title: "An event's vector clock is below another's exactly if it happened before it",
    source: "Fidge 1988, Mattern 1989",
  },
  () => {
    const recent = new SmallMap<"events", readonly ModelEvent[]>();
    return {
      memory: [recent],
      look({ newEvent: event }, compared) {
        if (event === null) return undefined;
        const earlier = recent.get("events") ?? [];
        recent.set("events", [...earlier, event].slice(-EVENTS_COMPARED));
        const ancestors = ancestorsOf(event, earlier);
        for (const other of earlier) {
          compared();
          const truth = ancestors.has(other) ? "before" : "concurrent";
          const verdict = compareClocks(other.clock, event.clock);
          if (verdict !== truth)
            return `the clocks of ${nameOf(other)} and ${nameOf(event)} say ${verdict}, but the messages say ${truth}`;
        }
        return undefined;
      },
    };
  },
);

function nameOf({ agent, type, round }: ModelEvent): string {
  return `${agent}'s ${type === RECEIVED ? "receipt" : "share"} in round ${round}`;
}

/** It counts the tasks that agents finish, not the permits or the counter. */
const budgetIsKept = agentChecker(
  {
    id: CHECKER_OF.escrow,
    title: "The agents never run more training tasks than the budget has allowed so far",
    source: "Escrow (O'Neil 1986)",
  },
  ({ nodes }) => {
    const totals = new SmallMap<"tasks" | "limit", number>();
    return {
      memory: [totals],
      look({ agent, newTasks }, compared) {
        if (newTasks <= 0) return undefined;
        compared();
        const tasks = (totals.get("tasks") ?? 0) + newTasks;
        totals.set("tasks", tasks);
        // The replica that knew the limit may be down by now, so each gate's copy counts too.
        const limit = Math.max(totals.get("limit") ?? 0, readLimit(nodes));
        totals.set("limit", limit);
        return tasks > limit ? `${agent.spec.id} ran task ${tasks} of a budget of ${limit}` : undefined;
      },
    };
  },
);

export const CHECKERS: readonly Checker[] = [
  publishedModelNeverOlder,
  roundsDoNotMix,
  clocksMatchCausality,
  budgetIsKept,
];
