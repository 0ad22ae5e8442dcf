/**
 * Copies SVG elements of the page as plain SVG 1.1, which renderers other than browsers understand.
 *
 * Invariants
 * - Every style is a presentation attribute with a resolved value: no class, variable, `color-mix` or outside resource.
 * - What only serves the pointer or a screen reader is left out.
 */

/** A program that ignores the embedded Geist takes one of the others. They are slightly narrower, so the text still fits. */
export const SANS = "Geist, Arial, Helvetica, 'Liberation Sans', 'DejaVu Sans', sans-serif";
const MONOSPACE = "Menlo, 'Liberation Mono', 'DejaVu Sans Mono', 'Courier New', monospace";

type Attributes = Readonly<Record<string, string>>;

const SHAPES = ["path", "rect", "circle", "ellipse", "line", "polyline", "polygon"];
const DEFINITIONS = ["defs", "clipPath", "mask", "marker", "pattern", "linearGradient", "radialGradient"];
const ELEMENTS = new Set([...SHAPES, ...DEFINITIONS, "g", "svg", "text", "tspan", "stop", "use"]);

const NUMBER = /-?[\d.]+(?:e-?\d+)?/g;

const GEOMETRY =
  /^(id|mask|d|points|[cdfr]?[xy]|[xy][12]|r|width|height|transform|rotate|offset|orient|ref[XY]|viewBox|preserveAspectRatio|textLength|lengthAdjust|spreadMethod|marker(Width|Height)|\w+(Units|Transform))$/;

/** With their initial values. An element names one only where it differs from its parent's. */
const INHERITED: Attributes = {
  fill: "#000000",
  "fill-opacity": "1",
  "fill-rule": "nonzero",
  stroke: "none",
  "stroke-opacity": "1",
  "stroke-width": "1",
  "stroke-dasharray": "none",
  "stroke-dashoffset": "0",
  "stroke-linecap": "butt",
  "stroke-linejoin": "miter",
  "marker-start": "none",
  "marker-mid": "none",
  "marker-end": "none",
  "paint-order": "normal",
  "shape-rendering": "auto",
  "font-family": SANS,
  "font-size": "",
  "font-style": "normal",
  "font-weight": "400",
  "letter-spacing": "normal",
  "text-anchor": "start",
};

const NOT_INHERITED: Attributes = { opacity: "1", "clip-path": "none" };

/** How far below its `y` the alphabetic baseline of a text lies, in ems. librsvg ignores `dominant-baseline`. */
const BASELINES: Readonly<Record<string, number>> = {
  central: 0.35,
  middle: 0.26,
  hanging: 0.72,
  "text-before-edge": 0.9,
  "text-after-edge": -0.21,
};

/** The contents of an `svg` element, in its own units. */
export function plainContents(svg: SVGSVGElement): string {
  const style = inheritedOf(getComputedStyle(svg));
  return `<g${written(differences(style, INHERITED))}>${childrenOf(svg, style)}</g>`;
}

function childrenOf(parent: Element, inherited: Attributes): string {
  return [...parent.childNodes]
    .map((child) =>
      child instanceof Element ? plainElement(child, inherited) : escapeXml(child.nodeValue ?? ""),
    )
    .join("");
}

function plainElement(element: Element, ofParent: Attributes): string {
  const name = element.localName;
  if (!ELEMENTS.has(name) || element.getAttribute("data-hint") === "true") return "";
  const computed = getComputedStyle(element);
  if (computed.display === "none" || computed.visibility === "hidden") return "";
  const style = withRealDashes(inheritedOf(computed), element);
  const isUnpainted = style["fill"] === "none" && style["stroke"] === "none";
  if (isUnpainted && SHAPES.includes(name) && element.closest("clipPath") === null) return "";
  const children = childrenOf(element, style);
  if ((name === "g" || name === "text") && children === "") return "";
  const attributes = written({
    ...geometryOf(element),
    ...differences(style, ofParent),
    ...differences(valuesOf(computed, NOT_INHERITED), NOT_INHERITED),
    ...particularTo(element, computed),
  });
  return children === "" ? `<${name}${attributes}/>` : `<${name}${attributes}>${children}</${name}>`;
}

/** Neither librsvg nor resvg scales dashes by `pathLength`. */
function withRealDashes(style: Attributes, element: Element): Attributes {
  const declared = Number(element.getAttribute("pathLength"));
  if (!(declared > 0 && element instanceof SVGGeometryElement)) return style;
  const scale = element.getTotalLength() / declared;
  const scaled = (name: string): readonly [string, string] => [
    name,
    (style[name] ?? "").replace(NUMBER, (length) => (scale * Number(length)).toFixed(2)),
  ];
  return { ...style, ...Object.fromEntries(["stroke-dasharray", "stroke-dashoffset"].map(scaled)) };
}

