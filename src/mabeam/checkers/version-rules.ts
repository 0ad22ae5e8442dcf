/** V5 and V8: the versions of a variable follow each other without gap, and are the same everywhere. */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { LEARNER, type LearnerState } from "../agents/core/index.ts";
import { changeOf, findProposal, type VariableValue, variableOf } from "../variables/index.ts";
import type { MachineChange } from "./machine-changes.ts";
import { firstProblem, variablesChecker } from "./variables-checker.ts";

const SOURCE = "Agreement on variables, invariant";

function hasNewVersion({ variables }: MachineChange): boolean {
  return variables.some(({ history }) => history.length > 1);
}

/** V5. */
export const versionsWithoutGap = variablesChecker(
  {
    id: "variables_versions_without_gap",
    title:
      "Version agreement: versions are consecutive, and each has one log index and one value on all servers and agents.",
    source: `${SOURCE} V5`,
    appliesTo: ({ variables }) => variables.length > 0,
  },
  () => {
    const known = new AppendMap<string, { readonly index: number; readonly value: VariableValue }>();
    return {
      memory: [known],
      ofChange: ({ variables }, node) =>
        firstProblem(variables, ({ spec, version, history }) => {
          const name = spec.name;
          if (history.at(-1)?.version !== version)
            return `${node.name} has no record of version ${version} of ${name}`;
          const first = history[0]?.version ?? 0;
          const gap = history.findIndex((record, i) => record.version !== first + i);
          if (gap > 0) {
            return `${name} goes from version ${history[gap - 1]?.version} to ${history[gap]?.version} on ${node.name}`;
          }
          return firstProblem(history, (record) => {
            const key = `${name}:${record.version}`;
            const before = known.get(key);
            if (before === undefined) known.set(key, record);
            if (before === undefined || (before.index === record.index && before.value === record.value))
              return undefined;
            return `version ${record.version} of ${name} is ${String(record.value)} at ${record.index} on ${node.name}, but was ${String(before.value)} at ${before.index}`;
          });
        }),
      ofAgent: ({ agent, applied }) =>
        firstProblem(applied, ({ variable, version, value }) => {
          const agreed = known.get(`${variable}:${version}`);
          if (agreed === undefined || agreed.value === value) return undefined;
          return `${agent} uses ${String(value)} as version ${version} of ${variable}, which is ${String(agreed.value)}`;
        }),
    };
  },
);

/** V8. */
export const compareAndSet = variablesChecker(
  {
    id: "variables_compare_and_set",
    title: "Version lineage: version k + 1 was proposed against version k, or rolls it back.",
    source: `${SOURCE} V8`,
    appliesTo: hasNewVersion,
  },
  () => ({
    memory: [],
    ofChange: ({ after, variables }, node) =>
      firstProblem(variables, ({ spec, history }) => {
        const last = history.at(-1);
        const before = history.at(-2);
        if (last === undefined || before === undefined || last.proposal === null) return undefined;
        // A second warning takes the same proposal's rollback further back.
        if (last.rollback?.reason === "warning" && before.proposal === last.proposal) return undefined;
        const proposal = findProposal(after, last.proposal);
        const change = proposal === undefined ? undefined : changeOf(proposal, spec.name);
        const base = last.rollback === null ? change?.baseVersion : change?.version;
        if (base === undefined || base === before.version) return undefined;
        const what = last.rollback === null ? "a proposal against" : "a rollback of";
        return `${node.name} made version ${last.version} of ${spec.name} after version ${before.version} from ${what} version ${base}`;
      }),
  }),
);

/** V6. */
export const agentsFollow = variablesChecker(
  {
    id: "variables_agents_follow",
    title:
      "Monotonic agent versions: an agent applies versions in order, skips only skippable ones, and uses what it acknowledges.",
    source: `${SOURCE} V6`,
    appliesTo: hasNewVersion,
  },
  (world) => {
    const last = new SmallMap<string, { readonly incarnation: number; readonly version: number }>();
    const skippable = new SmallMap<string, true>();
    return {
      memory: [last, skippable],
      ofChange: ({ before, after, proposals, variables }) => {
        for (const { spec } of variables) if (spec.skippable === true) skippable.set(spec.name, true);
        return firstProblem(proposals, ({ id, changes, acks }) =>
          // Versions never go back, so an acknowledgement that was true stays true.
          firstProblem(
            acks.slice((before && findProposal(before, id))?.acks.length ?? 0),
            ({ agent, incarnation }) =>
              firstProblem(changes, ({ variable, version }) => {
                const used = usedVersion(world.nodes, agent, incarnation, variable);
                if (used === undefined || used >= version || variableOf(after, variable) === undefined)
                  return undefined;
                return `${agent} has acknowledged version ${version} of ${variable} but uses version ${used}`;
              }),
          ),
        );
      },
      ofAgent: ({ agent, incarnation, applied }) =>
        firstProblem(applied, ({ variable, version }) => {
          const key = `${agent}:${variable}`;
          const before = last.get(key);
          if (before?.version === version && before.incarnation === incarnation) return undefined;
          last.set(key, { incarnation, version });
          if (before === undefined || before.incarnation !== incarnation) return undefined;
          if (version < before.version)
            return `${agent} went back from version ${before.version} of ${variable} to ${version}`;
          if (version === before.version + 1 || skippable.get(variable) === true) return undefined;
          return `${agent} skipped versions of ${variable}: from ${before.version} to ${version}`;
        }),
    };
  },
);

/**
 * Version an agent's process uses now. Undefined when that incarnation does not run, and while it is blocked in a handler:
 * that handler may have switched and acknowledged, but its state shows only when it returns.
 */
function usedVersion(
  nodes: readonly Node[],
  agent: string,
  incarnation: number,
  variable: string,
): number | undefined {
  for (const node of nodes) {
    const pid = node.names.get(agent);
    const process = pid === undefined ? undefined : node.find(pid);
    const server = process && serverStateOf(process);
    if (server?.module !== LEARNER || process?.frame !== undefined) continue;
    const state = server.state as LearnerState;
    if (state.incarnation === incarnation) return state.learnt.applied[variable]?.version ?? 0;
  }
  return undefined;
}
