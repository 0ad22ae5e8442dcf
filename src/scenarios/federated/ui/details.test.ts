// @module-tag slow
// The forms below the Federation picture.

import { expect, test } from "vitest";
import { playPreset } from "#testing/testkit/sim/play-preset.ts";
import { manifest } from "../manifest.ts";
import { createFederatedView } from "../view/federated-view.ts";
import { declareDetails } from "./federated-page.tsx";

test("each form opens on the value that the run has now", () => {
  const parameters = { aggregator: "median", poisoned: 1, stragglers: 3, dropoutPercent: 5 };
  const { at, act } = playPreset(manifest.scenarios[0], createFederatedView(), 1, parameters);
  at(1);
  act({ kind: "drop_updates", target: "network", percent: 12 });
  const [[panel]] = Object.values(declareDetails(at(2).data)).map((listPanels) => listPanels());
  expect(panel.controls.map(({ values }) => values)).toEqual([
    { rule: "median" },
    { agents: 1 },
    { agents: 3 },
    { percent: 12 },
  ]);
});
