/** What the fault buttons offer at one moment, as plain data. */

import type { Action } from "#beam/world/input.ts";

export interface Offer {
  readonly title: string;
  readonly description: string;
  /** Null while it has no target. */
  readonly action: Action | null;
  /** Present if it is aimed at the leader: that node. */
  readonly leader?: string;
}

/** A button that turns into its reverse. */
export interface Toggle extends Offer {
  readonly isReverse: boolean;
}

export interface Offers {
  /** The primary button of a preset whose feature has offers of its own. */
  readonly lead?: Offer;
  /** The first fault that a user's code declares. */
  readonly own?: Toggle;
  /** Null without clients, and where the normal rate leaves no room for a surge. */
  readonly traffic: Toggle | null;
  /** Null on a user's data, and beside a user's service. */
  readonly handwriting: Toggle | null;
  readonly kill: Offer;
  readonly crash: Toggle;
  /** All machines at half speed. The menu lists it among `faults`, and its reverse among `cures`. */
  readonly slow: Toggle;
  readonly faults: readonly Offer[];
  /** Without those that are the reverse of `traffic`, `handwriting` or `crash`. */
  readonly cures: readonly Offer[];
  /** The cluster is starting, so a missing target is about to appear. */
  readonly isStarting: boolean;
}
