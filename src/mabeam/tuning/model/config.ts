/** What a run's tuning loop works on: its variables and settings, and the live metrics that judge them. Part of the nodes' code. */

import { mistake, nearestName } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { type ConfigSchema, checkSetting, type SettingSpec } from "#foundation/config/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import type { MetricDefinition } from "#foundation/telemetry/index.ts";
import type {
  Constraint,
  Interest as InterestDefinition,
  LiveMetric,
} from "../../variable-definition/index.ts";
import { RELATIVE_COST, type VariableSpec } from "../../variables/index.ts";
import type { FeatureVariable } from "./feature-variable.ts";
import type { Interest } from "./interests.ts";
import { narrowToRange } from "./ranges.ts";
import type { Slo } from "./readings.ts";
import type { Source } from "./state.ts";

/** A number that each node computes from its own telemetry in every window. */
export interface Goal {
  /** Names it in windows and on pages, such as "p95 of serving.response_ms". */
  readonly key: string;
  readonly metric: MetricDefinition;
  readonly statistic: NonNullable<LiveMetric["statistic"]> | "ratio";
  /** The counters whose sum divides a ratio. */
  readonly per: readonly string[];
  readonly isMaximized: boolean;
  /** The worst value that a constraint allows. A guardrail without one may not get much worse. */
  readonly limit: number | null;
}

/** The live variables that share an objective, and so are searched together. */
export interface LiveStudy {
  /** The name of its first variable. */
  readonly id: string;
  /** Their limits are those within which agents move, which the parameter `ranges` may have narrowed. */
  readonly variables: readonly FeatureVariable[];
  readonly objective: Goal;
  readonly target: number | null;
  readonly constraints: readonly Goal[];
  readonly load: Goal | null;
  readonly settleUs: number;
  /** The objective's events per second, if it is a histogram. */
  readonly completions: Goal | null;
  /** The objective's unit, if it is a histogram of durations. */
  readonly unitUs: number | null;
}

export interface Loop {
  /** The platform's nodes, without extra ones. */
  readonly nodes: number;
  readonly deadlineUs: number;
  readonly variables: readonly FeatureVariable[];
  readonly settings: ConfigSchema;
  readonly studies: readonly LiveStudy[];
  readonly guardrails: readonly Goal[];
  /** All of the above, each key once. */
  readonly goals: readonly Goal[];
  /** Empty where one objective is all that agents want. */
  readonly interests: readonly Interest[];
  /** Whether the protocol weighs the sizes of gains and losses, and not only their signs. */
  readonly weighsGains: boolean;
  /** Those that guard live changes. */
  readonly slos: readonly Slo[];
}

export const LOOP = defineHook<Loop>("tuning_loop");

/** For code that runs only on the platform, whose nodes always have the loop. */
export function loopOf(where: Pick<Context, "code">): Loop {
  return LOOP.valuesIn(where)[0] as Loop;
}

/** How long a node runs on a new value before its windows count. */
const SETTLE_US = 800_000;

/** Those that change how an agent trains. Each is measured under all the others. */
export const TRAINING_VARIABLES: readonly string[] = [
  "learning_rate",
  "momentum",
  "batch_size",
  "optimiser",
  "hidden_units",
  "weight_decay",
];

/** The rate of training tasks, as a guardrail: a live change that halves it is harmful. */
const TRAINING_PROGRESS = { metric: "agents.tasks", direction: "maximize" } as const;

interface Given
  extends Pick<Loop, "nodes" | "deadlineUs" | "variables" | "settings" | "slos" | "weighsGains"> {
  readonly metrics: readonly MetricDefinition[];
  /** For each feature. */
  readonly declared: readonly DeclaredInterests[];
}

/** A feature's interests by name, and the names of its variables. */
export interface DeclaredInterests {
  readonly variables: readonly string[];
  readonly interests: Readonly<Record<string, InterestDefinition>>;
}

