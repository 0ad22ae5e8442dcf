/**
 * The synchronisation protocol of one shard: run a round, send a report to every other shard, and continue once all their
 * reports have arrived.
 *
 * There is no central coordinator: every member derives the same next round from the same reports. One exchange ends a
 * round, unless a node halted by itself; then the sent signals are settled again and exchanged once more.
 *
 * Invariants
 * - Nothing here blocks: the host transports buffers and calls `receive`, in order per sender.
 * - A member is at most one exchange ahead of another, and buffers early reports.
 */

import { assert, type Lanes } from "../../base/index.ts";
import { nodeCountOf } from "../scenario.ts";
import { ByteWriter } from "./byte-writer.ts";
import { type Holding, holdStrongly, Identities } from "./identities.ts";
import type { Down, Letter } from "./outbox.ts";
import { shardsOfNodes } from "./placement.ts";
import { type Report, type ReportHead, readReport, writeHead, writeLetter } from "./report-codec.ts";
import { Shard, type ShardOptions } from "./shard.ts";

export interface MemberOptions extends ShardOptions {
  /** Sends a buffer to another member. The buffer may be transferred instead of copied. */
  readonly post: (toShard: number, buffer: ArrayBuffer) => void;
  /** Called when every event up to the requested time has been handled. */
  readonly onReached: () => void;
  /** How pids and references of other nodes are held. Default: strongly. */
  readonly holding?: Holding;
}

/** What a member has done so far. */
export interface MemberMetrics {
  readonly events: number;
  readonly rounds: number;
  /** Exchanges with all others: one a round, two when a node stopped by itself. */
  readonly exchanges: number;
  readonly lettersOut: number;
  readonly bytesOut: number;
}

/** `resting`: idle. `open`: a round can start. `first` and `again`: awaiting the reports of the first or the repeated exchange. */
type Phase = "resting" | "open" | "first" | "again";

export class Member {
  readonly #shard: Shard;
  readonly #options: MemberOptions;
  readonly #identities: Identities;
  readonly #owner: Int32Array;
  readonly #writers: (ByteWriter | undefined)[];
  /** Unprocessed buffers from each other member, oldest first. */
  readonly #heard: ArrayBuffer[][];
  #phase: Phase = "first";
  #letters: Letter[] = [];
  /** The reports of all shards, including this one, from the end of the last round. */
  #said: readonly ReportHead[] = [];
  /** The nodes that halted in the round that is being settled again. */
  #downs: readonly Down[] = [];
  #untilUs = -1;
  #rounds = 0;
  #exchanges = 0;
  #lettersOut = 0;
  #bytesOut = 0;

  constructor(options: MemberOptions) {
    const { shard, shards, scenario } = options;
    this.#options = options;
    this.#shard = new Shard(options);
    this.#identities = new Identities(this.#shard.nodes, options.holding ?? holdStrongly);
    this.#owner = shardsOfNodes(shards, nodeCountOf(scenario, options.parameters));
    const others = Array.from({ length: shards }, (_, index) => index !== shard);
    this.#writers = others.map((isOther) => (isOther ? new ByteWriter() : undefined));
    this.#heard = others.map(() => []);
  }

  /** Sends the other members the time of this shard's first event. Call it once, when the transport is ready. */
  start(): void {
    this.#settleAndTell([]);
  }

