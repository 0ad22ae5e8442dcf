import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { createFrameCheck, isAnswer, isStatus } from "./validate.ts";

const raw = (value: unknown) => ({ id: "1", type: "RAW", value: { ok: true, value } });
const frameOf = (view: string, patch: unknown) => ({ kind: "frame", frameId: 1, patches: [{ view, patch }] });
const set = (value: unknown) => ({ kind: "set", value });

it("an answer needs a call, and the result of that call's method", () => {
  expect(isAnswer("simulation", "ping", raw(5))).toBe(true);
  expect(isAnswer("simulation", undefined, raw(5))).toBe(false);
  expect(isAnswer("simulation", "ping", raw("5"))).toBe(false);
  expect(isAnswer("compare", "open", { id: "1", type: "HANDLER", name: "proxy", value: {} })).toBe(false);
  expect(isAnswer("compare", "open", raw(null))).toBe(true);
  expect(isAnswer("simulation", "open", raw(null))).toBe(false);
  expect(isAnswer("simulation", "open", raw({ specs: [{ name: "nodes" }] }))).toBe(true);
  expect(isAnswer("experiment", "run", raw({ kind: "seed" }))).toBe(false);
  expect(isAnswer("experiment", "run", { wantsAttachment: "data.csv@0" })).toBe(false);
  expect(isStatus({ kind: "loaded", scenario: "a?b" })).toBe(false);
});

it("progress needs an open call that reports it, and cannot ride on an answer", () => {
  const progress = { share: 0.5, events: 10 };
  expect(isAnswer("experiment", "run", { progress })).toBe(true);
  expect(isAnswer("experiment", undefined, { progress })).toBe(false);
  expect(isAnswer("simulation", "ping", { progress })).toBe(false);
  expect(isAnswer("lab", "check", { progress })).toBe(false);
  expect(isAnswer("experiment", "run", { progress: { ...progress, share: "half" } })).toBe(false);
  expect(isAnswer("experiment", "run", { progress: { ...progress, file: new Blob([]) } })).toBe(false);
  expect(isAnswer("experiment", "run", { ...raw(null), progress })).toBe(false);
});

it.each([
  ["experiment", "run"],
  ["lab", "describe"],
  ["lab", "check"],
  ["diagnosis", "diagnose"],
] as const)("the %s sandbox cannot answer %s with a port or another shape", (role, method) => {
  expect(isAnswer(role, method, { id: "1", type: "RAW", value: { ok: false, error: "no" } })).toBe(true);
  expect(isAnswer(role, method, { id: "1", type: "HANDLER", name: "proxy", value: {} })).toBe(false);
  for (const value of [null, {}]) expect(isAnswer(role, method, raw(value))).toBe(false);
});

it("a download has the name and type of one of our formats", () => {
  const accepts = (fileName: string, mime: string) =>
    isAnswer("simulation", "exportRun", raw({ fileName, mime, text: "" }));
  expect(accepts("mabeam-mine-seed-1.json", "application/json")).toBe(true);
  expect(accepts("mabeam-mine.exe", "application/json")).toBe(false);
  expect(accepts("mabeam-mine.json", "text/html")).toBe(false);
});

it("a frame is plain data, and leaves the shell's views valid", () => {
  const isFrame = createFrameCheck();
  const cycle: unknown[] = [];
  cycle.push(cycle);
  expect(isFrame(frameOf("stage", set({ flights: new Float64Array(7), order: ["n1"] })))).toBe(true);
  for (const value of [cycle, new Blob([]), JSON.parse('{"__proto__":{}}')])
    expect(isFrame(frameOf("stage", set(value)))).toBe(false);
  expect(isFrame(frameOf("__proto__", set({})))).toBe(false);
  const timeline = {
    nowUs: 0,
    frontierUs: 0,
    branch: "a",
    branchOrder: [],
    branches: {},
    recipes: {},
    inputs: [],
    marks: [],
  };
  expect(isFrame(frameOf("timeline", set(timeline)))).toBe(true);
  expect(isFrame(frameOf("timeline", { kind: "merge", changed: {}, gone: ["inputs"] }))).toBe(false);
});

it("the frame's policy allows its own script and nothing from the network", () => {
  const html = readFileSync("public/sandbox.html", "utf8");
  const hash = createHash("sha256")
    .update(/<script>(.*)<\/script>/s.exec(html)?.[1] ?? "")
    .digest("base64");
  expect(html).toContain(
    `content="default-src 'none'; script-src 'sha256-${hash}' 'unsafe-eval' data:; worker-src data:"`,
  );
});
