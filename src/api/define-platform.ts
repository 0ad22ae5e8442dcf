/** Public API: the built-in multi-agent platform with the user's features and voting policy. */

import { createServiceSystem } from "#analysis/application/own-offers.ts";
import { TEAM_READER } from "#analysis/incident/team-series.ts";
import { nearestName } from "#beam/base/index.ts";
import { migrateParameters } from "#beam/world/migration.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { platformPreset } from "#catalog/builders/platform.ts";
import { FEATURE_SUMMARIES } from "#catalog/summaries.ts";
import {
  adaptScenario,
  type PlatformFeature,
  TRAINING_ONLY,
  votingPolicyModule,
  whyNotWithOwnTeam,
} from "#mabeam/platform/index.ts";
import { refuseUnknown } from "./arguments.ts";
import type { Checker } from "./define-checker.ts";
import type { Feature } from "./define-feature.ts";
import type { Scenario } from "./define-scenario.ts";
import { SERVICE_NAMES } from "./features/services.ts";
import type { Term } from "./processes.ts";

// Declared here, so that the package's declarations do not take in those of the whole platform.
type Decision = "accept" | "reject" | "abstain";

/** What an agent knows when it votes. */
interface Ballot {
  /** The voter, such as "agent_03". */
  readonly agent: string;
  readonly proposer: string;
  readonly changes: readonly { readonly variable: string; readonly from: Term; readonly to: Term }[];
  /**
   * The validation loss after a short training with the current and with the proposed values. `margin` is half the width
   * of the 95% confidence interval of their difference. Null if training diverged or cannot measure the change.
   * For a feature's variable it is the mean of its `measure`, negated if that is maximized; for a live variable, its
   * objective on the nodes with the current and with the proposed value.
   */
  readonly loss: { readonly current: number; readonly proposed: number; readonly margin: number } | null;
  /** The vote of the built-in policy. */
  readonly defaultDecision: Decision;
}

/** The dashboard shows the reason beside the vote. */
type Vote = Decision | { readonly decision: Decision; readonly reason: string };

interface PlatformDefinition {
  readonly title?: string;
  /** Decides one agent's vote on one proposal, after the agent has measured it. It must be a pure function. */
  readonly vote?: (ballot: Ballot) => Vote;
  /** Your invariants, besides the platform's. */
  readonly checkers?: readonly Checker[];
  /** Results of `defineFeature`, and ids of built-in features such as "serving". `--with` adds further built-in ones. */
  readonly features?: readonly (Feature | string)[];
  /** @deprecated It is ignored. */
  readonly edition?: number | "latest";
}

/**
 * The `platform` scenario, with your features and your voting policy. Training, Raft and failover stay as they are.
 *
 * @example
 * const vetoed = definePlatform({ vote: () => ({ decision: "reject", reason: "never change a running system" }) });
 * (await runScenario(vetoed, { until: "1s", parameters: { nodes: 1 } })).scenario; // => "platform"
 */
export function definePlatform(definition: PlatformDefinition): Scenario {
  refuseUnknown("definePlatform", definition, ["title", "vote", "checkers", "features", "edition"]);
  const { edition, vote, checkers = [], features = [] } = definition;
  const retired = edition === undefined ? {} : { edition };
  if ("edition" in migrateParameters([], retired))
    throw new Error(`definePlatform: there is no edition ${String(edition)}; remove the option`);
  if (vote !== undefined && typeof vote !== "function")
    throw new Error("definePlatform: vote must be a function");
  if (!Array.isArray(features) || !features.every(isFeatureOrId))
    throw new Error(
      "definePlatform: features must list results of defineFeature and ids of built-in features",
    );
  const own: readonly Feature[] = features.filter((one) => typeof one !== "string");
  const requiredFeatures = features.filter((one) => typeof one === "string").map(builtInId);
  const policy = vote === undefined ? [] : [votingPolicyModule(vote)];
  const hasOwnTeam = checkOwnTeam(own, requiredFeatures);
  const preset = platformPreset({ features: own });
  const hasService = own.some((one: PlatformFeature) => one.service);
  const otherTitle = hasService
    ? "Your service"
    : `Platform with your ${vote ? "voting policy" : "features"}`;
  const { title = hasOwnTeam ? "Your own agents" : otherTitle } = definition;
  for (const feature of own) checkDefaults(preset, feature, hasOwnTeam);
  const namedInCode = Object.assign({}, ...own.map(({ defaults }: PlatformFeature) => defaults), retired);
  // Only ids are kept of the built-in features, so that a run loads the code of no others.
  return adaptScenario(preset, (platform) => ({
    ...platform,
    title,
    ...(hasService && {
      summary:
        "Your service runs on simulated machines, where agents try better settings and vote on each change.",
    }),
    ...(own.some((one: PlatformFeature) => one.service || one.hasServices) && {
      ownSystem: createServiceSystem(SERVICE_NAMES),
    }),
    ...(hasOwnTeam && {
      teamReader: TEAM_READER,
      summary: "Your agents run on simulated machines, where they can crash and lose messages.",
    }),
    namedInCode,
    requiredFeatures,
    checkers: [...checkers, ...platform.checkers],
    code: (parameters, resources) => [...platform.code(parameters, resources), ...policy],
  }));
}

/** Whether a feature replaces the learning agents. Throws if the others cannot run with it, or need one that does. */
function checkOwnTeam(own: readonly PlatformFeature[], builtIn: readonly string[]): boolean {
  const [first, second] = own.filter(({ ownTeam }) => ownTeam);
  if (first && second)
    throw new Error(
      `definePlatform: ${first.id} and ${second.id} both have agents; put all kinds into one feature`,
    );
  if (first && builtIn[0]) throw new Error(`definePlatform: ${whyNotWithOwnTeam(builtIn[0])}`);
  const untuned = own.flatMap(({ variables = [] }) => variables).find((one) => one.setting && !one.objective);
  if (!first && untuned)
    throw new Error(
      `definePlatform: the variable ${untuned.name} has a setting, so it needs an objective for the built-in trials, or agents of your own that propose its values`,
    );
  return first !== undefined;
}

function isFeatureOrId(one: Feature | string | undefined): boolean {
  return (
    typeof one === "string" ||
    (typeof one?.id === "string" && typeof one.summary === "string" && !("boot" in one))
  );
}

function builtInId(id: string): string {
  const known = FEATURE_SUMMARIES.map((feature) => feature.id);
  if (known.includes(id)) return id;
  throw new Error(
    `definePlatform: there is no built-in feature "${id}"; did you mean ${nearestName(id, known)}?`,
  );
}

function checkDefaults(
  scenario: Scenario,
  { id, defaults = {} }: PlatformFeature,
  hasOwnTeam: boolean,
): void {
  // A service keeps its defaults for training when it gets a team, which does not train.
  const isIgnored = (name: string): boolean =>
    hasOwnTeam && TRAINING_ONLY.includes(name) && scenario.parameters.every((one) => one.name !== name);
  const used = Object.entries(defaults).filter(([name]) => !isIgnored(name));
  const resolved = resolveParameters(scenario, Object.fromEntries(used));
  if (!resolved.ok) throw new Error(`feature ${id}: defaults: ${resolved.error}`);
}
