/**
 * The view for the Agents page of a user's own team: the agents' rows, their messages, and one field over time. An old copy of an
 * agent, which still runs on a partitioned node after the agent was restarted elsewhere, has a row of its own.
 */

import type { ClusterPictureData } from "../../../../analysis/cluster/picture-data.ts";
import { readClusterPicture } from "../../../../analysis/cluster/read-picture.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { nodeName, SECOND_US } from "../../../../engine/base/index.ts";
import type { RowNote } from "../../../../host/assigns/agents.ts";
import { type LiveView, textParam, type ViewParams } from "../../../../host/live-view.ts";
import { faultSpansOf } from "../../../../host/views/fault-spans.ts";
import {
  type OwnAgentReading,
  ownTeamOf,
  readExchanges,
  readMessageCounts,
  readMistake,
  readOwnAgents,
  readStatus,
} from "../../../../platform/cluster/index.ts";
import { teamOffers } from "../../../shared/view/team-offers.ts";
import { TROUBLE } from "../agent-notes.ts";
import { copyId, readArrows, shortText } from "./arrows.ts";
import type { OwnRow, OwnTeamData, SelectedAgent } from "./assigns.ts";
import { fieldNamesOf, readField } from "./field-history.ts";

const SPAN_MIN_S = 30;

/** Parameters: `field` and `chart`, the field that is drawn and its statistic, and `agent`, the selected row. */
export function createTeamView(): LiveView<"team"> {
  return {
    name: "team",
    render: (run, _driving, params) => ({
      data: ownTeamOf(run.world.nodes[0]) === undefined ? null : readTeamPage(run, params),
    }),
  };
}

function readTeamPage(run: Run, params: ViewParams): OwnTeamData {
  const { world } = run;
  const status = readStatus(world);
  const picture = readClusterPicture(run, status);
  const rows = readOwnAgents(world.nodes).flatMap((agent) => rowsOf(agent, picture));
  const selected = rows.find(({ id }) => id === textParam(params, "agent"));
  const kinds = (ownTeamOf(world.nodes[0])?.kinds ?? []).map(({ name, count }) => ({
    name,
    count: rows.length === 0 ? count : rows.filter(({ kind, isCopy }) => kind === name && !isCopy).length,
  }));
  const fields = fieldNamesOf(rows);
  return {
    kinds: kinds.filter(({ count }) => count > 0),
    rows,
    arrows: readArrows(world, rows, selected?.id),
    fields,
    field: readField(run, rows, {
      field: textParam(params, "field"),
      statistic: textParam(params, "chart"),
    }),
    spanS: [0, Math.max(SPAN_MIN_S, Math.ceil(world.nowUs / SECOND_US))],
    faults: faultSpansOf(run),
    messages: readMessageCounts(world),
    selected: selected === undefined ? null : detailOf(run, selected, rows),
    mistake: readMistake(world.nodes) ?? null,
    offers: teamOffers(run, selected, status, picture),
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
  if (isHung) return { text: "hung", tone: "warning" };
  if (picture.nodes[node]?.isCutOff) return { text: `cut off on ${nodeName(node)}`, tone: "warning" };
  if (movedFrom !== null) return { text: `moved from ${nodeName(movedFrom)}`, tone: "good" };
  return isRestarted ? { text: "restarted", tone: "good" } : null;
}

/**
 * The selected row's last messages. If the agent also has an old copy on a partitioned node, each row shows only its own process's
 * messages.
 */
function detailOf({ world: { nodes } }: Run, row: OwnRow, rows: readonly OwnRow[]): SelectedAgent {
  const isolated = rows.flatMap(({ agent, isCopy, node }) => (isCopy && agent === row.agent ? node : []));
  const own = nodes.filter(({ name }) => (row.isCopy ? name === row.node : !isolated.includes(name)));
  const messages = readExchanges(own, row.agent).map((one) => ({
    atUs: one.atUs,
    isSent: one.isSent,
    peer: one.isSent ? one.to : one.from,
    text: shortText(nodes, one),
  }));
  return { id: row.id, messages: messages.toReversed() };
}
