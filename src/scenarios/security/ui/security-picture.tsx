/** The guard and the ballots that it lets through, with their text alternative. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import { type LegendEntry, Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import type { Action } from "#worker/protocol.ts";
import type { SecurityData } from "../view/security-view.ts";
import { formatScore, lastAttack } from "./attack.ts";
import { GuardScene } from "./guard-scene.tsx";

const LEGEND: readonly LegendEntry[] = [
  { mark: null, text: "Click the guard to switch it, or mallory to forge." },
];

function describe(data: SecurityData): string {
  const attacks = (["on", "off"] as const).flatMap((signatures) => {
    const attack = lastAttack(data, signatures);
    return attack === undefined
      ? []
      : `With signatures ${signatures}, ${pluralize(attack.forgedDenied, "forged ballot was", "forged ballots were")} denied and ${attack.forgedCounted} counted; ${attack.change} is ${attack.outcome}.`;
  });
  const now = data.scores.agents;
  const score = now === null ? [] : [`The agents score ${formatScore(now, data.isRegression)}.`];
  return [
    `Signatures are ${data.signatures}.`,
    ...attacks,
    ...score,
    `The audit log has ${pluralize(data.auditEntries, "entry", "entries")}.`,
  ].join(" ");
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: SecurityData;
  readonly act: (action: Action) => void;
}

export function SecurityPicture({ data, act, ...clock }: Props): ReactNode {
  return (
    <Picture
      label="Ballots at the guard"
      description={describe(data)}
      legend={LEGEND}
      wide={{ width: 720, height: 250 }}
      narrow={{ width: 360, height: 232 }}
      {...clock}
    >
      {({ isNarrow }) => <GuardScene {...{ data, isNarrow, act }} />}
    </Picture>
  );
}
