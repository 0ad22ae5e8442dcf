/** What the message diagram says: labels, the sentences of a step, and the outcome of each protocol. */

import { listed, nodeName } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Message } from "../model/participant.ts";
import type { MessagesData, ParticipantState, SentMessage } from "../view/messages-view.ts";

export function labelOf({ isSaleOnly }: MessagesData, message: Message): string {
  if (message.kind === "heartbeat") return message.kind;
  if (message.kind === "view")
    return `view ${message.view.number}: ${nodeName(message.view.primary)} is primary`;
  if ("euros" in message) return message.kind === "charge" ? `charge ${message.euros} euros` : "done";
  const seat = `seat ${message.seat}`;
  if ("buyer" in message) {
    const view = `view ${message.view}`;
    return {
      copy: isSaleOnly ? `record ${seat}` : `record ${seat}, ${view}`,
      copied: "recorded",
      refused: `refused: I am in ${view}`,
    }[message.kind];
  }
  return {
    news: `${seat} is sold`,
    ack: "got it",
    buy: `buy ${seat}`,
    yours: `${seat} is yours`,
    failed: "that failed",
    read: `is ${seat} free?`,
    free: `${seat} is free`,
    taken: `${seat} is taken`,
  }[message.kind];
}

export function nameOf({ participants }: MessagesData, node: number): string {
  const state = participants[node]?.state;
  if (state == null || state.role === "office" || state.role === "replica") return nodeName(node);
  return state.role === "buyer" ? state.name : `the ${state.role}`;
}

/** The lines under a participant's name. */
export function knowledgeOf({ participants, isSaleOnly }: MessagesData, node: number): readonly string[] {
  const state = participants[node]?.state;
  const view = state && "view" in state && !isSaleOnly ? [`view ${state.view.number}`] : [];
  switch (state?.role) {
    case "shop":
      return [
        `${counted(state.requests, "request")} sent`,
        state.isAnswered ? "has its answer" : "no answer yet",
      ];
    case "bank":
      return [`${state.chargedEuros} euros charged`];
    case "office":
      return [state.soldSeat === null ? "no seat sold" : `seat ${state.soldSeat} sold`];
    case "replica": {
      const { primary, backup } = state.view;
      const role = primary === node ? "primary" : backup === node ? "backup" : "replaced";
      return [...view, role, `sold: ${state.sold.join(", ") || "none"}`];
    }
    case "view service":
      return view;
    case "buyer":
      return [...view, state.seats.length === 0 ? "no seat" : `has ${state.seats.join(", ")}`];
    default:
      return ["not running"];
  }
}

/** The caption of the present step. Empty between two steps. */
export function stepTextOf(data: MessagesData): string {
  const { messages, nowUs } = data;
  const names = (group: readonly SentMessage[], end: "from" | "to"): string[] => [
    ...new Set(group.map((one) => nameOf(data, one[end]))),
  ];
  const tell = (
    all: readonly SentMessage[],
    say: (label: string, from: string[], to: string[]) => string,
  ): string[] =>
    [...new Set(all.map(({ message }) => labelOf(data, message)))].map((label) => {
      const group = all.filter(({ message }) => labelOf(data, message) === label);
      return say(`“${label}”`, names(group, "from"), names(group, "to")).replace(/^the/, "The");
    });
  const due = (fate: SentMessage["fate"]) =>
    messages.filter((one) => one.arrivesUs === nowUs && one.fate === fate);
  const verb = (who: string[], stem: string): string => `${listed(who)} ${stem}${who.length > 1 ? "" : "s"}`;
  return [
    ...data.faults,
    ...tell(due("delivered"), (label, from, to) => `${verb(to, "get")} ${label} from ${listed(from)}.`),
    ...tell(due("lost"), (label, _from, to) => `On the way to ${listed(to)}, ${label} is lost.`),
    ...tell(
      messages.filter(({ sentUs }) => sentUs === nowUs),
      (label, from, to) => `${verb(from, "send")} ${label} to ${listed(to)}.`,
    ),
  ].join(" ");
}

/** `wrong` are the nodes whose knowledge shows the failure. */
export interface Judgement extends TopicOutcome {
  readonly wrong?: readonly number[];
}

function statesOf<Role extends ParticipantState["role"]>({ participants }: MessagesData, role: Role) {
  return participants.flatMap(({ state }, node) =>
    state?.role === role ? [{ ...(state as Extract<ParticipantState, { role: Role }>), node }] : [],
  );
}

