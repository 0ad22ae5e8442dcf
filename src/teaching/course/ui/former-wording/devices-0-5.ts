/** What the Devices page of 0.5.0 said when it told an outage together with other devices' troubles. */

import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Data = NonNullable<FormerInput<"devices">["assigns"]["data"]>;
type Trouble = readonly [urgency: number, text: string];

export function formerWords({ assigns: { data } }: FormerInput<"devices">): FormerWords {
  if (data === null || !data.isCloudUp || data.links.filter(({ isCut }) => isCut).length > 1) return {};
  const troubles = data.links
    .map((link) => troubleOf(link, data))
    .filter((one) => one !== undefined)
    .sort((a, b) => a[0] - b[0]);
  const [first, second] = troubles;
  if (first === undefined || second === undefined || first[0] > 2) return {};
  const more = troubles.length > 2 ? ` (${troubles.length - 2} more in trouble)` : "";
  const outcome = `${first[1]}; ${second[1]}${more}.`;
  return { outcome, shows: [outcome] };
}

function troubleOf(
  { node, isUp, isCut, backlogUs }: Data["links"][number],
  { devices }: Data,
): Trouble | undefined {
  const own = devices.filter((device) => device.node === node);
  const versions = Math.max(0, ...own.map(({ versionsBehind }) => versionsBehind));
  const behind = versions > 0 ? ` and is ${counted(versions, "version")} behind` : "";
  const lacks = own.find(({ trainingLacks }) => trainingLacks !== null)?.trainingLacks;
  if (!isUp) return [0, `${node} is down`];
  if (own.length === 0) return isCut ? [1, `${node} has no link, so its agent cannot start`] : undefined;
  if (isCut)
    return [
      1,
      `${node} has no link${lacks ? ` and too little ${lacks} to train` : ": it keeps training offline"}${behind}`,
    ];
  if (own.some(({ link }) => link !== "online")) return [2, `${node} is catching up${behind}`];
  if (lacks) return [3, `${node} has too little ${lacks} to train`];
  return backlogUs > 1_000_000 ? [4, `the link of ${node} is congested`] : undefined;
}
