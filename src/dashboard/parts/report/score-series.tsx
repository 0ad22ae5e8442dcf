/** A validation score over time, with the baselines of a user's table. */
import type { ComponentProps, ReactNode } from "react";
import { TimeSeries } from "../time-series.tsx";
import { useBaselineLines } from "./use-baselines.ts";

export function ScoreSeries(props: ComponentProps<typeof TimeSeries>): ReactNode {
  return <TimeSeries {...props} baselines={useBaselineLines(props.timeS, props.baselines)} />;
}
