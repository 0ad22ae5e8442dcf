/**
 * The incident of overlapping faults: a bar for each fault, a mark for each trial and change, and what the clients got.
 *
 * Invariant: it holds what happened and when, and attributes no harm to any fault.
 */

import { pluralize, SECOND_US } from "#beam/base/index.ts";
import { settingText } from "../narration/variable-wording.ts";
import { compareTimes, readActionIncident } from "./action-incident.ts";
import { nameRows } from "./action-words.ts";
import { changeOfMove } from "./controller-moves.ts";
import { changesOf, changesValue, readLiveTrials } from "./decisions.ts";
import { type Episode, findBreakerEndUs, type Member } from "./episodes.ts";
import { isHarmed, listSeconds } from "./harm.ts";
import type { History } from "./history.ts";
import { countCost, readImpact } from "./impact.ts";
import type { Change, Incident, Response, TimelineBar, TimelineMark } from "./incident.ts";
import { responseSentences } from "./response-text.ts";
import { dipSentence } from "./result-card.ts";
import { inLowerCase, nodesText, settingsText, shortValue } from "./words.ts";

/** A response, and the place of its fault. */
type Owned = Readonly<{ at: number; one: Response }>;

export function readOverlap(history: History, { members, fromUs, overUs }: Episode): Incident {
  const { run, clients } = history;
  const records = members.map((one) => readActionIncident(history, one));
  const newest = records.at(-1) as Incident;
  // A long run has dropped its oldest samples.
  const fromS = Math.max(Math.floor(fromUs / SECOND_US), (clients?.seconds[0]?.atS ?? 0) - 1);
  const toUs = Math.min(overUs, run.world.nowUs);
  const seconds = clients ? listSeconds(clients, fromUs, overUs) : [];
  const isBad = seconds.map((one) => clients && isHarmed(clients, one));
  // The first and the last failures may be too few to exceed the error budget of their second.
  const harmed = seconds.filter(
    ({ failed }, at) => isBad[at] || (failed > 0 && (isBad[at - 1] || isBad[at + 1])),
  );
  const { failed, late } = countCost(seconds);
  const owned = assignResponses(members, records);
  const ownedBy = (row: number) => owned.flatMap(({ at, one }) => (at === row ? one : []));
  const bars = members.map((one, at) => readBar(history, one, records[at] ?? newest, ownedBy(at)));
  const responses = owned.map(({ one }) => one).sort(compareTimes);
  const endsUs = bars.flatMap((bar) => [bar.toUs ?? 0, ...bar.steps.map(({ atUs }) => atUs ?? 0)]);
  const breakerEndUs = findBreakerEndUs(history, fromUs, Math.max(...endsUs));
  const impact = readImpact(history, { atUs: fromUs, settledUs: overUs });
  const dips = records.flatMap(({ dip }) => dip ?? []);
  const dip = dips.findLast(({ fell, recovered }) => fell && !recovered) ?? dips.at(-1);
  const isPending = records.some(({ cure }) => cure?.isSettled === false);
  const isDamaged = records.some(({ status }) => status === "damaged");
  const open = (["unresolved", "ongoing", "pending"] as const).find((one) =>
    records.some(({ status }) => status === one),
  );
  return {
    id: records[0]?.id ?? newest.id,
    atUs: fromUs,
    cause: newest.cause,
    nodes: newest.nodes,
    why: (records.find((one) => one.impact?.harmedSeconds) ?? newest).why,
    responses,
    impact,
    remaining: [],
    breaches: [],
    repairedUs: null,
    ...(dip && { dip }),
    inputs: [...new Set(records.flatMap(({ inputs }) => inputs))],
    status: open ?? (impact?.harmNow ? "ongoing" : isPending ? "pending" : isDamaged ? "damaged" : "fixed"),
    endUs:
      overUs > run.world.nowUs
        ? null
        : Math.max(...endsUs, Math.min(breakerEndUs, overUs), impact?.harmEndUs ?? 0),
    phase: records.findLast(({ phase }) => phase)?.phase ?? null,
    timeline: {
      fromS,
      bars,
      failed,
      late,
      toS: Math.ceil(toUs / SECOND_US),
      marks: readMarks(history, fromUs, toUs),
      seconds: harmed.map((one) => ({ atS: one.atS, failed: one.failed, late: one.late })),
      isSurging: members.some(
        ({ action }) =>
          action.setsTraffic && action.endedUs === Infinity && action.delayedUntilUs !== Infinity,
      ),
    },
  };
}

