/** How a link between two nodes behaves, and what an observer may read of it. */

import type { Distribution } from "../numeric/index.ts";
import type { Clog, Impairment, Stuck } from "./link-impairment.ts";

export interface LinkModel {
  /** Delay in µs. */
  readonly latencyUs: Distribution;
  /** Smallest delay in µs. At least 1. */
  readonly minUs: number;
  /** Lost signals per million. */
  readonly lossPpm: number;
  /** Whether a cut only delays signals until the connection times out, as with TCP. Absent: a cut drops them at once. */
  readonly retransmits?: boolean;
  /** Absent: size costs no time, and bytes are not counted. */
  readonly bytesPerSecond?: number;
  /** Casts with this tag have priority: they travel on a channel of their own, and overtake all other signals. */
  readonly priorityCast?: string;
}

/** What differs on the link from one node to another. It cannot lower `minUs`. */
export type LinkBetween = (
  from: number,
  to: number,
) => Pick<Partial<LinkModel>, "latencyUs" | "bytesPerSecond" | "priorityCast">;

export interface LinkState {
  readonly model: LinkModel;
  readonly cut: boolean;
  /** When it was last cut. */
  readonly cutAtUs: number;
  readonly lastArrivalUs: number;
  readonly sent: number;
  readonly lost: number;
  readonly bytes: number;
  /** With a bandwidth: when the last queued byte has left. */
  readonly busyUntilUs: number;
  readonly impairment: Impairment | undefined;
  readonly clog: Clog | undefined;
  readonly held: readonly Stuck[];
}

const ALL_PPM = 1_000_000;

/** Whether it delivers nothing. Undefined is a link that has not been opened yet. */
export function isDeadLink(link: LinkState | undefined): boolean {
  if (link === undefined) return false;
  const { cut, clog, model, impairment } = link;
  return cut || clog !== undefined || model.lossPpm === ALL_PPM || impairment?.quality.lossPpm === ALL_PPM;
}

/** Whether signals wait in the link instead of crossing it. */
export function isHolding({ clog, cut, model }: LinkState): boolean {
  return clog !== undefined || (cut && model.retransmits === true);
}

/** A link that has never carried a signal or been disturbed. */
export function unusedLink(model: LinkModel): LinkState {
  return {
    model,
    cut: false,
    cutAtUs: 0,
    lastArrivalUs: 0,
    sent: 0,
    lost: 0,
    bytes: 0,
    busyUntilUs: 0,
    impairment: undefined,
    clog: undefined,
    held: [],
  };
}
