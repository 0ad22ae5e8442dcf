/** V11 and V13: changes made together appear together, and a rollback restores exactly the previous values. */

import { pluralize } from "../../../engine/base/index.ts";
import { AppendMap } from "../../../engine/world/checkers/memory/append-map.ts";
import {
  agentsUp,
  complainersOf,
  guardVerdict,
  type Proposal,
  type VariablesState,
  type VariableValue,
  variableOf,
} from "../variables/index.ts";
import { firstProblem, variablesChecker } from "./variables-checker.ts";

const SOURCE = "Agreement on variables, invariant";

/** V11. */
export const allOrNothing = variablesChecker(
  {
    id: "variables_all_or_nothing",
    title: "Atomic changes: variables changed together are never seen apart, on a server or by an agent.",
    source: `${SOURCE} V11`,
    appliesTo: ({ proposals }) =>
      proposals.some(
        ({ changes, transitions }) =>
          changes.length > 1 && transitions.some(({ state }) => state === "active"),
      ),
  },
  () => {
    /** Versions that became active at one log index, by that index. */
    const together = new AppendMap<number, Readonly<Record<string, number>>>();
    return {
      memory: [together],
      ofChange: ({ after, proposals }, node) =>
        firstProblem(proposals, ({ number, changes, transitions }) => {
          const active = transitions.find(({ state }) => state === "active");
          if (active === undefined || changes.length < 2) return undefined;
          const versions = Object.fromEntries(changes.map(({ variable, version }) => [variable, version]));
          if (together.get(active.index) === undefined) together.set(active.index, versions);
          const behind = changes.find(
            ({ variable, version }) => (variableOf(after, variable)?.version ?? 0) < version,
          );
          if (behind === undefined) return undefined;
          return `proposal ${number} is active on ${node.name}, but ${behind.variable} has not become version ${behind.version}`;
        }),
      ofAgent: ({ agent, applied }) =>
        firstProblem(applied, ({ variable, token }) => {
          const versions = together.get(token);
          if (versions === undefined) return undefined;
          const behind = Object.entries(versions).find(
            ([name, version]) => (applied.find((one) => one.variable === name)?.version ?? 0) < version,
          );
          if (behind === undefined) return undefined;
          return `${agent} uses the new ${variable} without version ${behind[1]} of ${behind[0]}, which belongs to it`;
        }),
    };
  },
);

/** V13. */
export const rollbackRestores = variablesChecker(
  {
    id: "variables_rollback_restores",
    title:
      "Rollback correctness: a rollback is a new version with exactly the value of the version it restores.",
    source: `${SOURCE} V13`,
    appliesTo: ({ variables }) =>
      variables.some(({ history }) => history.some(({ rollback }) => rollback !== null)),
  },
  () => {
    const values = new AppendMap<string, VariableValue>();
    return {
      memory: [values],
      ofChange: ({ variables }, node) =>
        firstProblem(variables, ({ spec, history }) => {
          const { name } = spec;
          return firstProblem(history, ({ version, value, rollback }) => {
            const key = `${name}:${version}`;
            if (values.get(key) === undefined) values.set(key, value);
            if (rollback === null) return undefined;
            if (rollback.to >= version)
              return `${node.name} rolled ${name} back to version ${rollback.to} as version ${version}`;
            const earlier = values.get(`${name}:${rollback.to}`);
            if (earlier === undefined || earlier === value) return undefined;
            return `version ${version} of ${name} is ${String(value)} on ${node.name}, but version ${rollback.to}, which it restores, was ${String(earlier)}`;
          });
        }),
    };
  },
);

/** The guard's part of V3 and V13: it decides by its rule, recomputed from the reports in the log. */
export const guardDecides = variablesChecker(
  {
    id: "variables_guard_decides",
    title:
      "Rollback guard: a guarded change settles or is rolled back only as its rule and the agents' reports require.",
    source: `${SOURCE} V3, V13`,
    appliesTo: ({ proposals }) =>
      proposals.some(
        ({ guard, state }) => guard !== null && (state === "settled" || state === "rolled_back"),
      ),
  },
  () => ({
    memory: [],
    ofChange: ({ before, after, proposals }, node) =>
      firstProblem(proposals, (proposal) => {
        const { number, guard, health, state } = proposal;
        if (guard === null) return undefined;
        const complainers = complainersOf(guard, health).length;
        if (
          state === "rolled_back" &&
          complainers < guard.complaints &&
          isTakenBackByGuard(after, proposal)
        ) {
          return `${node.name} let the guard of proposal ${number} roll it back with ${complainers} of ${pluralize(guard.complaints, "complaint")}`;
        }
        const isNews = state === "settled" && before !== undefined && isSameCrowd(before, after);
        if (!isNews || isPassed(after, proposal)) return undefined;
        const verdict = guardVerdict(proposal, agentsUp(after));
        if (verdict === "good") return undefined;
        const why = verdict === "bad" ? "objects" : "still waits for reports";
        return `${node.name} settled proposal ${number} although its guard ${why}`;
      }),
  }),
);

/** The set of agents that the guard waited for is known only if none joined or left in this change. */
function isSameCrowd(before: VariablesState, after: VariablesState): boolean {
  if (before.agents === after.agents) return true;
  const crowdOf = (state: VariablesState): string =>
    agentsUp(state)
      .map(({ agent, incarnation }) => `${agent}#${incarnation}`)
      .join();
  return crowdOf(before) === crowdOf(after);
}

/** Whether a newer version has superseded one of the proposal's changes, so that its guard no longer applies. */
function isPassed(state: VariablesState, { changes }: Proposal): boolean {
  return changes.some(({ variable, version }) => (variableOf(state, variable)?.version ?? 0) > version);
}

function isTakenBackByGuard(state: VariablesState, { id, changes }: Proposal): boolean {
  const history = variableOf(state, changes[0]?.variable ?? "")?.history ?? [];
  return history.some(({ proposal, rollback }) => proposal === id && rollback?.reason === "guard");
}
