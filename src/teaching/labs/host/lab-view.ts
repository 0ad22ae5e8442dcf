/** The history of a lab's run, with the observations that a violation refers to, and the solution's messages and prints. */

import { listRecent } from "../../../analysis/faults/fault.ts";
import { eventsWhere } from "../../../analysis/run/event-index.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { nodeName } from "../../../engine/base/index.ts";
import type { DomainEvent } from "../../../engine/world/domain-log.ts";
import { writePhrase } from "../../../engine/world/faults/phrases.ts";
import type { LabFault, LabLane } from "../../../host/assigns/lab.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { reportIn } from "../model/events.ts";
import { printsOf } from "../model/prints.ts";
import { cite, type Observed } from "./citations.ts";
import { messagesIn } from "./solution-messages.ts";

const FAULTS_MAX = 200;

/** The text of each event's term. Formatting an Elixir term is slow. */
const SHOWN = new WeakMap<DomainEvent, string>();

export function createLabView(): LiveView<"lab"> {
  return {
    name: "lab",
    render(run) {
      const events = eventsWhere(run.domain, reportIn, (event) => reportIn(event) !== undefined);
      const lanes = lanesOf(run, events);
      const first = run.checks.firstViolation;
      const violation = first ? { atUs: first.atUs, text: first.text } : null;
      const observations = cite(observationsOf(run, events, lanes), violation);
      const endUs = events.find((event) => reportIn(event)?.is === "finished")?.atUs;
      const isFoundAtEnd = violation !== null && violation.atUs === endUs;
      const ofSolution = { ...messagesIn(run, lanes), prints: printsOf(run) };
      return {
        nowUs: run.world.nowUs,
        lanes,
        observations,
        ...ofSolution,
        faults: faultsOf(run),
        violation,
        isFoundAtEnd,
      };
    },
  };
}

function lanesOf({ world: { nodes } }: Run, events: readonly DomainEvent[]): readonly LabLane[] {
  const started = events.map(reportIn).find((report) => report?.is === "started");
  if (started === undefined) return [];
  return nodes.map(({ name, index }) => ({
    node: name,
    role: index < started.servers ? "server" : index < nodes.length - 1 ? "client" : "lab",
  }));
}

/** The event's term as the solution's language writes it, after a space; empty if it has none. */
function shownIn({ world }: Run, event: DomainEvent): string {
  const message = world.scenario.messages?.en?.[event.name];
  return typeof message === "object" ? String(message.fields?.(event)["shown"] ?? "") : "";
}

function observationsOf(run: Run, events: readonly DomainEvent[], lanes: readonly LabLane[]) {
  const found = new Map<string, Observed>();
  for (const event of events) {
    const report = reportIn(event);
    if (report === undefined) continue;
    const { atUs, seq } = event;
    const node = nodeName(event.node);
    const id = `${node}#${seq}`;
    const instant = { id, node, fromUs: atUs, toUs: atUs, isCited: false };
    const shown = SHOWN.get(event) ?? shownIn(run, event);
    SHOWN.set(event, shown);
    if (report.is === "failed")
      found.set(id, { observation: { ...instant, text: report.text }, name: report.is, data: null });
    else if (report.is === "recorded") {
      const { name, data } = report;
      const server = (report.data as { server?: unknown } | null)?.server;
      const lane = lanes.find((one) => one.node === server)?.node ?? node;
      found.set(id, { observation: { ...instant, node: lane, text: name + shown }, name, data });
    } else if (report.is === "invoked") {
      const observation = { ...instant, toUs: null, text: `${report.op} ${report.key}${shown}` };
      found.set(report.id, { observation, name: report.op, data: report.value });
    } else if (report.is === "completed") {
      const call = found.get(report.id);
      if (call?.observation.toUs !== null) continue;
      const text = `${call.observation.text} →${shown || " done"}`;
      found.set(report.id, { ...call, observation: { ...call.observation, toUs: atUs, text } });
    }
  }
  return [...found.values()];
}

/** One episode can disturb many links, and is listed once. */
function faultsOf(run: Run): readonly LabFault[] {
  const episodes = new Map<string, LabFault & { readonly count: number }>();
  for (const { action, fromUs, toUs, label } of listRecent(run.faults, FAULTS_MAX)) {
    const spec = run.world.actions.find(action.kind);
    const node = /^n\d+(?=$|:)/.exec(action.target)?.[0] ?? null;
    const key = `${action.kind} ${node} ${fromUs} ${toUs}`;
    const text = spec === undefined ? label : writePhrase(action, spec);
    const first = episodes.get(key) ?? { fromUs, toUs, text, node, count: 0 };
    episodes.set(key, { ...first, count: first.count + 1 });
  }
  return [...episodes.values()].map(({ count, text, ...fault }) => ({
    ...fault,
    text: count > 1 ? `${text} (and ${count - 1} more)` : text,
  }));
}
