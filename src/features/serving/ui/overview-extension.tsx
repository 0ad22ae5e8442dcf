/** Puts the prediction card on the platform's overview. */
import { type ReactNode, useMemo } from "react";
import type { ExtensionProps } from "../../../web/page.ts";
import { PredictionSlot } from "../../../web/pages/prediction-slot.ts";
import { PredictionCard } from "./prediction-card.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"overview">): ReactNode {
  const { act, playing } = props;
  const { prediction } = props.assigns;
  const card = useMemo(
    () => prediction && <PredictionCard {...{ prediction, act, playing }} />,
    [prediction, act, playing],
  );
  return (
    <PredictionSlot value={card}>
      <Base {...props} />
    </PredictionSlot>
  );
}