/** Throws if a variable names a setting or metric that the run lacks. */
export function createLoop({ metrics, declared, ...given }: Given): Loop {
  const live = given.variables.filter(({ definition }) => definition.objective !== undefined);
  for (const variable of given.variables) checkBinding(variable, given.variables, given.settings);
  const objectiveOf = ({ definition, spec }: FeatureVariable): Goal =>
    goalOf(metrics, `variable ${spec.name}`, {
      ...(definition.objective as LiveMetric),
      direction: definition.direction,
    });
  const idOf = (one: FeatureVariable): string => `${objectiveOf(one).key} ${objectiveOf(one).isMaximized}`;
  const studies = [...new Set(live.map(idOf))].map((id): LiveStudy => {
    const variables = live.filter((one) => idOf(one) === id).map(narrowToRange);
    const first = variables[0] as FeatureVariable;
    const loads = variables.flatMap(({ definition: { load }, spec }) =>
      load === undefined ? [] : goalOf(metrics, `variable ${spec.name}`, { metric: load, statistic: "rate" }),
    );
    const [declaring, another] = variables.filter(({ definition }) => definition.addsCapacity);
    if (another !== undefined)
      mistake(
        `variable ${another.spec.name}: ${declaring?.spec.name} adds capacity too, and only one variable of an objective may`,
      );
    const { metric } = objectiveOf(first);
    const isHistogram =
      metric.kind === "histogram" && !["rate", "ratio"].includes(objectiveOf(first).statistic);
    return {
      id: first.spec.name,
      variables,
      objective: objectiveOf(first),
      target: first.definition.objective?.target ?? null,
      constraints: variables.flatMap(({ definition: { constraints = [] }, spec }) =>
        constraints.map((one) => goalOf(metrics, `variable ${spec.name}`, one)),
      ),
      load: loads[0] ?? null,
      completions: isHistogram
        ? goalOf(metrics, first.spec.name, { metric: metric.id, statistic: "rate", direction: "maximize" })
        : null,
      unitUs: isHistogram ? unitUsOf(metric) : null,
      settleUs: Math.max(
        ...variables.map(({ definition }) => 1_000 * (definition.settleMs ?? SETTLE_US / 1_000)),
      ),
    };
  });
  const guardrails = [goalOf(metrics, "training", TRAINING_PROGRESS)];
  const all = studies.flatMap(({ objective, constraints, load, completions }) =>
    [objective, ...constraints, load ?? [], completions ?? []].flat(),
  );
  const interests = interestsOf(metrics, studies, declared);
  const measured = [...all, ...interests.map(({ goal }) => goal), ...guardrails];
  const goals = [...new Map(measured.map((goal) => [goal.key, goal])).values()];
  return { ...given, studies, guardrails, goals, interests };
}

/** The declared interests, and one for each objective of a feature that declares none. A single objective needs none. */
function interestsOf(
  metrics: readonly MetricDefinition[],
  studies: readonly LiveStudy[],
  features: readonly DeclaredInterests[],
): readonly Interest[] {
  const declared = features.flatMap(({ variables, interests }) => {
    const own = studies.filter((one) => one.variables.some(({ spec }) => variables.includes(spec.name)));
    const entries = Object.entries(interests);
    const meanShare = sumBy(entries, ([, { agents = 1 }]) => agents) / entries.length;
    return entries.map(([id, { title = id, limit = null, agents = 1, ...metric }]): Interest => {
      const goal = goalOf(metrics, `interest ${id}`, metric);
      const isDuration = goal.metric.kind === "histogram" && !["rate", "ratio"].includes(goal.statistic);
      return {
        ...{ id, title, goal, limit, share: agents / meanShare, isImplicit: false },
        // A feature without variables of its own speaks about the others'.
        studies: (own.length > 0 ? own : studies).map((one) => one.id),
        unitUs: isDuration ? unitUsOf(goal.metric) : null,
      };
    });
  });
  const isCovered = ({ variables }: LiveStudy): boolean =>
    features.some(
      (one) =>
        Object.keys(one.interests).length > 0 &&
        variables.some(({ spec }) => one.variables.includes(spec.name)),
    );
  const implicit = studies
    .filter((one) => !isCovered(one))
    .map(({ id, objective: goal, unitUs }): Interest => {
      return {
        id,
        title: goal.metric.title,
        goal,
        limit: null,
        share: 1,
        studies: [id],
        isImplicit: true,
        unitUs,
      };
    });
  const all = [...declared, ...implicit];
  const twice = all.find(({ id }, at) => all.findIndex((one) => one.id === id) !== at);
  if (twice !== undefined) mistake(`interest ${twice.id}: another interest or live variable has this name`);
  return declared.length > 0 || implicit.length > 1 ? all : [];
}

