/** What an entry of the replicated log says, in one sentence. */

import { nodeName } from "../../../../engine/base/index.ts";
import { formatTerm } from "../../../../engine/kernel/index.ts";
import { configurationText } from "../../../../host/raft-log/messages.ts";
import type { ConfigurationReading, EntryReading } from "../../../../host/raft-log/reading.ts";

type Facts = Readonly<Record<string, unknown>>;

export function entryText({ kind, command, configuration }: EntryReading): string {
  if (kind === "noop") return "No-op: a new leader's first entry, which commits the entries before it";
  if (kind === "configuration") {
    const text = configurationText(configuration as ConfigurationReading);
    return `Configuration: ${text}`;
  }
  if (kind === "expiry") return "Idle client sessions expire";
  return commandText(command);
}

const VOTES: Readonly<Record<string, string>> = { accept: "votes for", reject: "votes against" };

const COMMANDS: Readonly<Record<string, (command: Facts) => string>> = {
  declare: ({ spec }) => `Declare the variable ${(spec as Facts | undefined)?.["name"]}`,
  open: ({ proposer, variable, value }) => `${proposer} proposes ${variable} = ${plain(value)}`,
  vote: ({ agent, decision, proposal }) =>
    `${agent} ${VOTES[String(decision)] ?? "abstains from the vote on"} proposal ${proposal}`,
  expire: ({ proposal }) => `Proposal ${proposal} times out`,
  withdraw: ({ proposal }) => `Proposal ${proposal} is withdrawn`,
  activate: ({ proposal, version }) => `Proposal ${proposal} takes effect as version ${version}`,
  ack: ({ agent, variable, version }) => `${agent} uses version ${version} of ${variable}`,
  agent_up: ({ agent, node }) => `${agent} joins on ${nodeName(Number(node))}`,
  agent_down: ({ agent }) => `${agent} leaves`,
};

function plain(value: unknown): string {
  return typeof value === "number" ? String(Number(value.toPrecision(4))) : String(value);
}

function commandText(command: unknown): string {
  const facts = (typeof command === "object" && command !== null ? command : {}) as Facts;
  const say = Object.hasOwn(COMMANDS, String(facts["kind"])) ? COMMANDS[String(facts["kind"])] : undefined;
  return say === undefined ? formatTerm(command as never, 160) : say(facts);
}
