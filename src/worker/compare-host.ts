/**
 * The worker side of a comparison: two runs in lockstep, or variants, advanced in time slices short enough to answer requests in between.
 *
 * Invariants
 * - A programmer error in one of the runs ends the comparison with an error message, and the host survives.
 * - The series come from the same views that the pages use.
 */

import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { differenceOf } from "#analysis/compare/difference.ts";
import { type Divergence, Lockstep } from "#analysis/compare/divergence.ts";
import { firstFieldDifference } from "#analysis/compare/field-difference.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Target } from "#analysis/timeline/target.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { type BandSubject, readBandSubject } from "#analysis/variants/band-subject.ts";
import { openVariant } from "#analysis/variants/open-variant.ts";
import { type VariantRecord, VariantRecorder } from "#analysis/variants/recorder.ts";
import { describeError, labelNode, ok } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { readMoves } from "#mabeam/platform/index.ts";
import { readVariables, variablesOf } from "#mabeam/variables/index.ts";
import type { MetricSeries, RunAssigns, ViewName } from "./assigns/views.ts";
import { changeFeatures } from "./change-features.ts";
import type {
  CompareApi,
  CompareFacts,
  CompareProgress,
  DivergenceFacts,
  Look,
  LookRequest,
  RunCurves,
  RunSpec,
  VariantRequest,
  Variations,
} from "./compare-protocol.ts";
import type { Driving, LiveView } from "./live-view.ts";
import { type LoadResource, loadSpec, openSpec } from "./open-spec.ts";
import type { CarriedParameters, FeatureChange, Parameters, Reply } from "./protocol.ts";
import { bugProblem, variationsOf } from "./variations.ts";
import { withMeasurementSeries } from "./views/board/measurement-board.ts";
import { eventRow } from "./views/event-rows.ts";
import { createView, loadView } from "./views/index.ts";
import { createTelemetryView } from "./views/telemetry-view.ts";

export interface CompareHostOptions {
  /** The wall clock in milliseconds. It is read only to limit a time slice. */
  readonly clock: () => number;
  readonly loadResource: LoadResource;
}

const PIECE_MS = 100;
const PIECE_EVENTS = 2_000;
/** Two more worlds beside the one on the screen have to fit into the memory of a tab. */
const PROCESSES_MAX = 100_000;
const TOO_LARGE = `This run has more than ${PROCESSES_MAX} processes: too large to compare, which needs two more copies in memory.`;
const NONE_OPEN = { ok: false, error: "Nothing is being compared; choose what to change first." } as const;

export class CompareHost implements CompareApi {
  readonly #options: CompareHostOptions;
  readonly #variants: VariantHost;
  #lockstep: Lockstep | undefined;
  /** The specification of run B, and a viewport on it that is created on first use. */
  #b: RunSpec | undefined;
  #viewport: CompareViewport | undefined;

  constructor(options: CompareHostOptions) {
    this.#options = options;
    this.#variants = new VariantHost(options.loadResource);
  }

  async variations(scenario: string, parameters?: Parameters): Promise<Reply<Variations>> {
    return variationsOf(scenario, parameters);
  }

  async changeFeatures(change: FeatureChange): Promise<Reply<CarriedParameters>> {
    return changeFeatures(change);
  }

  async open(a: RunSpec, b: RunSpec): Promise<Reply> {
    this.#lockstep = undefined;
    this.#viewport = undefined;
    this.#b = b;
    const problem = bugProblem([...(a.defects ?? []), ...(b.defects ?? [])]);
    if (problem !== undefined) return { ok: false, error: problem };
    const left = await openSpec(a, this.#options.loadResource);
    if (!left.ok) return left;
    const right = await openSpec(b, this.#options.loadResource);
    if (!right.ok) return right;
    this.#lockstep = new Lockstep(left.value, right.value);
    return { ok: true, value: null };
  }

  async advance(untilUs: number): Promise<Reply<CompareProgress>> {
    return this.#with((lockstep) => {
      const endMs = this.#options.clock() + PIECE_MS;
      while (lockstep.atUs < untilUs && this.#options.clock() < endMs) {
        lockstep.advance(untilUs, PIECE_EVENTS);
        if (isTooLarge(lockstep.a) || isTooLarge(lockstep.b)) return { ok: false, error: TOO_LARGE };
      }
      return { ok: true, value: progressOf(lockstep) };
    });
  }

