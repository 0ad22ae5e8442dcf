/** The rival of a user's own team in the comparison: the same service, whose variables the built-in agents tune. */

import type { VariableDefinition } from "#mabeam/variable-definition/index.ts";
import type { RequestRoles } from "../feature-options.ts";

interface TeamOptions {
  readonly agents?: unknown;
  readonly network?: unknown;
  readonly results?: unknown;
  readonly checkers?: unknown;
  readonly requests?: RequestRoles;
}

/**
 * The options of `defineFeature` without the team, and with the mean response time as the objective of each variable that has a setting.
 * Undefined unless the feature has a team, `requests` and such a variable, and no variable has an objective already.
 */
export function replaceTeam<Options extends TeamOptions>(
  options: Options,
  variables: readonly VariableDefinition[],
): Options | undefined {
  const { agents, network: _network, results: _results, checkers: _checkers, ...service } = options;
  const { requests } = options;
  if (!agents || !requests || !variables.some(({ setting }) => setting)) return undefined;
  if (variables.some(({ objective, measure }) => objective || measure)) return undefined;
  const withObjective = ({ conflictRule: _rule, ...variable }: VariableDefinition): object => ({
    ...("min" in variable && variable.min > 0 && { scale: "log" }),
    ...variable,
    load: requests.sent,
    direction: "minimize",
    metric: "mean response time",
    objective: { metric: requests.latency },
  });
  return {
    ...service,
    variables: variables.map((one) => (one.setting ? withObjective(one) : one)),
  } as unknown as Options;
}
