/** Detects changes to each server's replicated variables once per event, for all checkers to share. */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import { type Seen, sharedReaders } from "#beam/world/checkers/shared-reader.ts";
import { CONSENSUS, consensusStateOf } from "#foundation/consensus/index.ts";
import type { Proposal, Variable, VariablesState } from "../variables/index.ts";
import { variablesOf } from "../variables/index.ts";

/** The variables of one server after an event that has changed them. */
export interface MachineChange {
  /** Undefined when the server has just started, or is seen for the first time. */
  readonly before: VariablesState | undefined;
  readonly after: VariablesState;
  /** The proposals and variables that changed, by object identity. */
  readonly proposals: readonly Proposal[];
  readonly variables: readonly Variable[];
}

interface SeenMachine {
  readonly pid: Pid;
  readonly state: VariablesState;
}

function lookAgain(node: Node, last: SeenMachine | undefined): Seen<SeenMachine, MachineChange> | undefined {
  const process = node.ran as Process;
  const { pid, alive } = process;
  const server = alive ? consensusStateOf(process) : undefined;
  if (server === undefined) return undefined;
  const after = server.replicated.machineState as unknown as VariablesState;
  const before = last?.pid === pid ? last?.state : undefined;
  if (after === before || !server.machine.startsWith("variables_machine")) return undefined;
  return { seen: { pid, state: after }, change: changeOf(before, after) };
}

function changeOf(before: VariablesState | undefined, after: VariablesState): MachineChange {
  const proposals =
    before?.proposals === after.proposals
      ? []
      : after.proposals.filter((proposal) => !before?.proposals.includes(proposal));
  const variables =
    before?.variables === after.variables
      ? []
      : variablesOf(after).filter((variable) => before?.variables[variable.spec.name] !== variable);
  return { before, after, proposals, variables };
}

/** The reader shared by the checkers of a world. */
export const joinMachineChanges = sharedReaders(lookAgain, { server: CONSENSUS });
