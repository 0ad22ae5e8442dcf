/**
 * Checks an action against what the scenario declares: its actions, nodes and variables. The check needs no
 * state, so an invalid action is never applied, not even in part.
 */

import { nodeName } from "../base/index.ts";
import { type Action, fieldOf } from "./faults/action.ts";
import type { FieldType, TargetKind } from "./faults/action-spec.ts";
import { actionsOf } from "./faults/core-actions.ts";
import { nodeIndexOf, parseModule, parsePid, parseRegistered, parseWays } from "./faults/targets.ts";
import { quoted } from "./faults/tokens.ts";
import type { Scenario } from "./scenario.ts";

/** Undefined when every name and value is valid in this scenario. */
export function whyInvalid(scenario: Scenario, action: Action): string | undefined {
  const spec = actionsOf(scenario).find(action.kind);
  if (spec === undefined) return unsupported(scenario, action);
  const { target, fields } = spec;
  return (
    checkTarget(scenario, target, action) ??
    firstProblem(fields, ({ name, type }) => {
      const value = fieldOf(action, name);
      return value === undefined ? undefined : checkField(scenario, type, value);
    }) ??
    spec.whyInvalid?.(scenario, action)
  );
}

export function unsupported({ id }: Scenario, { kind }: Action): string {
  return `the scenario ${id} does not support the action "${kind}"`;
}

function checkTarget(scenario: Scenario, kind: TargetKind, action: Action): string | undefined {
  const { target } = action;
  if (kind === "world" || kind === "variable" || kind === "agent") return undefined;
  if (kind === "node") return checkNode(scenario, target);
  if (kind === "link") return checkLink(scenario, target);
  const named =
    parsePid(target) ?? parseRegistered(target) ?? (kind === "module" ? parseModule(target) : undefined);
  if (named !== undefined)
    return named.node === undefined ? undefined : checkNode(scenario, nodeName(named.node));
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

function firstProblem<T>(items: readonly T[], check: (item: T) => string | undefined): string | undefined {
  for (const item of items) {
    const problem = check(item);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
