/** Reads the rows of the Telemetry page from a run's samples. */

import type { Run } from "#analysis/run/run.ts";
import { labelNode, nodeName, SECOND_US } from "#beam/base/index.ts";
import type { Line, Row, Span } from "../../assigns/board.ts";
import type { Moment, RowSpec } from "../../telemetry-rows.ts";

/** The whole seconds of the span, and the present if it lies inside. */
export function sampledMoments(
  { samples, world }: Run,
  [fromS, toS]: Span,
  presentOf: (last: Moment) => Moment,
): readonly Moment[] {
  const isInside = (atUs: number): boolean => atUs >= fromS * SECOND_US && atUs <= toS * SECOND_US;
  const moments = samples.flatMap((sample, at): readonly Moment[] => {
    // A long run keeps its first sample and the newest, and no line may bridge the gap between them.
    if (!isInside(sample.atUs) || (at === 0 && (samples[1]?.atUs ?? 0) > SECOND_US)) return [];
    const before = samples[at - 1];
    return [{ ...sample, previous: before?.atUs === sample.atUs - SECOND_US ? before : undefined }];
  });
  const last = moments.at(-1);
  if (last === undefined || !isInside(world.nowUs)) return moments;
  return [...moments.filter(({ atUs }) => atUs < world.nowUs), presentOf(last)];
}

export function renderRow(
  { read, readByNode, readFullness, isMissed, ...heading }: RowSpec,
  moments: readonly Moment[],
  isByNode: boolean,
  outsideNode?: number,
): Row {
  const labelled = (line: Line): Line =>
    line.name === nodeName(outsideNode ?? -1)
      ? { ...line, name: labelNode(outsideNode ?? -1, outsideNode) }
      : line;
  const lines =
    isByNode && readByNode
      ? linesOf(moments, readByNode)
          .toSorted((a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1))
          .map(labelled)
      : linesOf(moments, read);
  return {
    ...heading,
    lines,
    ...(readByNode && { isByNode }),
    ...(readFullness && { fullness: linesOf(moments, readFullness) }),
    ...(isMissed && { misses: moments.map(isMissed) }),
  };
}

export function linesOf(moments: readonly Moment[], read: RowSpec["read"]): readonly Line[] {
  const readings = moments.map(read);
  return [...new Set(readings.flatMap(Object.keys))].map((name) => ({
    name,
    values: readings.map((reading) => (Number.isFinite(reading[name]) ? Number(reading[name]) : null)),
  }));
}
