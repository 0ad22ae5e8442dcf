// kubernetes-models checks types and required fields. It accepts unknown fields and dangling selectors, so those are checked here.

import { StatefulSet } from "kubernetes-models/apps/v1";
import { HorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v2";
import { PodDisruptionBudget } from "kubernetes-models/policy/v1";
import { Service } from "kubernetes-models/v1";
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { manifestsOf } from "./manifests.ts";
import { settingsOf } from "./model/settings.ts";

const MODELS = { Service, StatefulSet, PodDisruptionBudget, HorizontalPodAutoscaler };

const textFor = (given = {}) => manifestsOf(settingsOf(optionsFor("kubernetes", 1, given).parameters));
const parse = (text: string) => parseAllDocuments(text, { version: "1.1" }).map((one) => one.toJS());

/** A field is unknown to the schema if the object stays valid when the field holds a value that fits no type. */
function unknownFields(validate: () => void, value, path: string): string[] {
  if (typeof value !== "object") return [];
  if (Array.isArray(value)) return value.flatMap((item) => unknownFields(validate, item, path));
  return Object.entries(value).flatMap(([key, item]) => {
    value[key] = [true];
    const isKnown = throws(validate);
    value[key] = item;
    return isKnown ? unknownFields(validate, item, `${path}.${key}`) : `${path}.${key}`;
  });
}

function throws(run: () => void): boolean {
  try {
    run();
    return false;
  } catch {
    return true;
  }
}

function problemsOf(text: string): string[] {
  const objects = parse(text);
  const { labels } = objects.find(({ kind }) => kind === "StatefulSet").spec.template.metadata;
  return objects.flatMap((object) => {
    const { apiVersion, kind, ...fields } = object;
    const validate = () => new MODELS[kind](fields).validate();
    validate();
    expect(apiVersion).toBe(MODELS[kind].apiVersion);
    const { selector = {} } = object.spec;
    const dangling = Object.entries(selector.matchLabels ?? selector).some(
      ([key, value]) => labels[key] !== value,
    );
    return [...unknownFields(validate, fields, kind), ...(dangling ? [`${object.kind} selects no pod`] : [])];
  });
}

test.each([{}, { readinessProbe: "port", disruptionBudget: false }, { nodes: 3, maxUnavailable: 0 }])(
  "the manifests for %o are valid",
  (given) => expect(problemsOf(textFor(given))).toEqual([]),
);

test("the validation finds a wrong type, a misspelt field and a selector that matches nothing", () => {
  const text = textFor();
  expect(() => problemsOf(text.replace("periodSeconds: 5", "periodSeconds: soon"))).toThrow(/periodSeconds/);
  expect(problemsOf(text.replace("readinessProbe", "readynessProbe"))).toEqual([
    "StatefulSet.spec.template.spec.containers.readynessProbe",
  ]);
  expect(problemsOf(text.replace(/(selector:\n +\S+) mabeam/, "$1 other"))).toEqual([
    "Service selects no pod",
  ]);
});

test("they follow the settings", () => {
  const [, set, budget, autoscaler] = parse(textFor({ nodes: 9, maxUnavailable: 2, probePeriodSeconds: 7 }));
  expect(set.spec.template.spec.containers[0].readinessProbe).toMatchObject({
    httpGet: { path: "/readyz" },
    periodSeconds: 7,
  });
  expect(budget.spec.maxUnavailable).toBe(2);
  expect(autoscaler.spec).toMatchObject({
    minReplicas: 5,
    maxReplicas: 9,
    scaleTargetRef: { name: set.metadata.name },
  });
  expect(textFor({ disruptionBudget: false })).not.toContain("PodDisruptionBudget");
  expect(textFor({ readinessProbe: "port" })).toContain("tcpSocket");
  expect(textFor()).toContain("# Assumes that the feature gate MaxUnavailableStatefulSet is off");
  expect(textFor({ maxUnavailableStatefulSet: true })).toContain("MaxUnavailableStatefulSet=true");
});
