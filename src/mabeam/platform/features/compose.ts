/** Makes one scenario of the platform and a list of features. */

import { assert, err, mistake, ok, type Result } from "#beam/base/index.ts";
import type { Mfa, Node } from "#beam/kernel/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { LinkBetween } from "#beam/world/link-state.ts";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import {
  type ParameterSpec,
  type Parameters,
  type Resources,
  type Scenario,
  type ScenarioVariable,
  variablesIn,
} from "#beam/world/scenario.ts";
import type { ScenarioSummary } from "#beam/world/scenario-summary.ts";
import { whyNotWithOwnTeam, withoutTraining } from "../../agents/own/scenario.ts";
import { RANGES_PARAMETER, variablesOfFeatures } from "../../tuning/model/index.ts";
import { targetOf } from "../../tuning/processes/targets.ts";
import { hasRangesParameter, hasTuningParameter } from "../../tuning/processes/wiring.ts";
import { withReport } from "../readings/table-scores.ts";
import { clusterCode, whyVariablesMisfit } from "../setup/cluster.ts";
import { type PlatformParameters, TUNING_PARAMETER } from "../setup/parameters.ts";
import { outsideSupervisor } from "./deployment.ts";
import { withMonitor } from "./extra-node-monitor.ts";
import type { FeatureLayout, PlatformFeature } from "./feature.ts";
import { addedOutsideNode, inOrder, layoutOf, withExtraNode } from "./layout.ts";
import { keepHiddenDefaults, removeHiddenNames } from "./own-names.ts";
import { composeReaders, composeResults } from "./readers.ts";
import { featureIdsIn, WITH_PARAMETER, whyInConflict } from "./summary.ts";

/** A named choice of features, with the settings that show them best. */
export interface Preset {
  /** Absent for the platform itself. */
  readonly summary?: ScenarioSummary;
  readonly features?: readonly PlatformFeature[];
  /** Initial values of any parameters. What an added feature needs wins over them. */
  readonly defaults?: Parameters;
  /** Further initial values, which hold only while no feature is added, because they would keep others from working. */
  readonly defaultsAlone?: Parameters;
  readonly campaignParameters?: Parameters;
  readonly script?: PresetScript;
  /** The fields of this section stand at the top level of its summary. */
  readonly inlinedSection?: string;
  /** The results that it is about. They come before those of its features. */
  readonly results?: (nodes: readonly Node[]) => readonly RunResult[];
}

/** `base` is the platform without features. Throws if the preset's own features cannot run together. */
export function composePlatform(base: Scenario, preset: Preset): Scenario {
  const scenario = compose(base, preset, []);
  return scenario.ok ? scenario.value : mistake(scenario.error);
}

