/**
 * The scenario in which each node of the platform also runs a user's Elixir application. The setting `app.key` is that key
 * of the application's environment, and `:telemetry` events feed metrics, so the agents can tune code that knows nothing of them.
 */

/**
 * With `platform_feature/0`, the application runs on every node of the platform. The function returns a
 * keyword list with the short options, or with these long options of [`defineFeature`](docs/reference/api.md#definefeature). Field names are in snake
 * case, such as `at_most` and `settle_ms`.
 *
 * | option | meaning |
 * |---|---|
 * | `settings` | `"cache.ttl_ms": [initial: 50, min: 10, max: 10_000]` is what `Application.get_env(:cache, :ttl_ms)` returns, whatever the configuration or `put_env` says. Values have the type of `initial`: an integer, a float, a boolean, or an atom or string with `choices`. |
 * | `metrics` | `"cache.hits": [kind: :counter, event: [:cache, :read], measurement: :hit]` adds up that measurement. Without one, a counter counts the events. A `:gauge` or `:histogram` needs one. |
 * | `objectives` | `in_time: [target: 0.95, event: [:shop, :done], measurement: :good]` is a [service-level objective](docs/objectives.md). Each such event is a bad outcome if that measurement is 0, and a good one if it is any other number. |
 * | `requests` | the [roles of the metrics](docs/your-service.md), such as `[sent: "shop.sent", latency: "shop.latency_ms", within_ms: 400]` |
 * | `variables` | A list of live variables, without functions. One with a `setting` and no `objective` is left to [your own agents](docs/agents.md#tune-a-service). |
 * | `interests` | a keyword list of [interests](docs/tuning.md#interests), such as `fresh: [metric: "cache.stale", per: "cache.reads", limit: 0.1, agents: 4]` |
 * | `id`, `title`, `defaults` | the name of its section in the summary, its title, and other defaults for the platform's parameters |
 *
 * Events that feed a metric reach your handlers, but not the Events page. The platform's invariant `no_orphan` is left out.
 * An application that exits stays down until its node restarts. All its processes stop, and its requests fail.
 *
 * @format Elixir simulation module
 */

import { createApplicationSystem } from "#analysis/application/application-system.ts";
import { become, type Context, type Module, type Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, started } from "#beam/otp/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import {
  type Application,
  type CompiledProject,
  type FeatureOptions,
  type Host,
  hasStartedIn,
  isFirstStartUnderWay,
  STATE_READER,
  serveRequest,
} from "#elixir/index.ts";
import { PLATFORM_MODULES } from "#elixir/platform/index.ts";
import { keepOnNode, keptOnNode, readKeptOnNode, type Settings } from "#foundation/service/index.ts";
import { adaptScenario, isExtraNode } from "#mabeam/platform/index.ts";
import { defineFeature, type Feature } from "../../define-feature.ts";
import { definePlatform } from "../../define-platform.ts";
import { recordMetric, recordOutcome } from "../../events.ts";
import type { MetricOption, Scalar, Service } from "../../feature-options.ts";
import { msPerUnit } from "../../features/requests.ts";
import { settingSpecs } from "../../features/values.ts";
import { messagesOf } from "./application-views.ts";
import { reportSpanEnd } from "./clients/gateway.ts";
import { GATEWAY } from "./clients/protocol.ts";
import { withClients } from "./clients/with-clients.ts";
import { processNamesOf } from "./process-names.ts";
import { findUnusedOptions, recordUse } from "./unused-options.ts";

const ENVIRONMENT = "application_env";
/** The application's first process. The platform does not restart it. */
const INIT = "application_init";
const STARTER = "elixir_starter";

type Definition = Parameters<typeof defineFeature>[0];
type EventSource = { readonly event?: string; readonly measurement?: string; readonly divideBy?: number };
type TelemetryMetric = Omit<MetricOption, "field"> & EventSource;

/** The values stay on the node, so the application keeps them while this server or the config server is down. */
const environment: Service<null> = {
  server: defineServer<null>(ENVIRONMENT, { init: () => started(null) }),
  dependsOn: ["config_server"],
  onConfig(ctx, settings) {
    keepOnNode(ctx, ENVIRONMENT, settings);
    return null;
  },
};

const STARTER_CHILD: ChildSpec = {
  id: INIT,
  start: [STARTER, "start_link", []],
  restart: "temporary",
  shutdown: "brutal_kill",
};

function starterOf({ boot }: Application): Module {
  return {
    name: STARTER,
    functions: {
      start_link: (ctx: Context): Term => ["ok", ctx.spawn([STARTER, "run", []], { link: true })],
      run(ctx: Context) {
        ctx.register(INIT, ctx.self);
        return become(...boot);
      },
    },
  };
}

