/** Which run this is and where it stands. */

import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import { readNamedLeader } from "#foundation/consensus/index.ts";
import type { RunAssigns } from "../assigns/views.ts";
import type { Driving } from "../live-view.ts";

type Told = "narration" | "invariants" | "inputs" | "invitation" | "outcome";

export function runFacts(run: Run, driving: Driving): Omit<RunAssigns, Told> {
  const { world } = run;
  const leader = tryReading(world, () => readNamedLeader(world));
  const baselines = world.scenario.baselines?.(world.nodes);
  const { features, presetFeatures = [], question, loadNotes, missingPackages } = world.scenario;
  return {
    scenario: world.scenario.id,
    scenarioTitle: world.scenario.title,
    headline: world.scenario.summary,
    ...(question && { question }),
    ...(loadNotes && { loadNotes }),
    ...(missingPackages && { missingPackages }),
    ...(world.scenario.trainedModel && { trainsModel: true }),
    ...(baselines && { baselines }),
    ...(features && {
      features: features.map(
        ({ id, title, summary, exclusive = [], ownTeam, isOwn, variables = [], hasServices = false }) => {
          const isFixed = presetFeatures.some((one) => one.id === id);
          return {
            id,
            title,
            summary,
            exclusive,
            isFixed,
            ...(isOwn && { isOwn }),
            ...(isOwn &&
              world.scenario.ownSystem?.isSubject(world.nodes) && {
                isSystem: true as const,
                hasVariables: variables.length > 0,
              }),
            ...(ownTeam && { ownTeam: true as const, hasVariables: variables.length > 0, hasServices }),
            ...(ownTeam && world.scenario.hasTeamBesideService && { isBesideService: true as const }),
          };
        },
      ),
    }),
    parameterSpecs: world.scenario.parameters,
    parameters: world.parameters,
    seed: world.seed,
    defects: world.defects,
    nowUs: world.nowUs,
    ...driving,
    events: world.events,
    processes: world.nodes.reduce((sum, node) => sum + node.processCount, 0),
    hash: run.hash,
    hashAtUs: run.hashAtUs,
    leader: leader === undefined ? null : nodeName(leader.node),
    term: leader?.term ?? 0,
  };
}
