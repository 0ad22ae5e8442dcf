/**
 * Adds the tuning loop to the platform's replicated state machine. Verdicts are computed here, from the evidence in the log,
 * so a new leader goes on with every trial and probation where the last one stopped.
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import { checkUpdate, isNewer, settingsOf } from "#foundation/config/index.ts";
import { type AppliedEntry, DEFERRED, type StateMachine } from "#foundation/consensus/index.ts";
import {
  agentOf,
  awaitsProbation,
  changeOf,
  closeAsStale,
  countVotes,
  isUndecidedOrPending,
  needsVote,
  type OpenCommand,
  parseCommand,
  type VariablesState,
  type VariableValue,
  variableOf,
  type WantedChange,
} from "../../variables/index.ts";
import { applyMove, applyNote, applyStop, releaseControl } from "../control/index.ts";
import {
  applyAssessment,
  applyInterestOrder,
  applyLaunch,
  applyLimits,
  applyRound,
  applyRuined,
  applyUndo,
  followVotes,
  setClockBack,
} from "../live/index.ts";
import { adopt, applyExploration, endTrial, revise, runningTrial } from "../log/index.ts";
import type { TuningCommand } from "../model/index.ts";
import {
  controlledValues,
  type Draft,
  INTERESTS,
  type InterestOrder,
  includesValues,
  isKnownHarm,
  isRunning,
  type Loop,
  type LoopView,
  NO_TUNING,
  nameOf,
  parseBoundName,
  pathOf,
  sourceOf,
  sourceOfAll,
  specOfBound,
  specOfSetting,
  type Trial,
  type TrialChange,
  TUNING,
  TUNING_BUGS,
  whyNotProposable,
} from "../model/index.ts";
import { applyGiveUp, applyReports, applyRequest } from "./apply-trials.ts";
import { followVariables } from "./follow-variables.ts";

/** Applies a command of the inner machine to the draft, and returns its answer. */
type Inner = (command: Term) => Term;

export function withTuningLoop<State extends VariablesState>(
  loop: Loop,
  machine: StateMachine<State>,
): StateMachine<State> {
  type Both = State & LoopView;
  return {
    name: machine.name,
    initial: { ...machine.initial, [TUNING]: NO_TUNING },
    apply(before, entry) {
      const { index, hasDefect = () => false } = entry;
      const draft: Draft = { state: before as Both, notices: [], loop, index, hasDefect };
      const inner: Inner = (command) => {
        const { state } = draft;
        const applied = machine.apply(state as Both, { ...entry, command });
        adopt(draft, applied);
        followVariables(draft, state);
        return applied.answer;
      };
      const answer = applyEntry(draft, entry, inner);
      if (answer === DEFERRED) return { state: before, answer, notices: [] };
      const hasMoved =
        draft.state.proposals !== before.proposals || draft.state[TUNING] !== (before as Both)[TUNING];
      if (hasMoved && loop.interests.length > 0) followVotes(draft, before);
      const { variables, [TUNING]: tuning } = draft.state;
      if (variables !== before.variables || tuning !== (before as Both)[TUNING])
        draft.notices.push([TUNING, { variables, [TUNING]: tuning }]);
      return { state: draft.state as Both, answer, notices: draft.notices };
    },
  };
}

function applyEntry(draft: Draft, { command, canWait }: AppliedEntry, inner: Inner): Term {
  if (isTagged(command, TUNING)) {
    const [, body, atUs] = command;
    if (typeof body !== "object" || body === null || typeof atUs !== "number")
      return ["refused", "malformed command"];
    const { state } = draft;
    if (atUs < state[TUNING].nowUs) setClockBack(draft, state[TUNING].nowUs - atUs);
    revise(draft, { nowUs: atUs });
    applyTuning(draft, body as unknown as TuningCommand, inner);
    followVariables(draft, { ...state, variables: draft.state.variables, opened: draft.state.opened });
    return ["ok"];
  }
  if (isTagged(command, INTERESTS)) return applyInterestOrder(draft, command[1] as InterestOrder);
  const open = openIn(command);
  if (open !== undefined) return applyOpen(draft, open, inner, canWait === true);
  const { kind, commands } = (command ?? {}) as { readonly kind?: Term; readonly commands?: Term };
  if (kind === "freeze") keepControlledValue(draft, command, inner);
  if (kind !== "batch" || !Array.isArray(commands)) return inner(command);
  return inner({ kind, commands: commands.map((one) => withProbation(draft, one)) });
}

