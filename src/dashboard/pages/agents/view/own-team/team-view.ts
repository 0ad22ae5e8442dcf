/**
 * The view for the Agents page of a user's own team: the agents, one of three pictures of them, and one field over time. An old copy of an
 * agent, which still runs on a partitioned node after the agent was restarted elsewhere, has a row of its own.
 */

import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { joinFaults, listRecent } from "#analysis/faults/fault.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName, SECOND_US } from "#beam/base/index.ts";
import {
  type OwnAgentReading,
  ownTeamOf,
  readCrashes,
  readExchanges,
  readMessageCounts,
  readMistake,
  readModelResults,
  readOwnAgents,
  readResultHistory,
  readResultSteps,
  readStatus,
  readTeamNotes,
  spellResultName,
} from "#mabeam/platform/index.ts";
import type { RowNote } from "#worker/assigns/agents.ts";
import { type Driving, type LiveView, textParam, type ViewParams } from "#worker/live-view.ts";
import { shownSamples } from "#worker/views/scenario-series.ts";
import { teamOffers } from "../../../shared/view/team-offers.ts";
import { TROUBLE } from "../agent-notes.ts";
import { createNamer, spellAgentNames } from "./agent-names.ts";
import { copyId, readArrows, readMapArrows, shortText } from "./arrows.ts";
import type { ChosenField, InvariantError, OwnRow, OwnTeamData, SelectedAgent } from "./assigns.ts";
import { choose } from "./choices.ts";
import { findBurstS, readField } from "./field-history.ts";
import { readMap, readPointers } from "./map-data.ts";
import { listFirstKinds, readSequence, shortReason } from "./sequence-data.ts";
import { readTeamPast } from "./team-past.ts";

const SPAN_MIN_S = 3;

/** Parameters: `picture`; `field` and `chart`, the field that is drawn and its statistic; and `agent`, the selected row. */
const FAULTS_MAX = 20;

export function createTeamView(): LiveView<"team"> {
  return {
    name: "team",
    render: (run, driving, params) => ({
      data:
        ownTeamOf(run.world.nodes[0]) === undefined
          ? null
          : spellAgentNames(readTeamPage(run, driving, params)),
    }),
  };
}

function readTeamPage(run: Run, driving: Driving, params: ViewParams): OwnTeamData {
  const { world } = run;
  const status = readStatus(world);
  const picture = readClusterPicture(run, status);
  const rows = readOwnAgents(world.nodes).flatMap((agent) => rowsOf(agent, picture));
  const selected = rows.find(({ id }) => id === textParam(params, "agent"));
  const kinds = (ownTeamOf(world.nodes[0])?.kinds ?? []).map(({ name, count }) => ({
    name,
    count: rows.length === 0 ? count : rows.filter(({ kind, isCopy }) => kind === name && !isCopy).length,
  }));
  const team = { rows, past: readTeamPast(world.nodes, rows) };
  const map = readMap(run, team);
  const wanted = textParam(params, "field");
  const choice = choose(run, team, map, { picture: textParam(params, "picture"), field: wanted });
  const { picture: shown, names, charted, colouring, remark, pointer, caption = null } = choice;
  const isProtocol = shown === "messages";
  const spanS = [0, Math.max(SPAN_MIN_S, Math.ceil(world.nowUs / SECOND_US))] as const;
  const burstS = findBurstS(team.past, world.nowUs, isProtocol || choice.suitsMessages);
  const hasResults = readModelResults(world).some(({ type }) => type === "number");
  const read = (name: string | undefined): ChosenField | null =>
    name === undefined
      ? null
      : readField(run, team, { name, statistic: textParam(params, "chart"), isProtocol, hasResults, burstS });
  const isAtRest = !driving.playing && driving.seekPercent === null;
  return {
    picture: shown,
    sequence: isProtocol
      ? readSequence(run, team, { colouring, remark, selected: selected?.id, isAtRest })
      : null,
    map:
      shown === "map"
        ? {
            ...map,
            caption,
            pointers: readPointers(team, map, pointer, pointer === wanted),
            tags: listFirstKinds(run),
          }
        : null,
    kinds: kinds.filter(({ count }) => count > 0),
    rows,
    arrows: isProtocol ? [] : (shown === "map" ? readMapArrows : readArrows)(world, rows, selected?.id),
    fields: names,
    field: read(charted),
    colouring: colouring === charted ? null : read(colouring),
    spanS,
    resultSpanS: burstS ?? spanS,
    ...readResults(run, burstS),
    notes: readTeamNotes(world),
    faults: joinFaults(listRecent(run.faults, FAULTS_MAX)),
    messages: readMessageCounts(world),
    selected: selected === undefined ? null : detailOf(run, selected, rows),
    mistake: readMistake(world.nodes) ?? readInvariantError(run),
    crash: readNewestCrash(run, rows),
    offers: teamOffers(run, selected, status, picture),
  };
}