function compose(platform: Scenario, preset: Preset, given: readonly PlatformFeature[]): Result<Scenario> {
  const own = inOrder(preset.features ?? []);
  const team = own.find(({ ownTeam }) => ownTeam);
  if (team && given[0]) return err(whyNotWithOwnTeam(given[0].id));
  const whole = team?.ownTeam ? withoutTraining(platform, team.ownTeam, own) : platform;
  const base = removeHiddenNames(whole, own);
  const builtIn = inOrder(given.filter(({ id }) => own.every((one) => one.id !== id)));
  const added = builtIn.map((one) => removeHiddenNames(one, own));
  const chosen = inOrder([...own, ...added]);
  const needed = [...new Set(chosen.flatMap(({ needs = [] }) => needs))];
  const features = inOrder([...chosen, ...needed.map((one) => removeHiddenNames(one, own))]);
  const variables = variablesOfFeatures(features);
  if (!variables.ok) return variables;
  const problem = whyInConflict(features) ?? whyNamesClash(base, features);
  if (problem !== undefined) return err(problem);
  const layered = (field: "defaults" | "campaignParameters"): Parameters =>
    mergeNeeds([
      { ...mergeNeeds(own.map((one) => one[field])), ...preset[field] },
      ...added.map((one) => one[field]),
    ]);
  const platformGroup = preset.summary && "Platform";
  const defaults = { ...layered("defaults"), ...(added.length === 0 && preset.defaultsAlone) };
  const platformParameters = [
    ...base.parameters.filter((spec) => spec !== TUNING_PARAMETER || hasTuningParameter(features)),
    ...(hasRangesParameter(features) ? [RANGES_PARAMETER] : []),
  ];
  const parameters = composeParameters(platformParameters, { own, added }, defaults, platformGroup);
  const composed: Scenario = {
    ...named(base, preset.summary),
    ...composeTopology(base, features, parameters, preset.script ?? []),
    ...(features.length > 0 && {
      ...composeReaders(base, features, preset.inlinedSection),
      ...composeChecks(base, features),
    }),
    ...(typeof preset.script === "object" && { script: preset.script }),
    parameters,
    results: composeResults(features, preset.results),
    variables: [
      ...variables.value.map((one) => labelled(targetOf(one), features)),
      ...(base.variables ?? []),
      ...features.flatMap(({ variableTargets = [] }) => variableTargets),
    ],
    campaignParameters: { ...base.campaignParameters, ...layered("campaignParameters") },
    code(values, resources) {
      const missing = featureIdsIn(values[WITH_PARAMETER]).find((id) =>
        features.every((one) => one.id !== id),
      );
      assert(missing === undefined, `the host did not load the feature ${missing}`);
      return clusterCode(values, resources, features);
    },
    features: chosen,
    presetFeatures: own,
    withFeatures: (others) => compose(platform, preset, others),
    ...(team?.withBuiltInTuner && offerBuiltInTuner(platform, preset, own)),
  };
  return ok(keepHiddenDefaults(team ? composed : withReport(composed), whole, [...builtIn, ...needed]));
}

/** A team's code may use a name of the training, such as the variable `batch_size`. The built-in agents train, so they then cannot run. */
function offerBuiltInTuner(
  platform: Scenario,
  preset: Preset,
  own: readonly PlatformFeature[],
): Pick<Scenario, "withBuiltInTuner"> {
  if (whyNamesClash(removeHiddenNames(platform, own), own) !== undefined) return {};
  return {
    withBuiltInTuner: () =>
      composePlatform(platform, { ...preset, features: own.map((one) => one.withBuiltInTuner?.() ?? one) }),
  };
}

function labelled(variable: ScenarioVariable, features: readonly PlatformFeature[]): ScenarioVariable {
  const [title] = features.flatMap(({ variableLabels }) => variableLabels?.get(variable.name) ?? []);
  return title === undefined ? variable : { ...variable, title, isLabel: true };
}

function named(base: Scenario, summary: ScenarioSummary | undefined): Scenario {
  if (summary === undefined) return base;
  const { subtitle: _subtitle, keywords: _keywords, ...rest } = base;
  return { ...rest, ...summary };
}

function composeChecks(base: Scenario, features: readonly PlatformFeature[]): Partial<Scenario> {
  const first = <T>(read: (feature: PlatformFeature) => T | undefined): T | undefined =>
    features.reduce<T | undefined>((found, feature) => found ?? read(feature), undefined);
  const startUps = features.flatMap(({ startUpUs }) => startUpUs ?? []);
  const holds = features.flatMap(({ nextHoldUs }) => nextHoldUs ?? []);
  return {
    ...(holds.length > 0 && { nextHoldUs: (...given) => Math.min(...holds.map((next) => next(...given))) }),
    checkers: [...features.flatMap(({ checkers = [] }) => checkers), ...base.checkers],
    actions: [...features.flatMap(({ actions = [] }) => actions), ...(base.actions ?? [])],
    charts: [...features.flatMap(({ charts = [] }) => charts), ...(base.charts ?? [])],
    messages: {
      ...base.messages,
      en: Object.assign({}, base.messages?.en, ...features.map(({ messages }) => messages)),
      purposes: Object.assign({}, base.messages?.purposes, ...features.map(({ purposes }) => purposes)),
      outcome: (...given) => first(({ outcome }) => outcome?.(...given)),
    },
    checkFiles: (...given) =>
      base.checkFiles?.(...given) ??
      whyVariablesClash(base, features, given[0]) ??
      first(({ check }) => check?.(...given)) ??
      whyNotTunable(features, ...given),
    whyExpected: (...given) =>
      first(({ whyExpected }) => whyExpected?.(...given)) ?? base.whyExpected?.(...given),
    ...(startUps.length > 0 && {
      startUpUs: (parameters) => Math.max(...startUps.map((startUpUs) => startUpUs(parameters))),
    }),
  };
}

