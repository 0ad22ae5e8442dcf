/** `manifests`: prints the Kubernetes objects for the settings of the `kubernetes` scenario. */

import type { FolderCommandBody } from "#api/node/folder-command.ts";
import { parseSettings } from "#api/node/run-options.ts";
import { fail, parseOptions } from "#api/node/subcommand.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { manifestsOf, PLACEHOLDER_IMAGE } from "../manifests.ts";
import { settingsOf } from "../model/settings.ts";

const USAGE = `usage: mabeam manifests [options]

Prints a headless Service, a StatefulSet, a PodDisruptionBudget and a HorizontalPodAutoscaler as YAML.

  --set NAME=VALUE  a parameter of the kubernetes scenario, e.g. nodes=9,maxUnavailable=2
  --image NAME      your container image (default: the placeholder ${PLACEHOLDER_IMAGE})`;

export const manifestsCommand: FolderCommandBody = {
  usage: USAGE,
  async run(args, cli) {
    const parsed = parseOptions(args, { values: ["image"], lists: ["set"], flags: [] });
    if (!parsed.ok) return fail(parsed.error);
    const { values } = parsed.value;
    const image = values.get("image") ?? PLACEHOLDER_IMAGE;
    if (!/^\w[\w./:@-]*$/.test(image))
      return fail(`--image takes a name like ${PLACEHOLDER_IMAGE}; got "${image}"`);
    const settings = parseSettings(values.get("set"));
    if (!settings.ok) return fail(settings.error);
    const scenario = cli.findScenario("kubernetes");
    const parameters = scenario.ok ? resolveParameters(scenario.value, settings.value) : scenario;
    if (!parameters.ok) return fail(parameters.error);
    process.stdout.write(manifestsOf(settingsOf(parameters.value), image));
    return 0;
  },
};
