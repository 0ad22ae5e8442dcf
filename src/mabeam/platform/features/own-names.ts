/**
 * Lets the actions and parameters of a user's features hide built-in ones of the same name. A release can then add names without
 * breaking programs that already use them.
 *
 * A hidden parameter keeps its default. Built-in code reads that under the parameter's name, and the user's value travels beside
 * it under a prefixed name.
 */

import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import { nodeCountOf, type Parameters, type Scenario } from "#beam/world/scenario.ts";
import { TUNING_PARAMETER } from "../setup/parameters.ts";
import type { PlatformFeature } from "./feature.ts";

/** No parameter's name can contain a colon. */
const OWN = "own:";

type Part = Pick<PlatformFeature, "actions" | "parameters" | "defaults" | "campaignParameters">;

const hidingNames = (own: readonly PlatformFeature[]): readonly string[] =>
  own.flatMap(({ isOwn, parameters = [] }) => (isOwn ? parameters.map(({ name }) => name) : []));

/** The platform or a built-in feature, without what the user's features among `own` hide. */
export function removeHiddenNames<T extends Part>(part: T, own: readonly PlatformFeature[]): T {
  const users = own.filter(({ isOwn }) => isOwn);
  if (users.length === 0 || "isOwn" in part) return part;
  const kinds = users.flatMap(({ actions = [] }) => actions.map(({ kind }) => kind));
  const names = hidingNames(users);
  const visible = (values: Parameters = {}): Parameters =>
    Object.fromEntries(Object.entries(values).filter(([name]) => !names.includes(name)));
  return {
    ...part,
    actions: part.actions?.filter(({ kind }) => !kinds.includes(kind)),
    parameters: part.parameters?.filter(({ name }) => !names.includes(name)),
    ...(part.defaults && { defaults: visible(part.defaults) }),
    campaignParameters: visible(part.campaignParameters),
  };
}

/** Gives the scenario's code the defaults of hidden parameters. `platform` and `builtIn` still have all their parameters. */
export function keepHiddenDefaults(
  scenario: Scenario,
  platform: Scenario,
  builtIn: readonly PlatformFeature[],
): Scenario {
  const names = hidingNames(scenario.presetFeatures ?? []);
  const needed: Parameters = Object.assign({}, ...builtIn.map(({ defaults }) => defaults));
  const hidden = [
    // The platform finds out by itself whether a feature has taken the name of its tuning parameter.
    ...platform.parameters.filter((spec) => spec !== TUNING_PARAMETER),
    ...builtIn.flatMap(({ parameters = [] }) => parameters),
  ].filter(({ name }) => names.includes(name));
  if (hidden.length === 0) return scenario;
  const split = (given: Parameters): Parameters => {
    const own = { ...defaultsOf(scenario.parameters), ...given };
    const defaults = { ...defaultsOf(hidden), ...needed };
    const values = hidden.map(({ name }) => ({ [name]: defaults[name], [OWN + name]: own[name] }));
    return Object.assign({}, given, ...values);
  };
  const { nodesParameter = "", ...rest } = scenario;
  const { code, boot, withParameters, checkFiles, startUpUs, warnings, summarize, trainedModel } = scenario;
  return {
    ...(names.includes(nodesParameter) ? { ...rest, nodes: nodeCountOf(scenario, split({})) } : scenario),
    code: (given, resources) => code(split(given), resources),
    boot: (node, given, seed) => boot(node, split(given), seed),
    ...(withParameters && { withParameters: (given) => withParameters(split(given)) }),
    ...(checkFiles && { checkFiles: (given, resources) => checkFiles(split(given), resources) }),
    ...(startUpUs && { startUpUs: (given, resources) => startUpUs(split(given), resources) }),
    ...(warnings && { warnings: (nodes, given) => warnings(nodes, split(given)) }),
    ...(summarize && {
      summarize: (nodes, given) => summarize(nodes, { ...given, parameters: split(given.parameters) }),
    }),
    ...(trainedModel && {
      trainedModel: (nodes, given) => trainedModel(nodes, { ...given, parameters: split(given.parameters) }),
    }),
  };
}

/** The parameters as the user's code sees them: its own values in place of the hidden defaults. */
export function restoreOwnParameters(parameters: Parameters): Parameters {
  const entries = Object.entries(parameters);
  const own = entries.filter(([name]) => name.startsWith(OWN));
  if (own.length === 0) return parameters;
  return Object.fromEntries([
    ...entries.filter(([name]) => !name.startsWith(OWN)),
    ...own.map(([name, value]) => [name.slice(OWN.length), value] as const),
  ]);
}
