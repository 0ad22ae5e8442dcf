/** The export of the trained model as a model file. */

import type { FeatureFormat } from "#analysis/exports/formats.ts";

export const FORMATS: readonly FeatureFormat[] = [
  {
    id: "model",
    title: "Model, JSON",
    opensIn: "The model of a finished boosting run: mabeam predict, the Data page",
    ending: "-model.json",
    mime: "application/json",
    position: 30,
    isModel: true,
  },
];
