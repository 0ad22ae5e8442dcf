/** Assigns of the density page. Conventions: host/assigns/views.ts. */

import type { ProcessStatus } from "./views.ts";

/**
 * What the raster can be coloured by: state; recent messages handled per second; mailbox length; age; total messages handled;
 * fraction of lifetime spent on a scheduler; total items held (messages, links, monitors, aliases, answers).
 */
export type DensityMeasure = "state" | "activity" | "mailbox" | "age" | "handled" | "busy" | "held";

export const DENSITY_MEASURES: readonly DensityMeasure[] = [
  "state",
  "activity",
  "mailbox",
  "age",
  "handled",
  "busy",
  "held",
];

/** Status codes of the measure "state", from common to rare. Index 0 means no process. */
export const DENSITY_STATES: readonly (ProcessStatus | null)[] = [
  null,
  "waiting",
  "blocked",
  "ready",
  "running",
  "suspended",
];

/** For the measure "state", `level` is the code of the cell's rarest state times this, plus that state's share on a scale to 31. */
export const DENSITY_STATE_STEP = 32;

/**
 * All processes as a raster, each at a fixed position for its lifetime. Parameters: `measure`; the viewport as `x`, `y`, `width`,
 * `height` in positions (default: everything); `cells`, the maximum cells per side; `probeX`, `probeY`, a position to describe;
 * `follow`, a pid to locate; `table`, whether to include `summary`.
 */
export interface DensityAssigns {
  readonly measure: DensityMeasure;
  /** Living processes in all. */
  readonly total: number;
  /** The whole picture, in process positions. Every node has a tile; tiles lie in rows of `across`, `stride` positions apart. */
  readonly world: DensityWorld;
  /** What the raster covers: its origin in positions, positions per side of a cell, and columns and rows of cells. */
  readonly raster: DensityRaster;
  /** Per cell, row by row: the fraction of its positions with a live process, from 0 (none) to 255 (all). */
  readonly alive: Uint8Array;
  /** Per cell: 0 … 255 on the scale, or the rarest state in it with its share (DENSITY_STATE_STEP). */
  readonly level: Uint8Array;
  readonly scale: DensityScale;
  /** Living processes in the raster, and how many are in each state. */
  readonly shown: number;
  readonly states: Readonly<Partial<Record<ProcessStatus, number>>>;
  readonly probe: DensityProbe | null;
  readonly followed: DensityPlace | null;
  /** The processes in the raster one by one, when they are few. */
  readonly near: readonly DensityProcess[];
  readonly summary: DensitySummary | null;
}

export interface DensityWorld {
  readonly width: number;
  readonly height: number;
  readonly tileWidth: number;
  readonly tileHeight: number;
  readonly strideX: number;
  readonly strideY: number;
  readonly across: number;
  readonly nodes: readonly string[];
}

export interface DensityRaster {
  readonly x: number;
  readonly y: number;
  readonly cell: number;
  readonly columns: number;
  readonly rows: number;
}

export interface DensityScale {
  /** Value of the last colour; larger ones have it too. */
  readonly max: number;
  /** "root": a level of half the scale stands for a quarter of `max`. */
  readonly curve: "linear" | "root";
  /** How the values of several processes in one cell are aggregated. */
  readonly of: "mean" | "largest" | "rarest";
  /** Time over which activity was counted; null for other measures. */
  readonly windowUs: number | null;
}

export interface DensityPlace {
  readonly pid: string;
  readonly x: number;
  readonly y: number;
}

export interface DensityProcess extends DensityPlace {
  readonly label: string;
  readonly status: ProcessStatus;
  readonly mailbox: number;
  readonly value: number;
}

/** The details of one cell. `value` fields are in the unit of the measure, and null for "state". */
export interface DensityProbe {
  readonly x: number;
  readonly y: number;
  readonly cell: number;
  readonly node: string;
  readonly count: number;
  readonly places: number;
  readonly least: number | null;
  readonly mean: number | null;
  readonly most: number | null;
  readonly states: Readonly<Partial<Record<ProcessStatus, number>>>;
  /** The first and the last process of the cell, and the one with the largest value. */
  readonly first: string | null;
  readonly last: string | null;
  readonly top: { readonly pid: string; readonly label: string; readonly status: ProcessStatus } | null;
}

export interface DensitySummary {
  /** Quantiles of the measure over the processes in the raster. */
  readonly quantiles: readonly { readonly share: number; readonly value: number }[];
  /** The cells with the largest colour value, largest first. */
  readonly cells: readonly DensityProbe[];
}
