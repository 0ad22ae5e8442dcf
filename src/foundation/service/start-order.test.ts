import { expect, test } from "vitest";
import { startOrder } from "./index.ts";

const service = (name: string, ...dependsOn: string[]) => ({ name, dependsOn });

test("dependencies come first, and otherwise the order stays", () => {
  const services = [service("a", "c"), service("b"), service("c", "d"), service("d")];
  expect(startOrder(services).map(({ name }) => name)).toEqual(["d", "c", "a", "b"]);
});

test("a cycle and an unknown dependency are named", () => {
  expect(() => startOrder([service("a", "b"), service("b", "a")])).toThrow("a -> b -> a");
  expect(() => startOrder([service("a", "x")])).toThrow("a depends on the unknown service x");
});
