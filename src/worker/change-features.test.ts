import { expect, test } from "vitest";
import { changeFeatures } from "./change-features.ts";
import { variationsOf } from "./variations.ts";

test("own data and settings stay; old defaults and the parameters of removed features go", async () => {
  const own = { data: "penguins", target: "species", agentsPerNode: 1 };
  const parameters = { ...own, with: "federated", localSteps: 3, learningRate: 0.1 };
  const reply = await changeFeatures({ scenario: "platform", parameters, features: ["serving", "automl"] });
  expect(reply).toEqual({ ok: true, value: { parameters: { ...own, with: "automl+serving" }, resets: [] } });
});

test("a value that the new features do not allow is reset, with the reason", async () => {
  const reply = await changeFeatures({
    scenario: "platform",
    parameters: { nodes: 1 },
    features: ["kubernetes"],
  });
  const resets = ["nodes must be at least 3; got 1"];
  expect(reply).toEqual({ ok: true, value: { parameters: { with: "kubernetes" }, resets } });
});

test("a preset keeps the parameters of its own feature", async () => {
  const parameters = { with: "serving", localSteps: 3 };
  const reply = await changeFeatures({ scenario: "federated", parameters, features: [] });
  expect(reply).toEqual({ ok: true, value: { parameters: { localSteps: 3 }, resets: [] } });
});

test("a conflict is refused", async () => {
  const reply = await changeFeatures({ scenario: "edge", features: ["kubernetes"] });
  expect(reply).toEqual({ ok: false, error: expect.stringContaining("cannot run together") });
});

test("Compare offers the parameters of added features, but not the list itself", async () => {
  const reply = await variationsOf("platform", { with: "federated" });
  const names = reply.ok ? reply.value.parameters.map(({ name }) => name) : [];
  expect(names).toContain("localSteps");
  expect(names).not.toContain("with");
});
