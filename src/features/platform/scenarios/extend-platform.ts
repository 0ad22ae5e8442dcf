/** Builds a scenario that runs the whole platform together with another feature's processes. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { takePlatformSample } from "../readings/sample.ts";
import { PLATFORM_MESSAGES } from "../text/messages.ts";
import { clusterCode } from "./cluster.ts";
import type { PlatformExtension } from "./extension.ts";
import { platform } from "./platform.ts";

export function extendPlatform(extension: PlatformExtension): Scenario {
  const { summary, defaults = {}, sample, summarize } = extension;
  const { subtitle: _subtitle, keywords: _keywords, invitation: _invitation, ...base } = platform;
  const inherited = platform.parameters.map((spec) => ({
    ...spec,
    initial: defaults[spec.name] ?? spec.initial,
    group: spec.group ?? "Platform",
  }));
  return {
    ...base,
    ...summary,
    nodes: Number(defaults["nodes"] ?? platform.nodes),
    parameters: [...(extension.parameters ?? []), ...inherited],
    campaignParameters: { ...platform.campaignParameters, ...extension.campaignParameters },
    code: (parameters, resources) => clusterCode(parameters, resources, extension.cluster),
    checkers: [...(extension.checkers ?? []), ...platform.checkers],
    actions: [...(extension.actions ?? []), ...(platform.actions ?? [])],
    messages: { en: { ...PLATFORM_MESSAGES, ...extension.messages } },
    ...(extension.trainedModel && { trainedModel: extension.trainedModel }),
    sample: (nodes) => ({ ...takePlatformSample(nodes), extension: sample?.(nodes) }),
    summarize: (nodes, given) => {
      const own = summarize?.(nodes, given.parameters);
      return { ...own, ...(platform.summarize?.(nodes, given) as object), ...own };
    },
  };
}
