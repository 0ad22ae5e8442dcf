/**
 * The space-time canvas's state outside React: scene, camera and pointer target. Moving the camera causes no React render; the
 * next animation frame draws.
 *
 * Invariants
 * - In follow mode, the newest events stay in view. Panning, stepping or selecting ends it and, in a playing run,
 *   asks the worker to hold the events being read.
 * - Cursor and pointer are kept as ordinals, so that they stay on their event when older ones leave.
 */

import type { SpacetimeAnswers } from "../../../../host/assigns/spacetime.ts";
import type { SpacetimeAssigns } from "../../../../host/assigns/views.ts";
import type { Params } from "../../../../web/state/ui-store.ts";
import type { Redrawn } from "../../../../web/widgets/use-redraw.ts";
import {
  type Axis,
  atEnd,
  type Camera,
  extentOf,
  firstCamera,
  fitAll,
  isAtEnd,
  panBy,
  placeOf,
  show,
  zoomAt,
} from "./camera.ts";
import { type Layout, layoutOf, lineAt, type Size } from "./layout.ts";
import type { Cones } from "./look.ts";
import { Painter, type Scenery } from "./painter.ts";
import { type Palette, readPalette } from "./palette.ts";
import { idOf, type Scene, sceneOf } from "./scene.ts";
import { markAt, nearestOn, type Step, stepFrom } from "./walk.ts";

export interface Point {
  readonly x: number;
  readonly y: number;
}

const PIXEL_RATIO_MAX = 2;
const NONE = -1;

export class CanvasController implements Redrawn {
  assigns: SpacetimeAssigns;
  scene: Scene;
  size: Size = { width: 0, height: 0 };
  layout: Layout;
  axis: Axis = "time";
  isPlaying = false;
  isFollowing = true;
  selection: string | null = null;
  /** Called when follow mode starts or ends. */
  onFollowing: (isFollowing: boolean) => void = () => undefined;
  readonly push: (params: Params) => void;
  #camera: Camera | null = null;
  #cursor = NONE;
  #hover = NONE;
  #palette: Palette | null = null;
  #painter: Painter | null = null;
  onChange: Redrawn["onChange"];

  constructor(assigns: SpacetimeAssigns, push: (params: Params) => void) {
    this.assigns = assigns;
    this.push = push;
    this.scene = sceneOf(assigns);
    this.layout = layoutOf(this.size, assigns.lines);
  }

  get camera(): Camera {
    const { along } = this.layout;
    const camera = this.#camera ?? firstCamera(this.scene, this.axis, along);
    return this.isFollowing ? atEnd(extentOf(this.scene, this.axis), camera.scale, along) : camera;
  }

  /** The mark the keyboard is on; -1 when the keyboard is not in use or its event has left. */
  get cursor(): number {
    return this.#indexOf(this.#cursor);
  }

  take(assigns: SpacetimeAssigns): void {
    const before = this.assigns;
    this.assigns = assigns;
    this.onChange?.();
    if (
      assigns.folded === before.folded &&
      assigns.lines === before.lines &&
      assigns.chunks === before.chunks
    ) {
      if (!assigns.held) this.scene = { ...this.scene, nowUs: assigns.nowUs };
      return;
    }
    const anchor = this.isFollowing || this.axis === "time" ? NONE : this.#middleMark();
    const [ordinal, place] = [anchor + this.scene.from, this.scene.layer[anchor] ?? 0];
    this.scene = sceneOf(assigns);
    this.layout = layoutOf(this.size, assigns.lines);
    const moved = anchor < 0 ? NONE : this.#indexOf(ordinal);
    if (moved >= 0 && this.#camera !== null) {
      const start = this.#camera.start + (this.scene.layer[moved] as number) - place;
      this.#camera = { ...this.#camera, start };
    }
  }

  resize(size: Size): void {
    this.size = size;
    this.layout = layoutOf(size, this.assigns.lines);
    this.onChange?.();
  }

  setAxis(axis: Axis): void {
    if (axis === this.axis) return;
    const mark = this.isFollowing ? NONE : this.#middleMark();
    this.axis = axis;
    this.#camera = null;
    this.onChange?.();
    if (mark >= 0) this.goTo(mark);
  }

  pan(px: number): void {
    const extent = extentOf(this.scene, this.axis);
    this.#camera = panBy(this.camera, px, extent, this.layout.along);
    this.#setFollowing(px < 0 && isAtEnd(this.#camera, extent, this.layout.along));
  }

  zoom(factor: number, at: number = this.layout.along / 2): void {
    const room = { extent: extentOf(this.scene, this.axis), axis: this.axis };
    this.#camera = zoomAt(this.camera, { factor, at }, room, this.layout.along);
    this.onChange?.();
  }

  fit(): void {
    this.#camera = fitAll(extentOf(this.scene, this.axis), this.layout.along);
    this.#setFollowing(false);
  }

  follow(): void {
    this.#setFollowing(true);
  }

  /** Scrolls an event into view and stops following. */
  goTo(at: number): void {
    if (at < 0) return;
    this.#camera = show(this.camera, placeOf(this.scene, this.axis, at), this.layout.along);
    this.#setFollowing(false);
  }

