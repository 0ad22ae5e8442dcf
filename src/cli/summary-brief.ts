/** What `run --summary` prints for a run on the platform: its main results on about one screen, or all of them with `--details`. */

import { formatNumber, formatSeconds, NBSP } from "#analysis/figures/numbers.ts";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards } from "#analysis/incident/cards.ts";
import { readTimedProposals } from "#analysis/incident/decisions.ts";
import { countsHarm, type Incident } from "#analysis/incident/incident.ts";
import { readIncidents } from "#analysis/incident/read-incident.ts";
import { listTimeline } from "#analysis/incident/timeline-text.ts";
import { variableLabel, withTitles } from "#analysis/narration/variable-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { isTrainingBesideService, listedObjectives } from "#analysis/trials/in-play.ts";
import { missesText } from "#analysis/variants/objective-costs.ts";
import { percentText, pluralize } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { World } from "#beam/world/world.ts";
import {
  breachTimeText,
  featureSections,
  type GoalLevel,
  goalLevelText,
  type InterestRow,
  isAboutOwnSystem,
  listServiceObjectives,
  ownTeamOf,
  type PlatformSummary,
  readCurrentGoals,
  readGoalLevels,
  readOwnService,
  readRangeName,
  readSettleHints,
  readSource,
  readStatus,
  readVariableValues,
  summaryWithoutModel,
  type TeamSummary,
} from "#mabeam/platform/index.ts";
import { teamLines } from "./summary-team.ts";
import {
  compactLines,
  printable,
  summaryLines,
  tableResultLines,
  withReadableTimes,
  wrappedLines,
} from "./summary-text.ts";
import { effectText, valuesText, valueText } from "./summary-tuning.ts";

const PROPOSALS_SHOWN = 3;
const INCIDENTS_SHOWN = 3;

type Summary = PlatformSummary & { readonly data?: object; readonly coordination?: object };
type Sections = ReturnType<typeof featureSections>;
type WithServing = { readonly serving?: { readonly headroom?: number | null } };
type Proposal = Summary["proposals"][number];

/** The short summary. Its paragraphs are the health, the features' results, the score on a user's table, and the tuning. */
export function briefLines(run: Run, given: unknown, hasTotals = true): string[] {
  const { world } = run;
  const sections = featureSections(world.scenario.features ?? [], world.nodes, world);
  const whole = withoutSections(given as object, sections);
  const summary = summaryWithoutModel(whole, world.nodes);
  const hasAllTrials = whole.trials?.[0]?.number === 1;
  const paragraphs = [
    [...healthLines(world, summary), ...(hasTotals ? totalLines(summary) : [])],
    ownTeamOf(world.nodes[0]) ? teamLines((given as { team: TeamSummary }).team) : [],
    featureLines(world, sections),
    summary.data === undefined ? [] : tableResultLines(given),
    variableLines(run, summary),
    [
      ...tuningLines(world, summary, hasAllTrials),
      ...limitLines(summary, given as WithServing),
      ...hintLines(world),
    ],
    ["--details prints the full summary, and --json gives it as data."],
  ];
  return paragraphs
    .flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]))
    .slice(1)
    .map(printable);
}

/** The full summary. */
export function detailLines({ world }: Run, given: unknown): string[] {
  const { features = [] } = world.scenario;
  const platform = withoutSections(given as object, featureSections(features, world.nodes, world));
  const labels = features.flatMap(({ keyResults = [] }) => keyResults);
  const shown = {
    ...(given as object),
    ...summaryWithoutModel(platform, world.nodes),
    // Its "cache hits" would read as those of the user's system.
    ...(isAboutOwnSystem(world.nodes) && { config: undefined, "platform's config clients": platform.config }),
  };
  return summaryLines(withReadableTimes(shown, labels));
}

/**
 * Incidents in the words of the dashboard's cards and timeline, and an empty line. If not all fit, the newest one and those that did harm come
 * first. Commands that did no harm are left out.
 */
export function incidentLines(run: Run, countMax = INCIDENTS_SHOWN): string[] {
  const all = readIncidents(run).filter(
    (one) =>
      one.cause.kind !== "action" ||
      one.cause.role !== "order" ||
      one.status === "fixed" ||
      countsHarm(one) ||
      one.timeline !== undefined ||
      one.remaining.length + one.breaches.length > 0,
  );
  const matters = (one: Incident): boolean => one === all.at(-1) || countsHarm(one);
  const shown = all.toSorted((a, b) => Number(matters(a)) - Number(matters(b))).slice(-countMax);
  const lines = all
    .filter((one) => shown.includes(one))
    .flatMap((incident) => [
      `incident at ${formatSeconds(incident.atUs / 1e6)}:`,
      ...[
        ...(incident.timeline ? listTimeline(incident.timeline) : []),
        ...incidentCards(incident).map(cardText),
      ].map((text) => printable(`  ${text.replaceAll(NBSP, " ")}`)),
    ]);
  const omitted = all.length > countMax ? [`incidents not shown: ${all.length - countMax}`] : [];
  return lines.length === 0 ? [] : [...omitted, ...lines, ""];
}