/** A feature may take the name of a variable that the platform has only with some parameters, but not run with those. */
function whyVariablesClash(
  scenario: Scenario,
  features: readonly PlatformFeature[],
  parameters: Parameters,
): string | undefined {
  for (const { name } of variablesIn({ scenario, parameters })) {
    const owner = features.find(({ variables }) => variables?.some((one) => one.name === name));
    if (owner !== undefined)
      return `with networkVariables, the platform and the feature ${owner.id} both have the variable "${name}"; rename the feature's`;
  }
  return undefined;
}

function whyNotTunable(
  features: readonly PlatformFeature[],
  parameters: Parameters,
  resources: Resources,
): string | undefined {
  const live = features
    .flatMap(({ variables = [] }) => variables)
    .find(({ objective, setting }) => (objective ?? setting) !== undefined);
  if (live === undefined && !(RANGES_PARAMETER.name in parameters && hasRangesParameter(features)))
    return undefined;
  return whyVariablesMisfit(parameters, resources, features);
}

/** Names are global in a run, so that plans and links need no prefixes. */
function whyNamesClash(base: Scenario, features: readonly PlatformFeature[]): string | undefined {
  const owners = new Map<string, string>();
  for (const [index, part] of [base, ...features].entries()) {
    const owner = index === 0 ? "the platform" : `the feature ${part.id}`;
    const names = [
      ...(index === 0 ? [] : [`id "${part.id}"`]),
      ...(part.parameters ?? [])
        .filter((spec) => spec !== TUNING_PARAMETER)
        .map(({ name }) => `parameter "${name}"`),
      ...(part.variables ?? []).flatMap((one) => ("existsWith" in one ? [] : `variable "${one.name}"`)),
      ...(part.actions ?? []).map(({ kind }) => `action "${kind}"`),
      ...(part.checkers ?? []).map(({ id }) => `invariant "${id}"`),
      ...(features[index - 1]?.objectiveIds ?? []).map((id) => `objective "${id}"`),
    ];
    for (const name of names) {
      if (owners.has(name))
        return `${owners.get(name)} and ${owner} both have the ${name}; rename one of them`;
      owners.set(name, owner);
    }
  }
  return undefined;
}

// The nodes, links and scripted inputs of the platform with its features.

/** A scenario's own inputs. As a function, they can depend on the parameters. */
export type PresetScript =
  readonly InputRecord[] | ((parameters: PlatformParameters) => readonly InputRecord[]);

type Topology = Pick<Scenario, "nodes" | "link" | "boot" | "withParameters">;

