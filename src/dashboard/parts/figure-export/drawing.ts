/** Reads a picture or a chart as it is drawn now, with its legend and the colours of the theme. Nothing in the page changes. */
import { escapeXml, plainContents, resolveColour } from "./plain-svg.ts";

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

// Copies a figure that is laid out in HTML as plain SVG: its backgrounds, borders, text and inner SVG elements.
// Shadows, gradients and rounded corners are left out, but a dot stays round.

const DASHES: Readonly<Record<string, string>> = { dashed: "4 3", dotted: "1 2" };
/** How far the baseline lies below the middle of a line, in ems. */
const BASELINE = 0.35;

/**
 * An HTML figure as SVG shapes, in window coordinates. While it is read, the figure has `data-exporting`, by
 * which its style sheet hides controls.
 */
export function htmlContents(figure: HTMLElement): string {
  figure.toggleAttribute("data-exporting", true);
  try {
    return elementShapes(figure);
  } finally {
    figure.toggleAttribute("data-exporting", false);
  }
}

function elementShapes(element: Element): string {
  const style = getComputedStyle(element);
  if (style.display === "none" || style.visibility === "hidden" || style.opacity === "0") return "";
  const box = element.getBoundingClientRect();
  if (element instanceof SVGSVGElement)
    return `<g transform="translate(${box.x} ${box.y})">${plainContents(element)}</g>`;
  const layerOf = (child: Element): number => Number(getComputedStyle(child).zIndex) || 0;
  return [
    ...boxShapes(box, style),
    ...[...element.childNodes].flatMap((child) => (child instanceof Text ? textShapes(child, style) : [])),
    ...[...element.children].sort((a, b) => layerOf(a) - layerOf(b)).map(elementShapes),
  ].join("");
}

/** The SVG attributes for a colour. Empty for a transparent colour. */
function paint(name: "fill" | "stroke", colour: string): string {
  const { hex, alpha } = resolveColour(colour);
  return alpha === 0 ? "" : `${name}="${hex}" ${name}-opacity="${alpha}"`;
}

function boxShapes({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration): readonly string[] {
  const fill = paint("fill", style.backgroundColor);
  const radius = Math.min(width, height) / 2;
  const corner = Number.parseFloat(style.borderRadius) * (style.borderRadius.endsWith("%") ? radius / 50 : 1);
  // In a chart, a dot and a square can mean different things.
  if (radius > 0 && !style.borderRadius.includes(" ") && corner >= radius) {
    const thickness = Number.parseFloat(style.borderTopWidth);
    const stroke = thickness > 0 ? paint("stroke", style.borderTopColor) : "";
    const dashes = DASHES[style.borderTopStyle] ?? "none";
    // SVG centres a stroke on the edge, and CSS draws a border inside it.
    const inset = stroke ? thickness / 2 : 0;
    const box = `x="${x + inset}" y="${y + inset}" width="${width - 2 * inset}" height="${height - 2 * inset}" rx="${radius - inset}"`;
    const outline = stroke && `${stroke} stroke-width="${thickness}" stroke-dasharray="${dashes}"`;
    return fill || outline ? [`<rect ${box} ${fill || 'fill="none"'} ${outline}/>`] : [];
  }
  const borders = (["Top", "Right", "Bottom", "Left"] as const).map((side) => {
    const thickness = Number.parseFloat(style[`border${side}Width`]);
    const stroke = thickness > 0 ? paint("stroke", style[`border${side}Color`]) : "";
    const path = {
      Top: `M${x} ${y + thickness / 2}h${width}`,
      Right: `M${x + width - thickness / 2} ${y}v${height}`,
      Bottom: `M${x} ${y + height - thickness / 2}h${width}`,
      Left: `M${x + thickness / 2} ${y}v${height}`,
    }[side];
    const dashes = DASHES[style[`border${side}Style`]] ?? "none";
    return stroke && `<path d="${path}" ${stroke} stroke-width="${thickness}" stroke-dasharray="${dashes}"/>`;
  });
  return [fill && `<rect x="${x}" y="${y}" width="${width}" height="${height}" ${fill}/>`, ...borders];
}

/** One element for each line into which the browser has broken the text. */
function textShapes(node: Text, { color, fontSize, fontWeight }: CSSStyleDeclaration): readonly string[] {
  const [range, size] = [new Range(), Number.parseFloat(fontSize)];
  const lines: { readonly box: DOMRect; text: string }[] = [];
  for (const { 0: letter, index } of node.data.matchAll(/\S\s*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.trimEnd().length);
    const [box, last] = [range.getBoundingClientRect(), lines.at(-1)];
    if (last !== undefined && box.y - last.box.y < size / 2) last.text += letter;
    else lines.push({ box, text: letter });
  }
  return lines.map(
    ({ box, text }) =>
      `<text x="${box.x}" y="${box.y + box.height / 2 + BASELINE * size}" font-size="${size}" font-weight="${fontWeight}" ${paint("fill", color)}>${escapeXml(text.trimEnd())}</text>`,
  );
}
