/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { en } from "../text/en.ts";
import { trainerOutcome } from "../text/trainer-outcome.ts";
import { asymmetricCut } from "./asymmetric-cut.ts";
import { consensusFive } from "./consensus-five.ts";
import { figure8 } from "./figure-8.ts";
import { flappingLink } from "./flapping-link.ts";
import { gcPauseLeader } from "./gc-pause-leader.ts";
import { greenForYears } from "./green-for-years.ts";
import { jointConsensus } from "./joint-consensus.ts";
import { membershipChanges } from "./membership-changes.ts";
import { raftBasics } from "./raft-basics.ts";
import { registersScenario } from "./registers.ts";
import { sevenTrainers } from "./seven-trainers.ts";
import { tornWrite } from "./torn-write.ts";
import { twoHalves } from "./two-halves.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ en, outcome: trainerOutcome }, [
  registersScenario,
  asymmetricCut,
  flappingLink,
  gcPauseLeader,
  tornWrite,
  jointConsensus,
  figure8,
  twoHalves,
  raftBasics,
  greenForYears,
  sevenTrainers,
  consensusFive,
  membershipChanges,
]);
