import { expect, it } from "vitest";
import { platformModulesOf } from "./feature-modules.mjs";

it("finds the modules that a feature imports, and no others", () => {
  const modules = platformModulesOf("rate-limiting");
  expect(modules).toContain("src/foundation/rate-limiter/");
  expect(modules).not.toContain("src/mabeam/pbft/");
  expect(modules).not.toContain("src/mabeam/platform/");
  expect(platformModulesOf("pbft")).toContain("src/mabeam/pbft/");
});

it("follows imports through the features that it is built on", () => {
  expect(platformModulesOf("security")).toEqual(
    expect.arrayContaining([
      "src/mabeam/platform/",
      "src/foundation/security/audit/",
      "src/foundation/event-store/",
    ]),
  );
});
