import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { generateCatalog, generatedFolder } from "./catalog.mjs";

it("the generated catalog is up to date (else run `npm run generate -- catalog`)", async () => {
  const onDisk = readdirSync(generatedFolder).map((name) => [
    name,
    readFileSync(join(generatedFolder, name), "utf8"),
  ]);
  expect(Object.fromEntries(onDisk)).toEqual(await generateCatalog());
});