const UNITS_US: Readonly<Record<string, number>> = {
  ...{ µs: 1, us: 1, microseconds: 1, ms: 1_000, milliseconds: 1_000 },
  ...{ s: 1_000_000, seconds: 1_000_000 },
};

/** A metric is a duration if its unit says so or, without a unit, the end of its name, as in `cost_ms`. */
function unitUsOf({ id, unit }: MetricDefinition): number | null {
  const name = unit === "" ? (id.split(/[._]/).at(-1) ?? "") : unit;
  return Object.hasOwn(UNITS_US, name) ? (UNITS_US[name] as number) : null;
}

function goalOf(
  metrics: readonly MetricDefinition[],
  owner: string,
  given: Constraint & { readonly direction?: "minimize" | "maximize" | undefined },
): Goal {
  const find = (id: string): MetricDefinition => {
    const ids = metrics.map((one) => one.id);
    const found = metrics.find((one) => one.id === id);
    return found ?? mistake(`${owner}: there is no metric "${id}"; did you mean ${nearestName(id, ids)}?`);
  };
  const metric = find(given.metric);
  const per = [given.per ?? []].flat();
  const statistic =
    per.length > 0 ? "ratio" : (given.statistic ?? (metric.kind === "counter" ? "rate" : "mean"));
  const misfit = [metric, ...per.map(find)].find(({ kind }) => !KINDS[statistic].includes(kind));
  if (misfit !== undefined)
    mistake(
      `${owner}: ${statistic === "ratio" ? "per" : statistic} needs a ${KINDS[statistic].join(" or ")}, and ${misfit.id} is a ${misfit.kind}`,
    );
  const keys = { ratio: `${metric.id} per ${per.join(" + ")}`, rate: `${metric.id} per second` };
  return {
    key: statistic === "ratio" || statistic === "rate" ? keys[statistic] : `${statistic} of ${metric.id}`,
    metric,
    statistic,
    per,
    isMaximized: given.atLeast !== undefined || given.direction === "maximize",
    limit: given.atMost ?? given.atLeast ?? null,
  };
}

const KINDS: Readonly<Record<Goal["statistic"], readonly MetricDefinition["kind"][]>> = {
  ratio: ["counter", "histogram"],
  rate: ["counter", "histogram"],
  mean: ["histogram", "gauge"],
  p50: ["histogram"],
  p90: ["histogram"],
  p95: ["histogram"],
  p99: ["histogram"],
};

