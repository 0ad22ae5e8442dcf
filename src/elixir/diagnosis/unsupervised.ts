/** Accounts for each place at which the project starts a process: as a finding, or with the reason why it is none. */

/**
 * **`unsupervised`** is a process that is no supervisor's child and that nothing links to or monitors. So is one whose
 * linked starter has exited, or traps exits and has no clause for them, and one that `start/2` links beside the tree. It
 * is killed in a copy of the run, which shows who noticed, what else crashed, whether the application stopped, and whether
 * it came back within {@value FOLLOW_US}. Unlinked starts that never ran, and calls such as
 * `:timer.apply_after/4`, are read from the source.
 *
 * An awaited task, a linked or monitored helper, and what a test or a dependency starts are not reported. Nor is a `start`
 * beside `start_link` that only tests and users call.
 *
 * @format Diagnosis
 */

import { EVENT_KIND, exitFromOutside, isTagged, type Process, type Term } from "#beam/kernel/index.ts";
import { failureOn } from "../project/node-facts.ts";
import { byPlace, type Draft } from "./findings.ts";
import { keyOf, placeOf } from "./lines.ts";
import { ObservedRun } from "./observed-run.ts";
import { nameOf, type ProcessRecord } from "./process-log.ts";
import type { KillOutcome, Place, Progress, SpawnAccount, UnsupervisedProcess } from "./report.ts";
import type { SourceFacts, StartSite } from "./source-facts.ts";
import { exemptionInSource, type Verdict } from "./supervision.ts";
import { shortList } from "./wording.ts";

export interface StartAccount {
  /** Undefined for the ordinary `start_link` of a server. */
  readonly account: SpawnAccount | undefined;
  readonly finding?: Draft;
  readonly process?: UnsupervisedProcess;
}

function remedyFor(call: string): string {
  if (call.startsWith(":timer"))
    return "Use Process.send_after/3 in a supervised server, and do the work there or in a supervised task.";
  return /^(Agent|Gen|:gen)/.test(call)
    ? "Start it with start_link as a supervisor's child, or under a DynamicSupervisor if there are many."
    : "Use Task.Supervisor.start_child/2 for one-off work, and a supervised GenServer or Task for a loop.";
}

function outcomeText({ noticedBy, alsoDied, cameBack, failure }: KillOutcome): string {
  const nobody = alsoDied.length > 0 || failure !== undefined ? "nobody was told" : "nobody noticed";
  const noticed = noticedBy.length === 0 ? nobody : `${shortList(noticedBy)} noticed`;
  const died = alsoDied.length === 0 ? "" : ` ${shortList(alsoDied)} crashed as a result.`;
  const end =
    failure === undefined ? "" : ` Then the run failed: ${failure.split("\n")[0]?.replace(/\.$/, "")}.`;
  return `When it was killed in a copy of the run, ${noticed}, and it ${cameBack ? "came back" : "did not come back"}.${died}${end}`;
}

function fromSource(site: StartSite, facts: SourceFacts): StartAccount {
  const { call, block } = site;
  const exemption = exemptionInSource(site, facts) ?? (site.isLinked ? "linked to its starter" : undefined);
  const reason = exemption ?? "nothing links to it or monitors it";
  const account = { ...placeOf(site), call, observed: false, isFinding: exemption === undefined, reason };
  if (exemption !== undefined) return { account };
  const { subject } = block;
  const message = `${call} in ${subject} starts a process outside every supervision tree: ${reason}. No run showed one from this line.`;
  return {
    account,
    finding: { kind: "unsupervised", ...placeOf(site), message, remedy: remedyFor(call), subject },
  };
}

/** The application's processes are accounted for before the tests and after them, but killed only once. */
const killOutcomes = new WeakMap<Verdict, KillOutcome>();

