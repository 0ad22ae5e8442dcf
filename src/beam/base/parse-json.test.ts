import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseJson } from "./parse-json.ts";

it.each([
  ['{\n  "a": 1,\n}', 'line 3, column 1: unexpected "}"'],
  ['{\r\n"a": 1\r\n"b": 2}', 'line 3, column 1: unexpected "\\"b\\": 2}"'],
  ["[1,\r2,\r]", "line 3, column 1"],
  ['{"a": "open\n}', 'line 1, column 12: unexpected "\\n}"'],
  ['{"a": "C:\\dir"}', "line 1, column 10"],
  ["{\n  // note\n}", 'line 2, column 3: unexpected "// note"'],
  ["{“a”: 1}", "line 1, column 2"],
  ['{"a": [1, {}, []\n', "line 2, column 1: the text ends too early"],
  ["{}\n{}", "line 2, column 1"],
  ["", "line 1, column 1: the text ends too early"],
  ["[".repeat(100_000), "column 100001: the text ends too early"],
])("names the place of a syntax error (%#)", (text, words) => {
  expect(parseJson(text)).toEqual({ ok: false, error: expect.stringContaining(words) });
});

it("names the line in which any document was damaged", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.nat(), (value, choice) => {
      const lines = JSON.stringify(value, null, 1).split("\n");
      const line = choice % lines.length;
      const error = `line ${line + 1}, column ${(lines[line]?.length ?? 0) + 1}: unexpected "#"`;
      expect(parseJson(lines.with(line, `${lines[line]}#`).join("\n"))).toEqual({ ok: false, error });
    }),
  );
});
