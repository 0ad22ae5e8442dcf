/** The platform's scenario for a user's own team: without the parameters, actions and results of training. */

import type { EventMessages } from "#beam/world/messages.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { DATA_ACTIONS } from "../../platform/calls/actions.ts";
import type { PlatformFeature } from "../../platform/features/feature.ts";
import { hasService } from "../../platform/features/layout.ts";
import { HANDWRITING_ACTIONS } from "../../platform/setup/handwriting-actions.ts";
import { TUNING_PARAMETER } from "../../platform/setup/parameters.ts";
import { INTEREST_ACTIONS } from "../../tuning/processes/actions.ts";
import { restoresModel } from "../../tuning/processes/checkers/probation.ts";
import { TRAINING_ONLY, withTrainingOff } from "./no-training.ts";
import { readTeamNotes } from "./notes.ts";
import { summarizeTeam } from "./results.ts";
import type { OwnTeamIn } from "./team.ts";

const TRAINING_ACTIONS = [...DATA_ACTIONS, ...HANDWRITING_ACTIONS, ...INTEREST_ACTIONS];

/** Replacements for the descriptions of actions that would mention training. */
const EFFECTS: ReadonlyMap<string, string> = new Map([
  ["suspend_agent", "The agent stays alive, but takes no steps and does not vote."],
  ["resume_agent", "A suspended agent takes steps and votes again."],
]);

/** Replacements for the sentences that would mention training or measurements. */
const TEAM_MESSAGES: EventMessages = {
  "agent.restored": { importance: 2, operator: "{agent} on {node} restarted from its saved state." },
  "variables.proposal_opened": {
    importance: 2,
    novice: {
      by: "proposer",
      cases: { person: "A proposal for {settings} is opened." },
      otherwise: "{proposer} proposes {settings}.",
    },
    operator: {
      by: "proposer",
      cases: { person: "Proposal {number}, on request: {settings}." },
      otherwise: "Proposal {number}, by {proposer}: {settings}.",
    },
  },
  "variables.vote_cast": {
    importance: 1,
    operator: {
      by: "decision",
      cases: {
        accept: "{agent} votes for proposal {number}.",
        reject: "{agent} votes against proposal {number}.",
      },
      otherwise: "{agent} abstains from the vote on proposal {number}.",
    },
  },
};

/** Adapts the bare platform scenario, which has no features yet, to a user's own team. */
export function withoutTraining(
  platform: Scenario,
  teamIn: OwnTeamIn,
  features: readonly PlatformFeature[],
): Scenario {
  const hasTeamBesideService = hasService(features);
  const canTune = features.some(({ variables = [] }) => variables.length > 0);
  const { baselines: _baselines, trainedModel: _trainedModel, ...rest } = platform;
  return {
    ...rest,
    hasTeamBesideService,
    opensWith: hasTeamBesideService ? "overview" : "team",
    parameters: platform.parameters.filter((spec) =>
      spec === TUNING_PARAMETER ? canTune : !TRAINING_ONLY.includes(spec.name),
    ),
    campaignParameters: {},
    checkers: platform.checkers.filter((checker) => checker !== restoresModel),
    messages: {
      ...platform.messages,
      en: { ...platform.messages?.en, ...TEAM_MESSAGES },
      purposes: { ...platform.messages?.purposes, learner: "Runs the callbacks of one of your agents." },
    },
    resources: [],
    variables: [],
    // A campaign (a search with random faults) must not draw the platform's commands: adding or stopping an agent would change the
    // user's model.
    actions: (platform.actions ?? [])
      .filter((spec) => !TRAINING_ACTIONS.includes(spec))
      .map((spec) => ({ ...spec, what: EFFECTS.get(spec.kind) ?? spec.what }))
      .map((spec) => (spec.role === "order" ? { ...spec, samples: [] } : spec)),
    notes: readTeamNotes,
    checkFiles: (parameters) => whyNoTeam(teamIn, parameters),
    summarize(nodes, given) {
      const summary = platform.summarize?.(nodes, {
        ...given,
        parameters: withTrainingOff(given.parameters),
      });
      // The invariant `agents_run` reports a failed callback.
      const {
        accuracy: _own,
        baselineAccuracy: _control,
        callbackFailure: _failure,
        ...kept
      } = summary as Record<string, unknown>;
      return { team: summarizeTeam(nodes, given), ...kept };
    },
  };
}

function whyNoTeam(teamIn: OwnTeamIn, parameters: Parameters): string | undefined {
  try {
    teamIn(parameters);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

export function whyNotWithOwnTeam(feature: string): string {
  return `the feature ${feature} builds on the learning agents, so it cannot run with a team of your own`;
}
