// @module-tag slow
// What the Security page shows of the same attack with and without signatures.

import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { PictureWidth } from "#dashboard/parts/picture/picture.tsx";
import { playPreset } from "#testing/testkit/sim/play-preset.ts";
import { manifest } from "../manifest.ts";
import { createSecurityView } from "../view/security-view.ts";
import { lastAttack, nextStep, outcomeOf, switchSignatures } from "./attack.ts";
import { SecurityPicture } from "./security-picture.tsx";

test("the guard denies the attack; without signatures it passes, harms the model and is rolled back", () => {
  const { at, act } = playPreset(manifest.scenarios[0], createSecurityView(), 1, { agentsPerNode: 1 });
  act(...nextStep(at(0.2).data).actions);
  const denied = at(3.5).data;
  const change = "learning_rate = 1, batch_size = 4";
  expect(lastAttack(denied, "on")).toMatchObject({
    change,
    forgedDenied: 3,
    forgedCounted: 0,
    outcome: "rejected",
  });
  expect(outcomeOf(denied).tone).toBe("good");
  act(...nextStep(at(8).data).actions);
  const passed = at(8.5).data;
  expect(lastAttack(passed, "off")).toMatchObject({ change, forgedDenied: 0, outcome: "accepted" });
  const { data } = at(18);
  expect(data.scores.agents).toBeGreaterThan(data.scores.control - 0.02);
  expect(outcomeOf(data)).toMatchObject({
    tone: "bad",
    text: expect.stringMatching(/passed\. It did harm, so it was rolled back/),
  });
  act(...nextStep(data).actions);
  expect(outcomeOf(at(21).data).text).toMatch(/denied 3 forged ballots.* rejected/);
}, 30_000);

test("where accuracy recovers after the rollback, picture and sentence both tell only of the harm", () => {
  const { at, act } = playPreset(manifest.scenarios[0], createSecurityView(), 7);
  act(...nextStep(at(9).data).actions);
  const { data } = at(19);
  expect(data.scores.agents).toBeGreaterThan(data.scores.beforeForgery);
  expect(outcomeOf(data).text).toMatch(/It did harm, so it was rolled back\.$/);
  const picture = createElement(SecurityPicture, { data, playing: false, drawTimeUs: () => 0 });
  const [drawn] = renderToStaticMarkup(createElement(PictureWidth, { value: 720 }, picture)).split(
    "<figcaption",
  );
  expect(drawn).toContain("Did harm: rolled back");
  expect(drawn).not.toMatch(/\d%/);
}, 30_000);

test("a forged change that is rolled back by hand is not said to have done harm", () => {
  const { at, act } = playPreset(manifest.scenarios[0], createSecurityView(), 1, { agentsPerNode: 1 });
  act(...nextStep(at(0.2).data).actions);
  act(...nextStep(at(8).data).actions);
  expect(at(10).data.values["learning_rate"]).toBe("1");
  act({ kind: "rollback", target: "learning_rate" });
  expect(outcomeOf(at(12).data).text).toMatch(/passed\. It was later rolled back\.$/);
}, 30_000);

test("until the rollback, the page tells the damage, and that signatures do not undo it", () => {
  const { at, act } = playPreset(manifest.scenarios[0], createSecurityView(), 1, { agentsPerNode: 1 });
  act(...nextStep(at(0.2).data).actions);
  act(...nextStep(at(8).data).actions);
  act(switchSignatures(at(8.5).data));
  const { data } = at(8.7);
  expect(outcomeOf(data).text).toMatch(/denied 3 forged ballots.* does not undo the earlier/);
  act(switchSignatures(data));
  expect(outcomeOf(at(10).data).text).toMatch(/passed: accuracy fell from/);
}, 30_000);
