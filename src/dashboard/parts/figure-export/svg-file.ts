/** Lays a drawing out as an SVG file: alone with its legend, or as a slide with a caption. */
import type { Drawing, Shapes } from "./drawing.ts";
import { escapeXml, SANS } from "./plain-svg.ts";

export interface SvgFile {
  readonly width: number;
  readonly height: number;
  readonly text: string;
}

export interface SlideTexts {
  readonly caption: string;
  /** In the lower corners: what the run is, and where it stands. */
  readonly source: string;
  readonly position: string;
}

/** Gives the width of a text in the file's font. */
export type Measure = (text: string, size: number, isBold?: boolean) => number;

const MARGIN = 16;
const HEADING = { size: 14, height: 24 } as const;
const LEGEND = { size: 12, mark: 18, gap: 4, spacing: 16, row: 22 } as const;

/** The picture at its own size. */
export function pictureFile(drawing: Drawing, measure: Measure): SvgFile {
  const { shapes, heading, colours } = drawing;
  const top = heading === "" ? MARGIN : MARGIN + HEADING.height;
  const width = Math.max(shapes.width, measure(heading, HEADING.size, true));
  const legend = legendOf(drawing, width, measure);
  const size = {
    width: Math.ceil(width) + 2 * MARGIN,
    height: top + Math.ceil(shapes.height) + legend.height + MARGIN,
  };
  return fileOf(drawing, size, [
    ...(heading === ""
      ? []
      : [
          `<g font-size="${HEADING.size}" font-weight="700" fill="${colours.text}">${text(heading, MARGIN, MARGIN + HEADING.size)}</g>`,
        ]),
    clipped(shapes, MARGIN, top, 1),
    `<g transform="translate(${MARGIN} ${size.height - legend.height - MARGIN / 2})">${legend.markup}</g>`,
  ]);
}

export const SLIDE = { width: 1280, height: 720 } as const;
const SLIDE_MARGIN = 40;
const CAPTION = { top: 24, height: 100, sizes: [28, 24, 20, 16], lineHeight: 1.2 } as const;
const SLIDE_LEGEND = { top: 622, scale: 1.25 } as const;
const FOOTER = { baseline: 700, size: 14 } as const;

/** The room for the picture on a slide. It is the same on each, so that nothing jumps from one to the next. */
export const SLIDE_PICTURE = { width: 1200, height: 480, top: 132 } as const;

export function slideFile(drawing: Drawing, texts: SlideTexts, measure: Measure): SvgFile {
  const { shapes, colours } = drawing;
  const { width, height, top } = SLIDE_PICTURE;
  const scale = Math.min(width / shapes.width, height / shapes.height);
  const [left, above] = [SLIDE.width - scale * shapes.width, height - scale * shapes.height];
  const legend = legendOf(drawing, width / SLIDE_LEGEND.scale, measure);
  const room = width - measure(texts.position, FOOTER.size) - SLIDE_MARGIN;
  const [source = ""] = wrapped(texts.source, 1, (line) => measure(line, FOOTER.size) <= room);
  return fileOf(drawing, SLIDE, [
    captionOf(texts.caption, colours.text, measure),
    clipped(shapes, left / 2, top + above / 2, scale),
    `<g transform="translate(${SLIDE_MARGIN} ${SLIDE_LEGEND.top}) scale(${SLIDE_LEGEND.scale})">${legend.markup}</g>`,
    `<g font-size="${FOOTER.size}" fill="${colours.secondary}">`,
    text(source, SLIDE_MARGIN, FOOTER.baseline),
    `<g text-anchor="end">${text(texts.position, SLIDE.width - SLIDE_MARGIN, FOOTER.baseline)}</g></g>`,
  ]);
}

function fileOf(
  { label, description, colours }: Drawing,
  { width, height }: Omit<SvgFile, "text">,
  parts: readonly string[],
): SvgFile {
  const lines = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" font-family="${SANS}">`,
    `<title>${escapeXml(label)}</title>`,
    `<desc>${escapeXml(description)}</desc>`,
    `<rect width="${width}" height="${height}" fill="${colours.surface}"/>`,
    ...parts,
    "</svg>\n",
  ];
  return { width, height, text: lines.join("\n") };
}

