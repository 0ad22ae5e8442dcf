/**
 * Encodes the report that a shard sends to another after a round: the time of its next event, which of its nodes halted by
 * themselves, their power commands, and the signals for the receiver. One buffer per round and receiver.
 */

import { Pid, Ref, type RemoteName, type RemoteSignal, type SignalKind } from "../../kernel/index.ts";
import type { PowerCommand } from "../power.ts";
import { ByteReader } from "./byte-reader.ts";
import type { ByteWriter } from "./byte-writer.ts";
import type { Identities } from "./identities.ts";
import type { Down, Letter } from "./outbox.ts";
import type { Answered } from "./shard.ts";
import { readTerm, writeTerm } from "./term-codec.ts";

/** The part of a report that all receivers get. */
export interface ReportHead {
  /** The earliest event of the shard's nodes, or arrival of a signal that it sent, in µs. */
  readonly nextUs: number;
  /** The shard's first node that could accept a proposal; Infinity if there is none or no proposal is next. */
  readonly taker: number;
  readonly downs: readonly Down[];
  readonly commands: readonly PowerCommand[];
  readonly answered: readonly Answered[];
}

export interface Report extends ReportHead {
  readonly letters: readonly Letter[];
}

export function writeHead(to: ByteWriter, { nextUs, taker, downs, commands, answered }: ReportHead): void {
  to.double(nextUs);
  to.double(taker);
  to.whole(downs.length);
  for (const { atUs, node, order } of downs) {
    to.double(atUs);
    to.whole(node);
    to.whole(order + 1);
  }
  to.whole(commands.length);
  for (const command of commands) {
    to.double(command.sentUs);
    to.whole(command.from);
    to.whole(command.to);
    to.byte(command.isOn ? 1 : 0);
  }
  to.whole(answered.length);
  for (const { inputSeq, atUs } of answered) {
    to.whole(inputSeq);
    to.double(atUs);
  }
}

/** Appends a signal. Signals follow the report's head until the end of the buffer. */
export function writeLetter(to: ByteWriter, letter: Letter, identities: Identities): void {
  const { signal } = letter;
  to.whole(letter.to);
  to.whole(letter.from);
  to.whole(letter.arriveUs);
  to.whole(letter.seq);
  to.byte(signal.kind);
  to.whole(signal.causeSeq);
  writeAddress(to, signal.to as Pid | Ref | RemoteName, identities);
  writeTerm(to, signal.from, identities);
  writeTerm(to, signal.body, identities);
}

export function readReport(buffer: ArrayBuffer, identities: Identities): Report {
  const from = new ByteReader(buffer);
  const nextUs = from.double();
  const taker = from.double();
  const downs: Down[] = [];
  for (let left = from.whole(); left > 0; left--) {
    downs.push({ atUs: from.double(), node: from.whole(), order: from.whole() - 1 });
  }
  const commands: PowerCommand[] = [];
  for (let left = from.whole(); left > 0; left--) {
    commands.push({ sentUs: from.double(), from: from.whole(), to: from.whole(), isOn: from.byte() === 1 });
  }
  const answered: Answered[] = [];
  for (let left = from.whole(); left > 0; left--)
    answered.push({ inputSeq: from.whole(), atUs: from.double() });
  return { nextUs, taker, downs, commands, answered, letters: readLetters(from, identities) };
}

function readLetters(from: ByteReader, identities: Identities): Letter[] {
  const letters: Letter[] = [];
  while (!from.isAtEnd) {
    const to = from.whole();
    const sender = from.whole();
    const arriveUs = from.whole();
    const seq = from.whole();
    letters.push({ to, arriveUs, from: sender, seq, signal: readSignal(from, sender, identities) });
  }
  return letters;
}

/** The cause of a signal between nodes is always an event of the sending node. */
function readSignal(from: ByteReader, causeNode: number, identities: Identities): RemoteSignal {
  const kind = from.byte() as SignalKind;
  const causeSeq = from.whole();
  const to = readAddress(from, identities);
  const sender = readTerm(from, identities) as Pid | undefined;
  const body = readTerm(from, identities);
  return { kind, to, from: sender, body, causeNode, causeSeq };
}

/** A remote name is encoded without field names, which is shorter than encoding it as a term. */
function writeAddress(to: ByteWriter, address: Pid | Ref | RemoteName, identities: Identities): void {
  if (address instanceof Pid || address instanceof Ref) {
    to.byte(1);
    writeTerm(to, address, identities);
    return;
  }
  to.byte(0);
  to.string(address.name);
  to.whole(address.node);
}

function readAddress(from: ByteReader, identities: Identities): Pid | Ref | RemoteName {
  if (from.byte() === 1) return readTerm(from, identities) as Pid | Ref;
  return { name: from.string(), node: from.whole() };
}