  showOrdinal(ordinal: number): void {
    this.goTo(this.#indexOf(ordinal));
  }

  /** Stops following without moving the camera. */
  stay(): void {
    this.#setFollowing(false);
  }

  /** Moves the keyboard's mark; the first key press only finds a place to start. Returns the mark, or -1. */
  step(step: Step): number {
    const from = this.cursor >= 0 ? (this.scene.markOf[this.cursor] as number) : this.#startMark();
    const to = this.cursor < 0 ? from : stepFrom(this.scene, from, step, this.axis);
    if (to < 0) return NONE;
    this.setCursor(to);
    return to;
  }

  setCursor(at: number): void {
    this.#cursor = at < 0 ? NONE : at + this.scene.from;
    this.goTo(at);
    this.onChange?.();
  }

  setHover(at: number): void {
    if (at === this.#indexOf(this.#hover)) return;
    this.#hover = at < 0 ? NONE : at + this.scene.from;
    this.onChange?.();
  }

  select(selection: string | null): void {
    this.selection = selection;
    this.onChange?.();
  }

  /** Converts a point of the frame to the plot's along and across coordinates. */
  plotPoint({ x, y }: Point): { along: number; across: number } {
    const { isVertical, gutter } = this.layout;
    return isVertical ? { along: y - gutter, across: x } : { along: x - gutter, across: y };
  }

  /** The mark at a point of the frame; -1 when there is none. */
  markAt(point: Point, slopPx: number): number {
    const { along, across } = this.plotPoint(point);
    if (along < 0 || this.scene.count === 0) return NONE;
    const line = lineAt(this.layout, across, this.scene.lineCount);
    return markAt(this.scene, { axis: this.axis, camera: this.camera }, { line, px: along }, slopPx);
  }

  /** The line whose label is at a point, or undefined outside the labels. */
  nameAt(point: Point): string | undefined {
    const { along, across } = this.plotPoint(point);
    if (along >= 0) return undefined;
    return this.assigns.lines[lineAt(this.layout, across, this.scene.lineCount)]?.id;
  }

  /** Where an event is drawn. */
  pointAt(at: number): Point {
    const along = (placeOf(this.scene, this.axis, at) - this.camera.start) * this.camera.scale;
    const across = this.layout.top + ((this.scene.line[at] ?? 0) + 0.5) * this.layout.lane;
    const { isVertical, gutter } = this.layout;
    return isVertical ? { x: across, y: gutter + along } : { x: gutter + along, y: across };
  }

  idAt(at: number): string {
    return idOf(this.scene, at);
  }

  forgetColours(): void {
    this.#palette = null;
    this.onChange?.();
  }

  draw(canvas: HTMLCanvasElement): void {
    if (this.size.width === 0) return;
    const context = canvas.getContext("2d");
    if (context === null) return;
    this.#palette ??= readPalette(canvas);
    const ratio = Math.min(PIXEL_RATIO_MAX, window.devicePixelRatio || 1);
    const [width, height] = [Math.round(this.size.width * ratio), Math.round(this.size.height * ratio)];
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    this.#painter ??= new Painter();
    this.#painter.paint(context, this.#scenery(this.#palette), ratio);
  }

  #scenery(palette: Palette): Scenery {
    const { scene, size, layout, axis, camera, selection } = this;
    const { lines, answers } = this.assigns;
    return {
      scene,
      lines,
      size,
      layout,
      axis,
      camera,
      palette,
      cones: this.#conesOf(answers),
      path: (answers.other?.path ?? []).map(({ at }) => this.#indexOf(at)).filter((at) => at >= 0),
      other: answers.other === null ? NONE : this.#indexOf(answers.other.at),
      cursor: this.cursor,
      hover: this.#indexOf(this.#hover),
      selection,
    };
  }

  #conesOf({ focus }: SpacetimeAnswers): Cones | null {
    const at = focus === null ? NONE : this.#indexOf(focus.at);
    const isOfThese = focus !== null && focus.clock.length === this.scene.lineCount;
    return at < 0 || !isOfThese ? null : { at, clock: focus.clock, future: focus.future };
  }

  #indexOf(ordinal: number): number {
    const at = ordinal - this.scene.from;
    return at >= 0 && at < this.scene.count ? at : NONE;
  }

  /** A mark about in the middle of the viewport. */
  #middleMark(): number {
    const { camera, scene } = this;
    const place = camera.start + this.layout.along / 2 / camera.scale;
    const found = scene.marks
      .map((_, line) => nearestOn(scene, line, this.axis, place))
      .filter((at) => at >= 0);
    const gap = (at: number) => Math.abs(placeOf(scene, this.axis, at) - place);
    return found.reduce((best, at) => (best < 0 || gap(at) < gap(best) ? at : best), NONE);
  }

  /** Where the keyboard begins: on the selected event, or in the middle. */
  #startMark(): number {
    const { focus } = this.assigns.answers;
    const selected = focus === null ? NONE : this.#indexOf(focus.at);
    return selected >= 0 ? (this.scene.markOf[selected] as number) : this.#middleMark();
  }

  #setFollowing(isFollowing: boolean): void {
    this.onChange?.();
    if (isFollowing === this.isFollowing) return;
    if (!isFollowing) this.#camera ??= this.camera;
    this.isFollowing = isFollowing;
    this.push({ hold: !isFollowing && this.isPlaying });
    this.onFollowing(isFollowing);
  }
}