function fromRuns(
  verdicts: readonly Verdict[],
  site: StartSite | undefined,
  facts: SourceFacts,
): StartAccount {
  const first = verdicts[0] as Verdict;
  const place = placeOf(first.line);
  const call = site?.call ?? "A call";
  const victim = verdicts.find(({ exemption }) => exemption === undefined);
  const reason = victim?.ties ?? first.exemption ?? "";
  const account = { ...place, call, observed: true, isFinding: victim !== undefined, reason };
  if (victim === undefined) return { account: site && account };
  const siblings = verdicts.filter(({ plan }) => plan === victim.plan);
  const whenKilled = killOutcomes.get(victim) ?? killInBranch(victim, siblings);
  killOutcomes.set(victim, whenKilled);
  const { pid, name, startedBy, moment } = victim;
  const subject = facts.blockAt(place)?.subject ?? first.line.module;
  const count = siblings.filter(({ exemption }) => exemption === undefined).length;
  const one = /^(#PID|Task|Agent$)/.test(name) ? "a process" : name;
  const what = count > 1 ? `${count} processes` : one;
  const ties = count > 1 ? reason.replaceAll(/\bit\b/g, "them") : reason;
  const message = `${call} in ${subject} started ${what} outside every supervision tree: ${ties}. ${outcomeText(whenKilled)}`;
  return {
    account,
    finding: { kind: "unsupervised", ...place, message, remedy: remedyFor(call), subject, moment },
    process: { ...place, pid, name, call, startedBy, count, whenKilled, moment },
  };
}

/** In the order of the places. */
export function startAccounts(
  facts: SourceFacts,
  verdicts: ReadonlyMap<string, readonly Verdict[]>,
  onProgress: (progress: Progress) => void,
): StartAccount[] {
  const sites = facts.starts;
  const places = new Map<string, Place>(sites);
  for (const [key, [first]] of verdicts) if (first !== undefined) places.set(key, first.line);
  return [...places.values()].sort(byPlace).map((place, done) => {
    onProgress({ phase: "killing processes in copies of the run", done, total: places.size });
    const [site, seen] = [sites.get(keyOf(place)), verdicts.get(keyOf(place))];
    const result = seen === undefined ? fromSource(site as StartSite, facts) : fromRuns(seen, site, facts);
    const isOrdinary =
      result.finding === undefined && /^(Agent|Gen|:gen).*start_link$/.test(site?.call ?? "");
    return isOrdinary ? { account: undefined } : result;
  });
}

// Forks a run at a moment, kills one process in the branch, and sees what follows.

const FOLLOW_US = 5_000_000;
const FOLLOW_WORK_MAX = 30_000;

interface Aftermath {
  readonly reachedUs: number;
  /** The processes that exited with an error, oldest first. */
  readonly crashed: readonly Process[];
  readonly failure: string | undefined;
}

function branchAt({ plan, moment }: Verdict): ObservedRun {
  const branch = new ObservedRun(plan);
  while (branch.world.events < moment.events && branch.step());
  return branch;
}

const isError = (reason: Term): boolean =>
  reason !== "normal" && reason !== "shutdown" && !isTagged(reason, "shutdown");

function follow(branch: ObservedRun, untilUs: number): Aftermath {
  const crashed: Process[] = [];
  branch.watchers.push({
    onEvent({ kind, payload }, actor) {
      if (kind === EVENT_KIND.exited && actor?.lastLibLine && isError(payload)) crashed.push(actor.process);
    },
  });
  const workMax = branch.work + FOLLOW_WORK_MAX;
  // A node whose application has stopped goes down, and then no longer tells why.
  let failure: string | undefined;
  while (branch.work < workMax && branch.step(untilUs)) failure ??= failureOn(branch.node);
  const reachedUs = branch.work < workMax ? untilUs : branch.world.nowUs;
  return { reachedUs, crashed, failure };
}

/** `siblings` are all processes that the original run has started at the victim's line. */
function killInBranch(victim: Verdict, siblings: readonly Verdict[]): KillOutcome {
  const { moment, line, serial } = victim;
  const branch = branchAt(victim);
  const { world, node, log } = branch;
  const { process } = log.records.get(serial) as ProcessRecord;
  const dead = new Set([serial]);
  const [told, noticedBy, alsoDied] = [new Set<ProcessRecord>(), new Set<string>(), new Set<string>()];
  const serialBefore = node.serial;
  let startedAgain = 0;
  branch.watchers.push({
    onSpawn(record) {
      if (record.startLine === line) startedAgain++;
    },
    onEvent({ kind, payload, peer }, actor) {
      if (actor === undefined) return;
      const about = kind === EVENT_KIND.down ? (payload as readonly Term[])[3] : undefined;
      const isTold =
        kind === EVENT_KIND.exit_signal
          ? dead.has(peer)
          : about !== undefined && dead.has((about as { serial?: number }).serial ?? serial);
      if (isTold) told.add(actor);
      if (isTold && (peer === serial || about === process.pid)) noticedBy.add(nameOf(actor.process));
      if (kind !== EVENT_KIND.exited || !told.has(actor) || !isError(payload)) return;
      dead.add(actor.process.pid.serial);
      alsoDied.add(nameOf(actor.process));
    },
  });
  exitFromOutside(node, process.pid, "kill", 0);
  world.refresh(node);
  const { reachedUs, crashed, failure } = follow(branch, Math.min(moment.atUs + FOLLOW_US, victim.endUs));
  // Without a signal, only a run without the kill shows that the kill was the cause.
  const later = crashed.filter(({ pid }) => !dead.has(pid.serial));
  const control = later.length > 0 || failure !== undefined ? follow(branchAt(victim), reachedUs) : undefined;
  for (const one of later)
    if (!control?.crashed.some(({ label }) => label === one.label)) alsoDied.add(nameOf(one));
  const startedAnyway = siblings.filter((one) => one.serial > serialBefore && one.spawnedAtUs <= reachedUs);
  const cameBack =
    process.name === undefined
      ? told.size > 0 && startedAgain > startedAnyway.length
      : node.names.has(process.name);
  return {
    noticedBy: [...noticedBy],
    alsoDied: [...alsoDied],
    cameBack,
    ...(failure !== undefined && control?.failure === undefined && { failure }),
  };
}
