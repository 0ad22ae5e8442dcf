/**
 * Scripted drawings of digits, for measuring how well the pad is read. They are built from arcs and Bézier curves with random
 * proportions, share nothing with `tools/generate/drawn-digits.mjs`, and must not be used to tune the model or the normalisation.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Point, Stroke } from "#ml/drawing.ts";

/** A uniform number between the two. */
type Between = (low: number, high: number) => number;
/** In a box of 1 × 1, with y downwards. */
type Form = (u: Between) => readonly Stroke[];

const STEPS = 14;

function traced(at: (share: number) => Point): Stroke {
  return Array.from({ length: STEPS + 1 }, (_, step) => at(step / STEPS));
}

/** Angles are in degrees, clockwise from the right. */
function arc([x, y]: Point, across: number, down: number, from: number, to: number): Stroke {
  return traced((share) => {
    const angle = ((from + share * (to - from)) * Math.PI) / 180;
    return [x + across * Math.cos(angle), y + down * Math.sin(angle)];
  });
}

function curve(from: Point, control: Point, to: Point): Stroke {
  const mix = (t: number, i: 0 | 1): number =>
    (1 - t) * (1 - t) * from[i] + 2 * t * (1 - t) * control[i] + t * t * to[i];
  return traced((t) => [mix(t, 0), mix(t, 1)]);
}

function line(x1: number, y1: number, x2: number, y2: number, bow = 0): Stroke {
  return curve([x1, y1], [(x1 + x2) / 2 + bow, (y1 + y2) / 2], [x2, y2]);
}

/** Between two heights, open to the left. */
function bowl(u: Between, top: number, bottom: number, from: number, to: number): Stroke {
  return arc([0.48, (top + bottom) / 2], u(0.38, 0.5), (bottom - top) / 2, from, to);
}

const zero: Form = (u) => [arc([0.5, 0.5], u(0.4, 0.55), 0.5, -80, u(-470, -425))];
const plainOne: Form = (u) => [line(0.5, 0, 0.5, 1, u(-0.08, 0.08))];
const flaggedOne: Form = (u) => [[...line(u(0.05, 0.3), u(0.15, 0.35), 0.5, 0), ...line(0.5, 0, 0.5, 1)]];
const footedOne: Form = (u) => [...flaggedOne(u), line(u(0.1, 0.25), 1, u(0.75, 0.9), 1)];

const two: Form = (u) => {
  const head = bowl(u, 0, u(0.45, 0.6), u(-185, -140), u(20, 40));
  const base = curve([0, 1], [0.5, u(0.9, 1.02)], [u(0.9, 1.1), u(0.95, 1.02)]);
  return [[...head, ...curve(head.at(-1) ?? [1, 0], [u(0.3, 0.6), u(0.6, 0.75)], [0, 1]), ...base]];
};

const roundThree: Form = (u) => {
  const waist = u(0.42, 0.52);
  return [[...bowl(u, 0, waist, u(-170, -130), 105), ...bowl(u, waist, 1, -105, u(130, 170))]];
};
const flatThree: Form = (u) => [[...line(0.1, 0, 0.9, 0), ...bowl(u, u(0.38, 0.46), 1, -105, u(130, 160))]];

const closedFour: Form = (u) => {
  const [stem, bar] = [u(0.66, 0.82), u(0.6, 0.73)];
  return [[...line(stem, 0, 0, bar), ...line(0, bar, 1.05, bar)], line(stem, u(0, 0.05), stem, 1)];
};
const openFour: Form = (u) => {
  const [stem, bar] = [u(0.7, 0.85), u(0.45, 0.62)];
  const arm = [...line(u(0.05, 0.3), 0, 0.03, bar), ...line(0.03, bar, u(0.85, 1.1), bar + u(-0.04, 0.02))];
  return [arm, line(stem, u(0, 0.2), stem - u(0, 0.06), 1)];
};

