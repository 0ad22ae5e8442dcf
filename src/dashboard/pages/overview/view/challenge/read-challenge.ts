/** Reads the rules of "Tune it yourself" from what the run's service declares, and the state of a round. */

import { readSurge } from "#analysis/cluster/surge.ts";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { variableWords } from "#analysis/narration/variable-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { World } from "#beam/world/world.ts";
import {
  type PlatformParameters,
  readClientFigures,
  readConfig,
  readFeatureVariable,
  readGoalsUntil,
  readLiveStudy,
  readTeam,
} from "#mabeam/platform/index.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { type Challenge, hasInput, movedValue, ROUND, type Round, type Rules } from "./rules.ts";

/** A move has reached a config server by then. */
const MOVE_US = 500_000;

/** Null unless the run has clients that can surge, and a trade-off on a setting. `shown` is the variable on the Overview's card. */
export function readChallenge(run: Run, shown: string | undefined): Challenge | null {
  const { world } = run;
  const usual = readRules(world, readClientFigures(world.nodes)?.tradeOff?.variable);
  if (usual === null) return null;
  const rules = readRules(world, shown) ?? usual;
  if (!isRound(world, rules)) return { rules, round: null };
  // A link does not keep the card's choice, so a round is about the variable that its moves set.
  const all = Object.keys(readTeam(world.nodes).variables).flatMap((name) => readRules(world, name) ?? []);
  const isMoved = (one: Rules): boolean =>
    world.givenInputs().some(({ action }) => movedValue(one, action) !== undefined);
  const played = [rules, usual, ...all].find(isMoved) ?? rules;
  return { rules: played, round: readRound(run, played) };
}

function readRules({ nodes, scenario }: World, name: string | undefined): Rules | null {
  const clients = readClientFigures(nodes);
  const surge = readSurge(nodes);
  if (clients?.tradeOff === undefined || surge === undefined || name === undefined) return null;
  const variable = readLiveStudy(nodes, name) && readFeatureVariable(nodes, name);
  if (variable?.definition.setting === undefined) return null;
  const isNumeric = "min" in variable.spec;
  return {
    variable: variableWords(scenario, name),
    spec: variable.spec,
    range: variable.range,
    setting: variable.definition.setting,
    ends:
      name === clients.tradeOff.variable ? clients.tradeOff.ends : isNumeric ? ["lower", "higher"] : ["", ""],
    surgePerSecond: surge.perSecond?.surge ?? null,
    hasCapacity: clients.service?.hasCapacity ?? true,
    objectiveMs: clients.objectiveMs,
    script: [
      // The odd time tells a round from a user's own plan with the same action.
      { atUs: ROUND.startS * SECOND_US - 1, action: surge.end },
      { atUs: ROUND.surgeS * SECOND_US, action: surge.start },
      { atUs: ROUND.surgeEndS * SECOND_US, action: surge.end },
    ],
  };
}

function isRound(world: World, { script }: Rules): boolean {
  return (
    (world.parameters as PlatformParameters).tuning === "off" && hasInput(world.givenInputs(), script[0])
  );
}

function readRound(run: Run, rules: Rules): Round {
  const { world } = run;
  const inputs = world.givenInputs();
  const seconds = readTrafficSeconds(run, ROUND.startS).filter(({ atS }) => atS <= ROUND.endS);
  return {
    value: readValue(world, rules),
    seconds,
    goals: readGoalsUntil(world.nodes, (seconds.at(-1)?.atS ?? 0) * SECOND_US),
    isIntact: rules.script.every((input) => input.atUs > world.nowUs || hasInput(inputs, input)),
  };
}

/** A move counts while it is on its way, because a paused run does not deliver it. */
function readValue(world: World, rules: Rules): VariableValue {
  const { nodes, nowUs } = world;
  const moves = world
    .givenInputs()
    .filter(({ atUs }) => atUs > nowUs - MOVE_US && atUs <= nowUs + 1)
    .flatMap(({ action }) => movedValue(rules, action) ?? []);
  return (
    moves.at(-1) ??
    readConfig(nodes).settings.find(({ path }) => path === rules.setting)?.value ??
    rules.spec.initial
  );
}
