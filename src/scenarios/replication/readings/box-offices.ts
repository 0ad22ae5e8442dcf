/** Reads each replica's state, its messages to the others, and its buyers' outcomes. */

import { isDamaged, type Node } from "#beam/kernel/index.ts";
import { mergeHistograms, quantileOfHistogram } from "#beam/numeric/index.ts";
import { PROTOCOL_NAMES, type ProtocolName, readReplica } from "../model/index.ts";
import { NO_STUBS, STUBS, type Stubs, type StubsByProtocol } from "../model/ticket-stubs.ts";

export interface SaleReading extends Stubs {
  readonly protocol: ProtocolName;
  readonly stock: number;
  /** Seats sold as far as each replica knows, by node; null where it is down. */
  readonly known: readonly (number | null)[];
  /** Over all buyers who got an answer. */
  readonly medianWaitUs: number | null;
  /** Messages between the replicas. */
  readonly sent: number;
}

/** One for each protocol; empty in a world without box offices. */
export function readSales(nodes: readonly Node[]): readonly SaleReading[] {
  const stubs = nodes.map(stubsAt);
  if (stubs.every((one) => one === undefined)) return [];
  return PROTOCOL_NAMES.map((protocol) => {
    const offices = nodes.map((node) => officeAt(node, protocol));
    const people = stubs.reduce((total, one) => together(total, one?.[protocol] ?? NO_STUBS), NO_STUBS);
    return {
      ...people,
      medianWaitUs: people.waited.count === 0 ? null : quantileOfHistogram(people.waited, 0.5),
      protocol,
      stock: offices.find((office) => office !== undefined)?.stock ?? 0,
      known: offices.map((office) => office?.sold ?? null),
      sent: offices.reduce((total, office) => total + (office?.sent ?? 0), 0),
    };
  });
}

function stubsAt({ disk }: Node): StubsByProtocol | undefined {
  const stored = disk.files.get(STUBS);
  return isDamaged(stored) ? undefined : (stored as StubsByProtocol | undefined);
}

export function officeAt(node: Node, protocol: ProtocolName) {
  const pid = node.up ? node.names.get(protocol) : undefined;
  const process = pid === undefined ? undefined : node.find(pid);
  return process === undefined ? undefined : readReplica(process, protocol);
}

function together(a: Stubs, b: Stubs): Stubs {
  return {
    came: a.came + b.came,
    sold: a.sold + b.sold,
    soldOut: a.soldOut + b.soldOut,
    left: a.left + b.left,
    late: a.late + b.late,
    waited: mergeHistograms(a.waited, b.waited),
  };
}