/** What the run makes of a value of the metric that has the role `latency` or `failed`. */
function createOutcomeRecorder({
  options,
  derived,
}: FeatureOptions): (ctx: Context, id: string, value: number) => void {
  const { requests, metrics } = options as Partial<Definition>;
  return (ctx, id, value) => {
    if (requests === undefined || (id !== requests.latency && (id !== requests.failed || value <= 0))) return;
    const ms = id === requests.latency ? value * (msPerUnit(metrics?.[id]?.unit) ?? 1) : null;
    if (derived.perSecond === undefined) {
      if (derived.objective) recordOutcome(ctx, derived.objective, ms !== null && ms <= requests.withinMs);
    } else if (hasSpan(options)) reportSpanEnd(ctx, ms);
  };
}

/** Whether an event gives the requests' latency. */
function hasSpan({ requests, metrics }: Partial<Definition>): boolean {
  return metrics?.[requests?.latency ?? ""]?.event !== undefined;
}

function hostOf(given: FeatureOptions): Host {
  const { options, termOf, derived } = given;
  const settings = settingSpecs("settings", (options as Partial<Definition>).settings).map(
    ({ path, initial }) => {
      const [app, key, deeper] = path.split(".");
      if (key === undefined || deeper !== undefined)
        throw new Error(
          `the name of a setting is an application and a key, such as "cache.ttl_ms"; got "${path}"`,
        );
      return { path, initial, app, key };
    },
  );
  const metrics = Object.entries(options["metrics"] as Record<string, TelemetryMetric>);
  for (const [id, { kind, measurement }] of metrics)
    if ((kind === "gauge" || kind === "histogram") && measurement === undefined)
      throw new Error(`the ${kind} ${id} needs the measurement that holds its value`);
  const objectives = Object.entries(options["objectives"] as Record<string, EventSource>);
  for (const [id, { measurement }] of objectives)
    if (id !== derived.objective && typeof measurement !== "string")
      throw new Error(
        `the objective ${id} needs a measurement that is 1 for a good outcome and 0 for a bad one`,
      );
  const recordRequestOutcome = createOutcomeRecorder(given);
  return {
    runsOn: ({ code, index }) => !isExtraNode({ code, node: index }),
    settings: (ctx) => keptOnNode(ctx, ENVIRONMENT),
    settingsOn: (node) => readKeptOnNode(node, ENVIRONMENT),
    environment(kept, wanted) {
      const values = kept as Settings | undefined;
      return settings
        .filter(({ app }) => app === wanted)
        .map(({ path, key, initial }) => [key, termOf(path, (values?.[path] ?? initial) as Scalar)]);
    },
    noteRead(ctx, app, key = "*") {
      if (derived.tuned.length > 0 && typeof key === "string" && app !== "logger")
        recordUse(ctx, hasStartedIn(ctx) ? "setting" : "early", `${String(app)}.${key}`);
    },
    takeTelemetry(ctx, name, numbers) {
      if (derived.span !== undefined) recordUse(ctx, "event", name);
      if (name === `${derived.span}.stop` && numbers.has("duration")) recordUse(ctx, "duration", name);
      const fed = metrics.filter(([, { event }]) => event === name);
      for (const [id, { measurement, divideBy = 1 }] of fed) {
        const value = measurement === undefined ? 1 : numbers.get(measurement);
        if (value === undefined) continue;
        recordMetric(ctx, id, value / divideBy);
        recordRequestOutcome(ctx, id, value / divideBy);
      }
      const judged = objectives.filter(([, { event }]) => event === name);
      for (const [id, { measurement = "" }] of judged) {
        const value = numbers.get(measurement);
        if (value !== undefined) recordOutcome(ctx, id, value !== 0);
      }
      return fed.length + judged.length > 0;
    },
  };
}

/** The feature with the outside clients of `per_second`, if it has that option. */
function addClients(
  feature: Feature,
  application: Application,
  { options, derived }: FeatureOptions,
): Feature {
  const { requests, metrics, settings } = options as Partial<Definition>;
  if (derived.perSecond === undefined || requests === undefined) return feature;
  const { sent, latency, failed, withinMs, traffic } = requests;
  const normal = settingSpecs("settings", settings).find(({ path }) => path === traffic)?.initial;
  return withClients(feature, {
    perSecond: derived.perSecond,
    withinMs,
    objective: derived.objective,
    hasSpan: hasSpan(options),
    metrics: { ...(metrics?.[sent]?.event === undefined && { sent }), latency, ...(failed && { failed }) },
    serve: (id) => serveRequest(application, GATEWAY, id),
    hasStarted: hasStartedIn,
    readTrafficFactor(ctx) {
      const value = (keptOnNode(ctx, ENVIRONMENT) as Settings | undefined)?.[traffic ?? ""];
      return value === undefined ? null : Number(value) / Number(normal);
    },
  });
}

