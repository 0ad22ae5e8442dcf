/** The messages that the participants have sent, what became of each, and what each participant now knows. */

import type { Run } from "#analysis/run/run.ts";
import { isTagged, type Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { eventsNamed } from "#beam/world/domain-log.ts";
import type { LiveView } from "#worker/live-view.ts";
import { faultsNow, nextEventUs } from "#worker/views/instant.ts";
import { manifest } from "../manifest.ts";
import type { Office } from "../model/broadcast.ts";
import { type Message, PARTICIPANT, TRIP_US } from "../model/participant.ts";
import type { Buyer, Replica, ViewService } from "../model/primary-backup.ts";
import type { Bank, Shop } from "../model/rpc.ts";

export type ParticipantState = Shop | Bank | Office | Replica | ViewService | Buyer;

export interface Participant {
  /** Null while its process does not run. */
  readonly state: ParticipantState | null;
  /** When its node crashed; null while that is up. */
  readonly crashedUs: number | null;
  /** At least one of its links is cut. */
  readonly isCut: boolean;
}

export interface SentMessage {
  readonly key: string;
  readonly from: number;
  readonly to: number;
  readonly message: Message;
  readonly sentUs: number;
  /** When it was received, or else when it is or was due. */
  readonly arrivesUs: number;
  readonly fate: "under way" | "delivered" | "lost";
}

export interface MessagesData {
  readonly scenario: (typeof manifest.scenarios)[number]["id"];
  readonly nowUs: number;
  /** The setting `picture = sale` shows a sale through the backup, for a reader who does not know of views yet. */
  readonly isSaleOnly: boolean;
  /** By node. */
  readonly participants: readonly Participant[];
  /** The newest, in the order of sending. */
  readonly messages: readonly SentMessage[];
  /** The faults and repairs of this instant, in words. */
  readonly faults: readonly string[];
  readonly nextUs: number | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly messages: { readonly data: MessagesData | null };
  }
}

const EVENTS_READ = 64;

export function createMessagesView(): LiveView<"messages"> {
  return {
    name: "messages",
    render(run, _driving, params) {
      const { nowUs, nodes } = run.world;
      const scenario = manifest.scenarios.find(({ id }) => id === run.world.scenario.id)?.id;
      if (scenario === undefined) return { data: null };
      const participants = nodes.map((node) => participantOn(run, node));
      const messages = messagesOf(run);
      const nextUs = nextEventUs(
        run,
        messages.map(({ arrivesUs }) => arrivesUs),
      );
      const isSaleOnly = scenario === "stale-primary" && params["picture"] === "sale";
      return {
        data: { scenario, nowUs, isSaleOnly, participants, messages, faults: faultsNow(run), nextUs },
      };
    },
  };
}

function processOn(node: Node): ReturnType<Node["find"]> {
  const pid = node.up ? node.names.get(PARTICIPANT) : undefined;
  return pid === undefined ? undefined : node.find(pid);
}

function participantOn({ world }: Run, node: Node): Participant {
  const process = processOn(node);
  const crash = world.outages.items.findLast((one) => one.node === node.index && one.peer === null);
  return {
    state: ((process && serverStateOf(process)?.state) ?? null) as ParticipantState | null,
    isCut: world.nodes.some(({ index }) => world.network.isCut(index, node.index)),
    crashedUs: node.up ? null : (crash?.atUs ?? null),
  };
}

/** A message is lost once it is overdue, unless a slow link, a clogged link or a paused node may still hold it. */
function messagesOf({ domain, world: { nowUs, nodes, flights, network } }: Run): readonly SentMessage[] {
  const events = domain.since(domain.count - EVENTS_READ);
  const receipts = eventsNamed(events, "participant.received");
  const travelling = flights.since(nowUs + 1).filter(({ lost }) => !lost);
  return eventsNamed(events, "participant.sent").map(({ node: from, seq, atUs: sentUs, data }) => {
    const to = nodes.findIndex(({ name }) => name === data.peer);
    const receipt = receipts.find((one) => one.data.id === data.id);
    const flight = travelling.find(
      ({ signal: { body } }) => isTagged(body, "message") && body[1] === data.id,
    );
    const arrivesUs = receipt?.atUs ?? flight?.arriveUs ?? sentUs + TRIP_US;
    const isHeld = nodes[to]?.paused === true || network.peek(from, to).clog !== undefined;
    const fate = receipt ? "delivered" : arrivesUs > nowUs || isHeld ? "under way" : "lost";
    return { key: `${from}#${seq}`, from, to, message: data.message, sentUs, arrivesUs, fate };
  });
}
