/** The overview's right-hand column: predictions, the validation score and the variables. It fills the room it is given. */
import { type ReactNode, useContext } from "react";
import type { PageProps } from "../../../web/page.ts";
import { PredictionSlot } from "../../../web/pages/prediction-slot.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import type { OverviewData } from "../view/assigns.ts";
import { AccuracyChart } from "./accuracy-chart.tsx";
import { PredictionsCard } from "./predictions-card.tsx";
import { VariablesCard } from "./variables-card.tsx";
import "./learning-column.css";

export function LearningColumn(props: PageProps<"overview"> & { readonly data: OverviewData }): ReactNode {
  const { act, select, playing } = props;
  const { history, predictions } = props.data;
  const { tuning } = props.assigns;
  const push = usePush(props);
  const served = useContext(PredictionSlot);
  return (
    <div className="learning-column">
      {served ?? <PredictionsCard predictions={predictions} />}
      <AccuracyChart history={history} />
      {tuning && <VariablesCard {...{ tuning, act, select, playing, push }} />}
    </div>
  );
}
