/**
 * Camera arithmetic for the density view: the centre in process slots, and CSS pixels per slot.
 *
 * Invariants: the picture never leaves the viewport; zoom ranges from a few processes to all of them.
 */

export interface Camera {
  /** The slot at the centre of the viewport. */
  readonly x: number;
  readonly y: number;
  /** CSS pixels per slot. */
  readonly scale: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle of the map, in slots. */
export interface Part extends Size {
  readonly x: number;
  readonly y: number;
}

/** From this slot size up, individual processes are drawn apart and can be selected. */
export const APART_PX = 7;
/** Pixels around the whole picture, for the names of nodes. */
const MARGIN_PX = 20;
/** About this many processes fit across the viewport at maximum zoom. */
const NEAREST = 3;
const SCALE_MAX_PX = 220;
/** The margin requested around the viewport, as a share of it, so that a small pan needs no new data. */
const AROUND = 0.25;

export function fitAll(world: Size, viewport: Size): Camera {
  const free = (length: number) => Math.max(1, length - 2 * MARGIN_PX);
  const scale = Math.min(free(viewport.width) / world.width, free(viewport.height) / world.height);
  return { x: world.width / 2, y: world.height / 2, scale: Math.min(scale, deepest(viewport)) };
}

function deepest(viewport: Size): number {
  return Math.min(SCALE_MAX_PX, Math.min(viewport.width, viewport.height) / NEAREST);
}

/** Zooms by a factor so that the point of the viewport under the pointer stays where it is. */
export function zoomAt(
  camera: Camera,
  factor: number,
  at: { readonly x: number; readonly y: number },
  { world, viewport }: { readonly world: Size; readonly viewport: Size },
): Camera {
  const low = fitAll(world, viewport).scale;
  const scale = Math.min(Math.max(deepest(viewport), low), Math.max(low, camera.scale * factor));
  const dx = at.x - viewport.width / 2;
  const dy = at.y - viewport.height / 2;
  const x = camera.x + dx / camera.scale - dx / scale;
  const y = camera.y + dy / camera.scale - dy / scale;
  return keepIn({ x, y, scale }, world, viewport);
}

/** Moves the picture by CSS pixels. */
export function panBy(
  camera: Camera,
  by: { readonly x: number; readonly y: number },
  { world, viewport }: { readonly world: Size; readonly viewport: Size },
): Camera {
  const moved = { ...camera, x: camera.x - by.x / camera.scale, y: camera.y - by.y / camera.scale };
  return keepIn(moved, world, viewport);
}

function keepIn(camera: Camera, world: Size, viewport: Size): Camera {
  const x = keepAxis(camera.x, world.width, viewport.width / camera.scale);
  const y = keepAxis(camera.y, world.height, viewport.height / camera.scale);
  return { ...camera, x, y };
}

/** Centres a map smaller than the viewport. A larger one can be panned until its edge reaches the viewport's centre. */
function keepAxis(middle: number, length: number, seen: number): number {
  if (length <= seen) return length / 2;
  return Math.min(Math.max(middle, 0), length);
}

/** Converts a viewport point to slot coordinates. */
export function placeAt(
  camera: Camera,
  at: { readonly x: number; readonly y: number },
  viewport: Size,
): { readonly x: number; readonly y: number } {
  return {
    x: camera.x + (at.x - viewport.width / 2) / camera.scale,
    y: camera.y + (at.y - viewport.height / 2) / camera.scale,
  };
}

/** Converts slot coordinates to a viewport point, in CSS pixels. */
export function pointOf(
  camera: Camera,
  place: { readonly x: number; readonly y: number },
  viewport: Size,
): { readonly x: number; readonly y: number } {
  return {
    x: viewport.width / 2 + (place.x - camera.x) * camera.scale,
    y: viewport.height / 2 + (place.y - camera.y) * camera.scale,
  };
}

/** What the camera sees. */
export function seenBy(camera: Camera, viewport: Size): Part {
  const width = viewport.width / camera.scale;
  const height = viewport.height / camera.scale;
  return { x: camera.x - width / 2, y: camera.y - height / 2, width, height };
}

/** The region to request from the worker: the visible one plus a margin. */
export function wantedFor(camera: Camera, viewport: Size): Part {
  const { x, y, width, height } = seenBy(camera, viewport);
  return {
    x: Math.floor(x - AROUND * width),
    y: Math.floor(y - AROUND * height),
    width: Math.ceil((1 + 2 * AROUND) * width),
    height: Math.ceil((1 + 2 * AROUND) * height),
  };
}

/** Whether a region requested earlier still covers the viewport at a fine enough resolution. */
export function serves(asked: Part, camera: Camera, viewport: Size): boolean {
  const seen = seenBy(camera, viewport);
  const holds =
    asked.x <= seen.x &&
    asked.y <= seen.y &&
    asked.x + asked.width >= seen.x + seen.width &&
    asked.y + asked.height >= seen.y + seen.height;
  return holds && asked.width <= seen.width * (1 + 4 * AROUND);
}
