/**
 * Renders the mounted views, diffs them against what the page holds, and packs the patches into one frame message.
 *
 * Invariants
 * - The page holds exactly what `sent` says once it has applied the frames up to the acknowledged one.
 * - All views of a frame are rendered from the same moment of the run.
 * - Big fields travel as transferables: a typed array handed over is never used again here.
 */

import type { Run } from "#analysis/run/run.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import type { ViewName } from "./assigns/views.ts";
import type { Background } from "./background.ts";
import { diff, type Patch } from "./diff.ts";
import type { Driving, LiveView, ViewParams } from "./live-view.ts";
import type { FrameMessage, MountRequest } from "./protocol.ts";
import { createView } from "./views/index.ts";

interface Mounted {
  /** Undefined while its code is being fetched. */
  view: LiveView<ViewName> | undefined;
  params: ViewParams;
  sent: unknown;
}

export interface Frames {
  mount(request: MountRequest): void;
  unmount(view: ViewName): void;
  /** Forgets what was sent. Called when another run opens. */
  reset(): void;
  acknowledged(frameId: number): void;
  /** Lets the next frame follow without an acknowledgement. The port keeps their order. */
  stopAwaiting(): void;
  /** Whether the page has yet to acknowledge the newest frame. */
  isAwaited(): boolean;
  /** Whether a mounted view wants a frame at every refresh of the display. */
  isSmooth(): boolean;
  /** The unfinished work of a mounted view. */
  background(): Background | undefined;
  /** The next frame, or undefined when nothing changed. Call it only while no frame is awaited. */
  take(driven: Driven): { readonly message: FrameMessage; readonly transfer: Transferable[] } | undefined;
}

/** The source from which a frame is rendered. */
export interface Driven {
  readonly run: Run;
  readonly timeline: Timeline;
  driving(): Driving;
}

export function createFrames(): Frames {
  const mounted = new Map<ViewName, Mounted>();
  let frameId = 0;
  let acknowledgedId = 0;
  /** Views cache what they have read, so they are recreated after a jump. Diffs stay relative to what the page holds. */
  let jumps = 0;
  return {
    mount({ view, params }) {
      const existing = mounted.get(view);
      if (existing !== undefined) existing.params = params;
      else mounted.set(view, { view: undefined, params, sent: undefined });
    },
    unmount: (view) => void mounted.delete(view),
    reset() {
      for (const [name, entry] of mounted)
        mounted.set(name, { view: undefined, params: entry.params, sent: undefined });
      acknowledgedId = frameId;
    },
    acknowledged(id) {
      acknowledgedId = Math.max(acknowledgedId, id);
    },
    stopAwaiting() {
      acknowledgedId = frameId;
    },
    isAwaited: () => acknowledgedId < frameId,
    isSmooth: () => [...mounted.values()].some(({ view }) => view?.isSmooth === true),
    background: () => [...mounted.values()].find(({ view }) => view?.background?.isBusy)?.view?.background,
    take(driven) {
      const patches: { view: ViewName; patch: Patch }[] = [];
      const transfer: Transferable[] = [];
      const driving = driven.driving();
      const { run, timeline } = driven;
      if (timeline.jumps !== jumps) {
        jumps = timeline.jumps;
        for (const entry of mounted.values()) entry.view = undefined;
      }
      for (const [name, entry] of mounted) {
        if (driving.openingAtUs !== undefined && name !== "run" && name !== "timeline") continue;
        entry.view ??= createView(name);
        if (entry.view === undefined) continue;
        const { view } = entry;
        if (view.background !== undefined) view.background.isDeferred = true;
        const assigns = tryReading(run.world, () => view.render(run, driving, entry.params, timeline));
        if (assigns === undefined) continue;
        const patch = diff(entry.sent, assigns);
        entry.sent = assigns;
        if (patch === undefined) continue;
        patches.push({ view: name, patch });
        collectBuffers(patch, transfer);
      }
      if (patches.length === 0) return undefined;
      return { message: { kind: "frame", frameId: ++frameId, patches }, transfer };
    },
  };
}

/** Collects the buffers of the typed arrays that a patch replaces. Views allocate such fields for each frame. */
function collectBuffers(patch: Patch, transfer: Transferable[]): void {
  if (patch.kind === "merge") {
    for (const part of Object.values(patch.changed)) collectBuffers(part, transfer);
    return;
  }
  const { value } = patch;
  if (ArrayBuffer.isView(value)) transfer.push(value.buffer as ArrayBuffer);
  else if (typeof value === "object" && value !== null && !Array.isArray(value)) {
    for (const field of Object.values(value))
      if (ArrayBuffer.isView(field)) transfer.push(field.buffer as ArrayBuffer);
  }
}
