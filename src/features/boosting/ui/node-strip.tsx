/** The nodes in a row, and how training has gone on since one was lost. */

import type { ReactNode } from "react";
import { Link } from "../../../web/picture/links.tsx";
import { Pill } from "../../../web/picture/panel.tsx";
import { Label } from "../../../web/picture/shapes.tsx";
import { counted, secondsText } from "../../../web/widgets/words.ts";
import type { BoostingData } from "../view/boosting-view.ts";
import { fitted } from "./wording.ts";

const RUNNING_MAX = 5;
const DOWN_MAX = 2;

function takeoverText({ takeover, shards }: BoostingData, isNarrow: boolean): string {
  const lost = shards.filter(({ isLost }) => isLost).length;
  if (lost > 0) return `${counted(lost, "shard")} lost: training waits`;
  if (takeover === null) return "";
  const trained = `${counted(takeover.rounds, "round")} trained since`;
  return isNarrow ? trained : `${trained} the takeover at ${secondsText(takeover.atUs)}`;
}

export function NodeStrip(props: {
  readonly data: BoostingData;
  readonly width: number;
  readonly isNarrow: boolean;
}): ReactNode {
  const { data, width, isNarrow } = props;
  const down = data.nodes.filter(({ isUp }) => !isUp).slice(0, DOWN_MAX);
  const running = data.nodes
    .filter(({ isUp }) => isUp)
    .slice(0, isNarrow ? 2 * (DOWN_MAX - down.length) : RUNNING_MAX);
  let x = 1;
  const pills = [...running, ...down].map(({ name, isUp }) => {
    const pillWidth = isUp ? 32 : 88;
    x += pillWidth + 5;
    const at = { x: x - 5 - pillWidth / 2, y: 14 };
    return (
      <Pill
        key={name}
        at={at}
        width={pillWidth}
        text={isUp ? name : `${name} crashed`}
        tone={isUp ? "neutral" : "bad"}
        fill={isUp ? "plain" : "down"}
      />
    );
  });
  const text = takeoverText(data, isNarrow);
  return (
    <>
      {pills}
      {text !== "" && down.length > 0 && (
        <Link from={{ x, y: 14 }} to={{ x: x + 20, y: 14 }} tone="warning" hasArrow />
      )}
      <Label at={{ x: x + 26, y: 14 }} anchor="start" size={isNarrow ? 12 : 14} tone="warning" isBold>
        {fitted(text, width - x - 20, isNarrow ? 12 : 14)}
      </Label>
    </>
  );
}
