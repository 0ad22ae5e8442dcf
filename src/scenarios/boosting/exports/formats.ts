/** The export of the trained model as a model file. */

import type { FolderFormat } from "#analysis/exports/formats.ts";

export const FORMATS: readonly FolderFormat[] = [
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
