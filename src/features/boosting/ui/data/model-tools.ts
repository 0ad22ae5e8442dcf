/** What this feature adds to the data dialog. */

import type { ModelTools } from "../../../../web/lens.ts";
import { ModelTab } from "./model-tab.tsx";
import { PredictTab } from "./predict-tab.tsx";
import { takeFiles } from "./prediction-store.ts";
import { train } from "./training-store.ts";
import "./model-tools.css";

export const MODEL_TOOLS: ModelTools = { train, takeFiles, ModelTab, PredictTab };