/** The platform's own fields. A user's feature may have the name of an optional one, such as `errors`. */
function withoutSections(summary: object, sections: Sections): Summary {
  const names = sections.flatMap((section) => Object.keys(section ?? {}));
  return Object.fromEntries(Object.entries(summary).filter(([name]) => !names.includes(name))) as Summary;
}

/** A title and its items, or nothing without items. */
function listLines(title: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : wrappedLines(title, items);
}

/** How often each word occurs: "2 better", "1 no gain". */
function tally(words: readonly string[]): string[] {
  return [...new Set(words)].map(
    (word) => `${words.filter((one) => one === word).length} ${word.replaceAll("_", " ")}`,
  );
}

function healthLines(world: World, summary: Summary): string[] {
  const { objectives = [], errors = [], accuracy = null, baselineAccuracy = null, data } = summary;
  const unservedUs = listServiceObjectives(world.nodes).length > 0 ? summary.unservedUs : undefined;
  const { word, cause } = readStatus(world);
  const isUnjudged = ({ status, total }: (typeof objectives)[number]): boolean =>
    status === "met" && total.good + total.bad === 0 && isAboutOwnSystem(world.nodes);
  // As on Alerts, an objective can be below its target before its alert fires.
  const stateOf = (one: (typeof objectives)[number]): string => {
    if (isUnjudged(one)) return "no_data";
    return one.status === "met" && (one.longBurnRate ?? 0) > 1 ? "at_risk" : one.status;
  };
  const titles = (status: string): string[] =>
    listedObjectives(world.nodes, objectives)
      .filter((one) => stateOf(one) === status)
      .map(({ title }) => title);
  const control = baselineAccuracy === null ? "" : ` (untuned control ${percentText(baselineAccuracy, 1)})`;
  return [
    `health at the end: ${word}${cause === null ? "" : ` (${cause})`}`,
    ...listLines("objectives MISSED", titles("missed")),
    ...listLines("objectives without data", titles("no_data")),
    ...listLines("objectives at risk", titles("at_risk")),
    ...listLines(unservedUs === undefined ? "objectives met" : "objectives met at the end", titles("met")),
    ...(unservedUs === undefined
      ? []
      : [`nothing was served for ${formatSeconds(unservedUs / 1e6).replaceAll(NBSP, " ")} of the run`]),
    ...goalLines(world),
    ...alertLines(summary, ownTeamOf(world.nodes[0]) !== undefined),
    ...listLines(
      "errors reported",
      errors.map(({ type }) => type),
    ),
    ...(summary.callbackFailure === undefined ? [] : [`callback failure: ${summary.callbackFailure}`]),
    ...(data || accuracy === null || readOwnService(world.nodes)
      ? []
      : [`agents' validation accuracy: ${percentText(accuracy, 1)}${control}`]),
  ];
}

/** With the values in force. A constraint that was broken earlier in the run says so. */
function goalLines({ nodes }: World): string[] {
  const goals = readCurrentGoals(nodes);
  const linesOf = (title: string, isWanted: (goal: GoalLevel) => boolean, all = goals): string[] =>
    listLines(title, all.filter(isWanted).map(goalLevelText));
  const ended = readGoalLevels(nodes).map((goal) => ({
    ...goal,
    breaches: goal.breaches.filter(({ toUs }) => toUs !== null),
  }));
  return [
    ...linesOf("constraints BROKEN", ({ breaches }) => breaches.length > 0),
    ...linesOf(
      "constraints kept",
      ({ limit, level, breaches }) => limit !== null && level !== null && breaches.length === 0,
    ),
    ...linesOf("constraints without data", ({ limit, level }) => limit !== null && level === null),
    ...listLines(
      "constraints broken earlier",
      ended.flatMap((goal) =>
        goal.breaches.length === 0 ? [] : `${goalLevelText(goal)} ${breachTimeText(goal)}`,
      ),
    ),
    ...linesOf("tuned metric at the end", ({ limit }) => limit === null),
  ];
}

function totalLines({ objectives = [] }: Summary): string[] {
  const missed = objectives.filter(({ total }) => total.bad > 0);
  return listLines(
    "missed in the whole run",
    missed.map(({ title, total }) => `${title} (${missesText(total).replaceAll(NBSP, " ")})`),
  );
}

/**
 * For each rule, the alerts that still fire, or else those that were resolved last, with the time of the oldest.
 * An objective's alert has the objective's title. A user's team may elect a leader of its own.
 */
