/** What an entry of the replicated log says, in one sentence. */

import { formatVariableValue } from "../../../analysis/figures/numbers.ts";
import { listed, listedUpTo, nodeName } from "../../../engine/base/index.ts";
import { formatTerm, type Term } from "../../../engine/kernel/index.ts";
import { configurationText } from "../../../host/raft-log/messages.ts";
import type { ConfigurationReading, EntryReading } from "../../../host/raft-log/reading.ts";
import { proposerName } from "../../../platform/cluster/index.ts";
import { parseCommand } from "../../../platform/mabeam/variables/index.ts";

const TERM_LENGTH_MAX = 160;
const VOTES: Readonly<Record<string, string>> = { accept: "votes for", reject: "votes against" };

export function entryText({ kind, command, configuration }: EntryReading): string {
  if (kind === "noop") return "No-op: a new leader's first entry, which commits the entries before it";
  if (kind === "configuration")
    return `Configuration: ${configurationText(configuration as ConfigurationReading)}`;
  return kind === "expiry" ? "Idle client sessions expire" : describeCommand(command as Term);
}

/** The commands of the variables' state machine are put into words, and any other is printed as its term. */
function describeCommand(term: Term): string {
  const parsed = parseCommand(term);
  const command = parsed.ok ? parsed.value : undefined;
  switch (command?.kind) {
    case "declare":
      return `Declare the variable ${(command.spec as { readonly name?: string } | null)?.name}`;
    case "open": {
      const changes = command.changes.map(
        ({ variable, value }) => `${variable} = ${formatVariableValue(value)}`,
      );
      return `Proposal ${command.id} by ${proposerName(command.proposer)}: ${listed(changes)}`;
    }
    case "vote":
      return `${command.agent} ${VOTES[command.decision] ?? "abstains from the vote on"} proposal ${command.proposal}`;
    case "expire":
      return `Proposal ${command.proposal} times out`;
    case "withdraw":
      return `Proposal ${command.proposal} is withdrawn`;
    case "activate":
      return `Proposal ${command.proposal} takes effect`;
    case "ack": {
      const versions = Object.entries(command.versions).map(([name, version]) => `${name} v${version}`);
      return `${command.agent} uses ${listedUpTo(3, versions)}`;
    }
    case "agent_up":
      return `${command.agent} joins on ${nodeName(command.node)}`;
    case "agent_down":
      return `${command.agent} leaves`;
    case "batch":
      return command.commands.map(describeCommand).join("; ");
    default:
      return formatTerm(term, TERM_LENGTH_MAX);
  }
}
