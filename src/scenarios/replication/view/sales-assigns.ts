/** Assigns of a run in which one stock is sold by several protocols at once. Conventions: worker/assigns/views.ts. */

export interface SalesAssigns {
  /** The number of units for sale. */
  readonly stock: number;
  /** Empty before the first customer. */
  readonly protocols: Readonly<Record<string, SaleRow>>;
  /** Nodes with a replica, as the columns of `known`. */
  readonly offices: readonly string[];
}

export interface SaleRow {
  readonly protocol: string;
  readonly sold: number;
  /** How many of the sold units exceed the stock. */
  readonly tooMany: number;
  /** People who left without an answer. */
  readonly left: number;
  /** The median wait of the buyers who got an answer; null before the first answer. */
  readonly waitedMs: number | null;
  /** Messages between the replicas; null before a unit is sold. */
  readonly messagesPerSale: number | null;
  /** Units sold, as each replica knows it; null where it is down. */
  readonly known: readonly (number | null)[];
}

declare module "#worker/assigns/raft-log.ts" {
  interface ConsensusExtras {
    /** Null in a run without box offices. */
    readonly sales?: SalesAssigns | null;
  }
}
