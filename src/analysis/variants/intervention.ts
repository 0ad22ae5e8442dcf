/**
 * Finds out whether somebody besides the tuner has set a live variable, so that a verdict gives the run to whoever did.
 *
 * Invariant: a change is the tuner's only if its own records account for it: an agent's proposal, the undoing of one, or the
 * controller's move. The tuner never writes a setting. Inputs only tell who made any other change.
 */

import { findConsoleOrigin, type Pid } from "#beam/kernel/index.ts";
import { needsConsole, PROPOSER_LOG } from "#beam/world/console.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { InputRecord } from "#beam/world/input.ts";
import {
  listTeamVariables,
  readFeatureVariable,
  readTeam,
  readTuning,
  readVariableValues,
} from "#mabeam/platform/index.ts";
import { findProposal, variableOf } from "#mabeam/variables/index.ts";
import { listRunningEntries } from "../console/transcript.ts";
import { changesFactor } from "../experiments/sweep.ts";
import { field, textOf } from "../narration/facts.ts";
import { variableWords } from "../narration/variable-wording.ts";
import { type InputNote, isScripted } from "../run/input-note.ts";
import { outcomesOf } from "../run/input-outcomes.ts";
import { isYourProposal } from "../run/proposers.ts";
import type { Run } from "../run/run.ts";
import type { Write } from "../run/scoreboard.ts";
import type { Intervention } from "./verdict.ts";

interface LiveVariable {
  readonly kind: "variable";
  readonly name: string;
  readonly setting: string | undefined;
}

/** A proposal is left out, because the input does not tell whether its value was ever in effect. */
const DIRECT_KINDS: readonly Action["kind"][] = ["force", "rollback", "freeze"];

/**
 * The newest change of a value, or else a freeze. It covers all live variables, because a run's losses are not counted by
 * variable.
 */
export function findIntervention(run: Run): Intervention | null {
  const variables = listLiveVariables(run);
  const all = variables.flatMap((one) => {
    const direct = listDirect(run, one);
    const isOrdered = ({ kind, value, atUs }: Intervention): boolean =>
      direct.some((order) => order.kind === kind && order.value === value && order.atUs <= atUs);
    const recorded = [...listProposed(run, one), ...listRollbacks(run, one)];
    return [...recorded.filter((change) => !isOrdered(change)), ...direct, ...listWritten(run, one)];
  });
  const newestFirst = all.toSorted((a, b) => b.atUs - a.atUs);
  return newestFirst.find(({ kind }) => kind !== "freeze") ?? newestFirst[0] ?? null;
}

/**
 * The console entries that have set a live variable or proposed a value for it. A compared run must lack them, and only the run
 * can tell which they are, because their text may be any code.
 */
export function listInterveningEntries(run: Run): readonly InputRecord[] {
  if (!needsConsole(run.world.inputs)) return [];
  const { proposals } = run.scoreboard;
  const asked = [...proposals.values()].flatMap(({ opened }) =>
    field(opened, "proposer") === "person" ? opened : [],
  );
  const entries = listLiveVariables(run).flatMap((variable) => [
    ...listWrites(run, variable).map((write) => findWriter(run, write)),
    ...asked
      .filter((opened) => textOf(opened, "variable").split(", ").includes(variable.name))
      .map(({ atUs }) => findProposer(run, variable, atUs)),
  ]);
  return [
    ...new Set(entries.flatMap((entry) => (entry?.record.action.kind === "console" ? entry.record : []))),
  ];
}

/** The input of the entry that a console was evaluating. Without a node, any console counts. */
function findEntry(run: Run, { node, atUs }: { node?: number; atUs: number }): InputNote | undefined {
  const running = listRunningEntries(
    run.world.nodes.filter(({ index }) => index === (node ?? index)),
    atUs,
  );
  return run.notes.findLast(
    ({ record: { action, atUs: givenUs } }) =>
      action.kind === "console" &&
      running.some((one) => one.node === action.target && one.text === action.text && givenUs <= one.atUs),
  );
}

/** Whether an input has asked for a change of the variable between these times. */
function isRequested({ notes }: Run, variable: LiveVariable, fromUs: number, toUs: number): boolean {
  return notes.some(
    ({ record: { action, atUs } }) => fromUs <= atUs && atUs <= toUs && changesFactor(action, variable),
  );
}

/** The input behind a write, if one is known. A write through a process of the application belongs to an entry that waits for it. */
function findWriter(run: Run, write: Write): InputNote | undefined {
  const { origin, atUs } = write;
  const starter = origin && findEntry(run, origin);
  if (starter !== undefined) return starter;
  const running = findEntry(run, { atUs });
  return run.notes.findLast(
    (note) => note === running || (note.record.atUs <= atUs && asksFor(note.record.action, write)),
  );
}