/** The host feeds metrics and objectives from their events, so the feature is not told of those. */
function withoutEvents<Option>(options: Readonly<Record<string, Option>> = {}): Record<string, Option> {
  return Object.fromEntries(
    Object.entries(options as Record<string, EventSource>).map(
      ([id, { event: _event, measurement: _measurement, divideBy: _divisor, ...option }]) => [
        id,
        option as Option,
      ],
    ),
  );
}

/** The parts of a platform's scenario that differ when its nodes also run a user's Elixir. */
export function besideElixir(
  platform: Scenario,
  { program }: CompiledProject,
  modules: readonly Module[],
): Pick<Scenario, "code" | "checkers" | "messages"> {
  const { en, ...messages } = messagesOf(program);
  return {
    code(parameters, resources) {
      const own = platform.code(parameters, resources);
      const code = [...modules, ...PLATFORM_MODULES];
      return [...own, ...code.filter(({ name }) => own.every((module) => module.name !== name))];
    },
    // A program is free to have processes without a supervisor.
    checkers: platform.checkers.filter(({ id }) => id !== "no_orphan"),
    messages: { ...platform.messages, ...messages, en: { ...platform.messages?.en, ...en } },
  };
}

/** A message of `defineFeature` or `definePlatform`, with the options as Elixir spells them. */
export function inElixirSpelling(message: string): string {
  return message
    .replace(/^(defineFeature|definePlatform|feature [\w-]+): /, "")
    .replace(/(?<=\b[a-z][a-zA-Z]*)[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** The options of `defineFeature` that a team of the user's own agents adds to the application's feature, whose id it gets. */
export type TeamParts = (feature: string) => Partial<Definition>;

function build(
  project: CompiledProject,
  application: Application,
  given: FeatureOptions,
  teamParts: TeamParts | undefined,
): Scenario {
  // Stored programs name an edition, which `definePlatform` drops.
  const { edition, ...options } = given.options as Partial<Definition> & {
    readonly edition?: number | "latest";
  };
  const { id = "application" } = options;
  const team = teamParts?.(id);
  const feature = defineFeature({
    ...options,
    ...team,
    id,
    defaults: { nodes: application.nodes, ...options.defaults },
    metrics: withoutEvents(options.metrics),
    objectives: withoutEvents(options.objectives),
    services: [environment],
    modules: [starterOf(application)],
    children: [STARTER_CHILD],
    checkers: [...application.checkers, ...(team?.checkers ?? [])],
  });
  const host = hostOf(given);
  const [, namespace] = /^Elixir\.(\w+)\./.exec(application.simulation ?? "") ?? [];
  const name = options.title ?? namespace ?? "your Elixir application";
  const title = name.charAt(0).toUpperCase() + name.slice(1);
  const { laterProcesses = [], ...names } = processNamesOf(project);
  const hasTunedQueues = Boolean(options.variables?.length && options.requests?.waiting);
  return adaptScenario(
    definePlatform({
      ...(edition !== undefined && { edition }),
      title,
      features: [addClients(feature, application, given)],
    }),
    (platform) => ({
      ...platform,
      ...names,
      isStarting: isFirstStartUnderWay,
      actions: [...application.actions, ...(platform.actions ?? [])],
      // The platform's own names are in lower case, and some of them appear only later.
      whyNoProcess: (nodes, node, name) =>
        /^[A-Z]/.test(name) ? names.whyNoProcess?.(nodes, node, name) : undefined,
      laterProcesses: (...run) =>
        [platform.laterProcesses ?? [], laterProcesses].flatMap((some) =>
          typeof some === "function" ? some(...run) : some,
        ),
      ...besideElixir(platform, project, application.code({ host })),
      mistakes: (nodes) => findUnusedOptions(given, nodes),
      closesBothEnds: true,
      ownSystem: createApplicationSystem(STATE_READER, hasTunedQueues),
      loadNotes: application.notes,
      missingPackages: project.missingPackages,
    }),
  );
}

/** Throws a `CompileError`, which names the options as Elixir spells them. */
export function platformScenario(
  project: CompiledProject,
  application: Application,
  given: FeatureOptions,
  teamParts?: TeamParts,
): Scenario {
  try {
    return build(project, application, given, teamParts);
  } catch (error) {
    return given.refuse(inElixirSpelling((error as Error).message));
  }
}