/** A repair that several faults needed is told once, for the first of them. A cure gets only what no fault has. */
function assignResponses(members: readonly Member[], records: readonly Incident[]): readonly Owned[] {
  const all = [records, records.map(({ cure }) => cure)].flatMap((owners) =>
    owners.flatMap((owner, at) => owner?.responses.map((one) => ({ at, one })) ?? []),
  );
  const lost = (at: number): readonly number[] => members[at]?.action.lostNodes ?? [];
  const covers = (first: Owned, { at, one }: Owned): boolean =>
    first.one.kind === one.kind &&
    (one.kind === "failover"
      ? compareTimes(first.one, one) >= 0 && lost(at).every((node) => lost(first.at).includes(node))
      : /^(election|rejoin|no_majority|no_failover|crash_loop)$/.test(one.kind) &&
        first.one.atUs === one.atUs);
  // Agents that start again on their own node after a crash are also those that a cure lets return.
  const repeats = ({ one }: Owned): boolean =>
    one.kind === "rejoin" &&
    one.atUs !== null &&
    all.some(
      (other) =>
        other.one.kind === "failover" && other.one.atUs === one.atUs && other.one.agents >= one.agents,
    );
  return all.filter(
    (later, place) => !repeats(later) && !all.slice(0, place).some((first) => covers(first, later)),
  );
}

function readBar({ run }: History, { action }: Member, record: Incident, own: Response[]): TimelineBar {
  const { note, atUs, role, endedUs, doneUs, request } = action;
  const [{ cause, cure, dip }, fall] = [record, dipSentence(record)];
  // The agents' answer to harm has its own row, because nothing shows which fault prompted it.
  const isOwn = request !== undefined && role !== "fault";
  const steps = [
    ...own
      // The lack of a majority belongs to no single fault, so the card tells it.
      .filter(({ kind }) => kind !== "no_majority")
      .filter(
        ({ kind }) =>
          isOwn || !/^(control|trials|decision|rollback|wait|tuning_off|votes_dropped)$/.test(kind),
      )
      .map((one) => ({ atUs: one.atUs, text: describeStep(one, record) })),
    ...(cure ? [{ atUs: cure.atUs, text: inLowerCase(cure.text), isCure: true as const }] : []),
    ...(dip && fall ? [{ atUs: dip.lowestUs, text: inLowerCase(fall.slice(0, -1)) }] : []),
    ...(dip?.recovered ? [{ atUs: dip.recovered.atUs, text: "the score recovered" }] : []),
  ].sort(compareTimes);
  const toUs = role === "fault" ? endedUs : doneUs;
  return {
    input: note.number,
    action: (action.parts?.[0] ?? action).note.record.action,
    fromUs: atUs,
    steps,
    ...nameRows(run, action),
    isFault: role === "fault",
    text: cause.kind === "action" ? cause.text : "",
    toUs: toUs > run.world.nowUs ? null : toUs,
  };
}

/** The repairs that most faults have get a few words, so that they fit a bar. Other responses are worded as on a card. */
function describeStep(response: Response, record: Incident): string {
  const isDone = response.atUs !== null;
  switch (response.kind) {
    case "election":
      return isDone ? `${response.leader} elected` : "no leader yet";
    case "failover":
      return `${pluralize(response.agents, "agent")} ${isDone ? `restarted on ${nodesText(response.nodes)}` : "not restarted yet"}`;
    case "rejoin":
      return isDone ? `${pluralize(response.agents, "agent")} returned` : "agents returning";
    case "restart":
      return `${response.process} ${isDone ? `restarted on ${response.pid?.match(/n\d+/)?.[0]}` : "not restarted yet"}`;
    case "crash_loop":
      return responseSentences(response, record).join(" ").slice(0, -1);
    case "decision":
      return response.outcome === "open" ? "not decided yet" : response.outcome;
    default:
      return inLowerCase(responseSentences(response, record)[0]?.replace(/\.$/, "") ?? "");
  }
}

