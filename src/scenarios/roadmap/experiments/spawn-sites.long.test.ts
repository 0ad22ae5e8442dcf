// Each spawn site, unsupervised on its own, fails in its own way when its process dies.

import { expect, test } from "vitest";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import type { Readings } from "../criteria/criterion.ts";
import { runJob } from "../measure/job.ts";
import { SYMPTOMS } from "./crashed-carriers.ts";

function measure(experiment: string, site?: string): Readings {
  const configuration = { stage: 4, flags: site === undefined ? {} : { [`supervised_${site}`]: false } };
  const { resources } = optionsFor("platform", 1);
  return runJob({ experiment, seed: 1, configuration }, { resources });
}

test.each([
  ["alert_loop", { alertLoops: 2, healthLoops: 3, dependencyLoops: 3 }],
  ["monitor_starter", { alertLoops: 3, healthLoops: 2, dependencyLoops: 2 }],
  ["health_loop", { alertLoops: 3, healthLoops: 2, dependencyLoops: 3 }],
  ["dependency_loop", { alertLoops: 3, healthLoops: 3, dependencyLoops: 2 }],
])("unsupervised, %s leaves a node without monitoring", (site, running) => {
  expect(measure("monitor_kills", site)).toMatchObject(running);
});

test.each([
  [undefined, []],
  ["model_selection", ["hungCallers"]],
  ["leader_announcer", ["undeclaredVariables", "lostProposals"]],
  ["proposal_carrier", ["lostProposals"]],
  ["evaluation_courier", ["unaskedAgents", "uncountedBallots"]],
  ["vote_carrier", ["uncountedBallots"]],
  ["enrolment_carrier", ["unenrolledAgents"]],
  ["commit_carrier", ["uncommittedProposals"]],
  ["version_courier", ["staleAgents"]],
  ["proposal_runner", ["overdueProposals"]],
  ["replica_barrier", ["killedCallers"]],
])("with %s unsupervised, the crashes cause %j", (site, symptoms) => {
  const readings = measure("crashed_carriers", site);
  expect(Object.keys(SYMPTOMS).filter((symptom) => readings[symptom] !== 0)).toEqual(symptoms);
});
