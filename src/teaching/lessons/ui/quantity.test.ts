import { expect, test } from "vitest";
import { quantityIn } from "./quantity.ts";

test("a measured figure is written as the text around it", () => {
  const [en, de] = [quantityIn("en").write, quantityIn("de").write];
  expect([en(98.5), en(0.167), en(502, "per s")]).toEqual(["98.5", "0.167", "502\u00a0per s"]);
  expect([de(98.5), de(0.167), de(502, "per s")]).toEqual(["98,5", "0,167", "502\u00a0pro s"]);
  expect(de(-6.42, "credits")).toBe("−6,42\u00a0Credits");
  expect(de(null)).toBe("–");
});
