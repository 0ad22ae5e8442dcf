/** The runs of the lesson on flat and hierarchical consensus: 15 agents decide one proposal in three ways. */

import type { LessonRun } from "../../../teaching/lessons/model/lesson.ts";

const TEAM = { nodes: 5, agentsPerNode: 3, trialEveryTasks: 0 };

export const HIERARCHY: LessonRun = {
  scenario: "platform",
  seed: 1,
  parameters: { ...TEAM, protocol: "hierarchical", clusterSize: 5 },
  inputs: [{ atUs: 1_500_000, action: { kind: "propose", target: "learning_rate", value: 0.05 } }],
  fromUs: 1_400_000,
  untilUs: 2_600_000,
  speed: 0.25,
  page: "coordination",
};

/** With one cluster for everybody, the coordinator asks each agent itself. */
export const STAR: LessonRun = { ...HIERARCHY, parameters: { ...HIERARCHY.parameters, clusterSize: 15 } };

export const ALL_TO_ALL: LessonRun = { ...HIERARCHY, parameters: { ...TEAM, protocol: "pbft" } };
