/** Generates a problem with two or three interests from a seed. Each has its own best values, so that they conflict. */

import { exp, sumBy } from "#beam/numeric/index.ts";
import { drawFault, drawLoad, levelAt, NODES, RUN_S } from "./conditions.ts";
import { type Draws, drawsFor, rounded } from "./draws.ts";
import { conditionsText, type Setup, settingText } from "./generate.ts";
import { itemAt } from "./item-at.ts";
import {
  type Goal,
  isMaximised,
  type Model,
  type ServiceLevel,
  steadyBehaviour,
  steadyState,
} from "./model.ts";
import { drawNoise, noiseQuantile } from "./noise.ts";
import {
  drawSetting,
  gridOf,
  type NumberSetting,
  positionOf,
  type Values,
  valueAt,
  valuesText,
} from "./settings.ts";
import { overLimit, type Team, type TeamInterest } from "./team.ts";

/** Whether the initial values keep the limits at the final load, only others do, or the limits are drawn to exclude each other. */
export const LIMIT_KINDS = ["none", "kept", "broken", "exclusive"] as const;
type LimitKind = (typeof LIMIT_KINDS)[number];

export interface InterestProblem extends Setup {
  readonly team: Team;
  readonly limitKind: LimitKind;
}

/** A list of its own, so that a new protocol changes no seed's problem. */
const PROTOCOLS = ["majority", "weighted", "negotiation", "auction", "pbft", "hierarchical", "refinement"];
const NAMES = ["speed", "cost", "memory"];
/** The width of a valley's rounded floor, as a share of the setting's range. */
const FLOOR = 0.1;

/** An interest's cost is lowest at one position of a setting, and grows by `slope` for each unit of distance. */
interface Preference {
  readonly setting: NumberSetting;
  readonly position: number;
  readonly slope: number;
}

/** The first two interests pull each setting to opposite sides, often to its ends. A third wants anything, or is not affected. */
function drawPreferences(draws: Draws, setting: NumberSetting): readonly Preference[] {
  const drawEdge = (): number => (draws.chance(0.4) ? 0 : draws.between(0.1, 0.45));
  const sides = [drawEdge(), 1 - drawEdge()];
  const positions = [...(draws.chance(0.5) ? sides : sides.toReversed()), draws.between(0, 1)];
  return positions.map((position, at) => ({
    setting,
    position,
    slope: draws.chance(at === 2 || setting.name === "y" ? 0.25 : 0) ? 0 : draws.logBetween(0.7, 3.5),
  }));
}

function drawModel(draws: Draws, preferences: readonly Preference[], requestsPerSecond: number): Model {
  const distanceCost = ({ setting, position, slope }: Preference, values: Values): number => {
    const distance = positionOf(setting, Number(values[setting.name])) - position;
    return slope * (Math.sqrt(distance * distance + FLOOR * FLOOR) - FLOOR);
  };
  const wishes = preferences.map(({ setting, position, slope }) =>
    slope === 0 ? `any ${setting.name}` : `${setting.name}=${valueAt(setting, position)}`,
  );
  return {
    shapes: [
      {
        kind: "valley",
        detail: wishes.join(" "),
        settings: preferences.map(({ setting }) => setting),
        slowdown: ({ values }) => exp(sumBy(preferences, (one) => distanceCost(one, values))),
      },
    ],
    baseMs: rounded(draws.logBetween(5, 40), 2),
    noise: drawNoise(draws),
    loadExponent: draws.chance(0.35) ? rounded(draws.between(0.15, 0.5), 2) : 0,
    requestsPerSecond,
    goal: draws.oneOf<Goal>(["mean", "mean", "mean", "p50", "p95", "speed"]),
    serviceLevel: undefined,
  };
}

/** A limit with some room around these values. */
function drawLimit(draws: Draws, model: Model, values: Values, load: number): number {
  const [{ figure }, room] = [steadyState(model, values, load), draws.logBetween(1.12, 1.4)];
  return rounded(isMaximised(model.goal) ? figure / room : figure * room);
}

/** An objective on the first interest's latency, which these values meet. */
function drawServiceLevel(draws: Draws, model: Model, values: Values, load: number): ServiceLevel {
  const target = draws.oneOf([0.9, 0.95, 0.99]);
  const tail = noiseQuantile(model.noise, 1 - (1 - target) / 4);
  return {
    target,
    withinMs: rounded(tail * steadyBehaviour(model, values, load).meanMs * draws.logBetween(1.25, 2)),
  };
}

