/** Reads the rules of "Tune it yourself" from what the run's service declares, and the state of a round. */

import { readTrafficSeconds } from "../../../../analysis/cluster/traffic.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { variableWords } from "../../../../analysis/tuning/variable-wording.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import type { World } from "../../../../engine/world/world.ts";
import {
  type PlatformParameters,
  readClientFigures,
  readConfig,
  readLiveStudy,
} from "../../../../platform/cluster/index.ts";
import type { VariableValue } from "../../../../platform/mabeam/variables/index.ts";
import { readSurge } from "../offers.ts";
import { type Challenge, hasInput, movedValue, ROUND, type Round, type Rules } from "./rules.ts";

/** A move has reached a config server by then. */
const MOVE_US = 500_000;

/** Null unless the run has clients that can surge, and a trade-off on a setting. */
export function readChallenge(run: Run): Challenge | null {
  const rules = readRules(run.world);
  return rules && { rules, round: readRound(run, rules) };
}

function readRules({ nodes, scenario }: World): Rules | null {
  const clients = readClientFigures(nodes);
  const surge = readSurge(nodes);
  if (clients?.tradeOff === undefined || surge === undefined) return null;
  const { variable: name, ends } = clients.tradeOff;
  const variable = readLiveStudy(nodes, name)?.variables.find(({ spec }) => spec.name === name);
  if (variable?.definition.setting === undefined) return null;
  return {
    variable: variableWords(scenario, name),
    spec: variable.spec,
    setting: variable.definition.setting,
    ends,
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

function readRound(run: Run, rules: Rules): Round | null {
  const { world } = run;
  if ((world.parameters as PlatformParameters).tuning !== "off") return null;
  const inputs = world.givenInputs();
  if (!hasInput(inputs, rules.script[0])) return null;
  return {
    value: readValue(world, rules),
    seconds: readTrafficSeconds(run, ROUND.startS).filter(({ atS }) => atS <= ROUND.endS),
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
