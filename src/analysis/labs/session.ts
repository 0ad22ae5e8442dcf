/** Makes a scenario of a lab and a solution. The stage is a parameter, and faults are inputs like any others. */

import { createCode, type Module } from "#beam/kernel/index.ts";
import { checkersOf } from "./checkers.ts";
import { messagesOf } from "./events.ts";
import {
  type Lab,
  type LabScenario,
  type LabSession,
  nodesOf,
  type Solver,
  type Stage,
  stageOf,
} from "./lab.ts";
import { bootCallOf, labModuleOf } from "./processes.ts";

/** Throws if two modules have the same name. */
export function sessionOf(lab: Lab, solver: Solver): LabSession {
  const { id, title, summary } = lab.info;
  const first = lab.stages[0] as Stage;
  const modulesOf = ({ layout }: Stage): Module[] => [...solver.modules, labModuleOf(lab, solver, layout)];
  // A name that is taken twice is reported now, and not in the first run.
  createCode(modulesOf(first));
  const messages = solver.scenario?.messages;
  const scenario: LabScenario = {
    ...solver.scenario,
    id: `lab-${id}`,
    title,
    summary,
    defaultSpeed: 1,
    nodes: nodesOf(first.layout).length,
    link: { latencyUs: { kind: "uniform", low: 1_000, high: 3_000 }, minUs: 1_000, lossPpm: 0 },
    schedulers: 4,
    handlerCostUs: 10,
    parameters: [
      { name: "stage", title: "Stage", initial: first.id, choices: lab.stages.map((one) => one.id) },
    ],
    withParameters: ({ stage = first.id }) => ({ nodes: nodesOf(stageOf(lab, stage).layout).length }),
    resources: [],
    formatTerm: solver.format,
    checkers: checkersOf(lab, solver),
    messages: { ...messages, en: { ...messages?.en, ...messagesOf(solver) } },
    code: ({ stage = first.id }) => modulesOf(stageOf(lab, stage)),
    boot(node, { stage = first.id }, seed) {
      // A solution could read the seed from its node's first process, and compute the lab's secrets.
      const isServer = node < stageOf(lab, stage).layout.servers.length;
      return bootCallOf(isServer ? null : (seed ?? null));
    },
  };
  return { lab, solver, scenario };
}
