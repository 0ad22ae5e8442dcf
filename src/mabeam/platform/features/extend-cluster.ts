/** Collects what a run's features add to the code and the supervision tree of the nodes. */

import { mistake } from "#beam/base/index.ts";
import type { Resources } from "#beam/world/scenario.ts";
import { type HookValue, hookModules, valuesOf } from "#foundation/hooks/index.ts";
import type { AgentState, Candidate } from "../../agents/agent-state.ts";
import { NO_TASK } from "../../agents/own/no-training.ts";
import { OWN_TEAM, type OwnTeam, TEAM_TUNES } from "../../agents/own/team.ts";
import type { AgentRole } from "../../agents/role.ts";
import {
  type DeclaredInterests,
  FEATURE_VARIABLES,
  type FeatureVariable,
  variablesOfFeatures,
} from "../../tuning/model/index.ts";
import { applyRanges, startSettings, tuningHooks } from "../../tuning/processes/wiring.ts";
import { MACHINE_GUARDS, type MachineGuard } from "../model/team-machine.ts";
import { handwritingHooks } from "../setup/handwriting.ts";
import type { PlatformParameters } from "../setup/parameters.ts";
import { type LearningTask, learningTaskOf } from "../setup/task.ts";
import { SERVICE_LEVEL_OBJECTIVES, type ServiceLevelObjective } from "../slo/objective.ts";
import { SLO_MONITORING, withObjectiveHooks } from "../slo/wiring.ts";
import { ADDED_OUTSIDE_NODE, outsideSupervisor } from "./deployment.ts";
import { EXTRA_NODE_MONITORING } from "./extra-node-monitor.ts";
import { EXTRA_NODES } from "./extra-nodes.ts";
import type { ClusterExtension, PlatformFeature, PlatformSetup } from "./feature.ts";
import { addedOutsideNode, hasService, layoutOf, withExtraNode } from "./layout.ts";
import { needsTraining, OWN_SYSTEM, TRAINING_OFF, usesModel } from "./training-need.ts";

export function extendCluster(
  features: readonly PlatformFeature[],
  parameters: PlatformParameters,
  resources: Resources,
): {
  readonly task: LearningTask;
  readonly team: OwnTeam | undefined;
  readonly extension: ClusterExtension;
  readonly guards: readonly MachineGuard[];
  readonly variables: readonly FeatureVariable[];
  readonly objectives: readonly ServiceLevelObjective[];
  readonly interests: readonly DeclaredInterests[];
} {
  const team = features.find(({ ownTeam }) => ownTeam)?.ownTeam?.(parameters);
  const task = features.reduce(
    (rest, { reserveRows }) => reserveRows?.(rest) ?? rest,
    team ? NO_TASK : learningTaskOf(parameters, resources),
  );
  const setupOf = (feature: PlatformFeature): PlatformSetup => ({
    ...layoutOf(feature, features, parameters),
    resources,
    task,
  });
  const owners = features.map((feature) =>
    feature.variablesIn ? { ...feature, variables: feature.variablesIn(setupOf(feature)) } : feature,
  );
  const defined = variablesOfFeatures(owners, parameters);
  const variables = applyRanges(defined.ok ? defined.value : mistake(defined.error), features, parameters);
  const isTuned = hasService(features) || features.some(({ objectiveIds = [] }) => objectiveIds.length > 0);
  const hooks = [
    ...(team ? [OWN_TEAM.add(team)] : handwritingHooks(parameters)),
    ...(team && isTuned ? [TEAM_TUNES.add(true)] : []),
    ...variables.map(FEATURE_VARIABLES.add),
    ...tuningHooks(features, parameters),
    ...features.flatMap((feature) => feature.hooks?.(setupOf(feature)) ?? []),
  ];
  const extraNodes = extraNodesOf(features, parameters);
  const parts = features.flatMap(
    (feature) => feature.cluster?.({ ...setupOf(feature), valuesOf: (hook) => valuesOf(hook, hooks) }) ?? [],
  );
  parts.push(...extraNodes.parts);
  parts.unshift(SLO_MONITORING);
  const role = chainRoles(parts.flatMap((part) => part.role ?? []));
  const interests = owners.map((feature) => ({
    variables: feature.variables?.map(({ name }) => name) ?? [],
    interests: feature.interests?.(setupOf(feature)) ?? {},
  }));
  const use = { features, parameters, variables, interests, hasRole: role !== undefined };
  const trains = !team && needsTraining(use);
  if (features.some(({ service, hasServices }) => service || (hasServices && !team && !usesModel(use))))
    hooks.push(OWN_SYSTEM.add(true));
  const allHooks = withObjectiveHooks(
    [...hooks, ...extraNodes.hooks, ...(trains ? [] : [TRAINING_OFF.add(true)])],
    trains,
  );
  const extension: ClusterExtension = {
    modules: [...parts.flatMap(({ modules = [] }) => modules), ...hookModules(allHooks)],
    children: (node) => parts.flatMap(({ children }) => children?.(node) ?? []),
    services: parts.flatMap(({ services = [] }) => services),
    machines: parts.flatMap(({ machines = [] }) => machines),
    operations: parts.flatMap(({ operations = [] }) => operations),
    catalogue: Object.assign({}, ...parts.map(({ catalogue }) => catalogue)),
    metrics: parts.flatMap(({ metrics = [] }) => metrics),
    settings: parts.flatMap(({ settings = [] }) => startSettings(settings, variables)),
    agentSettings: Object.assign({}, ...parts.map(({ agentSettings }) => agentSettings)),
    ...(role && { role }),
  };
  const objectives = valuesOf(SERVICE_LEVEL_OBJECTIVES, allHooks);
  return { task, team, extension, variables, objectives, interests, guards: valuesOf(MACHINE_GUARDS, hooks) };
}

