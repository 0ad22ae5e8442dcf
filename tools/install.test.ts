import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { installDifferences } from "./install.mjs";

const react = { version: "19.3.1", integrity: "sha512-a" };
const lockfile = { packages: { "": {}, "node_modules/react": react } };

describe("installDifferences", () => {
  it("is empty when everything that is wanted is there", () => {
    expect(installDifferences(lockfile, { packages: { "node_modules/react": react } })).toEqual([]);
  });

  it("notices a fresh clone", () => {
    expect(installDifferences(lockfile, undefined)).toEqual(["nothing is installed"]);
  });

  it("notices a package that is missing, of another version, or of other content", () => {
    expect(installDifferences(lockfile, { packages: {} })).toEqual(["node_modules/react is missing"]);
    const older = { packages: { "node_modules/react": { ...react, version: "18.0.0" } } };
    expect(installDifferences(lockfile, older)).toEqual(["node_modules/react is 18.0.0, not 19.3.1"]);
    const other = { packages: { "node_modules/react": { ...react, integrity: "sha512-b" } } };
    expect(installDifferences(lockfile, other)).toHaveLength(1);
  });

  it.each([
    ["linux-x64-gnu", { os: "linux", cpu: "x64", libc: "glibc" }],
    ["linux-arm64-musl", { os: "linux", cpu: "arm64", libc: "musl" }],
    ["darwin-arm64", { os: "darwin", cpu: "arm64", libc: "" }],
    ["win32-x64-msvc", { os: "win32", cpu: "x64", libc: "" }],
  ])("on %s, misses the bundler's native package for that platform and no other", (name, platform) => {
    const wanted: Parameters<typeof installDifferences>[0] = JSON.parse(
      readFileSync("package-lock.json", "utf8"),
    );
    const others = Object.entries(wanted.packages).filter(
      ([path]) => !/@rolldown.binding|@emnapi/.test(path),
    );
    expect(installDifferences(wanted, { packages: Object.fromEntries(others) }, platform)).toEqual([
      `node_modules/@rolldown/binding-${name} is missing`,
    ]);
  });
});

describe("package-lock.json", () => {
  it("names no place to download from: that is the reader's own setting", () => {
    expect(readFileSync("package-lock.json", "utf8")).not.toContain('"resolved"');
  });
});
