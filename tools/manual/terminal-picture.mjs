// Draws a command and its output as a terminal. The picture is dark in both themes of the manual.
import { stripVTControlCharacters } from "node:util";
import { escapeHtml } from "./markdown.mjs";

/** As many as the manual's column has room for. */
const COLUMNS = 106;
const FONT_PX = 14;
/** Common monospaced fonts advance by at most this much. */
const CHARACTER_PX = 0.605 * FONT_PX;
const LINE_PX = 20;
const PADDING_PX = 14;

/**
 * The indentation of a broken line's rest: that of its last column, if the line is a row of a table.
 *
 * @param {string} line
 */
function indentOf(line) {
  const columns = /^.*\S {2,}/.exec(line.slice(0, COLUMNS / 2))?.[0];
  return " ".repeat(Math.min(columns?.length ?? line.search(/\S/) + 2, COLUMNS / 2));
}

/**
 * Breaks a line, at a space where it can.
 *
 * @param {string} line
 * @returns {string[]}
 */
function wrapped(line, indent = indentOf(line)) {
  if (line.length <= COLUMNS) return [line];
  const space = line.lastIndexOf(" ", COLUMNS);
  const end = space > COLUMNS / 2 ? space : COLUMNS;
  return [line.slice(0, end).trimEnd(), ...wrapped(indent + line.slice(end).trimStart(), indent)];
}

/**
 * @param {string} command
 * @param {string} output
 * @param {number} linesMax of the output; an ellipsis stands for the rest
 * @param {RegExp} [from] matches the first line to show
 * @returns {string} SVG
 */
export function terminalPicture(command, output, linesMax, from = /^/) {
  const prompt = wrapped(`$ ${command}`);
  const lines = stripVTControlCharacters(output).replaceAll("\t", "  ").trimEnd().split("\n");
  const first = lines.findIndex((line) => from.test(line));
  if (first < 0) throw new Error(`No line matches ${from}:\n${output}`);
  const all = lines.slice(first).flatMap((line) => wrapped(line.trimEnd()));
  const ellipsis = (/** @type {boolean} */ isCut) => (isCut ? ["…"] : []);
  const shown = [prompt, ellipsis(first > 0), all.slice(0, linesMax), ellipsis(all.length > linesMax)].flat();
  const width = Math.ceil(Math.max(...shown.map(({ length }) => length)) * CHARACTER_PX) + 2 * PADDING_PX;
  const height = shown.length * LINE_PX + 2 * PADDING_PX;
  const texts = shown.map((line, index) => {
    const y = PADDING_PX + index * LINE_PX + FONT_PX;
    const colour = index < prompt.length ? ' fill="#8ec8ff"' : "";
    return `<text x="${PADDING_PX}" y="${y}" xml:space="preserve"${colour}>${escapeHtml(line)}</text>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="${FONT_PX}" fill="#e6e9ee">
<title>The output of ${escapeHtml(command)}</title>
<rect width="${width}" height="${height}" fill="#14181f"/>
${texts.join("\n")}
</svg>
`;
}
