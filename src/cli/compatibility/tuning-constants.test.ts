/**
 * The thresholds and periods of live tuning and objectives in editions 2 and 3 are frozen. A short stored run meets few of them at
 * their limit, so its hash would miss a small change that alters users' longer runs. A later edition needs constants of its own.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const PLATFORM = "src/platform";

/** The values are those of release 290687c3. If a constant moves or is renamed, change its line but keep its numbers. */
const RELEASED = "src/cli/compatibility/tuning-constants.txt";

/** Each named constant that holds numbers, as "FILE NAME NUMBERS". */
function constantsIn(folder: string): string[] {
  const files = readdirSync(join(PLATFORM, folder), { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.endsWith(".ts"))
    .flatMap((file) => {
      const code = readFileSync(join(PLATFORM, folder, file), "utf8").replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, "");
      return [...code.matchAll(/^(?:export )?const ([A-Z\d_]+)\b[^=]*=([^;]*);/gm)].map(([, name, value]) =>
        [`${folder}/${file.replaceAll("\\", "/")}`, name, ...(value?.match(/-?\b\d[\d_.e-]*/g) ?? [])].join(
          " ",
        ),
      );
    });
}

it("keeps the released constants of live tuning and objectives", () => {
  const present = ["tuning", "cluster/tuning", "cluster/slo"].flatMap(constantsIn);
  const released = readFileSync(RELEASED, "utf8").trim().split(/\r?\n/);
  expect(released.filter((line) => !present.includes(line))).toEqual([]);
});