const namesOf = (states: readonly { readonly node: number }[]): string =>
  listed(states.map(({ node }) => nodeName(node)));

export function judgeRpc(data: MessagesData): Judgement {
  const [[shop], [bank]] = [statesOf(data, "shop"), statesOf(data, "bank")];
  if (data.messages.length === 0)
    return {
      tone: "neutral",
      text: "The shop calls the bank, and repeats its request until it gets an answer.",
    };
  if (shop === undefined || bank === undefined)
    return { tone: "warning", text: `The ${shop === undefined ? "shop" : "bank"} is not running.` };
  const text = `The shop has sent ${counted(shop.requests, "request")} for one purchase of ${shop.priceEuros} euros, and the bank has charged ${bank.chargedEuros}.`;
  if (bank.chargedEuros > shop.priceEuros) return { tone: "bad", text, wrong: [bank.node] };
  return {
    tone: !shop.isAnswered ? "pending" : bank.chargedEuros === shop.priceEuros ? "good" : "warning",
    text,
  };
}

export function judgeBroadcast(data: MessagesData): Judgement {
  if (data.messages.length === 0)
    return {
      tone: "neutral",
      text: "n1 sells a seat, and repeats the news until every other node has acknowledged it.",
    };
  const offices = statesOf(data, "office");
  const unaware = offices.filter(({ soldSeat }) => soldSeat === null);
  const aware = offices.filter(({ soldSeat }) => soldSeat !== null);
  if (aware.length === 0) return { tone: "warning", text: "No running node knows of the sale." };
  if (unaware.length === 0) return { tone: "good", text: "Every running node knows of the sale." };
  const text = `The sale is known to ${namesOf(aware)}, but not to ${namesOf(unaware)}`;
  const isSpreading =
    offices.some(({ awaited }) => awaited.length > 0) ||
    data.messages.some(({ fate }) => fate === "under way");
  return isSpreading
    ? { tone: "pending", text: `${text}.` }
    : {
        tone: "bad",
        text: `${text}, and nobody repeats the news any more.`,
        wrong: unaware.map(({ node }) => node),
      };
}

/** Whether it calls a seat free that a buyer had been given before the question was asked. */
export function isStale({ messages }: MessagesData, { message, to }: SentMessage): boolean {
  if (message.kind !== "free") return false;
  const askedUs = messages.find((one) => one.from === to && one.message.kind === "read")?.sentUs ?? 0;
  return messages.some(
    (one) =>
      one.message.kind === "yours" &&
      one.message.seat === message.seat &&
      one.fate === "delivered" &&
      one.arrivesUs < askedUs,
  );
}

export function judgePrimaryBackup(data: MessagesData): Judgement {
  const stale = data.messages.find((one) => isStale(data, one));
  if (stale !== undefined) {
    const isRefused = data.messages.some(
      ({ message, fate }) => message.kind === "refused" && fate === "delivered",
    );
    const lead = data.participants[stale.from]?.isCut ? "Cut off and replaced without knowing it, " : "";
    const text = `${lead}${nodeName(stale.from)} told ${nameOf(data, stale.to)} that ${labelOf(data, stale.message)} after it had been sold.`;
    return {
      tone: "bad",
      wrong: [stale.from],
      text: isRefused ? `${text} Its old backup refused a second sale.` : text,
    };
  }
  const replicas = statesOf(data, "replica");
  const primaries = replicas.filter(({ view, node }) => view.primary === node);
  if (data.messages.length === 0)
    return {
      tone: "neutral",
      text: "The primary answers a buyer only after its backup has recorded the sale.",
    };
  if (primaries.length > 1)
    return { tone: "warning", text: `${namesOf(primaries)} both believe that they are the primary.` };
  if (primaries.length === 0) return { tone: "warning", text: "No running node acts as the primary." };
  const seats = statesOf(data, "buyer").flatMap((buyer) => buyer.seats);
  const leads = `${namesOf(primaries)} is the primary.`;
  if (seats.length === 0) return { tone: "pending", text: `${leads} No buyer has been given a seat yet.` };
  const holders = replicas.filter(({ sold }) => seats.every((seat) => sold.includes(seat)));
  if (holders.length === 0)
    return { tone: "bad", text: `${leads} No running node has a record of every sale.` };
  return {
    tone: holders.length > 1 ? "good" : "warning",
    text: `${leads} Every sale that a buyer was told about is recorded on ${namesOf(holders)}.`,
  };
}
