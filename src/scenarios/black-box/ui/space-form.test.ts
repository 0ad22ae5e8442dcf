import { expect, test } from "vitest";
import { objectiveCode } from "./space-form.tsx";

test("the form writes a space, or names what is wrong", () => {
  const row = {
    name: "x",
    kind: "float",
    low: "1e-3",
    high: "1",
    step: "",
    log: true,
    choices: "",
    when: "",
  };
  const code = (...rows) => objectiveCode({ rows, direction: "minimize", expression: "x" });
  const kind = { ...row, name: "kind", kind: "categorical", choices: 'a, "b", 2' };
  expect(code(kind, { ...row, when: "kind = b, 2" }).value).toContain(
    '{ "name": "x", "type": "float", "low": 0.001, "high": 1, "log": true, "when": { "kind": [ "b", 2 ] } }',
  );
  expect(code({ ...row, low: "0" }).error).toContain('"x" needs low > 0');
  expect(code({ ...row, low: "0,1" }).error).toContain("decimal point");
  expect(code({ ...row, when: "y = 1" }).error).toContain('depends on "y"');
  expect(code({ ...row, name: "a b" }).error).toContain("is not a name");
});