function applyTuning(draft: Draft, command: TuningCommand, inner: Inner): void {
  switch (command.kind) {
    case "lead":
      revise(draft, { coordinator: command.node });
      break;
    case "request":
      applyRequest(draft, command);
      break;
    case "reports":
      applyReports(draft, command);
      break;
    case "give_up":
      applyGiveUp(draft, command);
      break;
    case "count":
      adopt(draft, countVotes(draft.state, command.proposal, draft));
      break;
    case "configured":
      applyConfigured(draft, command, inner);
      break;
    case "explorations":
      for (const exploration of command.explorations) applyExploration(draft, exploration);
      break;
    case "launch":
      applyLaunch(draft, command);
      break;
    case "round":
      applyRound(draft, command);
      break;
    case "assessment":
      applyAssessment(draft, command);
      break;
    case "limits":
      applyLimits(draft, command);
      break;
    default:
      applyFastLoop(draft, command);
  }
}

function applyFastLoop(draft: Draft, command: TuningCommand): void {
  const { state } = draft;
  if (command.kind === "move") applyMove(draft, command);
  else if (command.kind === "stop") applyStop(draft, command);
  else if (command.kind === "note") applyNote(draft, command);
  else if (command.kind === "undo") applyUndo(draft, command);
  else if (command.kind === "ruined") applyRuined(draft, command);
  followVariables(draft, state);
}

/** A variable is frozen at the value that is in force, also if that is the controller's. */
function keepControlledValue(draft: Draft, command: Term, inner: Inner): void {
  const { variable, isFrozen } = command as { readonly variable?: Term; readonly isFrozen?: Term };
  const value = controlledValues(draft.state[TUNING])[String(variable)];
  if (isFrozen === true && value !== undefined) writeWithoutVote(draft, String(variable), value, inner);
}

function applyOpen(draft: Draft, command: OpenCommand, inner: Inner, canWait: boolean): Term {
  const refusal = whyRefused(draft, command);
  if (refusal !== undefined) return ["refused", "not_permitted", refusal];
  const changes = command.changes.map((change) => withVariable(draft, change, inner));
  const isVoted = changes.every(({ variable }) => needsVote(variableOf(draft.state, variable)?.spec ?? {}));
  const idle = command.isForced && isVoted ? idleProbationsOf(draft, changes) : [];
  const watched = changes.filter(
    ({ variable }) => !idle.some((one) => one.changes.some((own) => own.variable === variable)),
  );
  // A voted change waits once it is accepted. A forced one would take effect in this entry.
  if (canWait && command.isForced && isVoted && awaitsProbation(draft.state, { changes: watched }))
    return DEFERRED;
  const answer = inner(withProbation(draft, { ...command, changes } as unknown as Term));
  for (const { number } of isTagged(answer, "refused") ? [] : idle) {
    const trial = runningTrial(draft, number);
    if (trial !== undefined) endTrial(draft, trial, "cancelled");
  }
  return answer;
}

/** A probation without requests may never end, and must not keep an operator from replacing its values. */
function idleProbationsOf(draft: Draft, changes: readonly WantedChange[]): readonly Trial[] {
  const isReplaced = ({ variable }: TrialChange): boolean => changes.some((one) => one.variable === variable);
  return draft.state[TUNING].trials.filter(
    (one) => isRunning(one) && one.isIdle && one.changes.some(isReplaced),
  );
}

function openIn(command: Term): OpenCommand | undefined {
  const parsed =
    (command as Partial<OpenCommand> | null)?.kind === "open" ? parseCommand(command) : undefined;
  return parsed?.ok ? (parsed.value as OpenCommand) : undefined;
}

/** The log decides what is watched, whatever the command says. */
function withProbation({ loop, state, hasDefect }: Draft, command: Term): Term {
  const open = openIn(command);
  if (open === undefined) return command;
  const isJudged = open.changes.some(({ variable }) => sourceOf(loop, variable) !== undefined);
  const controlled = controlledValues(state[TUNING]);
  const isInForce =
    !open.isForced && open.changes.every(({ variable, value }) => controlled[variable] === value);
  const isRange = open.changes.some(({ variable }) => parseBoundName(loop, variable));
  const hasInterests = loop.interests.length > 0 && (isRange || sourceOfAll(loop, open.changes) === "live");
  const hasProbation = isJudged && !isInForce && !hasDefect(TUNING_BUGS.skipsProbation);
  return { ...open, hasProbation, hasInterests, isInForce } as unknown as Term;
}

