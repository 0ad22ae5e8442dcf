/**
 * The density canvas's state outside React: camera, viewport, pointer, palette and the last image. Moving the camera causes no
 * React render; the next animation frame draws, and missing data is requested from the worker.
 */
import type { DensityAssigns } from "../../../../host/assigns/views.ts";
import type { Params } from "../../../../web/state/ui-store.ts";
import type { Redrawn } from "../../../../web/widgets/use-redraw.ts";
import {
  type Camera,
  fitAll,
  type Part,
  panBy,
  type Size,
  serves,
  wantedFor,
  zoomAt,
} from "./density-camera.ts";
import { paintDensity, rasterImage } from "./density-painter.ts";
import { type DensityPalette, readDensityPalette } from "./density-palette.ts";

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The minimum interval between requests to the worker. */
const ASK_EVERY_MS = 90;
const PIXEL_RATIO_MAX = 2;
/** Cells per side the worker is asked for, on a large and on a small viewport. */
const CELLS_LARGE = 512;
const CELLS_SMALL = 256;
const LARGE_PX = 640;

export class CanvasController implements Redrawn {
  density: DensityAssigns;
  viewport: Size = { width: 0, height: 0 };
  /** Null keeps the whole map fitted to the viewport, even as it grows. */
  camera: Camera | null = null;
  /** While the keyboard is in use, its cursor is the slot at the centre of the viewport. */
  byKeyboard = false;
  /** Changes parameters of the view. */
  readonly push: (params: Params) => void;
  #palette: DensityPalette | null = null;
  #image: HTMLCanvasElement | null = null;
  #imageOf: Uint8Array | null = null;
  onChange: Redrawn["onChange"];
  #asked: Part | null = null;
  #askedCells = 0;
  #askedMs = Number.NEGATIVE_INFINITY;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(density: DensityAssigns, push: (params: Params) => void) {
    this.density = density;
    this.push = push;
  }

  get eye(): Camera {
    return this.camera ?? fitAll(this.density.world, this.viewport);
  }

  get cursor(): Point | null {
    const { x, y } = this.eye;
    return this.byKeyboard ? { x, y } : null;
  }

  zoom(factor: number, at: Point = { x: this.viewport.width / 2, y: this.viewport.height / 2 }): void {
    const widest = fitAll(this.density.world, this.viewport).scale;
    const next = zoomAt(this.eye, factor, at, this.#room);
    this.#move(next.scale <= widest ? null : next);
  }

  pan(by: Point): void {
    if (this.camera !== null) this.#move(panBy(this.camera, by, this.#room));
  }

  goTo(place: Point, scale: number): void {
    const { x, y } = place;
    this.#move(
      zoomAt({ x, y, scale }, 1, { x: this.viewport.width / 2, y: this.viewport.height / 2 }, this.#room),
    );
  }

  fit(): void {
    this.#move(null);
  }

  resize(viewport: Size): void {
    this.viewport = viewport;
    this.#move(this.camera);
  }

  take(density: DensityAssigns): void {
    this.density = density;
    this.onChange?.();
  }

  forgetColours(): void {
    this.#palette = null;
    this.onChange?.();
  }

  draw(canvas: HTMLCanvasElement): void {
    if (this.viewport.width === 0) return;
    const context = canvas.getContext("2d");
    if (context === null) return;
    const { density, viewport } = this;
    if (this.#palette === null) {
      this.#palette = readDensityPalette(canvas, density.measure);
      this.#imageOf = null;
    }
    if (this.#imageOf !== density.alive) {
      this.#image = rasterImage(density, this.#palette);
      this.#imageOf = density.alive;
    }
    const ratio = Math.min(PIXEL_RATIO_MAX, window.devicePixelRatio || 1);
    const [width, height] = [Math.round(viewport.width * ratio), Math.round(viewport.height * ratio)];
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    const scene = { density, camera: this.eye, viewport, palette: this.#palette, cursor: this.cursor };
    paintDensity(context, scene, this.#image);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  get #room() {
    return { world: this.density.world, viewport: this.viewport };
  }

  #move(camera: Camera | null): void {
    this.camera = camera;
    this.onChange?.();
    this.#ask();
  }

  /** Requests the visible region from the worker, throttled, and only when the last region is no longer adequate. */
  #ask(): void {
    const { camera, viewport } = this;
    if (viewport.width === 0) return;
    const cells = Math.max(viewport.width, viewport.height) >= LARGE_PX ? CELLS_LARGE : CELLS_SMALL;
    const isSame = cells === this.#askedCells;
    if (isSame && camera === null && this.#asked === null) return;
    if (isSame && camera !== null && this.#asked !== null && serves(this.#asked, camera, viewport)) return;
    clearTimeout(this.#timer);
    const waitMs = this.#askedMs + ASK_EVERY_MS - performance.now();
    if (waitMs > 0) {
      this.#timer = setTimeout(() => this.#ask(), waitMs);
      return;
    }
    this.#askedMs = performance.now();
    this.#askedCells = cells;
    this.#asked = camera === null ? null : wantedFor(camera, viewport);
    this.push({ cells, ...(this.#asked ?? { x: null, y: null, width: null, height: null }) });
  }
}
