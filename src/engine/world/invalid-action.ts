/**
 * Checks the names and values in an action against what the scenario declares: its nodes and its variables. It needs no
 * state, so every world and shard reaches the same verdict, and an invalid action is never applied, not even in part.
 */

import type { Action, LoadAction } from "./faults/action.ts";
import type { FieldType, TargetKind } from "./faults/action-spec.ts";
import { fieldOf, specOf } from "./faults/action-specs.ts";
import { readSetting } from "./faults/settings.ts";
import { nodeIndexOf, parseModule, parsePid, parseRegistered, parseWays } from "./faults/targets.ts";
import { quoted } from "./faults/tokens.ts";
import { unknownName } from "./faults/unknown-name.ts";
import type { Scenario } from "./scenario.ts";

/** Undefined when every name and value is valid in this scenario. */
export function whyInvalid(scenario: Scenario, action: Action): string | undefined {
  const { target, fields } = specOf(action.kind);
  return (
    checkTarget(scenario, target, action) ??
    firstProblem(fields, ({ name, type }) => {
      const value = fieldOf(action, name);
      return value === undefined ? undefined : checkField(scenario, type, value);
    })
  );
}

function checkTarget(scenario: Scenario, kind: TargetKind, action: Action): string | undefined {
  const { target } = action;
  if (kind === "world") return undefined;
  if (kind === "node") return checkNode(scenario, target);
  if (kind === "link") return checkLink(scenario, target);
  if (kind === "variable") return checkVariable(scenario, action as LoadAction);
  const named =
    parsePid(target) ?? parseRegistered(target) ?? (kind === "module" ? parseModule(target) : undefined);
  if (named !== undefined)
    return named.node === undefined ? undefined : checkNode(scenario, `n${named.node + 1}`);
  return kind === "module"
    ? `${quoted(target)} is neither a process nor a module`
    : `${quoted(target)} is not a process; processes are named like <n1.17> or n1:consensus`;
}

function checkField(scenario: Scenario, type: FieldType, value: unknown): string | undefined {
  const names = (): readonly string[] => (value as readonly (string | readonly string[])[]).flat();
  switch (type.is) {
    case "nodes":
    case "groups":
      return firstProblem(names(), (name) => checkNode(scenario, name));
    case "links":
      return firstProblem(names(), (name) => checkLink(scenario, name));
    case "settings":
      return firstProblem(names(), (text) => {
        const [target, wanted] = readSetting(text) ?? [text, ""];
        return checkVariable(scenario, { kind: "propose", target, value: wanted });
      });
    default:
      return undefined;
  }
}

function checkNode({ nodes }: Scenario, name: string): string | undefined {
  if (nodeIndexOf(name, nodes) !== undefined) return undefined;
  return `there is no node ${quoted(name)}; ${nodes === 1 ? "the only node is n1" : `nodes are n1 to n${nodes}`}`;
}

function checkLink(scenario: Scenario, name: string): string | undefined {
  if (parseWays(name, scenario.nodes) !== undefined) return undefined;
  const ends = name.split(/[->]/);
  const problem = ends.length === 2 ? firstProblem(ends, (end) => checkNode(scenario, end)) : undefined;
  return `${quoted(name)} is not a link; ${problem ?? "links join two nodes, like n1-n2, or n1>n2 for one way"}`;
}

function checkVariable({ variables }: Scenario, action: LoadAction): string | undefined {
  if (variables === undefined) return undefined;
  const variable = variables.find(
    ({ name, takesAnyName }) => name === action.target || takesAnyName === true,
  );
  if (variable !== undefined) return variable.check?.(action);
  return unknownName(
    "variable",
    action.target,
    variables.map(({ name }) => name),
  );
}

function firstProblem<T>(items: readonly T[], check: (item: T) => string | undefined): string | undefined {
  for (const item of items) {
    const problem = check(item);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
