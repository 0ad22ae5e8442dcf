/** The answer to a lesson's question for paper, where nothing can be measured. */

import type { Lesson } from "../../lessons/model/lesson.ts";

/** From the band in which the lesson's tests hold the measurement. A curve has no answer in words. */
export function knownAnswer({ gates: [gate], figures }: Lesson): string | undefined {
  const figure = gate && figures[gate.figure];
  if (gate === undefined || figure === undefined || gate.kind === "curve") return undefined;
  const { band } = figure.mean ?? figure.median ?? figure;
  if ("is" in band) {
    const options = gate.kind === "number" ? [] : gate.options;
    const textOf = (id: string): string => options.find((one) => one.id === id)?.text.en ?? id;
    return [band.is].flat().map(textOf).join(", ");
  }
  const [low, high] = band;
  return `${low === high ? low : `Between ${low} and ${high}`} ${figure.unit}`.trim();
}