  /** Handles every event up to `untilUs`. All members must be called with the same time. */
  advance(untilUs: number): void {
    this.#untilUs = untilUs;
    if (this.#phase === "resting") this.#phase = "open";
    this.#goOn();
  }

  receive(fromShard: number, buffer: ArrayBuffer): void {
    this.#heard[fromShard]?.push(buffer);
    this.#goOn();
  }

  /** Whether it has something to do and needs the others' reports first. */
  get isWaiting(): boolean {
    return this.#untilUs >= 0 && (this.#phase === "first" || this.#phase === "again");
  }

  figures(): MemberMetrics {
    return {
      events: this.#shard.events,
      rounds: this.#rounds,
      exchanges: this.#exchanges,
      lettersOut: this.#lettersOut,
      bytesOut: this.#bytesOut,
    };
  }

  /** The world's hash covers all nodes, then all links. Each shard mixes in its part, in shard order. */
  mixHash(lanes: Lanes, part: "nodes" | "links"): void {
    if (part === "links") this.#shard.mixLinks(lanes);
    else {
      if (this.#options.shard === 0) this.#shard.mixStart(lanes);
      this.#shard.mixNodes(lanes);
    }
  }

  #goOn(): void {
    while (this.#phase === "open" || this.#hasHeardAll()) {
      if (this.#phase === "open") this.#playRound();
      else this.#takeReports();
      if (this.#phase === "resting") {
        this.#options.onReached();
        return;
      }
    }
  }

  #hasHeardAll(): boolean {
    if (this.#phase === "resting" || this.#untilUs < 0) return false;
    return this.#heard.every((buffers, shard) => shard === this.#options.shard || buffers.length > 0);
  }

  #playRound(): void {
    const shard = this.#shard;
    const earliest = (pick: (head: ReportHead) => number): number => Math.min(...this.#said.map(pick));
    const startUs = Math.min(
      shard.controls.nextUs,
      earliest(({ nextUs }) => nextUs),
    );
    if (startUs > this.#untilUs) {
      this.#phase = "resting";
      return;
    }
    this.#rounds++;
    const taker = earliest((head) => head.taker);
    shard.playRound(startUs, this.#untilUs + 1, taker);
    this.#phase = "first";
    this.#settleAndTell(shard.downs);
  }

  /** Settles this round's signals, assuming that only these nodes halted, and reports to all other members. */
  #settleAndTell(downs: readonly Down[]): void {
    const shard = this.#shard;
    this.#letters = [];
    let nextUs = shard.nextEventUs();
    shard.settle(downs, (letter) => {
      this.#letters.push(letter);
      if (letter.arriveUs < nextUs) nextUs = letter.arriveUs;
    });
    const { commands, answered } = shard;
    const head = {
      nextUs,
      taker: shard.offeredTaker(),
      downs: this.#phase === "again" ? [] : downs,
      commands,
      answered,
    };
    for (const writer of this.#writers) if (writer !== undefined) writeHead(writer, head);
    // If a node halted, the signals will be settled again, so they are not sent yet.
    if (head.downs.length === 0) {
      for (const letter of this.#letters) {
        const writer = this.#writers[this.#owner[letter.to] as number];
        if (writer === undefined) continue;
        writeLetter(writer, letter, this.#identities);
        this.#lettersOut++;
      }
    }
    this.#said = [head];
    this.#exchanges++;
    for (const [to, writer] of this.#writers.entries()) {
      if (writer === undefined) continue;
      this.#bytesOut += writer.length;
      this.#options.post(to, writer.take());
    }
  }

  #takeReports(): void {
    const own = this.#said[0] as ReportHead;
    const reports: Report[] = [];
    for (const [from, buffers] of this.#heard.entries()) {
      if (from === this.#options.shard) continue;
      const buffer = buffers.shift();
      assert(buffer !== undefined, "a round ends when all reports are there");
      reports.push(readReport(buffer, this.#identities));
    }
    const downs = [own, ...reports].flatMap((head) => head.downs);
    if (downs.length > 0 && this.#phase === "first" && reports.length > 0) {
      this.#downs = downs;
      this.#phase = "again";
      this.#settleAndTell(downs);
      return;
    }
    const shard = this.#shard;
    const commands = [own, ...reports].flatMap((head) => head.commands);
    const answered = [own, ...reports].flatMap((head) => head.answered);
    shard.finishRound(this.#phase === "again" ? this.#downs : downs, commands, answered);
    for (const letter of this.#letters) {
      if (this.#owner[letter.to] === this.#options.shard) shard.deliver(letter);
    }
    for (const { letters } of reports) for (const letter of letters) shard.deliver(letter);
    this.#letters = [];
    this.#said = [own, ...reports];
    this.#phase = "open";
  }
}