/** Reads the run's first violation, if it is an exception in the invariant's own code. Within one instant, an exception comes first. */
function readInvariantError({ checks }: Run): InvariantError | null {
  const [first] = checks
    .states()
    .flatMap(({ id, violation }) => (violation ? { ...violation, id } : []))
    .sort((a, b) => a.atUs - b.atUs || Number(!a.exception) - Number(!b.exception));
  return first?.exception ? { invariant: first.id, ...first.exception } : null;
}

function readNewestCrash({ world }: Run, rows: readonly OwnRow[]): OwnTeamData["crash"] {
  const crash = readCrashes(world.nodes).findLast(({ isMistake }) => !isMistake);
  return crash
    ? { name: createNamer(rows)(crash.agent), reason: shortReason(crash), atUs: crash.atUs }
    : null;
}

function readResults(
  { world, samples }: Run,
  burstS: ChosenField["burstS"],
): Pick<OwnTeamData, "results" | "conditions"> {
  const all = readModelResults(world);
  const nowS = Math.min(world.nowUs / SECOND_US, burstS?.[1] ?? Infinity);
  return {
    results: all.flatMap((result) => {
      if (result.type !== "number" || result.value === null) return [];
      const sampled = burstS ? [] : readResultHistory(shownSamples(samples), result.name);
      const earlier = [
        ...readResultSteps(world, result.name, burstS?.[0]),
        ...sampled.filter(([atS]) => atS < nowS),
      ];
      return { name: spellResultName(result.name), points: [...earlier, [nowS, result.value] as const] };
    }),
    conditions: all.flatMap((result) =>
      result.type === "condition" ? { name: spellResultName(result.name), heldAtUs: result.heldAtUs } : [],
    ),
  };
}

function rowsOf(reading: OwnAgentReading, picture: ClusterPictureData): readonly OwnRow[] {
  const { agent, kind, status, fields, isolatedCopies } = reading;
  const isHung = picture.agents.some((one) => one.name === agent && one.isHung);
  const own = { node: nodeName(reading.node), fields, note: noteOf(reading, picture) };
  return [
    { id: agent, agent, kind, isCopy: false, isWorking: status === "running" && !isHung, ...own },
    ...isolatedCopies.map((copy): OwnRow => {
      const node = nodeName(copy.node);
      const isWorking = picture.nodes[copy.node]?.status === "up";
      const note = { text: `old copy on ${node}`, tone: "warning" } as const;
      return {
        id: copyId(agent, node),
        agent,
        kind,
        node,
        isCopy: true,
        isWorking,
        fields: copy.fields,
        note,
      };
    }),
  ];
}

function noteOf({ agent, status, node }: OwnAgentReading, picture: ClusterPictureData): RowNote | null {
  const { isHung, isRestarted, movedFrom = null } = picture.agents.find(({ name }) => name === agent) ?? {};
  if (status !== "running") return TROUBLE[status] ?? { text: status, tone: "neutral" };
  if (isHung) return { text: `hung on ${nodeName(node)}`, tone: "warning" };
  if (picture.nodes[node]?.isCutOff) return { text: `cut off on ${nodeName(node)}`, tone: "warning" };
  if (movedFrom !== null)
    return { text: `moved from ${nodeName(movedFrom)} to ${nodeName(node)}`, tone: "good" };
  return isRestarted ? { text: `restarted on ${nodeName(node)}`, tone: "good" } : null;
}

/**
 * The selected row's last messages. If the agent also has an old copy on a partitioned node, each row shows only its own process's
 * messages.
 */
function detailOf({ world: { nodes } }: Run, row: OwnRow, rows: readonly OwnRow[]): SelectedAgent {
  const isolated = rows.flatMap(({ agent, isCopy, node }) => (isCopy && agent === row.agent ? node : []));
  const own = nodes.filter(({ name }) => (row.isCopy ? name === row.node : !isolated.includes(name)));
  const nameOf = createNamer(rows);
  const messages = readExchanges(own, row.agent).map((one) => ({
    atUs: one.atUs,
    isSent: one.isSent,
    peer: one.from === null ? "a process" : nameOf(one.isSent ? one.to : one.from),
    text: shortText(nodes, one),
  }));
  return { id: row.id, name: nameOf(row.id), messages: messages.toReversed() };
}
