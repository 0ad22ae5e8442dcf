/** One round of messages, with each event's wall-clock stamp and its vector clock. */

import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { isNamed } from "#beam/world/domain-log.ts";
import type { LiveView } from "#worker/live-view.ts";

export interface StampedEvent {
  /** As in a link: "n2#22". */
  readonly id: string;
  readonly node: number;
  readonly peer: string;
  readonly atUs: number;
  /** What the node's own clock showed. */
  readonly wallUs: number;
  /** For each node, how many of its events in this round are known here. */
  readonly vector: readonly number[];
  readonly isSend: boolean;
  /** Of a receipt: the place of its sending in `events`, unless that was in an earlier round. */
  readonly sending: number | null;
}

export interface ClocksData {
  readonly nodes: readonly { readonly name: string; readonly offsetUs: number }[];
  readonly fromUs: number;
  readonly toUs: number;
  readonly events: readonly StampedEvent[];
  /** When the next round begins. */
  readonly nextUs: number;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly clocks: { readonly data: ClocksData | null };
  }
}

/** The scenario's timetable repeats every `ROUND_US`. Its messages travel from `FIRST_US` on, for `BUSY_US`. */
const [ROUND_US, FIRST_US, BUSY_US] = [400_000, 94_000, 88_000];
const EVENTS_READ = 64;

export function createClocksView(): LiveView<"clocks"> {
  return {
    name: "clocks",
    render: (run) => ({ data: run.world.scenario.id === "letters" ? dataOf(run) : null }),
  };
}

/** The newest finished round. The first one, and the first after a clock was set, are shown while they happen. */
function dataOf(run: Run): ClocksData {
  const { nowUs, nodes } = run.world;
  const setUs = run.notes.findLast(({ record }) => record.action.kind === "clock")?.record.atUs ?? 0;
  const roundAfter = (us: number): number => Math.ceil((us - FIRST_US) / ROUND_US);
  const finished = Math.floor((nowUs - FIRST_US - BUSY_US) / ROUND_US);
  const fromUs = FIRST_US + ROUND_US * Math.max(0, finished, roundAfter(setUs));
  const events = eventsIn(run, fromUs, fromUs + ROUND_US);
  return {
    nodes: nodes.map(({ name, clock }) => ({ name, offsetUs: clock?.offsetUs ?? 0 })),
    fromUs,
    toUs: Math.max(fromUs + BUSY_US, (events.at(-1)?.atUs ?? 0) + 5_000),
    events,
    nextUs: FIRST_US + ROUND_US * roundAfter(nowUs + 2),
  };
}

function eventsIn({ domain, world }: Run, fromUs: number, toUs: number): readonly StampedEvent[] {
  const letters = domain
    .since(domain.count - EVENTS_READ)
    .filter(isNamed("letter.sent", "letter.read"))
    .filter(({ atUs }) => atUs >= fromUs && atUs < toUs);
  const events: StampedEvent[] = [];
  for (const { name, node, seq, atUs, data } of letters) {
    const isSend = name === "letter.sent";
    const found = letters.findIndex((one) => one.name === "letter.sent" && one.data.letter === data.letter);
    const sending = isSend || events[found] === undefined ? null : found;
    const [own, received] = [events.findLast((one) => one.node === node), events[sending ?? -1]];
    const vector = world.nodes.map(
      ({ index }) => Math.max(own?.vector[index] ?? 0, received?.vector[index] ?? 0) + Number(index === node),
    );
    events.push({
      id: `${nodeName(node)}#${seq}`,
      node,
      peer: String(data.peer),
      atUs,
      wallUs: data.wall,
      vector,
      isSend,
      sending,
    });
  }
  return events;
}
