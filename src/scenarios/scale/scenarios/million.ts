/**
 * million: one node with a million live processes. Keepers of districts spawn residents, which pass rumours to their contacts.
 * Some residents exit or crash and are replaced. An idle process costs no events.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Invite } from "#analysis/run/invitations.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { nobodyLost } from "../model/million-checker.ts";
import { planOf, townModules } from "../model/million-town.ts";

const PARAMETERS = [
  { name: "processes", title: "Processes", initial: 1_000_000, min: 1_000, max: 1_000_000, isWhole: true },
  {
    name: "churnPerMille",
    title: "Exits per second (per 1,000 processes)",
    initial: 2,
    min: 0,
    max: 100,
  },
  { name: "rumourEveryS", title: "Gossip interval (s; 0: no gossip)", initial: 10, min: 0, max: 3_600 },
] as const satisfies readonly ParameterSpec[];

export type MillionParameters = ParametersOf<typeof PARAMETERS>;

const TOWN_BUILT_US = 5_200_000;

/** Suggests killing the district in the middle, once all of them have started. */
const inviteToKillDistrict: Invite = ({ nodes, nowUs }) => {
  const names = nodes[0]?.names;
  if (names === undefined || nowUs < TOWN_BUILT_US) return undefined;
  let count = 0;
  while (names.has(`district ${count + 1}`)) count++;
  const name = `district ${Math.ceil(count / 2)}`;
  const target = names.get(name)?.toString();
  if (target === undefined) return undefined;
  return {
    target,
    label: `Kill ${name}`,
    action: { kind: "kill_process", target, reason: "kill" },
  };
};

export const million: Scenario<MillionParameters> = {
  ...summaryIn(manifest, "million"),
  nodes: 1,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 8,
  handlerCostUs: 0,
  parameters: PARAMETERS,
  campaignParameters: { processes: 1_000, churnPerMille: 20, rumourEveryS: 2 },
  resources: [],
  checkers: [nobodyLost],
  code: (parameters) => townModules(planOf(parameters)),
  invitation: inviteToKillDistrict,
  boot: (_node, parameters) => ["root", "start", ["town", planOf(parameters)]],
};
