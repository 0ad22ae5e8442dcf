/** The invariants of the pipeline search. */

import { pluralize } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { getDataset, readDirectory } from "#mabeam/agents/core/index.ts";
import { firstProblem } from "#mabeam/checkers/index.ts";
import { type AgentState, readServerState, VALIDATION_SET } from "#mabeam/platform/index.ts";
import { coordinatorChecker } from "#mabeam/rounds/index.ts";
import { AUTOML } from "./model/names.ts";
import { type Reply, type Round, type Search, winnerOf } from "./model/search.ts";
import { countTestRows, type Rows } from "./model/splits.ts";

const testRowsAreUnseen = coordinatorChecker<Search, Reply, Search>(
  {
    id: "automl_test_rows_unseen",
    title: "No agent fits, preprocesses, votes or validates on a test row",
    source: "Kaufman et al. 2012, Leakage in data mining",
  },
  {
    server: AUTOML,
    pick: ({ agreed }) => agreed?.value,
    problem({ testRowsRead, rounds }, _state, node) {
      if (testRowsRead > 0)
        return `by round ${rounds.length} the search has read ${pluralize(testRowsRead, "test row")}`;
      const names = readDirectory(node).flatMap(
        ({ spec }) => readServerState<AgentState>(node, spec.id)?.spec.config.heldOut ?? [],
      );
      return firstProblem([VALIDATION_SET, ...names], (name) => leakIn(node, name));
    },
  },
);

/** Held-out rows without marks have not been through the split, and so still contain the test rows. */
function leakIn(node: Node, name: string): string | undefined {
  const rows = getDataset(node, name);
  if ("isTest" in rows && countTestRows(rows as Rows) === 0) return undefined;
  return `the platform validates on "${name}" on ${node.name}, which contains test rows`;
}

const selectionFollowsRule = coordinatorChecker<Search, Reply, Round>(
  {
    id: "automl_selection_follows_rule",
    title: "The selected pipeline has the most Borda points, or the highest bid at no more than that bid",
    source: "Borda count; Vickrey 1961",
  },
  {
    server: AUTOML,
    pick: ({ agreed }) => agreed?.value.rounds.at(-1),
    problem(round) {
      const winner = winnerOf(round);
      if (winner === undefined) return undefined;
      if (round.price > winner.bid) return `${winner.agent} bid ${winner.bid} but is charged ${round.price}`;
      const field = round.selection === "vote" ? "points" : "bid";
      const better = round.candidates.find((one) => (one[field] ?? -1) > (winner[field] ?? -1));
      return (
        better &&
        `${winner.agent} won the ${round.selection} with ${winner[field]}, but ${better.agent} had ${better[field]}`
      );
    },
  },
);

export const CHECKERS: readonly Checker[] = [testRowsAreUnseen, selectionFollowsRule];
