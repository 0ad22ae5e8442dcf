/** The labels of the agents' path and of the best fixed value, and the marks and lines that no label may cover. */

import { placeText } from "../../../../web/picture/search/scales.ts";
import { describeStep, nameValue } from "../words.ts";
import type { Layout, Scene } from "./layout.ts";
import { type Place, type Rectangle, surround, type WantedLabel } from "./place-labels.ts";

export const TRIAL_RADIUS = 4.5;
/** Marks are small where decisions have less than this width each. */
const ROOM_PER_DECISION = 48;
/** The distances of a label from its line. The second clears a line that runs close beside it. */
const OFFSETS = [-13, 13, -26, 26];

export function markRadius({ data }: Scene, { values }: Layout): number {
  return (values.right - values.left) / data.path.length < ROOM_PER_DECISION ? 6 : 9;
}

export function listObstacles(scene: Scene, layout: Layout): readonly Rectangle[] {
  const { data, fixed, standings } = scene;
  const { xOf, yOf, values } = layout;
  const level = (y: number, left = values.left, right = values.right): Rectangle => ({
    left,
    right,
    top: y - 2,
    bottom: y + 2,
  });
  const steps = data.path.flatMap(({ atS, value }, at) => {
    const [x, y, before] = [xOf(atS), yOf(value), yOf(data.path[at - 1]?.value ?? value)];
    return [
      level(y, x, xOf(data.path[at + 1]?.atS ?? data.spanS[1])),
      ...(at === 0
        ? []
        : [
            { left: x - 2, right: x + 2, top: Math.min(y, before), bottom: Math.max(y, before) },
            surround({ x, y }, markRadius(scene, layout) + 2),
          ]),
    ];
  });
  return [
    ...steps,
    ...data.trials.map(({ atS, value }) => surround({ x: xOf(atS), y: yOf(value) }, TRIAL_RADIUS + 1)),
    ...data.trials.map(({ atS, toS, value }) => level(yOf(value), xOf(atS), xOf(toS ?? data.spanS[1]))),
    ...[fixed, standings?.best?.value].flatMap((value) => (value == null ? [] : level(yOf(value)))),
  ];
}

/** The selected decision chooses first, then the best fixed value, and then the choices among the most values. */
export function labelPath({ data, standings }: Scene, { xOf, yOf, values }: Layout): readonly WantedLabel[] {
  const { path, variable, evidence, tuner } = data;
  const [start, ...decisions] = path;
  const ranked = decisions.toSorted(
    (a, b) =>
      Number(b.version === evidence?.version) - Number(a.version === evidence?.version) ||
      b.triedCount - a.triedCount ||
      b.version - a.version,
  );
  const [selected, ...others] = ranked.map((step): WantedLabel => {
    const [x, y] = [xOf(step.atS), yOf(step.value)];
    return {
      texts: [describeStep(variable, step), describeStep(variable, { ...step, triedCount: 0 })],
      tone: step.cause === "rollback" ? "bad" : "vote",
      isBold: true,
      places: OFFSETS.flatMap((offset): Place[] => [
        { x: x + 14, y: y + offset, anchor: "start" },
        { x: x - 14, y: y + offset, anchor: "end" },
        { x, y: y + 1.6 * offset, anchor: "middle" },
      ]),
    };
  });
  const best = standings?.best?.value;
  const along = (y: number): readonly Place[] =>
    [0.55, 0.4, 0.7, 0.25, 0.85, 0.12].flatMap((share) =>
      [-11, 11].map(
        (offset): Place => ({
          x: values.left + share * (values.right - values.left),
          y: y + offset,
          anchor: "middle",
        }),
      ),
    );
  const ofBest: readonly WantedLabel[] =
    best == null
      ? []
      : [
          {
            texts: [`best fixed ${nameValue(variable)}, ${placeText([best])}`, "best fixed"],
            tone: "neutral",
            places: along(yOf(best)),
          },
        ];
  const ofStart: readonly WantedLabel[] =
    start === undefined || tuner === "off"
      ? []
      : [
          {
            texts: ["agents"],
            tone: "vote",
            isBold: true,
            places: [13, -13].map((offset) => ({
              x: values.left + 5,
              y: yOf(start.value) + offset,
              anchor: "start",
            })),
          },
        ];
  return [...(selected ? [selected] : []), ...ofBest, ...ofStart, ...others];
}
