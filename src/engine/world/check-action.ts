/** Whether an action makes sense in the world as it is: the sentence a person gets when it does not. */

import { BIDDER, readAuctioneer, rulesLike } from "../../features/market/auction/index.ts";
import { TRADER } from "../../features/market/exchange/index.ts";
import { readAlerts } from "../../platform/foundation/alerts/index.ts";
import { ensure, nearestName } from "../base/index.ts";
import type { Node } from "../kernel/index.ts";
import { serverModuleOf } from "../otp/index.ts";
import { canTake } from "./apply-load.ts";
import { groupsOf } from "./apply-network.ts";
import { hasServer } from "./apply-order.ts";
import type {
  AlertOrder,
  ConsensusOrder,
  MarketOrder,
  NodeAction,
  ProcessAction,
  StorageAction,
} from "./faults/action.ts";
import { nodeIndexOf, parseModule, parsePid, parseRegistered } from "./faults/targets.ts";
import { unknownName } from "./faults/unknown-name.ts";
import { findProcess } from "./find-process.ts";
import type { Action } from "./input.ts";
import { whyInvalid } from "./invalid-action.ts";
import type { World } from "./world.ts";

/** Why a person's action is refused at this moment; undefined when it can be applied. */
export function checkAction(world: World, action: Action): string | undefined {
  return whyInvalid(world.scenario, action) ?? checkState(world, action) ?? checkOverlap(action);
}

/** Why a scheduled input has no effect at this moment; undefined when it has one. */
export function whySkipped(world: World, action: Action): string | undefined {
  // The later proposals of a burst may still find a node that takes them.
  const goesOn = action.kind === "burst" && action.count > 1 && action.overMs > 0;
  return whyInvalid(world.scenario, action) ?? (goesOn ? undefined : checkState(world, action));
}

/** For an action whose names are valid. */
function checkState(world: World, action: Action): string | undefined {
  switch (action.kind) {
    case "propose":
    case "burst":
    case "herd":
    case "rollback":
    case "freeze":
    case "release":
      return checkLoad(world);
    case "campaign":
    case "transfer_leadership":
    case "align_timers":
      return checkOrder(world, action);
    case "set_rule":
    case "shade_bids":
    case "set_strategy":
      return checkTrader(world, action);
    case "set_threshold":
    case "silence_alert":
      return checkRule(world, action);
    case "disarm_all":
      return undefined;
    case "fail_next":
      return checkFailing(world, action);
    case "crash_node":
    case "restart_node":
    case "pause_node":
    case "resume_node":
    case "clock":
    case "slow_node":
    case "storage":
      return checkNode(world, action);
    case "kill_process":
    case "exit_process":
    case "suspend_process":
    case "resume_process":
    case "hang_process":
    case "flood_process":
    case "limit_process":
    case "unlimit_process":
    case "send_message":
    case "double_messages":
      return checkProcess(world, action);
    case "partition":
    case "split":
    case "rejoin":
      return checkGroups(groupsOf(action), world.nodes.length);
    default:
      return undefined;
  }
}

function checkLoad({ nodes }: World): string | undefined {
  return nodes.some(canTake)
    ? undefined
    : "no node that is up runs the variables service, so nobody can take the proposal";
}

function checkOrder({ nodes }: World, { kind, target }: ConsensusOrder): string | undefined {
  if (kind === "align_timers") return nodes.some(hasServer) ? undefined : "no node runs a consensus server";
  const node = nodeNamed(nodes, target);
  return hasServer(node) ? undefined : `${node.name} runs no consensus server now`;
}

function checkTrader(world: World, action: MarketOrder): string | undefined {
  const { kind, target } = action;
  const process = findProcess(world, target);
  if (process === undefined) return notAlive(world, target);
  const module = serverModuleOf(process);
  if (kind === "set_rule") {
    const market = readAuctioneer(process);
    if (market === undefined) return `${target} does not sell anything`;
    const rules: readonly string[] = rulesLike(market.rule);
    return rules.includes(action.rule) ? undefined : `${target} sells by one of: ${rules.join(", ")}`;
  }
  if (kind === "set_strategy") return module === TRADER ? undefined : `${target} does not trade`;
  return module === BIDDER ? undefined : `${target} does not bid for anything`;
}

