/** Suggests killing the district in the middle, once all of them have started. */

import type { Invite } from "../../../../analysis/run/invitations.ts";

const TOWN_BUILT_US = 5_200_000;

export const inviteToKillDistrict: Invite = ({ nodes, nowUs }) => {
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
