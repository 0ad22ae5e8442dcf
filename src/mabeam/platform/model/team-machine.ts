/**
 * The replicated state machine of the platform: variables, placement and roster on one Raft log.
 *
 * A lifecycle command changes the roster and the placement in the same entry, so the two never disagree.
 */

import { err, nodeName, ok, type Result } from "#beam/base/index.ts";
import { isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { type Applied, type AppliedEntry, DEFERRED, type StateMachine } from "#foundation/consensus/index.ts";
import {
  type ClusterChild,
  initialPlacements,
  PLACEMENT,
  PLACEMENT_MACHINE,
} from "#foundation/distributed-supervision/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { nextStatus } from "../../agents/core/index.ts";
import { type LifecycleRequest, ROSTER } from "../../agents/requests.ts";
import {
  agentName,
  MEMBERS_MAX,
  type Member,
  memberOf,
  statusOf,
  type TeamState,
} from "../../agents/roster.ts";
import {
  type ConclusionReview,
  createVariablesMachine,
  MACHINE_BUGS,
  NO_VARIABLES,
  type OpenCommand,
  type VariableFunctions,
  type VariableValue,
} from "../../variables/index.ts";
import { isElectorMoving, isPremature } from "./deferrals.ts";

/**
 * Wraps the whole replicated state machine: it sees every command first, and may keep fields of its own in the state. What it
 * returns must keep the contract of `StateMachine`, and the name.
 */
export type MachineGuard = (inner: StateMachine<TeamState>) => StateMachine<TeamState>;

/** The first guard is the outermost. */
export const MACHINE_GUARDS = defineHook<MachineGuard>("machine_guards");

export interface TeamLayout {
  readonly nodes: number;
  /** The agents at the start. They are spread evenly over the nodes, in order. */
  readonly teamSize: number;
  readonly childFor: (member: Member) => ClusterChild;
  /** Of a scenario that extends the platform. Each keeps its state under its name. */
  readonly machines: readonly StateMachine<Term>[];
  readonly guards: readonly MachineGuard[];
  /** Of features' variables, by name. */
  readonly functions: ReadonlyMap<string, VariableFunctions>;
  readonly review?: ConclusionReview | undefined;
}

/** The machine and its variants with a seeded bug, under the names of the variables machines that they extend. */
export function createTeamMachines(layout: TeamLayout): readonly Module[] {
  const initial = initialTeam(layout);
  return [undefined, ...MACHINE_BUGS].map((seededBug) => {
    const variables = createVariablesMachine(seededBug, layout);
    const machine: StateMachine<TeamState> = {
      name: variables.name,
      initial,
      apply(state, entry) {
        if (isTagged(entry.command, PLACEMENT)) return applyPlacement(state, entry);
        if (isTagged(entry.command, ROSTER)) return applyLifecycle(layout, state, entry);
        const added = layout.machines.find(({ name }) => isTagged(entry.command, name));
        if (added !== undefined) return applyAdded(added, state, entry);
        const isProposal = (entry.command as Partial<OpenCommand> | null)?.kind === "open";
        if (entry.canWait === true && isProposal && isElectorMoving(state))
          return { state, answer: DEFERRED, notices: [] };
        // The variables machine copies the fields that it does not know.
        return noteRefusal(variables.apply(state, entry) as Applied<TeamState>, entry);
      },
    };
    const guarded = layout.guards.reduceRight((inner, guard) => guard(inner), machine);
    return { name: machine.name, callbacks: memoized(guarded) };
  });
}

/** Replicas that are within this many entries of each other share their results. */
const MEMO_ENTRIES = 64;

/**
 * Every replica applies the same entry to the same state, and all of them are simulated by one processor. `apply` is
 * pure, so computing it once changes no run; with 200 agents on 20 nodes it saves a fifth of the time.
 */
function memoized(machine: StateMachine<TeamState>): StateMachine<TeamState> {
  const recent: (readonly [TeamState, AppliedEntry, Applied<TeamState>])[] = [];
  return {
    ...machine,
    apply(state, entry) {
      const slot = entry.index % MEMO_ENTRIES;
      const [before, known, result] = recent[slot] ?? [];
      const isSame = before === state && known?.index === entry.index && known.command === entry.command;
      if (isSame && result !== undefined) return result;
      const applied = machine.apply(state, entry);
      recent[slot] = [state, entry, applied];
      return applied;
    },
  };
}

function initialTeam({ nodes, teamSize, childFor, machines }: TeamLayout): TeamState {
  const roster = Array.from({ length: teamSize }, (_, index): Member => {
    return {
      agent: agentName(index),
      index,
      home: Math.floor((index * nodes) / teamSize),
      desired: "running",
    };
  });
  const placement = initialPlacements(roster.map(childFor), nodes);
  const added = Object.fromEntries(machines.map(({ name, initial }) => [name, initial]));
  return { ...NO_VARIABLES, roster, refused: [], placement, ...added };
}

function applyAdded(machine: StateMachine<Term>, state: TeamState, entry: AppliedEntry): Applied<TeamState> {
  const applied = machine.apply((state as unknown as Record<string, Term>)[machine.name] as Term, entry);
  return { ...applied, state: { ...state, [machine.name]: applied.state } };
}

const REFUSED_KEPT = 50;

function noteRefusal(applied: Applied<TeamState>, entry: AppliedEntry): Applied<TeamState> {
  const command = entry.command as Partial<OpenCommand> | null;
  const isUsers = command?.kind === "open" && command.proposer === "person";
  if (!isUsers || !isTagged(applied.answer, "refused")) return applied;
  const { state } = applied;
  const changes = (command.changes ?? []).map(({ variable, value }) => ({
    variable,
    value: value as VariableValue,
    opened: state.opened,
  }));
  return { ...applied, state: { ...state, refused: [...state.refused, ...changes].slice(-REFUSED_KEPT) } };
}

function applyPlacement(state: TeamState, entry: AppliedEntry): Applied<TeamState> {
  const applied = PLACEMENT_MACHINE.apply(state.placement, entry);
  return { ...applied, state: { ...state, placement: applied.state } };
}

/** Answers `["ok", agent, home]` or `["refused", sentence]`. */
function applyLifecycle(layout: TeamLayout, state: TeamState, entry: AppliedEntry): Applied<TeamState> {
  const request = (entry.command as readonly Term[])[1] as LifecycleRequest;
  if (entry.canWait === true && isPremature(state, request)) return { state, answer: DEFERRED, notices: [] };
  const planned =
    request.verb === "add" ? planAdd(layout, state, request.node) : plan(layout, state, request);
  if (!planned.ok) return { state, answer: ["refused", planned.error], notices: [] };
  const { member, commands } = planned.value;
  const roster = state.roster.toSpliced(member.index, 1, member);
  const notices: Term[] = [[ROSTER, roster]];
  let next: TeamState = { ...state, roster };
  for (const command of commands) {
    const applied = applyPlacement(next, { ...entry, command: [PLACEMENT, ...command] });
    next = applied.state;
    notices.push(...applied.notices);
  }
  return { state: next, answer: ["ok", member.agent, nodeName(member.home)], notices };
}

/** The member as it is to be, and the placement commands that make it so. */
interface Plan {
  readonly member: Member;
  readonly commands: readonly (readonly Term[])[];
}

function planAdd({ childFor }: TeamLayout, state: TeamState, node: number | null): Result<Plan> {
  const index = state.roster.length;
  if (index >= MEMBERS_MAX) return err(`the roster is full: it holds at most ${MEMBERS_MAX} agents`);
  const home = node ?? leastLoadedNode(state);
  if (!isUp(state, home)) return err(`${nodeName(home)} is not up`);
  const member: Member = { agent: agentName(index), index, home, desired: "running" };
  return ok({ member, commands: [["start_child", childFor(member)]] });
}

function plan(
  { childFor }: TeamLayout,
  state: TeamState,
  request: Exclude<LifecycleRequest, { verb: "add" }>,
): Result<Plan> {
  const { agent, verb } = request;
  const member = memberOf(state.roster, agent);
  if (member === undefined) return err(`there is no agent ${agent}`);
  const status = statusOf(state, member);
  if (status === "retired" || !nextStatus(status, verb).ok)
    return err(`cannot ${verb} ${agent}: it is ${status}`);
  const remove = ["stop_child", agent];
  switch (request.verb) {
    case "start":
      // A child that was given up is still described, and has to be removed first.
      return ok({
        member: { ...member, desired: "running" },
        commands: [remove, ["start_child", childFor(member)]],
      });
    case "stop":
      return ok({ member: { ...member, desired: "stopped" }, commands: [remove] });
    case "retire":
      return ok({ member: { ...member, desired: "retired" }, commands: [remove] });
    case "suspend":
      return ok({ member: { ...member, desired: "suspended" }, commands: [] });
    case "resume":
      return ok({ member: { ...member, desired: "running" }, commands: [] });
    case "migrate":
      if (!isUp(state, request.node))
        return err(`cannot migrate ${agent}: ${nodeName(request.node)} is not up`);
      return ok({
        member: { ...member, home: request.node },
        commands: [["move_child", agent, request.node]],
      });
  }
}

function isUp({ placement }: TeamState, node: number): boolean {
  return placement.nodes.some((record) => record.node === node && record.isUp);
}

function leastLoadedNode({ placement }: TeamState): number {
  const loadOf = (node: number): number => placement.children.filter((child) => child.node === node).length;
  const up = placement.nodes.filter((record) => record.isUp).map(({ node }) => node);
  return up.reduce((best, node) => (loadOf(node) < loadOf(best) ? node : best), up[0] ?? 0);
}
