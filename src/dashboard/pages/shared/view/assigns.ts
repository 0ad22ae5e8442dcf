/** The assigns that several pages of the platform share. Accuracies are from 0 to 1, except in charts, where they are percent. */

import type { ErrorReading } from "#foundation/errors/index.ts";
import type { ClusterStatus, PredictionsReading } from "#mabeam/platform/index.ts";
import type { Metric } from "#ml/learning/index.ts";

type Values = readonly (number | null)[];

/** `data` is null in a scenario that does not run the platform. */
export interface PageAssigns<Data> {
  readonly data: Data | null;
}

/** The counts are of service instances. */
export interface HealthFigure extends Pick<ClusterStatus, "word" | "cause" | "causeKind"> {
  readonly healthy: number;
  readonly total: number;
}

/** From the run's samples, one per virtual second. */
export interface History {
  /** R² is charted from 0 to 1. */
  readonly metric: Metric;
  readonly timeS: readonly number[];
  readonly lines: Readonly<Record<string, Values>>;
  readonly baselines: Readonly<Record<string, Values>>;
}

export interface Predictions extends Pick<PredictionsReading, "agent" | "target" | "classes"> {
  /** `pixels` has one hexadecimal digit of ink for each of the 8 × 8 pixels. */
  readonly samples: readonly {
    readonly pixels: string;
    readonly label: number;
    readonly predicted: number;
  }[];
  /** `confusion[label][predicted]`. */
  readonly confusion: readonly (readonly number[])[];
}

export type ErrorRow = Pick<ErrorReading, "id" | "atUs" | "node" | "code" | "type" | "severity" | "message">;
