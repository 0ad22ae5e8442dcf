/** Points and paths in a picture's own units. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A straight line, or a curve whose middle lies `bend` units to the left of it, seen from `from`. */
export interface Path {
  readonly from: Point;
  readonly to: Point;
  readonly bend?: number | undefined;
  /** In place of `bend`: a cubic curve, whose control points lie this far to the right of its two ends. */
  readonly reach?: readonly [from: number, to: number] | undefined;
}

function controlOf({ from, to, bend = 0 }: Path): Point {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const scale = (2 * bend) / (Math.hypot(dx, dy) || 1);
  return { x: from.x + dx / 2 + dy * scale, y: from.y + dy / 2 - dx * scale };
}

/** `share` is 0 at the start of the path and 1 at its end. */
export function pointOn(path: Path, share: number): Point {
  const { from, to, reach } = path;
  if (reach !== undefined) {
    const [near, far] = [3 * share * (1 - share) ** 2, 3 * share ** 2 * (1 - share)];
    const eased = far + share ** 3;
    return {
      x: from.x + (to.x - from.x) * eased + near * reach[0] + far * reach[1],
      y: from.y + (to.y - from.y) * eased,
    };
  }
  const control = controlOf(path);
  const [a, b, c] = [(1 - share) ** 2, 2 * share * (1 - share), share ** 2];
  return { x: a * from.x + b * control.x + c * to.x, y: a * from.y + b * control.y + c * to.y };
}

/** The direction of the path at a point, in degrees clockwise from the x axis. */
export function headingOn(path: Path, share: number): number {
  const [before, after] = [pointOn(path, share - 0.01), pointOn(path, share + 0.01)];
  return (Math.atan2(after.y - before.y, after.x - before.x) * 180) / Math.PI;
}

export function pathData(path: Path): string {
  const { from, to, reach } = path;
  if (reach !== undefined)
    return `M${from.x} ${from.y}C${from.x + reach[0]} ${from.y} ${to.x + reach[1]} ${to.y} ${to.x} ${to.y}`;
  const control = controlOf(path);
  return `M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}`;
}

/** The path between the rims of two round things that stand at its ends. */
export function betweenRims(path: Path, fromRadius: number, toRadius: number = fromRadius): Path {
  const control = controlOf(path);
  const towardsControl = (end: Point, by: number): Point => {
    const share = by / (Math.hypot(control.x - end.x, control.y - end.y) || 1);
    return { x: end.x + (control.x - end.x) * share, y: end.y + (control.y - end.y) * share };
  };
  return { ...path, from: towardsControl(path.from, fromRadius), to: towardsControl(path.to, toRadius) };
}

/** Evenly spaced on an ellipse, clockwise from the top. */
export function onEllipse(centre: Point, radii: Point, index: number, count: number): Point {
  const angle = (2 * Math.PI * index) / count;
  return { x: centre.x + radii.x * Math.sin(angle), y: centre.y - radii.y * Math.cos(angle) };
}

export function translate({ x, y }: Point): string {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
}

export function clampShare(share: number): number {
  return Math.min(1, Math.max(0, share || 0));
}