function geometryOf({ attributes }: Element): Attributes {
  const kept = [...attributes].filter(
    ({ name, value }) => GEOMETRY.test(name) || (name === "href" && value.startsWith("#")),
  );
  return Object.fromEntries(kept.map(({ name, value }) => [name, value]));
}

function particularTo(element: Element, computed: CSSStyleDeclaration): Attributes {
  switch (element.localName) {
    case "svg":
    case "marker":
      return { overflow: computed.overflow };
    case "stop": {
      const [colour, opacity] = paintOf(computed.stopColor, computed.stopOpacity, computed);
      return { "stop-color": colour === "none" ? "#000000" : colour, "stop-opacity": opacity };
    }
    case "text": {
      const drop = (BASELINES[computed.dominantBaseline] ?? 0) * Number.parseFloat(computed.fontSize);
      const transform = `${element.getAttribute("transform") ?? ""} translate(0 ${drop.toFixed(1)})`.trim();
      // librsvg would drop a space at the edge of a `tspan`.
      const keepsSpaces = element.childElementCount > 0 || computed.whiteSpace.startsWith("pre");
      return {
        ...(drop !== 0 && { transform }),
        ...(keepsSpaces && { "xml:space": "preserve" }),
        ...(computed.textDecorationLine !== "none" && { "text-decoration": computed.textDecorationLine }),
      };
    }
    default:
      return {};
  }
}

function inheritedOf(computed: CSSStyleDeclaration): Attributes {
  const values = valuesOf(computed, INHERITED);
  const [fill, fillOpacity] = paintOf(values["fill"] ?? "none", computed.fillOpacity, computed);
  const [stroke, strokeOpacity] = paintOf(values["stroke"] ?? "none", computed.strokeOpacity, computed);
  return {
    ...values,
    fill,
    stroke,
    "fill-opacity": fill === "none" ? "1" : fillOpacity,
    "stroke-opacity": stroke === "none" ? "1" : strokeOpacity,
    "font-family": computed.fontFamily.includes("monospace") ? MONOSPACE : SANS,
  };
}

function valuesOf(computed: CSSStyleDeclaration, initial: Attributes): Attributes {
  const read = (name: string): string =>
    computed
      .getPropertyValue(name)
      .replace(/(?<=\d)px/g, "")
      .replace(/^url\("?[^#]*(#[^")]*).*/, "url($1)");
  return Object.fromEntries(Object.entries(initial).map(([name, value]) => [name, read(name) || value]));
}

function differences(values: Attributes, known: Attributes): Attributes {
  return Object.fromEntries(Object.entries(values).filter(([name, value]) => value !== known[name]));
}

/** A paint and its opacity. SVG 1.1 has no colours with alpha. */
function paintOf(paint: string, opacity: string, computed: CSSStyleDeclaration): readonly [string, string] {
  if (paint === "none" || paint.startsWith("url(")) return [paint, opacity];
  const { hex, alpha } = resolveColour(paint === "currentcolor" ? computed.color : paint);
  return [alpha === 0 ? "none" : hex, String(Number((alpha * Number(opacity)).toFixed(3)))];
}

interface Colour {
  readonly hex: string;
  readonly alpha: number;
}

const colours = new Map<string, Colour>();

/** A computed colour is `rgb(…)` with channels up to 255, or after `color-mix` in sRGB, `color(srgb …)` with channels up to 1. */
export function resolveColour(computed: string): Colour {
  const known = colours.get(computed);
  if (known !== undefined) return known;
  if (!/^(rgba?\(|color\(srgb )/.test(computed)) throw new Error(`the colour ${computed} is not in sRGB`);
  const [red = 0, green = 0, blue = 0, alpha = 1] = computed.match(NUMBER)?.map(Number) ?? [];
  const scale = computed.startsWith("color") ? 255 : 1;
  const digits = [red, green, blue].map((channel) =>
    Math.round(Math.min(255, Math.max(0, channel * scale)))
      .toString(16)
      .padStart(2, "0"),
  );
  const colour = { hex: `#${digits.join("")}`, alpha };
  colours.set(computed, colour);
  return colour;
}

function written(attributes: Attributes): string {
  return Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${escapeXml(value)}"`)
    .join("");
}

/** A user's text may have characters that XML forbids, and one of them would make the whole file unreadable. */
export function escapeXml(text: string): string {
  return text
    .replace(/[^\t\n\r\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, "\ufffd")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}