function readMarks(
  { run, proposals, moves }: History,
  fromUs: number,
  toUs: number,
): readonly TimelineMark[] {
  const trials = readLiveTrials(run, ["search", "vote", "holdback"])
    .flatMap((trial) => trial.periods.map((period) => ({ ...trial, period })))
    .filter(({ period }) => period.fromUs <= toUs && (period.toUs ?? Infinity) > fromUs);
  // Trials that began at once share a mark, but those that still run, or that lost their nodes, have their own.
  const groups = Map.groupBy(trials, (one) =>
    one.isWide && !one.period.isCutShort ? `${one.period.fromUs} ${one.period.toUs === null}` : one,
  );
  const ofTrials = [...groups.values()].flatMap((group): TimelineMark | [] => {
    // The values are listed in the order of their nodes.
    const all = group.toSorted((a, b) => Math.min(...a.period.nodes) - Math.min(...b.period.nodes));
    const [first] = all;
    if (first === undefined) return [];
    const isCheck = first.purpose === "holdback";
    const endUs = Math.max(...all.map(({ period }) => period.toUs ?? Infinity));
    return {
      kind: isCheck ? "check" : "trial",
      fromUs: first.period.fromUs,
      toUs: endUs === Infinity ? null : endUs,
      values: isCheck
        ? settingsText(changesOf(run, first), "from")
        : describeValues(all.map((one) => changesOf(run, one))),
      isHarmful: !isCheck && all.every(({ verdict, isDisturbed }) => verdict === "harmful" && !isDisturbed),
      nodes: [...new Set(all.flatMap(({ period }) => period.nodes))].sort((a, b) => a - b),
      ...(first.period.fromUs > first.startedUs && { isResumed: true }),
    };
  });
  const mark = (kind: TimelineMark["kind"], atUs: number, values: string): TimelineMark => {
    return { kind, fromUs: atUs, toUs: atUs, values, isHarmful: false, nodes: [] };
  };
  const ofChanges = proposals.flatMap((timed) => {
    const { proposal, isTeams, activeUs } = timed;
    const changes = changesOf(run, proposal);
    const byTeam = isTeams ? changes.filter(({ from, to }) => from !== to) : undefined;
    if (activeUs === undefined || !changesValue(timed) || byTeam?.length === 0) return [];
    return { ...mark("change", activeUs, settingsText(changes)), ...(byTeam && { byTeam }) };
  });
  const ofRollbacks = proposals
    .flatMap(({ rollbacks }) => rollbacks)
    .map(({ atUs, changes }) => mark("rollback", atUs, settingsText(changes, "from")));
  const ofMoves = moves
    .filter(({ from, value }) => from !== value)
    .map((move) => mark("move", move.atUs, settingsText([changeOfMove(run, move)])));
  const instants = [...ofChanges, ...ofRollbacks, ...ofMoves].filter(
    (one) => one.fromUs >= fromUs && one.fromUs <= toUs,
  );
  return [...ofTrials, ...instants].sort((a, b) => a.fromUs - b.fromUs);
}

/** "batch sizes of 4, 8 and 16", for the trials that run at once. */
function describeValues(trials: readonly (readonly Change[])[]): string {
  const [first, ...others] = trials.flat();
  if (trials.length === 1 || first === undefined) return settingsText(trials.flat());
  return others.every(({ words }) => words.name === first.words.name)
    ? settingText(first.words, ...trials.flat().map(({ to }) => shortValue(to)))
    : `${trials.length} settings`;
}
