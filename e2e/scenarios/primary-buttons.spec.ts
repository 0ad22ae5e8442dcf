// The first screen of pictures that no other spec begins with. suggested-actions.long.test.tsx presses every scenario's button.

import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";

const PLATFORM = ["platform", "hierarchical-consensus", "boosting"];
const FUNDAMENTALS = [
  "supervision-basics",
  "overload",
  "fail-fast",
  "two-halves",
  "last-seats",
  "partition-3-2",
];

for (const id of [...PLATFORM, ...FUNDAMENTALS])
  test(`${id} shows what its primary button did`, ({ page }) => tryTopic(page, id));
