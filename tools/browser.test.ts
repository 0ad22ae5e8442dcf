import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import {
  findBrowser,
  findProgram,
  findSpecBrowser,
  installedBrowserPaths,
  launchArguments,
} from "./browser.mjs";

/** A machine that has exactly these files, and a log of what was asked of it. */
function machineWith(files: readonly string[], env: Record<string, string> = { PATH: "/usr/bin:/opt/bin" }) {
  const present = new Set(files);
  const asked: string[] = [];
  return {
    present,
    asked,
    surroundings: { platform: "linux", env },
    exists: (path: string) => present.has(path),
    works: async () => true,
    downloadedPath: async () => "/cache/chrome",
    download: async () => {
      asked.push("download");
      return false;
    },
    installPackage: async () => {
      asked.push("package");
      return false;
    },
    say: () => undefined,
  };
}

describe("findSpecBrowser", () => {
  const both = ["/usr/bin/chromium", "/opt/bin/chromium-headless-shell"];

  it("prefers the headless shell, which other tools do not get", async () => {
    expect(await findSpecBrowser(machineWith(both))).toBe("/opt/bin/chromium-headless-shell");
    expect(await findBrowser(machineWith(both))).toBe("/usr/bin/chromium");
  });

  it("takes the ordinary browser when there is no shell, or when CHROMIUM_PATH names it", async () => {
    expect(await findSpecBrowser(machineWith(["/usr/bin/chromium"]))).toBe("/usr/bin/chromium");
    const env = { PATH: "/opt/bin", CHROMIUM_PATH: "/usr/bin/chromium" };
    expect(await findSpecBrowser(machineWith(both, env))).toBe("/usr/bin/chromium");
  });
});

describe("findBrowser", () => {
  it("takes the browser that CHROMIUM_PATH names before any other", async () => {
    const machine = machineWith(["/usr/bin/chromium", "/mine"], { PATH: "/usr/bin", CHROMIUM_PATH: "/mine" });
    expect(await findBrowser(machine)).toBe("/mine");
  });

  it("refuses a CHROMIUM_PATH that does not start, and does not look for another", async () => {
    const machine = machineWith(["/usr/bin/chromium"], { PATH: "/usr/bin", CHROMIUM_PATH: "/mine" });
    await expect(findBrowser(machine)).rejects.toThrow("CHROMIUM_PATH is /mine");
    expect(machine.asked).toEqual([]);
  });

  it("takes an installed browser before Playwright's own", async () => {
    const machine = machineWith(["/opt/bin/google-chrome", "/cache/chrome"]);
    expect(await findBrowser(machine)).toBe("/opt/bin/google-chrome");
    expect(machine.asked).toEqual([]);
  });

  it("prefers Chromium to Chrome and Chrome to Edge, wherever on PATH they are", async () => {
    const all = ["/usr/bin/microsoft-edge", "/usr/bin/google-chrome", "/opt/bin/chromium"];
    expect(await findBrowser(machineWith(all))).toBe("/opt/bin/chromium");
    expect(await findBrowser(machineWith(all.slice(0, 2)))).toBe("/usr/bin/google-chrome");
  });

  it("passes over a program that is there but does not start", async () => {
    const machine = machineWith(["/usr/bin/chromium-browser", "/usr/bin/google-chrome"]);
    const works = async (path: string) => path !== "/usr/bin/chromium-browser";
    expect(await findBrowser({ ...machine, works })).toBe("/usr/bin/google-chrome");
  });

  it("uses a browser that Playwright downloaded earlier without downloading again", async () => {
    const machine = machineWith(["/cache/chrome"]);
    expect(await findBrowser(machine)).toBe("/cache/chrome");
    expect(machine.asked).toEqual([]);
  });

  it("downloads when nothing is installed", async () => {
    const machine = machineWith([]);
    const download = async () => {
      machine.present.add("/cache/chrome");
      return true;
    };
    expect(await findBrowser({ ...machine, download })).toBe("/cache/chrome");
    expect(machine.asked).toEqual([]);
  });

  it("asks the package manager after a download that failed", async () => {
    const machine = machineWith([]);
    const installPackage = async () => {
      machine.asked.push("package");
      machine.present.add("/usr/bin/chromium");
      return true;
    };
    expect(await findBrowser({ ...machine, installPackage })).toBe("/usr/bin/chromium");
    expect(machine.asked).toEqual(["download", "package"]);
  });

  it("says what to install when every road is closed", async () => {
    const machine = machineWith([]);
    await expect(findBrowser(machine)).rejects.toThrow(/sudo apt-get install chromium.*set CHROMIUM_PATH/s);
    expect(machine.asked).toEqual(["download", "package"]);
  });
});

describe("installedBrowserPaths", () => {
  it("looks among the applications of a Mac before PATH", () => {
    const paths = installedBrowserPaths({
      platform: "darwin",
      env: { HOME: "/Users/ada", PATH: "/usr/bin" },
    });
    expect(paths[0]).toBe("/Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
    expect(paths).toContain("/Users/ada/Applications/Chromium.app/Contents/MacOS/Chromium");
    expect(paths.at(-1)).toBe("/usr/bin/microsoft-edge-stable");
  });

  it("looks in both Program Files of Windows", () => {
    const env = { PROGRAMFILES: "C:\\Program Files", "PROGRAMFILES(X86)": "C:\\Program Files (x86)" };
    expect(installedBrowserPaths({ platform: "win32", env })).toEqual([
      "C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe",
      "C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe",
      "C:\\Program Files\\Microsoft\\Edge\\Application\\msedge.exe",
      "C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe",
    ]);
  });

  it("finds nothing where PATH is empty", () => {
    expect(installedBrowserPaths({ platform: "linux", env: {} })).toEqual([]);
  });
});

describe("launchArguments", () => {
  it("drops the sandbox for root only", () => {
    expect(launchArguments(0)).toContain("--no-sandbox");
    expect(launchArguments(1000)).not.toContain("--no-sandbox");
    expect(launchArguments(1000)).toContain("--disable-background-networking");
  });
});

it("finds Firefox on the PATH, unless FIREFOX_PATH names another file", () => {
  const folder = mkdtempSync(join(tmpdir(), "browsers-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const file = join(folder, process.platform === "win32" ? "firefox-esr.exe" : "firefox-esr");
  writeFileSync(file, "");
  vi.stubEnv("PATH", folder);
  vi.stubEnv("FIREFOX_PATH", undefined);
  expect([findProgram("firefox"), findProgram("Xvfb")]).toEqual([file, undefined]);
  vi.stubEnv("FIREFOX_PATH", "chosen");
  expect(findProgram("firefox")).toBe("chosen");
});
