/** Reads a picture or a chart as it is drawn now, with its legend and the colours of the theme. Nothing in the page changes. */
import { htmlContents } from "./html-shapes.ts";
import { plainContents, resolveColour } from "./plain-svg.ts";

/** Plain SVG, with the rectangle that it is drawn in. */
export interface Shapes {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly markup: string;
}

export interface Drawing {
  readonly label: string;
  /** A chart's title, without which its axes say nothing. Empty for a picture. */
  readonly heading: string;
  /** The text alternative; empty if there is none. */
  readonly description: string;
  readonly shapes: Shapes;
  readonly legend: readonly { readonly mark: Shapes; readonly text: string }[];
  readonly colours: { readonly surface: string; readonly text: string; readonly secondary: string };
}

/** Each kind of figure: the element with its name, what it is drawn on, and the entries of its legend. */
const KINDS: readonly Kind[] = [
  { figure: "figure.picture", plot: ".picture-container > svg", legend: ".picture-legend li" },
  { figure: ".html-figure" },
  { figure: "figure.chart", plot: ".chart-sketch, .recharts-wrapper > svg", legend: ".chart-readout-value" },
];

interface Kind {
  readonly figure: string;
  /** Without it, the whole figure is copied. */
  readonly plot?: string;
  readonly legend?: string;
}

/** The figures that are drawn in a part of the page: pictures before charts, and each kind in reading order. */
export function figuresIn(part: Element): readonly Element[] {
  return KINDS.flatMap((kind) =>
    [...part.querySelectorAll(kind.figure)].filter(
      (one) => (plotOf(one, kind)?.getBoundingClientRect().width ?? 0) > 0,
    ),
  );
}

/** `figure` is one of `figuresIn`. */
export function readDrawing(figure: Element): Drawing {
  const kind = KINDS.find((one) => figure.matches(one.figure));
  const plot = kind && plotOf(figure, kind);
  if (kind === undefined || !plot?.isConnected) throw new Error("the picture is no longer on the page");
  const entries = kind.legend === undefined ? [] : [...figure.querySelectorAll(kind.legend)];
  return {
    label: figure.getAttribute("aria-label") ?? "Figure",
    heading: figure.querySelector(".chart-title")?.textContent ?? "",
    description: figure.querySelector("figcaption.visually-hidden")?.textContent ?? "",
    shapes: shapesOf(plot),
    legend: entries.flatMap((entry) => {
      const [mark, text] = [entry.querySelector("svg"), textOf(entry)];
      return mark === null || text === "" ? [] : { mark: svgShapes(mark), text };
    }),
    colours: themeColours(figure),
  };
}

function plotOf(figure: Element, { plot }: Kind): Element | null {
  return plot === undefined ? figure : figure.querySelector(plot);
}

function shapesOf(plot: Element): Shapes {
  if (!(plot instanceof HTMLElement)) return svgShapes(plot as SVGSVGElement);
  const { x, y, width, height } = plot.getBoundingClientRect();
  return { x, y, width, height, markup: htmlContents(plot) };
}

function svgShapes(svg: SVGSVGElement): Shapes {
  const { width, height } = svg.getBoundingClientRect();
  const [x = 0, y = 0, ...size] = svg.getAttribute("viewBox")?.split(" ").map(Number) ?? [];
  return { x, y, width: size[0] ?? width, height: size[1] ?? height, markup: plainContents(svg) };
}

/** A file cannot be clicked. */
const INSTRUCTION = /(^|(?<=\.) )(Click|Drag|Press|Tap) [^.]*\.?/g;

/** Without the text of its mark. A chart's entry has a name and a value. */
function textOf(entry: Element): string {
  const copy = entry.cloneNode(true) as Element;
  copy.querySelector("svg")?.remove();
  copy.querySelector("dd")?.prepend(": ");
  return (copy.textContent ?? "").replace(INSTRUCTION, "").trim();
}

function themeColours(figure: Element): Drawing["colours"] {
  const probe = document.createElement("span");
  probe.hidden = true;
  figure.append(probe);
  const colourOf = (token: string): string => {
    probe.style.color = `var(${token})`;
    return resolveColour(getComputedStyle(probe).color).hex;
  };
  const colours = {
    surface: colourOf("--surface"),
    text: colourOf("--text"),
    secondary: colourOf("--text-secondary"),
  };
  probe.remove();
  return colours;
}
