/**
 * A seekable copy of run B for side-by-side pages, separate from the two lockstep runs. Created on first use.
 *
 * Invariants
 * - B is drawn by the same live views as the run on screen, from a complete run.
 * - Views cache what they have read, so they are recreated after a jump.
 */

import type { Run } from "../analysis/run/run.ts";
import type { Target } from "../analysis/timeline/target.ts";
import { Timeline } from "../analysis/timeline/timeline.ts";
import type { RunAssigns, ViewName } from "./assigns/views.ts";
import type { Look, LookRequest } from "./compare-protocol.ts";
import type { Driving, LiveView } from "./live-view.ts";
import { createView } from "./views/index.ts";

const EVENTS_PER_SLICE = 256;
const AT_REST: Driving = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

/** Half the checkpoint budget of the run on screen, because this run is only viewed. */
const BUDGET_BYTES = 32 * 1024 * 1024;
const CHECKPOINT_EVERY_MS = 40;

export class CompareViewport {
  readonly #timeline: Timeline;
  readonly #clock: () => number;
  readonly #views = new Map<ViewName, LiveView<ViewName>>();
  #goalUs: number | undefined;
  #jumps = 0;

  /** `clock`: wall clock in milliseconds; it decides when to checkpoint and when to reply. */
  constructor(run: Run, clock: () => number) {
    run.world.flights.recording = true;
    this.#clock = clock;
    this.#timeline = new Timeline({
      run,
      meter: clock,
      interval: CHECKPOINT_EVERY_MS,
      budgetBytes: BUDGET_BYTES,
    });
  }

  get run(): Run {
    return this.#timeline.run;
  }

  /** Seeks for at most `budgetMs`, and renders the view on arrival. The view's code must already be loaded. */
  look({ view, params, atUs }: LookRequest, budgetMs: number): Look {
    const target: Target = { kind: "time", us: atUs };
    const timeline = this.#timeline;
    const endMs = this.#clock() + budgetMs;
    if (this.#goalUs !== atUs) timeline.seek(target);
    this.#goalUs = atUs;
    let isThere = false;
    do {
      if (this.run.stopped) this.run.goOn();
      isThere = timeline.goTowards(target, EVENTS_PER_SLICE);
    } while (!isThere && this.#clock() < endMs);
    const { nowUs } = this.run.world;
    if (!isThere) return { atUs: nowUs, assigns: null };
    const render = (name: ViewName) =>
      this.#viewOf(name)?.render(this.run, AT_REST, name === view ? params : {});
    return { atUs: nowUs, assigns: render(view) ?? null, run: render("run") as RunAssigns };
  }

  #viewOf(name: ViewName): LiveView<ViewName> | undefined {
    if (this.#timeline.jumps !== this.#jumps) this.#views.clear();
    this.#jumps = this.#timeline.jumps;
    const view = this.#views.get(name) ?? createView(name);
    if (view !== undefined) this.#views.set(name, view);
    return view;
  }
}
