import { describe, expect, test } from "vitest";
import type { Drawing } from "./drawing.ts";
import { escapeXml, resolveColour } from "./plain-svg.ts";
import { withEnds } from "./story.ts";
import { type Measure, pictureFile, slideFile } from "./svg-file.ts";

const measure: Measure = (text, size) => ([...text].length * size) / 2;
const mark = { x: -11, y: -11, width: 22, height: 22, markup: '<circle r="9"/>' };

const drawing: Drawing = {
  label: "Nodes",
  heading: "",
  description: "n1 leads.",
  shapes: { x: 0, y: 0, width: 360, height: 200, markup: '<rect width="9" height="9"/>' },
  legend: [],
  colours: { surface: "#14181d", text: "#e6eaee", secondary: "#b1bac4" },
};

function textsOf(svg: string): { readonly x: number; readonly y: number; readonly text: string }[] {
  return [...svg.matchAll(/<text x="(\d+)" y="(\d+)">([^<]*)/g)].map(([, x, y, text = ""]) => ({
    x: Number(x),
    y: Number(y),
    text,
  }));
}

function captionLines(caption: string): { readonly size: number; readonly lines: readonly string[] } {
  const { text } = slideFile(drawing, { caption, source: "Raft", position: "t 1 s" }, measure);
  const [, size, markup = ""] = /<g font-size="(\d+)" font-weight="700".*?>(.*?)<\/g>/.exec(text) ?? [];
  return { size: Number(size), lines: textsOf(markup).map((line) => line.text) };
}

describe("the file of a picture", () => {
  test("wraps its legend at the picture's width, and grows to hold it", () => {
    const legend = ["heartbeat", "vote request", "measurements, pooled by the leader", "cut link"];
    const file = pictureFile({ ...drawing, legend: legend.map((text) => ({ mark, text })) }, measure);
    const texts = textsOf(file.text);
    expect(texts.map(({ text }) => text)).toEqual(legend);
    expect(texts.filter(({ x, text }) => x + measure(text, 12) > 360)).toEqual([]);
    expect(new Set(texts.map(({ y }) => y)).size).toBe(2);
    expect(file.height - pictureFile(drawing, measure).height).toBe(2 * 22);
  });

  test("keeps a user's text as text", () => {
    const name = '</text><script>"&\u0000\ud800😀';
    const named = { ...drawing, label: name, description: name, legend: [{ mark, text: name }] };
    const { text } = slideFile(named, { caption: name, source: name, position: name }, measure);
    expect(escapeXml(name)).toBe("&lt;/text&gt;&lt;script&gt;&quot;&amp;\ufffd\ufffd😀");
    expect(text.split(escapeXml(name))).toHaveLength(7);
  });

  test("has colours that SVG 1.1 knows", () => {
    expect(resolveColour("rgb(10, 98, 196)")).toEqual({ hex: "#0a62c4", alpha: 1 });
    expect(resolveColour("rgba(0, 0, 0, 0)")).toEqual({ hex: "#000000", alpha: 0 });
    expect(resolveColour("color(srgb 1 0.5 1e-7 / 0.45)")).toEqual({ hex: "#ff8000", alpha: 0.45 });
    expect(() => resolveColour("oklab(0.5 0 0)")).toThrow("not in sRGB");
  });
});

describe("a slide", () => {
  test("has its whole caption, in a smaller size if it is long", () => {
    expect(captionLines("n2 crashed.")).toEqual({ size: 28, lines: ["n2 crashed."] });
    const long = "The leader crashed. ".repeat(20).trim();
    const { size, lines } = captionLines(long);
    expect([size, lines.join(" ")]).toEqual([20, long]);
    expect(captionLines("x".repeat(100)).lines.join("")).toBe("x".repeat(100));
  });

  test("cuts off a caption that cannot fit, within its width", () => {
    const { size, lines } = captionLines("word ".repeat(1_000));
    expect(lines.at(-1)).toMatch(/…$/);
    expect(lines.length * size * 1.2).toBeLessThanOrEqual(100);
    expect(Math.max(...lines.map((line) => measure(line, size)))).toBeLessThanOrEqual(1_200);
  });

  test("stands for each instant of the story, and for both of its ends", () => {
    const step = (atUs: number, caption: string) => ({ atUs, caption });
    const steps = [
      step(1, "Too early"),
      step(9, "n3 elected"),
      step(6, "n2 crashed"),
      step(6, "No leader."),
      step(99, "Too late"),
    ];
    expect(withEnds(step(5, "All is well."), steps, step(20, "Recovered."))).toEqual([
      step(5, "All is well."),
      step(6, "n2 crashed. No leader."),
      step(9, "n3 elected"),
      step(20, "Recovered."),
    ]);
    expect(withEnds(step(6, "Start"), steps, step(9, "End")).map(({ atUs }) => atUs)).toEqual([6, 9]);
  });
});