/** The defaults of `specs` stand in for parameters that a caller leaves out. */
function composeTopology(
  base: Scenario,
  features: readonly PlatformFeature[],
  specs: readonly ParameterSpec[],
  presetScript: PresetScript,
): Topology {
  // Boot arguments are hashed. A run must not depend on a file's name, nor on a way of tuning that has made no difference.
  const unhashed = features.flatMap(({ parameters = [] }) =>
    parameters.flatMap(({ name, file }) => (file === undefined ? [] : name)),
  );
  if (hasTuningParameter(features)) unhashed.push(TUNING_PARAMETER.name);
  if (hasRangesParameter(features)) unhashed.push(RANGES_PARAMETER.name);
  const each = <T>(
    parameters: PlatformParameters,
    read: (feature: PlatformFeature, layout: FeatureLayout) => T | undefined,
  ): readonly T[] =>
    features
      .map((feature) => read(feature, layoutOf(feature, features, parameters)))
      .filter((value) => value !== undefined);
  const minUs = Math.min(base.link.minUs, ...features.flatMap(({ minLatencyUs }) => minLatencyUs ?? []));
  const isFixed = features.every(
    (one) => !(one.extraNode || one.needsOutsideNode || one.network || one.script),
  );
  const topology: Topology = {
    nodes: countNodes(features, defaultsOf(specs)),
    link: { ...base.link, minUs },
    boot(node, parameters: PlatformParameters) {
      if (node >= Number(parameters.nodes)) return bootExtraNode(node, features, parameters);
      const hashed = Object.entries(parameters).filter(([name]) => !unhashed.includes(name));
      return features.reduce(
        (root, feature) => feature.boot?.(root, layoutOf(feature, features, parameters)) ?? root,
        base.boot(node, Object.fromEntries(hashed)),
      );
    },
  };
  if (isFixed && typeof presetScript !== "function") return topology;
  return {
    ...topology,
    withParameters(given) {
      const parameters: PlatformParameters = { ...defaultsOf(specs), ...given };
      const networks = each(parameters, ({ network }, layout) => network?.(layout));
      const links = networks.flatMap(({ linkBetween }) => linkBetween ?? []);
      const domains = networks.flatMap(({ failureDomains = [] }) => [...failureDomains]);
      const scripts = each(parameters, ({ script }, layout) => script?.(layout));
      const own = typeof presetScript === "function" ? presetScript(parameters) : presetScript;
      const outside = addedOutsideNode(features, parameters);
      return {
        nodes: countNodes(features, parameters),
        ...(outside && { outsideNode: outside.node }),
        script: [own, ...scripts].flat().sort((a, b) => a.atUs - b.atUs),
        ...(links.length > 0 && { linkBetween: mergeLinks(links) }),
        ...(domains.length > 0 && { failureDomains: new Map(domains) }),
      };
    },
  };
}

function countNodes(features: readonly PlatformFeature[], parameters: PlatformParameters): number {
  const added = addedOutsideNode(features, parameters) === undefined ? 0 : 1;
  return Number(parameters.nodes) + withExtraNode(features).length + added;
}

function bootExtraNode(
  node: number,
  features: readonly PlatformFeature[],
  parameters: PlatformParameters,
): Mfa {
  const owner = withExtraNode(features)[node - Number(parameters.nodes)];
  const first: Mfa = owner?.extraNode?.(layoutOf(owner, features, parameters)) ?? [
    "root",
    "start",
    [outsideSupervisor.name, null],
  ];
  return withMonitor(first);
}

function mergeLinks(links: readonly LinkBetween[]): LinkBetween {
  return (from, to) => Object.assign({}, ...links.map((between) => between(from, to)));
}

// The parameters of the platform together with those of its features.

/** Later values replace earlier ones, except that the cluster gets as many nodes as any of them needs. */
function mergeNeeds(needs: readonly (PlatformParameters | undefined)[]): Parameters {
  const nodes = needs.flatMap((need) => (need?.nodes === undefined ? [] : [Number(need.nodes)]));
  return Object.assign({}, ...needs, nodes.length > 0 && { nodes: Math.max(...nodes) });
}

/** Those of a preset's own features come first, and the others are folded away under a heading. */
function composeParameters(
  platform: readonly ParameterSpec[],
  features: { readonly own: readonly PlatformFeature[]; readonly added: readonly PlatformFeature[] },
  defaults: Parameters,
  platformGroup: string | undefined,
): readonly ParameterSpec[] {
  const { own, added } = features;
  const grouped = (spec: ParameterSpec, heading: string | undefined): ParameterSpec => {
    const group = spec.group ?? heading;
    return { ...spec, initial: defaults[spec.name] ?? spec.initial, ...(group !== undefined && { group }) };
  };
  return [
    ...own.flatMap(({ parameters = [] }) => parameters.map((spec) => grouped(spec, undefined))),
    ...platform.map((spec) => grouped([...own, ...added].reduce(narrowed, spec), platformGroup)),
    ...added.flatMap(({ parameters = [], title }) =>
      parameters.map((spec) => ({ ...grouped(spec, title), group: title })),
    ),
  ];
}

function narrowed(spec: ParameterSpec, { narrow }: PlatformFeature): ParameterSpec {
  const { min, max, title = spec.title } = narrow?.[spec.name] ?? {};
  return {
    ...spec,
    title,
    ...(min !== undefined && { min: Math.max(min, spec.min ?? min) }),
    ...(max !== undefined && { max: Math.min(max, spec.max ?? max) }),
  };
}
