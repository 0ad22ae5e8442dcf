/**
 * The workers that the figures of a page share. A figure that loses its worker keeps its last frame, and replays its run
 * when it is next used.
 *
 * Invariants
 * - There are at most `WORKERS_MAX`, and none once the last figure is gone.
 * - Figures that only draw their opening frame take turns on one worker, and never interrupt one that plays.
 */

import type { Connection } from "./connection.ts";

/**
 * `opening` and `working` are in the middle of a command, the former for a figure that nobody has used yet. `idle` is paused
 * and either unused or off screen; `paused` is likely to be used again. A `reserved` figure is on the present slide or is the
 * next one, and never loses its worker.
 */
export type Need = "idle" | "paused" | "playing" | "opening" | "working" | "reserved";

export interface Holder {
  need(): Need;
  /** Its connection now belongs to another figure, or is closed. */
  evict(): void;
}

export interface Pool {
  /** Resolves to undefined if the holder leaves first. */
  take(holder: Holder): Promise<Connection | undefined>;
  /** Call it when a holder's need has changed. */
  update(): void;
  /** Closes the holder's connection, if it has one. */
  leave(holder: Holder): void;
}

const WORKERS_MAX = 2;

export function createPool(connect: () => Connection): Pool {
  const held = new Map<Holder, Connection>();
  const waiting = new Map<Holder, (connection: Connection | undefined) => void>();
  const withNeed = (need: Need): readonly Holder[] => [...held.keys()].filter((one) => one.need() === need);
  const takeFrom = (holder: Holder | undefined): Connection | undefined => {
    if (holder === undefined) return undefined;
    const connection = held.get(holder);
    held.delete(holder);
    holder.evict();
    return connection;
  };
  const find = (holder: Holder): Connection | undefined => {
    const isOpening = holder.need() === "opening";
    const [idle] = withNeed("idle");
    if (idle !== undefined) return takeFrom(idle);
    if (isOpening && withNeed("opening").length > 0) return undefined;
    if (held.size < WORKERS_MAX) return connect();
    return takeFrom(withNeed("paused")[0] ?? (isOpening ? undefined : withNeed("playing")[0]));
  };
  const update = (): void => {
    for (const [holder, resolve] of waiting) {
      const connection = find(holder);
      if (connection === undefined) continue;
      waiting.delete(holder);
      held.set(holder, connection);
      resolve(connection);
    }
    // One idle worker is kept for the next figure.
    for (const spare of withNeed("idle").slice(1)) takeFrom(spare)?.close();
  };
  return {
    take: (holder) =>
      new Promise((resolve) => {
        waiting.set(holder, resolve);
        update();
      }),
    update,
    leave(holder) {
      waiting.get(holder)?.(undefined);
      waiting.delete(holder);
      takeFrom(holder)?.close();
      update();
    },
  };
}
