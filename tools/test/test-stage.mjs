// Runs one test stage for tools/test/test.mjs and writes its count as JSON. A process of its own lets the runner hold back
// everything that the stage prints.
import { writeFileSync } from "node:fs";
import { stageNamed } from "./test-stages.mjs";

const [chosen = "", countFile = ""] = process.argv.slice(2);
try {
  const { name, retries, files } = JSON.parse(chosen);
  const count = await stageNamed(name).run({ reportFile: `${countFile}.report`, retries, files });
  writeFileSync(countFile, JSON.stringify(count));
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}
