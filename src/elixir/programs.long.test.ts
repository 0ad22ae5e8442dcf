/** Every script in `programs/` prints its recorded output also when its node is restored from a snapshot again and again. */

import { expect, it } from "vitest";
import { restoreSnapshot, takeSnapshot } from "#beam/kernel/index.ts";
import { OUTPUT_EVENT } from "./runtime/output.ts";
import { bootScript } from "./script.ts";
import { compileRecorded, decoded, RECORDED_SCRIPTS } from "./testkit/recorded-scripts.ts";

it.each(RECORDED_SCRIPTS)("%s prints the same with restores", (name) => {
  const { compiled, output } = compileRecorded(name);
  const node = bootScript(compiled, {});
  let printed = "";
  let isOver = false;
  node.onEmit = (event, data) => {
    isOver ||= event === "elixir.halt";
    if (!isOver && event === OUTPUT_EVENT && data[0] === "stdio") printed += data[1].bytes;
  };
  for (let steps = 0; !isOver && node.step(); steps++)
    if (steps < 200 || steps % 97 === 0) restoreSnapshot(node, takeSnapshot(node));
  expect(decoded(printed)).toBe(output);
});
