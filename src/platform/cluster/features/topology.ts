/** The nodes, links and scripted inputs of the platform with its features. */

import { defaultsOf } from "../../../engine/world/edition.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import type { LinkBetween } from "../../../engine/world/link-state.ts";
import type { ParameterSpec, Scenario } from "../../../engine/world/scenario.ts";
import type { PlatformParameters } from "../setup/parameters.ts";
import type { FeatureLayout, PlatformFeature } from "./feature.ts";
import { layoutOf, withExtraNode } from "./layout.ts";

type Topology = Pick<Scenario, "nodes" | "link" | "boot" | "withParameters">;

/** The defaults of `specs` stand in for parameters that a caller leaves out. */
export function composeTopology(
  base: Scenario,
  features: readonly PlatformFeature[],
  specs: readonly ParameterSpec[],
  presetScript: readonly InputRecord[],
): Topology {
  const extras = withExtraNode(features);
  const unhashed = features.flatMap(({ parameters = [], unhashedParameters = [] }) => [
    ...parameters.flatMap(({ name, file }) => (file === undefined ? [] : name)),
    ...unhashedParameters,
  ]);
  // An edition reaches the hash only through what it changes.
  unhashed.push(...specs.flatMap(({ name, isEdition }) => (isEdition ? name : [])));
  const each = <T>(
    parameters: PlatformParameters,
    read: (feature: PlatformFeature, layout: FeatureLayout) => T | undefined,
  ): readonly T[] =>
    features
      .map((feature) => read(feature, layoutOf(feature, features, parameters)))
      .filter((value) => value !== undefined);
  const minUs = Math.min(base.link.minUs, ...features.flatMap(({ minLatencyUs }) => minLatencyUs ?? []));
  const isFixed = features.every(({ extraNode, network, script }) => !(extraNode || network || script));
  const topology: Topology = {
    nodes: Number((defaultsOf(specs, {}) as PlatformParameters).nodes) + extras.length,
    link: { ...base.link, minUs },
    boot(node, parameters: PlatformParameters) {
      const owner = extras[node - Number(parameters.nodes)];
      if (owner?.extraNode) return owner.extraNode(layoutOf(owner, features, parameters));
      // Boot arguments are hashed, and a run must not depend on a file's name.
      const hashed = Object.entries(parameters).filter(([name]) => !unhashed.includes(name));
      return features.reduce(
        (root, feature) => feature.boot?.(root, layoutOf(feature, features, parameters)) ?? root,
        base.boot(node, Object.fromEntries(hashed)),
      );
    },
  };
  if (isFixed) return topology;
  return {
    ...topology,
    withParameters(given) {
      const parameters: PlatformParameters = { ...defaultsOf(specs, given), ...given };
      const networks = each(parameters, ({ network }, layout) => network?.(layout));
      const links = networks.flatMap(({ linkBetween }) => linkBetween ?? []);
      const domains = networks.flatMap(({ failureDomains = [] }) => [...failureDomains]);
      const scripts = each(parameters, ({ script }, layout) => script?.(layout));
      return {
        nodes: Number(parameters.nodes) + extras.length,
        script: [presetScript, ...scripts].flat().sort((a, b) => a.atUs - b.atUs),
        ...(links.length > 0 && { linkBetween: mergeLinks(links) }),
        ...(domains.length > 0 && { failureDomains: new Map(domains) }),
      };
    },
  };
}

function mergeLinks(links: readonly LinkBetween[]): LinkBetween {
  return (from, to) => Object.assign({}, ...links.map((between) => between(from, to)));
}
