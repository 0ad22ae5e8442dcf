/** Tells the messages of a user's agents in sentences: those of one instant, and those of each step of the protocol. */

import { listed, listedUpTo, pluralize } from "#beam/base/index.ts";
import type { LaneMessage, TeamSequence } from "./assigns.ts";

/** A message whose `from` and `to` are the agents' names for a sentence. */
type Told = Omit<LaneMessage, "isCurrent">;

/** A message belongs to a step only if it is sent within this time of the step's last arrival. */
const STEP_GAP_US = 50_000;
const NAMED_MAX = 3;

const distinct = (texts: readonly string[]): readonly string[] => [...new Set(texts)];

/** A message's tag: its `type`, `kind` or `tag`, or else its first word. */
export function findKind(text: string): string {
  const tagged = /\b(?:type|kind|tag): [:"]([\p{L}\d_-]+)/u.exec(text)?.[1];
  const first = /^[^\p{L}\d]*(\p{L}[\p{L}\d_-]*)/u.exec(text)?.[1];
  return (tagged ?? first ?? "value").replace(/^agent_\d+$/, "value").slice(0, 20);
}

/** A message's tag with its one other word, such as "vote yes" for `{:vote, :yes}`; otherwise its tag. */
export function findVariant(text: string): string {
  const kind = findKind(text);
  const words = distinct([
    kind,
    ...(text.match(/(?<=[:"]|\b(?=true|false))\p{L}[\p{L}_]*(?![\p{L}\d_:…])/gu) ?? []),
  ]);
  return words.length === 2 ? words.join(" ") : kind;
}

const REFUSAL = /\b(no|nack|reject|refuse|deny|denied|decline|abort|fail|error)(e?d)?$/i;
const CONSENT = /\b(yes|ok|ack|accept|agree|grant|approve|confirm)(e?d)?$/i;

/** Puts each kind at the place of its colour: a refusal second, which is orange, and a consent third, which is green. An unused place is "". */
export function orderKinds(used: readonly string[]): readonly string[] {
  const kinds = distinct(used);
  const fixed = [undefined, ...[REFUSAL, CONSENT].map((words) => kinds.find((kind) => words.test(kind)))];
  const rest = kinds.filter((kind) => !fixed.includes(kind));
  return [...fixed.map((kind) => kind ?? rest.shift() ?? ""), ...rest];
}

function nameAgents(names: readonly string[]): string {
  const all = distinct(names);
  return all.length <= NAMED_MAX ? listed(all) : `${all.length} agents`;
}

/** "sends :prepare to 4 agents". One sender's few texts each have their receivers; other texts that differ are an addition. */
function describeSending(messages: readonly Told[]): string {
  const texts = distinct(messages.map(({ text }) => text));
  const verb = distinct(messages.map(({ from }) => from)).length === 1 ? "sends" : "send";
  const to = nameAgents(messages.map((one) => one.to));
  const receiversOf = (text: string): string =>
    nameAgents(messages.flatMap((one) => (one.text === text ? one.to : [])));
  if (
    texts.length <= NAMED_MAX &&
    texts.every((text) => receiversOf(text) === to) &&
    (texts.length === 1 || verb === "sends")
  )
    return `${verb} ${listed(texts)} to ${to}`;
  if (texts.length <= NAMED_MAX && verb === "sends")
    return `${verb} ${listed(texts.map((text) => `${text} to ${receiversOf(text)}`))}`;
  const kinds = listed(distinct(messages.map(({ kind }) => kind)));
  return `${verb} ${kinds} to ${to}: ${listedUpTo(NAMED_MAX, texts)}`;
}

function describeLosses(messages: readonly Told[]): string {
  const lost = messages.filter(({ isLost }) => isLost).length;
  if (lost === 0) return "";
  return messages.length === 1 ? " It is lost." : ` ${pluralize(lost, "message is", "messages are")} lost.`;
}

function describeStep(messages: readonly Told[]): string {
  const senders = nameAgents(messages.map(({ from }) => from));
  return `${senders} ${describeSending(messages)}.${describeLosses(messages)}`;
}

/** What is received and sent at one instant, as a sentence for each agent. `starting` names those that begin at that instant. */
export function describeInstant(
  messages: readonly Told[],
  nowUs: number,
  starting: readonly string[],
): readonly string[] {
  const received = messages.filter(({ receivedUs }) => receivedUs === nowUs);
  const sent = messages.filter(({ sentUs }) => sentUs === nowUs);
  const agents = distinct([...received.map(({ to }) => to), ...sent.map(({ from }) => from)]);
  return agents.slice(0, NAMED_MAX).map((agent) => {
    const own = sent.filter(({ from }) => from === agent);
    const got = received.findLast(({ to }) => to === agent);
    const parts = [got && `gets ${got.text} from ${got.from}`, own.length > 0 && describeSending(own)];
    // An agent that starts gets the messages that waited for it. What it sends need not be an answer to them.
    if (starting.includes(agent) && parts.every(Boolean))
      return `${agent} starts, and ${parts[1]}.${describeLosses(own)} It also ${parts[0]}.`;
    return `${agent} ${parts.filter(Boolean).join(", and ")}.${describeLosses(own)}`;
  });
}

interface Step {
  readonly messages: Told[];
  /** The last arrival. A lost message counts with the time by which it would have arrived. */
  endUs: number;
}

/**
 * Divides messages, oldest first, into the steps of a protocol, and gives those that are finished and have a message of `shownIds`.
 * A step has messages of one kind that are under way at about the same time. An answer is always in a later step than its cause.
 */
export function listPhases(
  messages: readonly Told[],
  shownIds: ReadonlySet<string>,
  nowUs: number,
): TeamSequence["phases"] {
  const steps: Step[] = [];
  for (const message of messages) {
    const { from, kind, sentUs, receivedUs, isLost } = message;
    const isCause = (one: Told): boolean => one.to === from && (one.receivedUs ?? Infinity) <= sentUs;
    const endUs = receivedUs ?? (isLost ? sentUs + STEP_GAP_US : Infinity);
    const step = steps
      .slice(steps.findLastIndex((one) => one.messages.some(isCause)) + 1)
      .find((one) => one.messages[0]?.kind === kind && sentUs <= one.endUs + STEP_GAP_US);
    if (step === undefined) steps.push({ messages: [message], endUs });
    else {
      step.messages.push(message);
      step.endUs = Math.max(step.endUs, endUs);
    }
  }
  return steps
    .filter((step) => step.endUs + STEP_GAP_US < nowUs && step.messages.some(({ id }) => shownIds.has(id)))
    .map((step) => ({ atUs: step.endUs, caption: describeStep(step.messages) }))
    .sort((a, b) => a.atUs - b.atUs);
}
