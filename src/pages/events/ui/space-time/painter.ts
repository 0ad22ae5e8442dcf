/**
 * Paints the space-time diagram: a background of lanes, messages and marks, with rings, names and the scale on top.
 *
 * The background is cached as an image. Panning shifts it and paints only the newly exposed strip.
 *
 * Invariant: a shifted background equals a fully painted one, so the camera snaps to whole pixels and the level of detail depends
 * only on the zoom.
 */
import { extentOf } from "./camera.ts";
import type { Look } from "./look.ts";
import { paintFrame, paintLanes } from "./paint-lanes.ts";
import { paintMarks, paintRings } from "./paint-marks.ts";
import { paintMessages } from "./paint-messages.ts";

type Context = CanvasRenderingContext2D;
type Viewport = Look["viewport"];
/** What the caller knows; the painter adds what depends on how it paints. */
export type Scenery = Omit<Look, "viewport" | "crowd">;

export class Painter {
  readonly #ground = document.createElement("canvas");
  #painted: { readonly scenery: Scenery; readonly ratio: number } | undefined;

  paint(context: Context, scenery: Scenery, ratio: number): void {
    const standing = onWholePixels(scenery);
    this.#paintGround(standing, ratio);
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.drawImage(this.#ground, 0, 0);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    const look = lookOf(standing, { from: 0, to: standing.layout.along });
    paintRings(context, look);
    paintFrame(context, look);
  }

  #paintGround(scenery: Scenery, ratio: number): void {
    const ground = this.#ground;
    const context = ground.getContext("2d");
    if (context === null) return;
    const { along } = scenery.layout;
    const before = this.#painted;
    this.#painted = { scenery, ratio };
    const px = before === undefined ? Number.NaN : movedBy(before.scenery, scenery);
    const isMovable = before?.ratio === ratio && Number.isInteger(px * ratio) && Math.abs(px) < along / 2;
    if (!isMovable) {
      const { width, height } = scenery.size;
      Object.assign(ground, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      paintStretch(context, scenery, { from: 0, to: along });
      return;
    }
    if (px === 0) return;
    context.setTransform(1, 0, 0, 1, 0, 0);
    const isDown = scenery.layout.isVertical;
    context.drawImage(ground, isDown ? 0 : px * ratio, isDown ? px * ratio : 0);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    paintStretch(context, scenery, px < 0 ? { from: along + px, to: along } : { from: 0, to: px });
  }
}

function onWholePixels(scenery: Scenery): Scenery {
  const { start, scale } = scenery.camera;
  return { ...scenery, camera: { start: Math.round(start * scale) / scale, scale } };
}

/** The background's shift in pixels between two drawings, or NaN if it needs a full repaint. */
function movedBy(before: Scenery, after: Scenery): number {
  const isSame =
    before.scene === after.scene &&
    before.axis === after.axis &&
    before.layout === after.layout &&
    before.size === after.size &&
    before.palette === after.palette &&
    before.camera.scale === after.camera.scale &&
    before.cones?.at === after.cones?.at &&
    before.cones?.clock === after.cones?.clock;
  return isSame ? Math.round((before.camera.start - after.camera.start) * after.camera.scale) : Number.NaN;
}

function lookOf(scenery: Scenery, viewport: Viewport): Look {
  const { scene, axis, camera, layout } = scenery;
  const { min, max } = extentOf(scene, axis);
  const share = Math.min(1, layout.along / ((max - min) * camera.scale));
  const marks = scene.marks.reduce((sum, { length }) => sum + length, 0);
  return {
    ...scenery,
    viewport,
    crowd: { marks: share * marks, messages: (share * scene.messages.length) / 2 },
  };
}

function paintStretch(context: Context, scenery: Scenery, viewport: Viewport): void {
  const look = lookOf(scenery, viewport);
  const { isVertical, gutter } = look.layout;
  const { width, height } = look.size;
  const length = viewport.to - viewport.from;
  context.save();
  context.beginPath();
  if (isVertical) context.rect(0, gutter + viewport.from, width, length);
  else context.rect(gutter + viewport.from, 0, length, height);
  context.clip();
  context.fillStyle = look.palette.surface;
  context.fillRect(0, 0, width, height);
  paintLanes(context, look);
  paintMessages(context, look);
  paintMarks(context, look);
  context.restore();
}
