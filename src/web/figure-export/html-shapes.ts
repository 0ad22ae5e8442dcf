/**
 * Copies a figure that is laid out in HTML as plain SVG: its backgrounds, borders, text and inner SVG elements.
 * Shadows, gradients and rounded corners are left out, but a dot stays round.
 */

import { escapeXml, plainContents, resolveColour } from "./plain-svg.ts";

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