function alertLines({ alerts, objectives = [] }: Summary, hasOwnTeam: boolean): string[] {
  const inOrder = alerts.toSorted(
    (a, b) => (a.resolvedAtUs ?? Number.MAX_VALUE) - (b.resolvedAtUs ?? Number.MAX_VALUE),
  );
  const [firing, resolved]: [string[], string[]] = [[], []];
  for (const [rule, { resolvedAtUs }] of new Map(inOrder.map((one) => [one.rule, one]))) {
    const together = alerts.filter((one) => one.rule === rule && one.resolvedAtUs === resolvedAtUs);
    const firedAtUs = Math.min(...together.map((one) => one.firedAtUs));
    const name = hasOwnTeam && rule === "no_leader" ? "no_leader in Raft" : rule;
    const title = objectives.find(({ id }) => id === rule)?.title ?? name;
    const from = formatSeconds(firedAtUs / 1e6);
    if (resolvedAtUs === null) firing.push(`${title} (since ${from})`);
    else resolved.push(`${title} (last from ${from} to ${formatSeconds(resolvedAtUs / 1e6)})`);
  }
  const label = hasOwnTeam ? "platform alerts" : "alerts";
  return [...listLines(`${label} firing`, firing), ...listLines(`${label} resolved`, resolved)];
}

function featureLines(world: World, byFeature: Sections): string[] {
  const { features = [] } = world.scenario;
  return byFeature.flatMap((sections, at) =>
    Object.entries(sections ?? {}).flatMap(([name, section]) =>
      compactLines(name, section, features[at]?.keyResults),
    ),
  );
}

/** Whether a variable is judged by a service's metrics or by its own `measure`, and not by the agents' training. */
function hasOwnMetric(nodes: World["nodes"], variable: string): boolean {
  return ["live", "measure"].includes(readSource(nodes, variable) ?? "");
}

/** What the first and the newest change of a variable did to its metric, as measured in the probations that they passed. */
function effectLines(run: Run, variable: string, { trials = [], interests = [] }: Summary): string[] {
  const lines = readTimedProposals(run).flatMap(({ proposal, rollbacks }) => {
    const change = proposal.changes.find((one) => one.variable === variable);
    const trial = trials.findLast(
      (one) => one.proposal === proposal.number && one.purpose === "probation" && one.verdict === "harmless",
    );
    // A short probation has missed the harm of a change that the guard undid later.
    const effect = trial && !rollbacks.some(({ warning }) => warning) && effectText(trial, interests);
    return change && effect
      ? `    the change to ${valueText(change.value)}: ${withTitles(run.world.scenario, effect)}`
      : [];
  });
  return lines.filter((_, at) => at === 0 || at === lines.length - 1);
}

/** A variable's pre-approved range, and what the controller has done within it. */
function controlLines(variable: string, { ranges = [], moves: all = [] }: Summary): string[] {
  const range = ranges.find((one) => one.variable === variable);
  const moves = all.filter((one) => one.variable === variable && one.value !== one.from);
  const last = moves.at(-1);
  return [
    ...(range ? [`    pre-approved range: ${valueText(range.start)} to ${valueText(range.bound)}`] : []),
    ...(last
      ? [
          `    the controller made ${pluralize(moves.length, "move")}, the last from ${valueText(last.from)} to ${valueText(last.value)} at ${formatSeconds(last.atUs / 1e6)}`,
        ]
      : []),
  ];
}

/** Each changed variable has a line, and the others share one. Those of the agents' training come last. */
function variableLines(run: Run, summary: Summary): string[] {
  const { nodes, scenario } = run.world;
  const isOwn = ({ name }: { readonly name: string }): boolean => hasOwnMetric(nodes, name);
  const all = readVariableValues(nodes)
    .filter(({ name }) => !isTrainingBesideService(nodes, name) && !readRangeName(nodes, name))
    .toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
  const changed = all.filter(
    ({ name, version }) => version > 1 || summary.moves?.some(({ variable }) => variable === name),
  );
  const textOf = ({ name }: { readonly name: string }): string =>
    `${variableLabel(scenario, name)} = ${valueText(summary.variables[name]?.value)}`;
  const noteOf = ({ name, standing }: (typeof all)[number]): string => {
    const agreed = summary.variables[name]?.agreed;
    if (agreed !== undefined) return `; set by the controller, and last agreed as ${valueText(agreed)}`;
    return standing ? `; ${standing}` : "";
  };
  return [
    ...(changed.length === 0 ? [] : ["changed variables:"]),
    ...changed.flatMap((one) => [
      `  ${textOf(one)} (initially ${valueText(one.spec.initial)}${noteOf(one)})`,
      ...controlLines(one.name, summary),
      ...(isOwn(one) ? effectLines(run, one.name, summary) : []),
    ]),
    ...listLines("unchanged variables", all.filter((one) => !changed.includes(one)).map(textOf)),
  ];
}