function extraNodesOf(
  features: readonly PlatformFeature[],
  parameters: PlatformParameters,
): { readonly hooks: readonly HookValue[]; readonly parts: readonly ClusterExtension[] } {
  const outside = addedOutsideNode(features, parameters);
  const hooks = withExtraNode(features).map((feature) =>
    EXTRA_NODES.add({ feature: feature.id, node: layoutOf(feature, features, parameters).extraNode }),
  );
  if (outside !== undefined) hooks.push(EXTRA_NODES.add(outside), ADDED_OUTSIDE_NODE.add(outside.node));
  const parts = hooks.length > 0 ? [EXTRA_NODE_MONITORING] : [];
  return { hooks, parts: outside === undefined ? parts : [...parts, { modules: [outsideSupervisor] }] };
}

/** Makes one role of the roles of a run's features; `AgentRole` states the rules. */
export function chainRoles(given: readonly AgentRole[]): AgentRole | undefined {
  if (given.length <= 1) return given[0];
  const ownsModel = given.some((role) => role.ownsModel);
  const roles = given.map((role) => (ownsModel && !role.ownsModel ? keepingModel(role) : role));
  const fold = (first: AgentState, step: (role: AgentRole, agent: AgentState) => AgentState | undefined) =>
    roles.reduce((agent, role) => step(role, agent) ?? agent, first);
  return {
    ownsModel,
    onStart: (ctx, first) => fold(first, (role, agent) => role.onStart?.(ctx, agent)),
    onOtherMessage: (ctx, message, first) =>
      fold(first, (role, agent) => role.onOtherMessage?.(ctx, message, agent)),
    afterTask: (ctx, first) => fold(first, (role, agent) => role.afterTask?.(ctx, agent)),
    afterValidation: (ctx, first) => fold(first, (role, agent) => role.afterValidation?.(ctx, agent)),
    afterTrial: (ctx, first, result) => fold(first, (role, agent) => role.afterTrial?.(ctx, agent, result)),
    afterRestore: (ctx, first, proposal) =>
      fold(first, (role, agent) => role.afterRestore?.(ctx, agent, proposal)),
    mayTrain: (ctx, agent) => roles.every((role) => role.mayTrain?.(ctx, agent) !== false),
    echoesNext: (ctx, agent) => roles.some((role) => role.echoesNext?.(ctx, agent) === true),
    mayShare: (ctx, agent) => roles.every((role) => role.mayShare?.(ctx, agent) !== false),
    mayGossip: (ctx, agent) => roles.every((role) => role.mayGossip?.(ctx, agent) !== false),
    onMessage(ctx, message, agent) {
      for (const role of roles) {
        const next = role.onMessage?.(ctx, message, agent);
        if (next !== undefined) return next;
      }
      return undefined;
    },
    declineVote: (ctx, agent, proposal) =>
      roles.reduce<ReturnType<NonNullable<AgentRole["declineVote"]>>>(
        (declined, role) => declined ?? role.declineVote?.(ctx, agent, proposal),
        undefined,
      ),
    deferVote: (ctx, agent, ballot) =>
      roles.reduce<AgentState | undefined>(
        (deferred, role) => deferred ?? role.deferVote?.(ctx, agent, ballot),
        undefined,
      ),
    mayCompute: (ctx, agent, work) => roles.every((role) => role.mayCompute?.(ctx, agent, work) !== false),
    admitJob: (ctx, agent, work) =>
      roles.reduce<{ agent: AgentState; isAdmitted: boolean }>(
        (last, role) => (last.isAdmitted ? (role.admitJob?.(ctx, last.agent, work) ?? last) : last),
        { agent, isAdmitted: true },
      ),
    beforeTrial(ctx, agent, candidate) {
      let chosen: { agent: AgentState; candidate: Candidate | undefined } = { agent, candidate };
      for (const role of roles)
        if (chosen.candidate !== undefined)
          chosen = role.beforeTrial?.(ctx, chosen.agent, chosen.candidate) ?? chosen;
      return chosen;
    },
    beforeVote(ctx, agent, ballot) {
      let vote: ReturnType<NonNullable<AgentRole["beforeVote"]>>;
      for (const role of roles) {
        const decision = vote?.decision ?? ballot.decision;
        const next = role.beforeVote?.(ctx, vote?.agent ?? agent, { ...ballot, decision });
        // A reason stays with the decision that it explains.
        if (next !== undefined) vote = next.decision === decision ? { ...vote, ...next } : next;
      }
      return vote;
    },
  };
}

/** The same role, without its changes to the agent's model and control model. */
function keepingModel(role: AgentRole): AgentRole {
  const kept = ({ learnt: { model, control } }: AgentState, next: AgentState): AgentState =>
    next.learnt.model === model && next.learnt.control === control
      ? next
      : { ...next, learnt: { ...next.learnt, model, control } };
  return {
    ...role,
    onOtherMessage: (ctx, message, agent) => kept(agent, role.onOtherMessage?.(ctx, message, agent) ?? agent),
    afterTask: (ctx, agent) => kept(agent, role.afterTask?.(ctx, agent) ?? agent),
    onMessage(ctx, message, agent) {
      const next = role.onMessage?.(ctx, message, agent);
      return next && kept(agent, next);
    },
  };
}