function placed({ x, y, markup }: Shapes, left: number, top: number, scale: number): string {
  const [atX, atY] = [left - scale * x, top - scale * y].map((value) => Number(value.toFixed(2)));
  return `<g transform="translate(${atX} ${atY}) scale(${Number(scale.toFixed(4))})">${markup}</g>`;
}

/** A picture may draw a little outside its rectangle, as it can on the page, but not over the legend or the caption. */
function clipped(shapes: Shapes, left: number, top: number, scale: number): string {
  const spill = MARGIN / 2;
  const [width, height] = [shapes.width, shapes.height].map(
    (length) => Math.ceil(scale * length) + 2 * spill,
  );
  const rect = `<rect x="${left - spill}" y="${top - spill}" width="${width}" height="${height}"/>`;
  return `<clipPath id="picture-area">${rect}</clipPath><g clip-path="url(#picture-area)">${placed(shapes, left, top, scale)}</g>`;
}

function text(content: string, x: number, y: number): string {
  return `<text x="${Math.round(x)}" y="${Math.round(y)}">${escapeXml(content)}</text>`;
}

function legendOf(
  { legend, colours }: Drawing,
  widthMax: number,
  measure: Measure,
): { readonly height: number; readonly markup: string } {
  let [x, y] = [0, 0];
  const entries = legend.map(({ mark, text: words }) => {
    const width = LEGEND.mark + LEGEND.gap + measure(words, LEGEND.size);
    if (x > 0 && x + width > widthMax) [x, y] = [0, y + LEGEND.row];
    const scale = LEGEND.mark / Math.max(mark.width, mark.height);
    const middle = y + LEGEND.row / 2;
    const label = text(words, x + LEGEND.mark + LEGEND.gap, middle + LEGEND.size / 3);
    const entry = `${placed(mark, x, middle - (scale * mark.height) / 2, scale)}<g font-size="${LEGEND.size}" fill="${colours.secondary}">${label}</g>`;
    x += width + LEGEND.spacing;
    return entry;
  });
  return { height: entries.length === 0 ? 0 : y + LEGEND.row, markup: entries.join("\n") };
}

/** In the largest size at which all of it fits. */
function captionOf(caption: string, colour: string, measure: Measure): string {
  const linesAt = (size: number, linesMax: number): readonly string[] =>
    wrapped(caption, linesMax, (line) => measure(line, size, true) <= SLIDE_PICTURE.width);
  const roomAt = (size: number): number => Math.floor(CAPTION.height / (size * CAPTION.lineHeight));
  const size =
    CAPTION.sizes.find((one) => linesAt(one, roomAt(one) + 1).length <= roomAt(one)) ??
    Math.min(...CAPTION.sizes);
  const lines = linesAt(size, roomAt(size)).map((line, index) =>
    text(line, SLIDE_MARGIN, CAPTION.top + size * (1 + index * CAPTION.lineHeight)),
  );
  return `<g font-size="${size}" font-weight="700" fill="${colour}">${lines.join("")}</g>`;
}

/** Breaks at spaces, and within a word that is wider than a line. An ellipsis stands for what does not fit. */
function wrapped(content: string, linesMax: number, fits: (line: string) => boolean): readonly string[] {
  const pieces = content.split(/[ \t\r\n]+/).flatMap((word) => (fits(word) ? ` ${word}` : [" ", ...word]));
  const lines: string[] = [];
  let line = "";
  for (const piece of pieces) {
    const longer = (line + piece).trimStart();
    if (fits(longer)) line = longer;
    else if (lines.length + 1 === linesMax) return [...lines, `${[...line].slice(0, -2).join("")}…`];
    else {
      lines.push(line);
      line = piece.trimStart();
    }
  }
  return [...lines, line];
}
