/** The history of a lab's run, with the observations that a violation refers to, and the solution's messages and prints. */

import { listRecent } from "#analysis/faults/fault.ts";
import { MESSAGE_KINDS } from "#analysis/labs/aimer.ts";
import { reportIn } from "#analysis/labs/events.ts";
import type { LabScenario } from "#analysis/labs/lab.ts";
import { printsOf } from "#analysis/labs/prints.ts";
import { eventsWhere } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { isTagged, readTagRef, type Term } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { writePhrase } from "#beam/world/faults/phrases.ts";
import type { Flight } from "#beam/world/flights.ts";
import type { LabAssigns, LabFault, LabLane, SolutionMessage } from "../assigns/lab.ts";
import type { LiveView } from "../live-view.ts";
import { cite, type Observed } from "./lab-citations.ts";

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

// The messages that a solution's nodes have sent and been sent, as the student wrote them: without OTP's envelopes.

const UNTAGGED = "other";
const TAG = /^[a-z_][\w-]{0,30}$/i;

/** Formatting an Elixir term is slow, and a playing run is rendered many times. */
const TEXTS = new WeakMap<Flight, string>();

interface Opened {
  readonly content: Term;
  /** The reference that a call and its reply share. */
  readonly call?: string;
  readonly isReply?: true;
}

function open(body: Term): Opened {
  const call = isTagged(body, "$gen_call") && Array.isArray(body[1]) ? readTagRef(body[1][1]) : undefined;
  if (call !== undefined) return { content: (body as readonly Term[])[2], call: String(call) };
  const answered = Array.isArray(body) && body.length === 2 ? readTagRef(body[0]) : undefined;
  if (answered !== undefined)
    return { content: (body as readonly Term[])[1], call: String(answered), isReply: true };
  return { content: isTagged(body, "$gen_cast") ? body[1] : body };
}

function tagOf(content: Term): string {
  const { type, kind } = Object(content) as Readonly<Record<string, Term>>;
  const tag = Array.isArray(content) ? content[0] : (type ?? kind ?? content);
  return typeof tag === "string" && TAG.test(tag) ? tag : UNTAGGED;
}

function messagesIn(
  { world }: Run,
  lanes: readonly LabLane[],
): Pick<LabAssigns, "messages" | "messagesFromUs"> {
  const { formatTerm }: LabScenario = world.scenario;
  const flights = world.flights.since(0);
  const tagsOfCalls = new Map<string | undefined, string>();
  const messages = flights.flatMap((flight): SolutionMessage | [] => {
    const { id, from, to, sentUs: fromUs, arriveUs: toUs, lost: isLost, signal } = flight;
    const isOfSolution = lanes[from]?.role === "server" || lanes[to]?.role === "server";
    if (formatTerm === undefined || !isOfSolution || !MESSAGE_KINDS.includes(signal.kind)) return [];
    const { content, call, isReply = false } = open(signal.body);
    const tag = isReply ? (tagsOfCalls.get(call) ?? UNTAGGED) : tagOf(content);
    if (call !== undefined) tagsOfCalls.set(call, tag);
    const text = TEXTS.get(flight) ?? formatTerm(content).replace(/\n\s*/g, " ");
    TEXTS.set(flight, text);
    return { id, from: nodeName(from), to: nodeName(to), fromUs, toUs, isLost, tag, isReply, text };
  });
  const isWhole = flights.length === world.flights.count;
  return { messages, messagesFromUs: isWhole ? 0 : (flights[0]?.sentUs ?? world.nowUs) };
}