const five: Form = (u) => {
  const [left, belly] = [u(0.14, 0.28), bowl(u, u(0.34, 0.46), 1, u(-140, -125), u(125, 160))];
  return [[[left, 0], ...belly], line(left, 0, u(0.8, 1), u(-0.03, 0.02))];
};

const six: Form = (u) => {
  const radius = u(0.22, 0.3);
  const back = curve([u(0.55, 0.9), 0], [u(0.02, 0.22), u(0.05, 0.3)], [0.08, 1 - radius]);
  return [[...back, ...arc([0.5, 1 - radius], 0.42, radius, 180, u(-175, -150))]];
};

const plainSeven: Form = (u) => [
  [...line(0, u(-0.01, 0.05), 1, 0), ...line(1, 0, u(0.25, 0.55), 1, u(-0.15, 0.04))],
];
const barredSeven: Form = (u) => [...plainSeven(u), line(u(0.25, 0.4), 0.52, u(0.9, 1.05), u(0.48, 0.54))];

const ringedEight: Form = (u) => {
  const waist = u(0.42, 0.52);
  const lower = arc([0.5, (1 + waist) / 2], u(0.4, 0.5), (1 - waist) / 2, -90, 270);
  return [arc([0.5, waist / 2], u(0.32, 0.44), waist / 2, 90, 450), lower];
};
const crossedEight: Form = (u) => {
  const [width, taper] = [u(0.38, 0.48), u(0, 0.2)];
  const half = (from: number): Stroke =>
    traced((share) => {
      const angle = (from + share) * Math.PI;
      return [0.5 - width * Math.sin(2 * angle) * (1 - taper * Math.cos(angle)), 0.5 - Math.cos(angle) / 2];
    });
  return [[...half(0), ...half(1)]];
};

function nine(tail: (u: Between, from: Point) => Stroke): Form {
  return (u) => {
    const radius = u(0.2, 0.28);
    return [[...arc([0.5, radius], 0.42, radius, u(-25, 0), -360), ...tail(u, [0.92, radius])]];
  };
}
const straightNine = nine((u, [x, y]) => line(x, y, u(0.6, 0.92), 1));
const hookedNine = nine((u, from) => curve(from, [u(0.9, 1.05), u(1.05, 1.2)], [u(0.15, 0.3), u(0.9, 1)]));

const FORMS: readonly (readonly Form[])[] = [
  [zero],
  [plainOne, flaggedOne, footedOne],
  [two],
  [roundThree, roundThree, flatThree],
  [openFour, closedFour],
  [five],
  [six],
  [plainSeven, barredSeven],
  [ringedEight, crossedEight],
  [straightNine, hookedNine],
];

/** The digits in turn, in per cent of the pad, each with its own slant, tilt, size, position and wobble. */
export function scriptedDigits(count: number): readonly { digit: number; strokes: readonly Stroke[] }[] {
  const prng = createPrng("scripted digits");
  const u: Between = (low, high) => low + (high - low) * prng.nextUnit();
  return Array.from({ length: count }, (_, index) => {
    const [digit, forms = []] = [index % 10, FORMS[index % 10]];
    const form = forms[Math.floor(index / 10) % forms.length] ?? zero;
    const [height, aspect, slant, tilt] = [u(30, 76), u(0.45, 0.8), u(-0.15, 0.35), u(-0.1, 0.1)];
    const [room, wobble, phase] = [(80 - height) / 2, u(0, 0.025), u(0, 6)];
    const [middleX, middleY] = [50 + u(-room, room), 50 + u(-room, room)];
    const placed = ([x, y]: Point): Point => {
      const across = aspect * (x - 0.5) + wobble * Math.sin(11 * y + phase) + u(-0.006, 0.006);
      const down = y - 0.5 + wobble * Math.sin(7 * x + phase) + u(-0.006, 0.006);
      return [middleX + height * (across - slant * down), middleY + height * (down + tilt * across)];
    };
    return { digit, strokes: form(u).map((stroke) => stroke.map(placed)) };
  });
}
