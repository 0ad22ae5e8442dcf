/** V11 and V13: changes made together appear together, and a rollback restores exactly the previous values. */

import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import { type VariableValue, variableOf } from "../variables/index.ts";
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
