/**
 * Scrubbing: while the timeline is clicked or dragged, the page shows the recorded frame nearest to the pointer, and the worker seeks
 * only when the pointer rests. Where frames are sparse or missing it seeks during the drag too, and its frames fill the gaps.
 *
 * Invariants
 * - All views on the screen come from one frame. To the rest of the page it is a moment that a seek passes: `seekPercent` is set.
 * - A scrub ends with the worker's own frame at the pointer's last position, unless another seek or run replaces it.
 * - Once a command waits for it, the pointer no longer changes its target.
 * - At most one request is under way.
 */

import { isSameRunAs, liveAssigns, type RunState, type RunStore } from "../state/run-store.ts";
import type { Session } from "../state/session.ts";
import { addRunProblem, isLocked, type UiState, type UiStore } from "../state/ui-store.ts";
import { type Frame, nearestFrame, ownerOf, RecordedFrames } from "./recorded-frames.ts";

type Assigns = RunState["assigns"];

interface Page {
  readonly session: Pick<Session, "client">;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

/** From the first move of the pointer until the worker has arrived. */
interface Drag {
  readonly began: RunState;
  us: number;
  /** The newest request. */
  sent?: { readonly us: number; readonly id: number };
  isSending?: boolean;
  isSeekWanted?: boolean;
  timer?: ReturnType<typeof setTimeout> | undefined;
  shown?: Frame | undefined;
  readonly waiting: ((hasArrived: boolean) => void)[];
}

/** The worker is asked once the pointer has found no other frame for this long. One slow paint must not count as a rest. */
export const REST_MS = 120;

/** Unique in the page, because the worker outlives a scrubber. */
let seekId = 0;

export class Scrubber {
  readonly #page: Page;
  readonly #frames = new RecordedFrames();
  #drag: Drag | undefined;
  /** The worker's newest assigns, and their frame if it is whole. */
  #live: Assigns = {};
  #liveFrame: Frame | undefined;
  #asked = "";

  constructor(page: Page) {
    this.#page = page;
  }