  async facts(): Promise<Reply<CompareFacts>> {
    return this.#with((lockstep) => {
      const { a, b } = lockstep;
      const rows = differenceOf(a, b);
      return { ok: true, value: { ...progressOf(lockstep), rows, a: curvesOf(a), b: curvesOf(b) } };
    });
  }

  async look(request: LookRequest): Promise<Reply<Look>> {
    const spec = this.#b;
    if (this.#lockstep === undefined || spec === undefined) return NONE_OPEN;
    await loadView(request.view);
    if (this.#viewport === undefined) {
      const run = await openSpec(spec, this.#options.loadResource);
      if (!run.ok) return run;
      if (spec !== this.#b) return NONE_OPEN;
      this.#viewport = new CompareViewport(run.value, this.#options.clock);
    }
    const sight = this.#viewport;
    return this.#with(() => ({ ok: true, value: sight.look(request, PIECE_MS) }));
  }

  async readBandSubject(run: RunSpec): Promise<Reply<BandSubject>> {
    return this.#inPiece(async () => {
      const loaded = await loadSpec(run, this.#options.loadResource);
      return loaded.ok ? readBandSubject(loaded.value.source, run.parameters ?? {}) : loaded;
    });
  }

  async advanceVariant(request: VariantRequest): Promise<Reply<VariantRecord>> {
    return this.#inPiece((hasTime) => this.#variants.advance(request, hasTime));
  }

  #inPiece<T>(work: (hasTime: () => boolean) => Promise<Reply<T>>): Promise<Reply<T>> {
    const { clock } = this.#options;
    const endMs = clock() + PIECE_MS;
    return work(() => clock() < endMs).catch((error: unknown) => ({
      ok: false,
      error: describeError(error),
    }));
  }

  #with<T>(work: (lockstep: Lockstep) => Reply<T>): Reply<T> {
    if (this.#lockstep === undefined) return NONE_OPEN;
    try {
      const reply = work(this.#lockstep);
      if (!reply.ok) this.#lockstep = undefined;
      return reply;
    } catch (error) {
      this.#lockstep = undefined;
      const why = describeError(error);
      return { ok: false, error: `One of the runs stopped with an internal error: ${why}` };
    }
  }
}

function isTooLarge({ world }: Run): boolean {
  return world.nodes.reduce((sum, node) => sum + node.processCount, 0) > PROCESSES_MAX;
}

function progressOf({ a, b, atUs, content, course }: Lockstep): CompareProgress {
  return { atUs, content: factsOf(a, b, content), course: factsOf(a, b, course) };
}

function factsOf(a: Run, b: Run, divergence: Divergence | undefined): DivergenceFacts | null {
  if (divergence === undefined) return null;
  const { atUs, node, common } = divergence;
  return {
    atUs,
    node: labelNode(node, a.world.scenario.outsideNode),
    a: divergence.a === undefined ? null : eventRow(a.world.nodes, divergence.a),
    b: divergence.b === undefined ? null : eventRow(b.world.nodes, divergence.b),
    field: divergence.a && divergence.b && firstFieldDifference(divergence.a.payload, divergence.b.payload),
    common,
  };
}

const AT_REST: Driving = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

/** The comparison's table leads with what the clients lost, and so do its charts. */
function readClientSeries(run: Run, timeS: readonly number[]): Readonly<Record<string, MetricSeries>> {
  const seconds = readTrafficSeconds(run);
  if (seconds.length === 0) return {};
  // A long run's points are several seconds apart, so each is the mean since the one before.
  const spans = timeS.map((toS, at) =>
    seconds.filter(({ atS }) => atS <= toS && atS > (timeS[at - 1] ?? toS - 1)),
  );
  const titles = [
    ["failed", "Failed requests"],
    ["late", "Late answers"],
  ] as const;
  return Object.fromEntries(
    titles.map(([field, title]) => {
      const rates = spans.map((span) =>
        span[0]?.[field] == null ? null : sumBy(span, (one) => one[field] ?? 0) / span.length,
      );
      return [
        `clients.${field}`,
        { id: `clients.${field}`, title, unit: "per s", lines: { [field]: rates } },
      ];
    }),
  );
}

function curvesOf(run: Run): RunCurves {
  const { timeS, series } = createTelemetryView().render(run, AT_REST, {});
  const history = variablesOf(readVariables(run.world.nodes)).flatMap(
    ({ spec: { name }, history: versions }) =>
      versions.map(({ version, value }) => {
        const activation = run.scoreboard.activations.find(
          (one) => one.variable === name && one.version === version,
        );
        return { atUs: activation?.atUs ?? 0, variable: name, value };
      }),
  );
  const moves = readMoves(run.world.nodes).map(({ atUs, variable, value }) => ({ atUs, variable, value }));
  return {
    telemetry: { timeS, series: { ...readClientSeries(run, timeS), ...withMeasurementSeries(run, series) } },
    variables: { history: [...history, ...moves].toSorted((a, b) => a.atUs - b.atUs) },
  };
}

/** A band's values, each shortened and not, and its baselines fit. The variant that was asked for longest ago is dropped. */
const OPEN_MAX = 56;

/** The worker side of variants that the page follows. It keeps their worlds open, so that a run that grows is not computed again. */
class VariantHost {
  readonly #loadResource: LoadResource;
  readonly #open = new Map<string, VariantRecorder>();

  constructor(loadResource: LoadResource) {
    this.#loadResource = loadResource;
  }

  async advance(request: VariantRequest, hasTime: () => boolean): Promise<Reply<VariantRecord>> {
    const { id, variant, fromS, untilS, hasDetails } = request;
    let recorder = this.#open.get(id);
    this.#open.delete(id);
    if (!recorder?.extend(variant)) {
      const loaded = await loadSpec(variant, this.#loadResource);
      if (!loaded.ok) return loaded;
      const run = openVariant(loaded.value.source, loaded.value.variant);
      if (!run.ok) return ok({ seconds: [], problem: run.error });
      recorder = new VariantRecorder(run.value, variant, hasDetails);
    }
    this.#open.set(id, recorder);
    for (const oldest of [...this.#open.keys()].slice(0, -OPEN_MAX)) this.#open.delete(oldest);
    recorder.advance(untilS, hasTime);
    return ok({ seconds: recorder.seconds.slice(fromS), problem: recorder.problem });
  }
}

// A seekable copy of run B for side-by-side pages, separate from the two lockstep runs. Created on first use.
//
// Invariants
// - B is drawn by the same live views as the run on screen, from a complete run.
// - Views cache what they have read, so they are recreated after a jump.

const EVENTS_PER_SLICE = 256;

/** Half the checkpoint budget of the run on screen, because this run is only viewed. */
const BUDGET_BYTES = 32 * 1024 * 1024;
const CHECKPOINT_EVERY_MS = 40;

class CompareViewport {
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
