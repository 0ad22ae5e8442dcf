/** A replica group: its size, quorum and timeouts. Every replica of a group must be given the same one. */

import { PBFT_BUGS } from "./names.ts";

export type Group = {
  /** Covered by every tag, so that a message of one group cannot be replayed in another. */
  readonly id: string;
  /** n. Replicas are numbered from 0. */
  readonly size: number;
  /** f: how many replicas may be Byzantine. */
  readonly tolerated: number;
  readonly quorum: number;
  readonly viewTimeoutUs: number;
  readonly retransmitUs: number;
  readonly checkpointInterval: number;
  /** False only under a seeded bug, like `carriesCertificates`. */
  readonly checksTags: boolean;
  readonly carriesCertificates: boolean;
  /** Present only under a seeded bug, like `lacksViewTimer`. */
  readonly trustsProposals?: true;
  readonly lacksViewTimer?: true;
};

export interface GroupOptions {
  readonly id: string;
  readonly size: number;
  readonly viewTimeoutUs?: number;
  readonly checkpointInterval?: number;
  readonly hasDefect?: (id: string) => boolean;
}

export function toleratedFaults(size: number): number {
  return Math.floor((size - 1) / 3);
}

/** Any two quorums share a correct replica. This is 2f + 1 only when n = 3f + 1. */
export function quorumSize(size: number): number {
  return Math.ceil((size + toleratedFaults(size) + 1) / 2);
}

export function createGroup(options: GroupOptions): Group {
  const { id, size, viewTimeoutUs = 1_000_000, checkpointInterval = 8, hasDefect } = options;
  const tolerated = toleratedFaults(size);
  return {
    id,
    size,
    tolerated,
    quorum: hasDefect?.(PBFT_BUGS.smallQuorum) ? tolerated + 1 : quorumSize(size),
    viewTimeoutUs,
    retransmitUs: Math.ceil(viewTimeoutUs * 0.3),
    checkpointInterval,
    checksTags: !hasDefect?.(PBFT_BUGS.noAuthentication),
    carriesCertificates: !hasDefect?.(PBFT_BUGS.noCertificates),
    ...(hasDefect?.(PBFT_BUGS.trustsProposals) && { trustsProposals: true }),
    ...(hasDefect?.(PBFT_BUGS.noViewTimer) && { lacksViewTimer: true }),
  };
}

export function primaryOf(group: Group, view: number): number {
  return view % group.size;
}

/** The distance from the low to the high watermark. Two intervals let ordering go on while a checkpoint is agreed. */
export function logSize(group: Group): number {
  return 2 * group.checkpointInterval;
}

export function membersOf(group: Group): number[] {
  return Array.from({ length: group.size }, (_, replica) => replica);
}
