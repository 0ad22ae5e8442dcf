// The first screen of every topic that no other spec begins with.

import { readdirSync, readFileSync } from "node:fs";
import { test } from "playwright/test";
import { TOPICS } from "../tools/topics.mjs";
import { tryTopic } from "./topic.ts";

const folder = new URL(".", import.meta.url);
const specs = readdirSync(folder)
  .filter((file) => file.endsWith(".spec.ts"))
  .map((file) => readFileSync(new URL(file, folder), "utf8"));

for (const id of ["platform", ...TOPICS])
  if (!specs.some((spec) => spec.includes(`await tryTopic(page, "${id}")`)))
    test(`${id} shows what its primary button did`, ({ page }) => tryTopic(page, id));
