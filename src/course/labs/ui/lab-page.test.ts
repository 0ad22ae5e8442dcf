// The stage on which a stored Check's seed and faults run after the lab has changed.
import { expect, test } from "vitest";
import { stageToday } from "./lab-page.tsx";

const stage = (id: string, title: string) => ({ id, title, points: 10, seeds: 1 });
const TODAY = [stage("calm", "No faults"), stage("crash", "A crash"), stage("all", "Everything")];

test.each([
  ["has another title", stage("crash", "No faults"), "crash"],
  ["has another id", stage("kill", "A crash"), "crash"],
  ["is gone", stage("split", "A partition"), "all"],
])("a stage that %s", (_name, checked, id) => expect(stageToday(checked, TODAY).id).toBe(id));