  /** Records frames until the returned function is called. A drag that is under way then still gets its seek. */
  start(): () => void {
    const { runStore } = this.#page;
    this.#follow(runStore.getState());
    const stop = runStore.subscribe(() => this.#follow(runStore.getState()));
    runStore.setState({ jumpTo: (us) => this.jumpTo(us) });
    return () => {
      stop();
      runStore.setState({ jumpTo: undefined });
      this.seekNow();
      this.#end(false);
    };
  }

  /** Shows the frame nearest to a time of the simulated range and seeks at once, as for a click or a single key press. */
  jumpTo(us: number): void {
    const drag = this.#aimAt(us);
    if (drag === undefined) return;
    this.#show(drag);
    this.seekNow();
  }

  /** Shows the frame nearest to a time of the simulated range. */
  moveTo(us: number): void {
    const { run } = this.#live;
    if (this.#drag === undefined && run?.nowUs === us && !run.playing && run.seekPercent === null) return;
    const drag = this.#aimAt(us);
    if (drag === undefined) return;
    const before = drag.shown;
    this.#show(drag);
    if (drag.shown === before && drag.timer !== undefined) return;
    clearTimeout(drag.timer);
    drag.timer = setTimeout(() => this.seekNow(), REST_MS);
  }

  /** Undefined if the target may not change now. */
  #aimAt(us: number): Drag | undefined {
    const { runStore, uiStore } = this.#page;
    const began = runStore.getState();
    if (this.#liveFrame === undefined || !isConnected(began) || isLocked(uiStore, "time")) return undefined;
    this.#drag ??= { began, us, waiting: [] };
    if (this.#drag.waiting.length > 0) return undefined;
    this.#drag.us = us;
    return this.#drag;
  }

  /** Asks the worker for the pointer's moment without waiting for the pointer to rest. */
  seekNow(): void {
    const drag = this.#drag;
    if (drag === undefined) return;
    clearTimeout(drag.timer);
    drag.timer = undefined;
    drag.isSeekWanted = drag.sent?.us !== drag.us;
    if (!drag.isSeekWanted) this.#endIfArrived(drag);
    else if (!drag.isSending) void this.#send(drag);
  }

  async #send(drag: Drag): Promise<void> {
    const { session, uiStore } = this.#page;
    drag.sent = { us: drag.us, id: ++seekId };
    drag.isSeekWanted = false;
    drag.isSending = true;
    const reply = await session.client.transport({ kind: "seek", ...drag.sent });
    drag.isSending = false;
    if (drag !== this.#drag) return;
    if (!reply.ok) {
      addRunProblem(uiStore, reply.error);
      this.#end(false);
    } else if (drag.isSeekWanted) this.seekNow();
  }

  /** See `Scrub.settle`. */
  readonly #settle = (isReplaced = false): Promise<boolean> =>
    new Promise((resolve) => {
      const drag = this.#drag;
      if (drag === undefined) return resolve(true);
      const isNeeded = !isReplaced || drag.waiting.length > 0;
      drag.waiting.push(resolve);
      if (isNeeded) this.seekNow();
      else this.#end(true);
    });

  #follow(state: RunState): void {
    const live = liveAssigns(state);
    const isNew = live !== this.#live;
    if (isNew) this.#record(live);
    const drag = this.#drag;
    if (drag === undefined) return;
    if (!isSameRunAs(drag.began, state) || !isConnected(state)) this.#end(false);
    else if (isNew && !this.#endIfArrived(drag)) this.#show(drag);
  }

  #record(live: Assigns): void {
    // The first frame of a run replaces all assigns; later ones keep those that are unchanged.
    const isOtherRun = live.run?.parameters !== this.#live.run?.parameters;
    if (isOtherRun) this.#frames.clear();
    if (isOtherRun && this.#drag !== undefined) this.#drag.shown = undefined;
    this.#live = live;
    const ui = this.#page.uiStore.getState();
    const frame = frameOf(live, ui);
    this.#liveFrame = frame;
    const asked = `${frame?.layout} ${frame?.inspected}`;
    // The first frame after a change of parameters may have been rendered before it.
    if (frame !== undefined && asked === this.#asked && ui.lens in live) this.#frames.add(frame);
    this.#asked = asked;
  }

  #show(drag: Drag): void {
    const { runStore, uiStore } = this.#page;
    const live = this.#live;
    const { timeline } = live;
    const own = this.#liveFrame;
    const scrub = { us: drag.us, live, settle: this.#settle };
    if (timeline === undefined || own === undefined) {
      runStore.setState({ assigns: live, scrub });
      return;
    }
    const ui = uiStore.getState();
    const layout = layoutOf(live, ui);
    const kept = drag.shown?.layout === layout ? [drag.shown] : [];
    const frame = nearestFrame([own, ...kept, ...this.#frames.of(layout)], timeline, drag.us) ?? own;
    const isShown = frame === drag.shown;
    drag.shown = frame;
    runStore.setState(isShown ? { scrub } : { assigns: assignsOf(frame, live, ui), scrub });
  }

  #endIfArrived({ sent, us }: Drag): boolean {
    const { run } = this.#live;
    const hasArrived = sent?.us === us && run?.seekId === sent.id && run.seekPercent === null;
    if (hasArrived) this.#end(true);
    return hasArrived;
  }

  #end(hasArrived: boolean): void {
    const drag = this.#drag;
    if (drag === undefined) return;
    this.#drag = undefined;
    clearTimeout(drag.timer);
    this.#page.runStore.setState((state) => ({ assigns: liveAssigns(state), scrub: undefined }));
    for (const resolve of drag.waiting) resolve(hasArrived);
  }
}

const isConnected = ({ connection: { kind } }: RunState): boolean =>
  kind === "live" || kind === "unresponsive";

function layoutOf(assigns: Assigns, { lens, params, level }: UiState): string {
  const views = Object.keys(assigns).filter((view) => view !== "inspector");
  return JSON.stringify([views.sort(), params[lens] ?? {}, level]);
}

function inspectedOf({ selection, params }: UiState): string {
  return JSON.stringify([selection, params.inspector]);
}

function frameOf(live: Assigns, ui: UiState): Frame | undefined {
  const { timeline, ...assigns } = live;
  if (timeline === undefined || assigns.run === undefined) return undefined;
  const atUs = assigns.run.nowUs;
  const [layout, inspected] = [layoutOf(live, ui), inspectedOf(ui)];
  return { atUs, owner: ownerOf(timeline, atUs), layout, inspected, undo: timeline.undo, assigns };
}

/** The frame's views, with the playback state and the timeline of the present. */
function assignsOf({ assigns, atUs, undo, inspected }: Frame, live: Assigns, ui: UiState): Assigns {
  const { run, inspector, ...views } = assigns;
  if (run === undefined || live.run === undefined || live.timeline === undefined) return live;
  const { slowMotion: _ended, isLagging: _over, reachedSpeed: _past, ...recorded } = run;
  const { speed, untilUs } = live.run;
  return {
    ...views,
    ...(inspector !== undefined && inspected === inspectedOf(ui) && { inspector }),
    run: { ...recorded, playing: false, eventsPerSecond: 0, seekPercent: 0, speed, untilUs },
    timeline: { ...live.timeline, nowUs: atUs, undo },
  };
}
