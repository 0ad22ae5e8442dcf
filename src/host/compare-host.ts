/**
 * The worker side of a comparison: two runs in lockstep, or variants, advanced in time slices short enough to answer requests in between.
 *
 * Invariants
 * - A programmer error in one of the runs ends the comparison with an error message, and the host survives.
 * - The series come from the same views that the pages use.
 */

import { readTrafficSeconds } from "../analysis/cluster/traffic.ts";
import { differenceOf } from "../analysis/compare/difference.ts";
import { type Divergence, Lockstep } from "../analysis/compare/divergence.ts";
import { firstFieldDifference } from "../analysis/compare/field-difference.ts";
import type { Run } from "../analysis/run/run.ts";
import { type BandSubject, readBandSubject } from "../analysis/variants/band-subject.ts";
import type { VariantRecord } from "../analysis/variants/recorder.ts";
import { describeError, labelNode } from "../engine/base/index.ts";
import { sumBy } from "../engine/numeric/index.ts";
import { readVariables, variablesOf } from "../platform/mabeam/variables/index.ts";
import type { MetricSeries } from "./assigns/views.ts";
import { withMeasurementSeries } from "./board/measurement-board.ts";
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
import { CompareViewport } from "./compare-viewport.ts";
import type { Driving } from "./live-view.ts";
import { type LoadResource, loadSpec, openSpec } from "./open-spec.ts";
import type { CarriedParameters, FeatureChange, Parameters, Reply } from "./protocol.ts";
import { VariantHost } from "./variant-host.ts";
import { bugProblem, variationsOf } from "./variations.ts";
import { eventRow } from "./views/event-rows.ts";
import { loadView } from "./views/index.ts";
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
  return {
    telemetry: { timeS, series: { ...readClientSeries(run, timeS), ...withMeasurementSeries(run, series) } },
    variables: { history },
  };
}
