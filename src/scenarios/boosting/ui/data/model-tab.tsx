/** The Model tab of the data dialog: the training's progress, and then its report and the model file. */

import type { ComponentProps, ReactNode } from "react";
import { referencesIn } from "#beam/world/attachments.ts";
import { ModelReportView } from "#dashboard/parts/report/model-report.tsx";
import { saveFile } from "#dashboard/parts/save-file.ts";
import type { ModelTools } from "#dashboard/parts/slots/model-tools.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { openRunOnPage } from "#dashboard/state/bound-session.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { METRIC_TITLES, metricText, otherSplitsText } from "#ml/scoring/index.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { manifest } from "../../manifest.ts";
import { Problem, Progress } from "./progress.tsx";
import { cancelTraining, type TrainedModel, train, useTraining } from "./training-store.ts";

type Props = ComponentProps<ModelTools["ModelTab"]>;

export function ModelTab({ openTab }: Props): ReactNode {
  const { progress, trained, problem } = useTraining();
  const cancel = (): void => {
    cancelTraining();
    openTab(trained === null ? "data" : "model");
  };
  if (progress !== null) return <Progress label="Training" {...progress} onCancel={cancel} />;
  return (
    <>
      <Problem text={problem} />
      {trained === null ? (
        <EmptyState
          title="No model has been trained yet"
          reason="Choose a table and its target, and press “Train a model”."
          action={{ label: "Choose the data", onPress: () => openTab("data") }}
        />
      ) : (
        <Result trained={trained} openTab={openTab} />
      )}
    </>
  );
}

function Result({ trained, openTab }: Props & { readonly trained: TrainedModel }): ReactNode {
  const { name, order, result, json } = trained;
  const { metric, test, validation, report } = result;
  const session = useSession();
  const watch = async (): Promise<void> => {
    const { preset } = manifest.scenarios[0];
    await openRunOnPage(session, { ...order, parameters: { ...order.parameters, ...preset } }, "boosting");
  };
  const keepTrees = (): void => {
    // A saved model outlasts its table, if that is deleted.
    if (referencesIn(order.parameters).some((file) => storedBytes(file) === undefined))
      useTraining.setState({ problem: `Choose ${name} again on the Data tab to train on it` });
    else void train({ ...order.parameters, linearFallback: false });
    // The button disappears, so its tab takes the focus.
    openTab("model");
  };
  return (
    <>
      <div className="control-row model-actions">
        <p role="status">
          Trained {report.model} on {name} to predict <b>{report.target}</b>. {METRIC_TITLES[metric]}:{" "}
          <b>{metricText(metric, test)}</b> on the test rows, {metricText(metric, validation)} on the
          validation rows{otherSplitsText(report)}. The file holds the model as refitted on all rows.
        </p>
        <Button variant="primary" onPress={() => saveFile("model.json", json)}>
          Download model.json
        </Button>
        <Button onPress={() => openTab("predict")}>Predict new rows</Button>
        {result.model === "linear" ? (
          <Button hint="Trains again, without the choice of the linear baseline" onPress={keepTrees}>
            Keep the trees
          </Button>
        ) : null}
        <Button hint="Replaces the open run with this training, slowed down" onPress={() => void watch()}>
          Watch the training
        </Button>
      </div>
      <ModelReportView report={report} />
    </>
  );
}