function whyRefused(
  { loop, state, hasDefect }: Draft,
  { changes, proposer }: OpenCommand,
): string | undefined {
  const names = changes.map(({ variable }) => nameOf(loop, variable));
  const values = Object.fromEntries(changes.map(({ value }, at) => [names[at], value as VariableValue]));
  const range = names.find((name) => parseBoundName(loop, name));
  if (range !== undefined && names.length > 1) return `${range} is the bound of a range, so it changes alone`;
  if (
    agentOf(state, proposer) !== undefined &&
    isKnownHarm(state, values) &&
    !includesValues(controlledValues(state[TUNING]), values) &&
    !hasDefect(TUNING_BUGS.forgetsHarm)
  )
    return `this value of ${names.join(" and ")} was rolled back under the same conditions`;
  const live = names.filter((name) => sourceOf(loop, name) === "live");
  const other = names.find((name) => !live.includes(name) && variableOf(state, name) !== undefined);
  if (live.length > 0 && other !== undefined)
    return `${live[0]} is tried on running nodes and ${other} is not, so they cannot change together`;
  const valueAt = (path: string): VariableValue | undefined =>
    values[nameOf(loop, path)] ?? variableOf(state, nameOf(loop, path))?.value;
  const configured = Object.entries(settingsOf(loop.settings, state[TUNING].configured));
  const next = Object.fromEntries(configured.map(([path, value]) => [path, valueAt(path) ?? value]));
  for (const setting of loop.settings.filter(({ path }) =>
    live.some((name) => pathOf(loop, name) === path),
  )) {
    const problem = checkUpdate(loop.settings, next, setting.path, next[setting.path]);
    const refusal =
      whyNotProposable(setting) ?? (problem?.type === "constraint_violation" ? problem.message : undefined);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

/** A change of a setting, as one of the variable that stands for it. A setting without one, or a range's bound, is declared now. */
function withVariable(draft: Draft, change: WantedChange, inner: Inner): WantedChange {
  const { loop } = draft;
  const range = parseBoundName(loop, change.variable);
  const spec = range && variableOf(draft.state, range.variable)?.spec;
  if (range && spec && "min" in spec) inner({ kind: "declare", spec: specOfBound(spec, range) as Term });
  const setting = loop.settings.find(({ path }) => path === change.variable);
  if (setting === undefined) return change;
  const variable = nameOf(loop, setting.path);
  if (variable === setting.path && variableOf(draft.state, variable) === undefined) {
    const initial = draft.state[TUNING].configured[setting.path]?.value ?? setting.initial;
    inner({ kind: "declare", spec: { ...specOfSetting(setting), initial } as Term });
  }
  return { ...change, variable, baseVersion: variableOf(draft.state, variable)?.version ?? 1 };
}

/** An operator's `configure` overrides the agreed value: it becomes the next version, without a vote or a probation. */
function applyConfigured(
  draft: Draft,
  { path, override }: TuningCommand & { kind: "configured" },
  inner: Inner,
): void {
  const { configured } = draft.state[TUNING];
  if (!isNewer(override, configured[path])) return;
  const name = nameOf(draft.loop, path);
  const variable = variableOf(draft.state, name);
  // Until a bound variable is declared, the write stays in effect as one that the log does not know.
  if (variable === undefined && name !== path) return;
  revise(draft, { configured: { ...configured, [path]: override } });
  if (variable?.value === override.value) releaseControl(draft, name);
  if (variable === undefined || variable.value === override.value) return;
  if (isTagged(writeWithoutVote(draft, name, override.value, inner), "refused"))
    revise(draft, { configured: { ...configured, [path]: { ...override, refusedAt: variable.version } } });
}

function writeWithoutVote(draft: Draft, name: string, value: VariableValue, inner: Inner): Term {
  for (const proposal of draft.state.proposals)
    if (isUndecidedOrPending(proposal.state) && changeOf(proposal, name))
      adopt(draft, closeAsStale(draft.state, proposal, draft.index));
  const command: OpenCommand = {
    kind: "open",
    id: `configure:${draft.index}`,
    changes: [{ variable: name, baseVersion: variableOf(draft.state, name)?.version ?? 1, value }],
    rule: "majority",
    deadlineTicks: 1,
    proposer: "person",
    session: "configure",
    isForced: true,
  };
  return inner(command as unknown as Term);
}
