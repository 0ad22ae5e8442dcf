/** Puts the prediction card on the platform's overview. */

import { type ReactNode, useMemo } from "react";
import type { ExtensionProps } from "#dashboard/page.ts";
import { PredictionSlot } from "#dashboard/parts/slots/prediction-slot.ts";
import { PredictionCard } from "./prediction-card.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"overview">): ReactNode {
  const { act, playing } = props;
  const { prediction, data } = props.assigns;
  // A chart of the agents' newer models would seem to contradict the score of the one that is served.
  const hasScore = data?.chart.subject.kind !== "score";
  const card = useMemo(
    () => prediction && <PredictionCard isCompact {...{ prediction, act, playing, hasScore }} />,
    [prediction, act, playing, hasScore],
  );
  return (
    <PredictionSlot value={card}>
      <Base {...props} />
    </PredictionSlot>
  );
}
