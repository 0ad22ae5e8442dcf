/** Checkers for E1–E4 (leader election). */

import type { Node } from "#beam/kernel/index.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import {
  ELECTION,
  ELECTION_KEY,
  type ElectionView,
  electionViolationOf,
  leadershipViolationOf,
  NO_LEADERS,
  readElection,
  rememberLeader,
} from "../../election/index.ts";
import { localTimeAt, serviceChanges, serviceChecker, viewsOf } from "./service-checker.ts";

const elections = serviceChanges(ELECTION, readElection);

export const oneLeaderPerTerm = serviceChecker(
  {
    id: "election_one_leader_per_term",
    title: "Election Safety (election service): each term has at most one leader.",
    source: "Leader election, E1",
    appliesTo: ({ isLeader }) => isLeader,
  },
  elections,
  () => {
    const history = new Cell(NO_LEADERS);
    return {
      memory: [history],
      inspect({ after }) {
        if (after === undefined) return undefined;
        const next = rememberLeader(history.value, after);
        if (typeof next === "string") return next;
        history.value = next;
        return undefined;
      },
    };
  },
);

export const termsAndVotes = serviceChecker(
  {
    id: "election_terms_and_votes",
    title:
      "Monotonic terms (election service): a node's term never decreases and its vote never changes, even across restarts.",
    source: "Leader election, E2 and E3",
  },
  elections,
  () => {
    const last = new SmallMap<number, ElectionView>();
    return {
      memory: [last],
      inspect({ after, node }) {
        if (after === undefined) return undefined;
        const before = last.get(after.node);
        // A crash may undo a write that is not yet durable, which is safe because no other node has seen it.
        if (!node.disk.pending.some(({ key }) => key === ELECTION_KEY)) last.set(after.node, after);
        return before === undefined ? undefined : electionViolationOf(before, after);
      },
    };
  },
);

/** A paused or backlogged leader cannot know that its lease has expired; its stale fencing token makes it harmless. */
export const oneLeaderAtATime = serviceChecker(
  {
    id: "election_one_leader",
    title: "Leader lease exclusivity: with leases, no two nodes lead at the same time.",
    source: "Leader election, E4",
    appliesTo: ({ isLeader, protocol }) => isLeader && protocol === "terms",
  },
  elections,
  (world) => {
    const { nodes } = world;
    const views = new SmallMap<number, ElectionView | undefined>();
    const isAtWork = (node: Node, nowUs: number): boolean =>
      node.up && !node.paused && (views.get(node.index)?.dueUs ?? 0) > localTimeAt(node, nowUs);
    return {
      memory: [views],
      inspect({ after, node }) {
        views.set(node.index, after);
        if (after?.isLeader !== true || nodes.some(({ clock }) => clock !== undefined)) return undefined;
        const working = nodes.filter((other) => isAtWork(other, world.nowUs));
        return leadershipViolationOf(viewsOf(working, ({ index }) => views.get(index)));
      },
    };
  },
);
