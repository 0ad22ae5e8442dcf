/** What the relay accepts. A whole class may share one IP address, so the limits per address are those of a class. */

import type { Rate } from "./token-bucket.ts";

export interface RelayLimits {
  readonly connections: number;
  readonly connectionsPerAddress: number;
  readonly connectsPerAddress: Rate;
  readonly wrongCodesPerAddress: Rate;
  readonly rooms: number;
  readonly roomsPerAddress: number;
  /** More than the students of a class, because those who are about to be refused need a connection too. */
  readonly phonesPerRoom: number;
  readonly phoneMessages: Rate;
  readonly presenterMessages: Rate;
  /** Unsent bytes at which a slow reader is disconnected. It gets the current state when it reconnects. */
  readonly phoneBacklogBytes: number;
  readonly presenterBacklogBytes: number;
}

export const RELAY_LIMITS: RelayLimits = {
  connections: 3_000,
  connectionsPerAddress: 1_200,
  connectsPerAddress: { burst: 2_000, perSecond: 300 },
  wrongCodesPerAddress: { burst: 300, perSecond: 5 },
  rooms: 100,
  roomsPerAddress: 20,
  phonesPerRoom: 600,
  phoneMessages: { burst: 30, perSecond: 10 },
  presenterMessages: { burst: 600, perSecond: 200 },
  phoneBacklogBytes: 256_000,
  presenterBacklogBytes: 4_000_000,
};
