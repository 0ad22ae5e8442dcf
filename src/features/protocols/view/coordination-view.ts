/** The Coordination page: the newest sessions, one of them in full, and what is needed to repeat the run. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { parsePid } from "../../../engine/world/faults/targets.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import { type LiveView, numberParam } from "../../../host/live-view.ts";
import { hostClock } from "../../../host/views/slow-reading.ts";
import {
  costsOf,
  readMetric,
  readProposals,
  readSessions,
  readTeam,
  type SessionReading,
  takePlatformSample,
} from "../../../platform/cluster/index.ts";
import { SESSIONS_TRACED, TRACED_MESSAGES_MAX } from "../../../platform/mabeam/coordination/index.ts";
import { AGENT_BEHAVIOURS, PROTOCOLS, readBehaviour } from "../../../platform/mabeam/protocols/index.ts";
import type { CoordinationData, SessionRow, ShownSession } from "./assigns.ts";
import { explain } from "./explain.ts";
import { highlightsOf } from "./highlights.ts";
import { lanesOf } from "./lanes.ts";
import { phasesOf } from "./phases.ts";

const LANES_MAX = 31;
const INTERVAL_MS = 150;
/** A costly reading waits this many times its cost, so that it takes at most a tenth of the worker's time. */
const REST_FACTOR = 9;

const OUTCOMES: Readonly<Record<SessionReading["state"], string>> = {
  open: "Running",
  accepted: "Accepted",
  active: "Accepted",
  settled: "Accepted",
  rolled_back: "Rolled back",
  rejected: "Rejected",
  expired: "Timed out",
  withdrawn: "Cancelled",
  stale: "Superseded",
};

/** Parameter `session`: the number of the proposal to show; the newest without it. */
export function createCoordinationView(): LiveView<"coordination"> {
  let last:
    | { readonly data: CoordinationData | null; readonly wanted: number; readonly dueMs: number }
    | undefined;
  return {
    name: "coordination",
    render(run, { playing }, params) {
      const [wanted, startMs] = [numberParam(params, "session", 0), hostClock()];
      if (!playing || last?.wanted !== wanted || startMs >= last.dueMs) {
        const data = readCoordination(run, wanted);
        last = {
          data,
          wanted,
          dueMs: hostClock() + Math.max(INTERVAL_MS, REST_FACTOR * (hostClock() - startMs)),
        };
      }
      return { data: last.data };
    },
  };
}

function readCoordination(run: Run, wanted: number): CoordinationData | null {
  const { nodes, parameters, scenario } = run.world;
  const protocol = PROTOCOLS.find((name) => name === parameters["protocol"]);
  if (protocol === undefined || !scenario.actions?.some(({ kind }) => kind === "cancel_decision"))
    return null;
  const sessions = readSessions(nodes);
  const shown =
    sessions.find(({ number }) => number === wanted) ??
    sessions.find(({ messages }) => messages.length > 0) ??
    sessions[0];
  const { roster, variables } = readTeam(nodes);
  const members = roster.filter(({ desired }) => desired !== "retired");
  return {
    protocol,
    protocols: PROTOCOLS,
    behaviours: AGENT_BEHAVIOURS,
    agents: members.map(({ agent }) => ({ agent, behaviour: readBehaviour(nodes, agent) })),
    variables: Object.values(variables)
      .map(({ spec }) => spec)
      .filter(({ conflictRule = "consensus" }) => conflictRule === "consensus"),
    costs: costsOf(sessions),
    metric: readMetric(nodes),
    accuracy: takePlatformSample(nodes).accuracy?.mean ?? null,
    sessions: sessions.map(rowOf),
    unvoted: readProposals(nodes, SESSIONS_TRACED)
      .filter(({ votes }) => votes.length === 0)
      .map(({ number, changes }) => ({ number, change: changeText(changes) })),
    highlights: highlightsOf(sessions, Number(parameters["nodes"]) * Number(parameters["agentsPerNode"])),
    shown: shown === undefined ? null : showSession(nodes, shown),
    inputs: portableInputs(run),
  };
}

function changeText(changes: SessionReading["changes"]): string {
  const texts = changes.map(({ variable, baseValue, value, proposedValue }) => {
    return `${variable} ${baseValue} → ${value}${proposedValue === undefined ? "" : ` (proposed: ${proposedValue})`}`;
  });
  return texts.join(", ");
}

function rowOf({ number, changes, by, state, durationUs, messages }: SessionReading): SessionRow {
  return {
    number,
    change: changeText(changes),
    by,
    outcome: OUTCOMES[state],
    durationUs,
    messages: messages.length,
  };
}

function showSession(nodes: readonly Node[], session: SessionReading): ShownSession {
  const lanes = lanesOf(nodes, session);
  return {
    ...rowOf(session),
    openOn: session.state === "open" ? (session.changes[0]?.variable ?? null) : null,
    lanes: lanes.slice(0, LANES_MAX),
    hiddenLanes: Math.max(0, lanes.length - LANES_MAX),
    arrows: session.messages.length > TRACED_MESSAGES_MAX ? null : session.messages,
    phases: phasesOf(session),
    explanation: explain(session),
  };
}

/** Pids depend on the protocol, so a fault on a registered process names it instead. */
function portableInputs({ world, notes }: Run): readonly InputRecord[] {
  return world.givenInputs().map((input) => {
    const { target } = input.action;
    const node = parsePid(target)?.node;
    const name = notes.find(({ pid }) => pid === target)?.processLabel;
    if (node === undefined || name === undefined || !world.nodes.some(({ names }) => names.has(name)))
      return input;
    return { ...input, action: { ...input.action, target: `n${node + 1}:${name}` } };
  });
}