function checkRule(world: World, { target, rule }: AlertOrder): string | undefined {
  const process = findProcess(world, target);
  if (process === undefined) return notAlive(world, target);
  const rules = readAlerts(process)?.rules;
  if (rules === undefined) return `${target} calls nobody`;
  const ids = rules.map(({ id }) => id);
  return ids.includes(rule)
    ? undefined
    : `${unknownName("rule", String(rule), ids)} (${target} has: ${ids.join(", ")})`;
}

function checkProcess(world: World, { kind, target }: ProcessAction): string | undefined {
  const process = findProcess(world, target);
  if (process === undefined) return notAlive(world, target);
  if (kind === "resume_process" && process.isHung) return `${target} hangs; only kill ends it`;
  if (kind === "resume_process" && process.suspensions === 0) return `${target} is not suspended`;
  if (kind === "hang_process" && process.isHung) return `${target} hangs already; only kill ends it`;
  return undefined;
}

function checkFailing(
  world: World,
  action: Extract<Action, { readonly kind: "fail_next" }>,
): string | undefined {
  const { target, where } = action;
  const process = findProcess(world, target);
  if (process === undefined && (parsePid(target) ?? parseRegistered(target)) !== undefined)
    return checkProcess(world, action);
  const module = process === undefined ? parseModule(target)?.module : serverModuleOf(process);
  if (module === undefined) return `${target} is no gen_server, so it has no callbacks that could fail`;
  if (!world.code.has(module)) return unknownName("module", module, world.code.keys());
  const wanted = where === "handler" ? "handle" : where;
  const callbacks = Object.keys(world.code.get(module)?.callbacks ?? {});
  if (!callbacks.some((name) => name.startsWith(wanted)))
    return `no module ${module} has a callback for ${where}`;
  return undefined;
}

function checkNode(world: World, action: NodeAction | StorageAction): string | undefined {
  const node = nodeNamed(world.nodes, action.target);
  switch (action.kind) {
    case "clock":
    case "storage":
    case "slow_node":
      return undefined;
    case "restart_node":
      return node.up ? `${node.name} is up; crash it first` : undefined;
    default:
      return checkRunning(node, action.kind);
  }
}

function checkRunning(node: Node, kind: "crash_node" | "pause_node" | "resume_node"): string | undefined {
  if (!node.up) return `${node.name} is down; restart it first`;
  if (kind === "pause_node" && node.paused) return `${node.name} is already paused`;
  if (kind === "resume_node" && !node.paused) return `${node.name} is not paused`;
  return undefined;
}

function checkGroups(groups: readonly (readonly string[])[], count: number): string | undefined {
  return groups.length > 1 || new Set(groups[0]).size < count
    ? undefined
    : "a partition needs at least one node on the other side";
}

function checkOverlap(action: Action): string | undefined {
  const names = "groups" in action && action.groups.length > 1 ? action.groups.flat() : [];
  return new Set(names).size < names.length ? "a node can be in one group only" : undefined;
}

function nodeNamed(nodes: readonly Node[], name: string): Node {
  return ensure(nodes[nodeIndexOf(name, nodes.length) ?? -1], `${name} was not validated`);
}

function notAlive({ nodes }: World, target: string): string {
  const registered = parseRegistered(target);
  if (registered === undefined) return `${target} is not alive (it may have been restarted under a new pid)`;
  const node = nodes[registered.node];
  if (node?.up !== true) return `${target} is not alive: its node is down`;
  const nearest = nearestName(registered.name, node.names.keys());
  return `${target} is not alive${nearest === undefined ? "" : `; the nearest name is ${node.name}:${nearest}`}`;
}
