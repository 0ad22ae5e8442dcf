/** The scenario's own parameters, and the economy's first settings from them. */

import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import { agentName, type PlatformParameters } from "#mabeam/platform/index.ts";
import { SHARING, SLOT_VALUES } from "./model/role.ts";
import { BID_PERCENT_MAX, CONDUCTS, MECHANISM_IDS, RULES } from "./names.ts";
import { SLOTS_PER_BID } from "./rules/slot-auction.ts";
import type { Settings } from "./rules/state.ts";

/** Agents need this long to measure and bid. */
const ROUND_MS_MIN = 1_000;

export const PARAMETERS = [
  {
    name: "auction",
    title: "Auction of training slots",
    initial: "vcg",
    choices: Object.keys(RULES.auction),
  },
  {
    name: "bidPercent",
    title: "Bid of agent_01 (% of its value)",
    initial: 100,
    min: 0,
    max: BID_PERCENT_MAX,
  },
  { name: "slots", title: "Slots auctioned per round", initial: 4, min: 1, max: 400, isWhole: true },
  {
    name: "grants",
    title: "Slots granted per round, for resale",
    initial: 2,
    min: 0,
    max: 200,
    isWhole: true,
  },
  { name: "exchange", title: "Resale market", initial: "call_market", choices: Object.keys(RULES.exchange) },
  { name: "sharing", title: "Model sharing", initial: "market", choices: SHARING },
  {
    name: "procurement",
    title: "Auction of audits",
    initial: "reverse",
    choices: Object.keys(RULES.procurement),
  },
  { name: "conduct", title: "Conduct of agent_02", initial: "overstate", choices: Object.keys(CONDUCTS) },
  { name: "incentives", title: "Incentive mechanisms", initial: "on", choices: ["on", "off"] },
  { name: "slotValue", title: "Value of a slot", initial: "learning", choices: SLOT_VALUES },
] as const satisfies readonly ParameterSpec[];

export type ComputeMarketParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

/** `resolveParameters` has checked the values. */
export function settingsOf({
  auction,
  exchange,
  procurement,
  slots,
  grants,
  bidPercent,
  conduct,
  incentives,
}: ComputeMarketParameters): Settings {
  const perAgent = { bidPercent: { [agentName(0)]: bidPercent }, conduct: { [agentName(1)]: conduct } };
  const mechanisms = Object.fromEntries(MECHANISM_IDS.map((id) => [id, incentives]));
  return {
    auction,
    exchange,
    procurement,
    slots,
    grants,
    ...perAgent,
    mechanisms,
    deviators: {},
  } as Settings;
}

export function roundUsOf({ taskEveryMs }: ComputeMarketParameters): number {
  return Math.round(1_000 * Math.max(ROUND_MS_MIN, SLOTS_PER_BID * Number(taskEveryMs)));
}
