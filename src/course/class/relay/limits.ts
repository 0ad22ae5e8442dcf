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
  /**
   * Connections to a relay.
   *
   * @limit Live class
   */
  connections: 3_000,
  /**
   * Connections from one IP address.
   *
   * @limit Live class
   */
  connectionsPerAddress: 1_200,
  connectsPerAddress: {
    /**
     * New connections in a burst from one IP address.
     *
     * @limit Live class
     */
    burst: 2_000,
    /**
     * New connections a second from one IP address, after a burst.
     *
     * @limit Live class
     */
    perSecond: 300,
  },
  wrongCodesPerAddress: {
    /**
     * Wrong class codes in a burst from one IP address.
     *
     * @limit Live class
     */
    burst: 300,
    /**
     * Wrong class codes a second from one IP address, after a burst. Newcomers from that address then wait.
     *
     * @limit Live class
     */
    perSecond: 5,
  },
  /**
   * Classes on a relay.
   *
   * @limit Live class
   */
  rooms: 100,
  /**
   * Classes from one IP address.
   *
   * @limit Live class
   */
  roomsPerAddress: 20,
  phonesPerRoom: 600,
  phoneMessages: {
    /**
     * Messages in a burst from a phone.
     *
     * @limit Live class
     */
    burst: 30,
    /**
     * Messages a second from a phone, after a burst. It is then disconnected, and reconnects.
     *
     * @limit Live class
     */
    perSecond: 10,
  },
  presenterMessages: {
    /**
     * Messages in a burst from a presenter.
     *
     * @limit Live class
     */
    burst: 600,
    /**
     * Messages a second from a presenter, after a burst.
     *
     * @limit Live class
     */
    perSecond: 200,
  },
  /**
   * Unread bytes at which a phone is disconnected.
   *
   * @limit Live class
   */
  phoneBacklogBytes: 256_000,
  /**
   * Unread bytes at which a presenter is disconnected.
   *
   * @limit Live class
   */
  presenterBacklogBytes: 4_000_000,
};
