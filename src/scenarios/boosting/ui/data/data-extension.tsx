/** Gives the data dialog its Model and Predict tabs. */

import type { ReactNode } from "react";
import type { ExtensionProps } from "#dashboard/page.ts";
import { type ModelTools, ModelToolsSlot } from "#dashboard/parts/slots/model-tools.ts";
import { ModelTab } from "./model-tab.tsx";
import { PredictTab } from "./predict-tab.tsx";
import { takeFiles } from "./prediction-store.ts";
import { useSavedModels } from "./saved-models.ts";
import { train } from "./training-store.ts";
import "./model-tools.css";

const TOOLS: ModelTools = { train, takeFiles, ModelTab, PredictTab };

export function Extension({ Base, ...props }: ExtensionProps<"data">): ReactNode {
  useSavedModels();
  return (
    <ModelToolsSlot value={TOOLS}>
      <Base {...props} />
    </ModelToolsSlot>
  );
}
