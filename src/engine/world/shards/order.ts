/**
 * The serialisable description of a shard that is posted to a worker. Code cannot be posted, so the scenario is named and
 * the worker rebuilds it.
 */

import type { Result } from "../../base/index.ts";
import type { InputRecord } from "../input.ts";
import { type Parameters, type Resources, resolveParameters, type Scenario } from "../scenario.ts";
import { Member, type MemberOptions } from "./member.ts";

/** A whole world and how many shards it is spread over. */
export interface WorldOrder {
  readonly scenario: string;
  /** The number of nodes, for a scenario whose size is configurable. */
  readonly nodes?: number;
  readonly seed: number;
  /** Only the parameters that differ from the scenario's defaults. */
  readonly parameters: Parameters;
  readonly resources: Resources;
  readonly defects: readonly string[];
  readonly inputs: readonly InputRecord[];
  readonly shards: number;
}

export interface ShardOrder extends WorldOrder {
  readonly shard: number;
}

/** Creates the member that an order describes. The host supplies the transport. */
export function openMember(
  found: Scenario,
  order: ShardOrder,
  wiring: Pick<MemberOptions, "post" | "onReached" | "holding">,
): Result<Member> {
  const scenario = order.nodes === undefined ? found : (found.withNodes?.(order.nodes) ?? found);
  const parameters = resolveParameters(scenario, order.parameters);
  if (!parameters.ok) return parameters;
  const whole = { ...order, parameters: parameters.value, scenario };
  return { ok: true, value: new Member({ ...whole, ...wiring }) };
}
