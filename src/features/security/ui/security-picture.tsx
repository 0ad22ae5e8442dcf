/** The guard, the damage to the model and the audit log in one picture. */

import type { ReactNode } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import type { Action } from "../../../host/protocol.ts";
import { Link } from "../../../web/picture/links.tsx";
import { type LegendEntry, Picture, type PictureProps } from "../../../web/picture/picture.tsx";
import type { SecurityData } from "../view/security-view.ts";
import { formatScore, lastAttack } from "./attack.ts";
import { AuditChain } from "./audit-chain.tsx";
import { DamageChart } from "./damage-chart.tsx";
import { GuardScene } from "./guard-scene.tsx";

const LEGEND: readonly LegendEntry[] = [
  {
    mark: <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone="neutral" isDashed />,
    text: "control: keeps the initial settings",
  },
  { mark: null, text: "Click the guard to switch it, or mallory to forge." },
];

function describe(data: SecurityData): string {
  const attacks = (["on", "off"] as const).flatMap((signatures) => {
    const attack = lastAttack(data, signatures);
    return attack === undefined
      ? []
      : `With signatures ${signatures}, ${pluralize(attack.forgedDenied, "forged ballot was", "forged ballots were")} denied and ${attack.forgedCounted} counted; ${attack.change} is ${attack.outcome}.`;
  });
  const now = data.history.agents.at(-1) ?? null;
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
      label="Ballots, the model and the audit log"
      description={describe(data)}
      legend={LEGEND}
      narrow={{ width: 360, height: 480 }}
      {...clock}
    >
      {({ isNarrow }) => (
        <>
          <GuardScene {...{ data, isNarrow, act }} />
          <DamageChart
            data={data}
            {...(isNarrow
              ? { at: { x: 2, y: 236 }, width: 356, height: 112 }
              : { at: { x: 656, y: 0 }, width: 302, height: 240 })}
          />
          <AuditChain audit={data.audit} at={{ x: 2, y: isNarrow ? 358 : 272 }} isNarrow={isNarrow} />
        </>
      )}
    </Picture>
  );
}