function asksFor(action: Action, write: Write): boolean {
  if (write.name === "config.reset") return action.kind === "reset_config";
  return action.kind === "set_config" && action.path === write.data.path && action.value === write.data.value;
}

/** The entry whose code last asked for a proposal before one was opened, unless a later input has asked too. */
function findProposer(run: Run, variable: LiveVariable, openedUs: number): InputNote | undefined {
  const [newest] = run.world.nodes
    .flatMap((node) => [...(node.observations.read()[PROPOSER_LOG.name] ?? [])])
    .flatMap(([atUs, facts]) =>
      (facts as [string, Pid][]).flatMap(([name, pid]) =>
        name === variable.name && atUs <= openedUs ? { atUs, pid } : [],
      ),
    )
    .sort((a, b) => b.atUs - a.atUs);
  if (newest === undefined || isRequested(run, variable, newest.atUs, openedUs)) return undefined;
  return findEntry(run, findConsoleOrigin(newest.pid, newest.atUs));
}

/** A reset writes every setting. */
function listWrites({ scoreboard }: Run, { setting }: LiveVariable): readonly Write[] {
  if (setting === undefined) return [];
  return scoreboard.writes.filter((write) =>
    write.name === "config.reset" ? write.data.changed > 0 : write.data.path === setting,
  );
}

function listWritten(run: Run, variable: LiveVariable): readonly Intervention[] {
  return listWrites(run, variable).map((write) => ({
    kind: write.name === "config.reset" ? "reset_config" : "set_config",
    atUs: write.atUs,
    by: nameAuthor(run, findWriter(run, write)),
    variable: variableWords(run.world.scenario, variable.name),
    value: write.name === "config.reset" ? undefined : write.data.value,
  }));
}

function nameAuthor({ world }: Run, input: Pick<InputNote, "number"> | undefined): Intervention["by"] {
  if (input === undefined) return "process";
  return isScripted(world, input) ? "script" : "user";
}

function listLiveVariables({ world: { nodes, scenario } }: Run): readonly LiveVariable[] {
  const ofTeam = listTeamVariables(scenario);
  return readVariableValues(nodes).flatMap(({ name }) => {
    const setting = readFeatureVariable(nodes, name)?.definition.setting;
    return setting !== undefined || ofTeam.includes(name) ? { kind: "variable", name, setting } : [];
  });
}

function listDirect(run: Run, variable: LiveVariable): readonly Intervention[] {
  return outcomesOf(run)
    .filter(({ action, status }) => status === "done" && DIRECT_KINDS.includes(action.kind))
    .filter(({ action }) => changesFactor(action, variable))
    .map((input) => {
      const { action, atUs } = input;
      // The value of a force of several variables is that of its target.
      const name = action.kind === "force" ? action.target : variable.name;
      return {
        kind: action.kind as Intervention["kind"],
        atUs,
        by: nameAuthor(run, input),
        variable: variableWords(run.world.scenario, name),
        value: "value" in action ? action.value : undefined,
      };
    });
}

/** The proposals from outside the team whose value has served requests: those that were accepted, or had a live trial. */
function listProposed(run: Run, { name }: LiveVariable): readonly Intervention[] {
  const { nodes, scenario } = run.world;
  const team = readTeam(nodes);
  const accepted = (variableOf(team, name)?.history ?? []).filter(({ rollback }) => rollback === null);
  const tried = readTuning(nodes).trials.flatMap(({ source, proposal, changes }) =>
    changes.flatMap(({ variable, value }) =>
      source === "live" && variable === name ? { proposal, value } : [],
    ),
  );
  return [...accepted, ...tried].flatMap(({ proposal: id, value }) => {
    const proposal = id == null ? undefined : findProposal(team, id);
    if (proposal === undefined || /^agent_\d+$/.test(proposal.proposer)) return [];
    // The log records a write of the setting as such a proposal, and `listWritten` has the write itself.
    if (proposal.session === "configure") return [];
    const person = isYourProposal(run, proposal.id) ? "user" : "script";
    return {
      kind: proposal.isForced ? "force" : "propose",
      atUs: run.scoreboard.proposals.get(proposal.id)?.opened?.atUs ?? 0,
      by: proposal.proposer === "person" ? person : "process",
      variable: variableWords(scenario, name),
      value,
    };
  });
}

/** The rollbacks that did not come from a probation or the tuner's guard. */
function listRollbacks({ world, scoreboard }: Run, { name }: LiveVariable): readonly Intervention[] {
  const history = variableOf(readTeam(world.nodes), name)?.history ?? [];
  return history
    .filter(({ rollback }) => rollback?.reason === "operator")
    .map(({ version }) => ({
      kind: "rollback",
      atUs: scoreboard.activations.find((one) => one.variable === name && one.version === version)?.atUs ?? 0,
      by: "process",
      variable: variableWords(world.scenario, name),
      value: undefined,
    }));
}
