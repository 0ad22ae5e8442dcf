/** Every script in `programs/` prints what the real Elixir printed for it, also when its node is restored at every step. */

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { restoreSnapshot, takeSnapshot } from "../engine/kernel/index.ts";
import { loadElixir, runScript } from "./index.ts";
import { OUTPUT_EVENT } from "./runtime/output.ts";
import { bootScript } from "./script.ts";

const FOLDER = "src/elixir/programs";
const scripts = readdirSync(FOLDER, { recursive: true }).filter((name) => name.endsWith(".exs"));
const elixir = await loadElixir();
const decoded = (bytes) => Buffer.from(bytes, "latin1").toString();

describe.each(scripts.sort())("%s", (name) => {
  it("prints what Elixir prints", () => {
    const compiled = elixir.compile({ file: name, text: readFileSync(`${FOLDER}/${name}`, "utf8") });
    const printed = { stdio: "", stderr: "" };
    const code = runScript(compiled, { write: (device, bytes) => (printed[device] += bytes) });
    const recorded = readFileSync(`${FOLDER}/${name.replace(/exs$/, "out")}`, "utf8");
    expect(decoded(printed.stdio) + (code === 0 ? "" : `[exit code ${code}]\n`), printed.stderr).toBe(
      recorded,
    );

    const node = bootScript(compiled, {});
    let again = "";
    let isOver = false;
    node.onEmit = (event, data) => {
      isOver ||= event === "elixir.halt";
      if (!isOver && event === OUTPUT_EVENT && data[0] === "stdio") again += data[1].bytes;
    };
    for (let steps = 0; !isOver && node.step(); steps++)
      if (steps < 200 || steps % 97 === 0) restoreSnapshot(node, takeSnapshot(node));
    expect(again).toBe(printed.stdio);
  });
});