function checkBinding(
  variable: FeatureVariable,
  all: readonly FeatureVariable[],
  settings: ConfigSchema,
): void {
  const { definition, spec } = variable;
  const path = definition.setting;
  if (path === undefined) return;
  const refuse = (why: string): never => mistake(`variable ${spec.name}: ${why}`);
  const paths = settings.map((one) => one.path);
  const setting =
    settings.find((one) => one.path === path) ??
    refuse(`there is no setting "${path}"; did you mean ${nearestName(path, paths)}?`);
  const rival = all.find((one) => one !== variable && one.definition.setting === path);
  if (rival !== undefined) refuse(`${rival.spec.name} is bound to ${path} too`);
  const fixed = whyNotProposable(setting);
  if (fixed !== undefined) refuse(fixed);
  if (setting.initial !== spec.initial) refuse(`initial must be that of ${path}, ${setting.initial}`);
  if (spec.type === "float" && setting.type === "integer")
    refuse(`${path} is a whole number, so the type must be integer`);
  const ends = "min" in spec ? [spec.min, spec.max] : "choices" in spec ? spec.choices : [];
  const misfit = ends.map((value) => checkSetting(setting, value)).find(Boolean);
  if (misfit !== undefined) refuse(misfit.message);
}

/** The reason why a setting is the operator's alone. */
export function whyNotProposable({ path, isReadOnly }: SettingSpec): string | undefined {
  if (isReadOnly) return `${path} is fixed when the cluster starts`;
  if (path.startsWith("health."))
    return `${path} belongs to the monitoring, which a trial must not change; use "configure ${path} = …"`;
  if (path === "events.retention")
    return `a lower ${path} deletes events, which no rollback brings back; use "configure ${path} = …"`;
  return undefined;
}

/** A setting that no variable is bound to becomes a variable of this specification when it is first proposed. */
export function specOfSetting(setting: SettingSpec): VariableSpec {
  const common = { name: setting.path, initial: setting.initial, skippable: true, metric: RELATIVE_COST };
  if (setting.type === "boolean") return { ...common, type: "boolean" };
  if (setting.type === "choice") return { ...common, type: "categorical", choices: setting.choices };
  return {
    ...common,
    type: setting.type === "number" ? "float" : "integer",
    min: setting.min,
    max: setting.max,
  };
}

export function definitionOf(loop: Loop, name: string): FeatureVariable | undefined {
  return loop.variables.find(({ spec }) => spec.name === name);
}

/** The setting that takes this variable's value. */
export function pathOf(loop: Loop, name: string): string | undefined {
  const own = definitionOf(loop, name);
  return own === undefined ? loop.settings.find(({ path }) => path === name)?.path : own.definition.setting;
}

/** The variable that stands for this setting. */
export function nameOf(loop: Loop, path: string): string {
  return loop.variables.find(({ definition }) => definition.setting === path)?.spec.name ?? path;
}

/** Undefined for a variable that nothing measures. */
export function sourceOf(loop: Loop, name: string): Source | undefined {
  const own = definitionOf(loop, name);
  if (own !== undefined) return own.measure ? "measure" : own.definition.objective && "live";
  if (TRAINING_VARIABLES.includes(name)) return "training";
  return pathOf(loop, name) === undefined ? undefined : "live";
}

/** The source that judges these variables together; undefined if nothing measures one of them. */
export function sourceOfAll(
  loop: Loop,
  changes: readonly { readonly variable: string }[],
): Source | undefined {
  const sources = changes.map(({ variable }) => sourceOf(loop, variable));
  if (sources.includes(undefined)) return undefined;
  return sources.includes("training") ? "training" : sources[0];
}

/** What judges a change of these live variables. A plain setting has no objective, and only has to do no harm. */
export interface Criteria {
  readonly study: LiveStudy | undefined;
  readonly constraints: readonly Goal[];
  readonly settleUs: number;
}

export function criteriaOf(loop: Loop, changes: readonly { readonly variable: string }[]): Criteria {
  const study = loop.studies.find(({ variables }) =>
    changes.some(({ variable }) => variables.some(({ spec }) => spec.name === variable)),
  );
  const others = loop.studies
    .filter((one) => one !== study)
    .flatMap((one) => [one.objective, ...one.constraints]);
  return {
    study,
    constraints: [...(study?.constraints ?? []), ...others, ...loop.guardrails],
    settleUs: study?.settleUs ?? SETTLE_US,
  };
}