/** The newest proposals, in order. The user's take precedence, and those on the agents' training come last. */
function notableProposals({ nodes }: World, proposals: readonly Proposal[]): Proposal[] {
  const rankOf = ({ by, variable }: Proposal): number =>
    by === "user" ? 2 : Number(hasOwnMetric(nodes, variable));
  const notable = proposals.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(-PROPOSALS_SHOWN);
  return proposals.filter((one) => notable.includes(one));
}

function tuningLines(
  world: World,
  { trials = [], proposals: all, rollbacks = [], interests = [], coordination }: Summary,
  hasAllTrials: boolean,
): string[] {
  const proposals = all.filter(
    ({ by, variable }) => by === "user" || !isTrainingBesideService(world.nodes, variable),
  );
  const shown = notableProposals(world, proposals);
  const titled = (line: string): string => withTitles(world.scenario, line);
  return [
    ...listLines(hasAllTrials ? "trials" : "newest trials", tally(trials.map(({ verdict }) => verdict))),
    ...listLines("proposed changes", tally(proposals.map(({ outcome }) => outcome))),
    ...(shown.length < proposals.length ? ["  …"] : []),
    ...shown.flatMap((one) => [proposalLine(one), ...vetoLines(one, interests)]).map(titled),
    ...rollbacks
      .slice(-1)
      .flatMap(({ atUs, restored, reason }) => [
        `${rollbacks.length > 1 ? `last of ${rollbacks.length} rollbacks` : "last rollback"}, at ${formatSeconds(atUs / 1e6)}, to ${valuesText(restored)}:`,
        `  ${reason}`,
      ])
      .map(titled),
    ...(coordination ? compactLines("voting sessions", coordination) : []),
  ];
}

/** By outcome and deciding rule. A veto has lines of its own. */
const RULE_TEXTS: Readonly<Record<string, string>> = {
  "accepted limit": ", because an interest was past its limit",
  "accepted slo": ", because it improves a missed objective",
  "rejected harm": ", because it did harm in its trial",
};

/** A missing or false ballot counts as the vote that the evidence supports, as on Decisions. */
function countedAs(proposal: Proposal, side: "for" | "against"): number {
  const decision = side === "for" ? "accept" : "reject";
  const corrections = (proposal.ballots ?? []).flatMap((row) =>
    row.corrected.map((agent) => Number(row.decision === decision) - Number(row[side].includes(agent))),
  );
  return proposal[side] + sum(corrections);
}

function proposalLine(proposal: Proposal): string {
  const { variable, value, by, outcome, decidedBy } = proposal;
  const [accept, reject] = [countedAs(proposal, "for"), countedAs(proposal, "against")];
  const result = outcome === "rejected" && decidedBy === "veto" ? "vetoed" : outcome.replaceAll("_", " ");
  const votes =
    accept + reject === 0 || (decidedBy ?? "protocol") !== "protocol"
      ? ""
      : ` (${accept} for, ${reject} against)`;
  const why = proposal.isInForce
    ? ", after the controller had set it"
    : (RULE_TEXTS[`${outcome} ${decidedBy}`] ?? "");
  return `  ${variable} = ${valueText(value)}, by ${by}: ${result}${votes}${why}`;
}

/** Which interests have vetoed a proposal, and why. */
function vetoLines({ decidedBy, ballots = [] }: Proposal, interests: readonly InterestRow[]): string[] {
  return (decidedBy === "veto" ? ballots : [])
    .filter(({ isVeto }) => isVeto)
    .map(({ interest, reason }) => `    "${interests.find(({ id }) => id === interest)?.title}": ${reason}`);
}

/** The interests that are past their limits. The agents need some seconds of evidence, so the printed headroom can be ahead of them. */
function limitLines({ interests = [] }: Summary, { serving }: WithServing): string[] {
  return interests.flatMap(({ id, title, limit, unit, direction, isPastLimit }) => {
    if (limit === null) return [];
    const text = `"${title}" is ${direction === "maximize" ? "below its minimum" : "past its limit"} of ${formatNumber(limit, unit)}`;
    if (isPastLimit) return text;
    const isPastNow = id === "headroom" && (serving?.headroom ?? limit) < limit;
    return isPastNow ? `${text} at the end; the agents have not confirmed that yet` : [];
  });
}

function hintLines({ nodes, scenario }: World): string[] {
  return readSettleHints(nodes).map(
    ({ study, settleMs }) =>
      `hint: a change of ${variableLabel(scenario, study)} takes effect slowly. Give it settleMs: ${settleMs}, so that all trials wait.`,
  );
}