/** Any four seeds in a row have one problem without declared interests, and any seven have all protocols. */
export function generateInterestProblem(seed: number): InterestProblem {
  const draws = drawsFor(seed, "interests");
  const isDeclared = seed % 4 !== 0;
  const settings = (isDeclared && draws.chance(0.7) ? ["x"] : ["x", "y"]).map((name) =>
    drawSetting(draws, name),
  );
  const preferences = settings.map((setting) => drawPreferences(draws, setting));
  const requestsPerSecond = Math.round(draws.logBetween(10, 30));
  const models = NAMES.slice(0, isDeclared ? draws.whole(2, 3) : 2).map((_, at) =>
    drawModel(
      draws,
      preferences.map((each) => itemAt(each, at)),
      requestsPerSecond,
    ),
  );
  const [load, grid] = [drawLoad(drawsFor(seed, "interests' load")), gridOf(settings)];
  const finalLoad = levelAt(load, RUN_S);
  const costOf = (model: Model, values: Values): number => steadyState(model, values, finalLoad).cost;
  const limitKind = isDeclared ? draws.oneOf([...LIMIT_KINDS, "broken", "kept"] as const) : "none";
  // The limits and the service-level objective leave room around the anchor.
  const [anchor, ...starts] = Array.from({ length: 30 }, () => draws.oneOf(grid)) as [Values, ...Values[]];
  const interests = models.map((model, at): TeamInterest => {
    const wish = grid.reduce((best, one) => (costOf(model, one) < costOf(model, best) ? one : best));
    const hasLimit = limitKind !== "none" && (limitKind === "exclusive" || at === 1 || draws.chance(0.6));
    return {
      name: itemAt(NAMES, at),
      model,
      isGauge: at > 0 && model.goal === "mean" && model.noise.sigma < 0.2 && draws.chance(0.5),
      limit: hasLimit
        ? drawLimit(draws, model, limitKind === "exclusive" ? wish : anchor, finalLoad)
        : undefined,
      agents: draws.whole(1, 6),
    };
  });
  const breaksLimit = (values: Values): boolean =>
    interests.some((one) => overLimit(one, steadyState(one.model, values, finalLoad).figure) > 1.15);
  const brokenStart = limitKind === "broken" ? starts.find(breaksLimit) : undefined;
  const first = itemAt(models, 0);
  const [fault, agentsPerNode] = [drawFault(drawsFor(seed, "interests' fault")), draws.chance(0.25) ? 2 : 1];
  const lies = draws.chance(0.2) ? [`at 2 s: make agent_0${draws.whole(1, NODES)} colluding`] : [];
  return {
    ...first,
    // The repair of a missed objective may sacrifice an interest, which a problem without declared ones must not do.
    serviceLevel:
      isDeclared && draws.chance(0.4) ? drawServiceLevel(draws, first, anchor, finalLoad) : undefined,
    ...{ seed, settings, load, finalLoad },
    initial: brokenStart ?? anchor,
    limitKind: limitKind === "broken" && brokenStart === undefined ? "kept" : limitKind,
    isLoadDeclared: draws.chance(0.8),
    areRejectionsTimed: false,
    fault: { ...fault, plan: [...lies, ...fault.plan] },
    team: { isDeclared, interests, protocol: itemAt(PROTOCOLS, seed % PROTOCOLS.length), agentsPerNode },
  };
}

function interestText({ name, model, isGauge, limit, agents }: TeamInterest, isDeclared: boolean): string {
  const facts = [
    `${model.goal}${isGauge ? " of a gauge" : ""}`,
    `wants ${itemAt(model.shapes, 0).detail}`,
    model.noise.text,
    ...(model.loadExponent > 0 ? ["suffers from load"] : []),
    ...(isDeclared ? [`share ${agents}`] : []),
    ...(limit === undefined ? [] : [`limit ${limit}`]),
  ];
  return `${name} (${facts.join(", ")})`;
}

/** One line for reports. */
export function describeInterestProblem(problem: InterestProblem): string {
  const { team, settings, initial, limitKind, requestsPerSecond } = problem;
  return [
    `${team.protocol}, ${NODES * team.agentsPerNode} agents, ${team.isDeclared ? `limits: ${limitKind}` : "not declared"}`,
    `${settings.map(settingText).join(", ")} from ${valuesText(initial)}, ${requestsPerSecond}/s`,
    ...team.interests.map((one) => interestText(one, team.isDeclared)),
    conditionsText(problem, []),
  ].join("; ");
}
