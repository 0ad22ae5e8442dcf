/**
 * An SVG file as students may see it. Editors also save comments, the file's path, hidden layers, and even their whole
 * document with its other pages. Only the markup that a browser draws is written.
 */

import { Parser } from "saxen";
import { err, ok, type Result } from "#beam/base/index.ts";
import { writePublicDataAddresses } from "../model/public-picture.ts";

interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** A string is markup, with its entities. */
  readonly children: (XmlElement | string)[];
}

interface XmlDocument {
  readonly root: XmlElement;
  /** Every element, in the order of the file. */
  readonly elements: readonly XmlElement[];
  /** The values of the entities that the file declares, by their references, such as `&ns_svg;`. */
  readonly entities: ReadonlyMap<string, string>;
}

const DRAWN_NAMESPACE = /^http:\/\/www\.w3\.org\/(2000\/svg|1999\/(xlink|xhtml)|1998\/Math\/MathML)$/;

/** draw.io keeps its whole document in this attribute. */
const EDITOR_ATTRIBUTE = "content";

function parseXml(text: string): Result<XmlDocument> {
  const open: XmlElement[] = [];
  const elements: XmlElement[] = [];
  const entities = new Map<string, string>();
  const error = new Parser()
    .on("openTag", (name, getAttributes) => {
      const element = { name, attributes: getAttributes(), children: [] };
      open.at(-1)?.children.push(element);
      open.push(element);
      elements.push(element);
    })
    .on("closeTag", () => open.pop())
    .on("text", (markup) => open.at(-1)?.children.push(markup))
    .on("cdata", (data) => open.at(-1)?.children.push(`<![CDATA[${data}]]>`))
    .on("attention", (declaration) => {
      const [, name, , value] = /<!ENTITY\s+(\S+)\s+(["'])(.*?)\2/s.exec(declaration) ?? [];
      if (value !== undefined) entities.set(`&${name};`, value);
    })
    // Without a handler, the parser throws.
    .on("error", () => undefined)
    .parse(text);
  const [root] = elements;
  return root && !error ? ok({ root, elements, entities }) : err(error?.message ?? "it is empty");
}

/** Returns a test of the names of elements and attributes. */
function createNameTest({ elements, entities }: XmlDocument): (name: string) => boolean {
  const prefixes = new Set(["xml"]);
  for (const [name, value] of elements.flatMap(({ attributes }) => Object.entries(attributes)))
    if (name.startsWith("xmlns:") && DRAWN_NAMESPACE.test(entities.get(value) ?? value))
      prefixes.add(name.slice("xmlns:".length));
  return (name) => {
    const [first = "", second] = name.split(":");
    if ((second ?? first) === "metadata") return false;
    return second === undefined || prefixes.has(first === "xmlns" ? second : first);
  };
}

function isHiddenLayer({ attributes }: XmlElement): boolean {
  return attributes["inkscape:groupmode"] === "layer" && /\bdisplay:\s*none/.test(attributes["style"] ?? "");
}

function listIds({ attributes, children }: XmlElement): readonly string[] {
  const inner = children.flatMap((child) => (typeof child === "string" ? [] : listIds(child)));
  return inner.concat(attributes["id"] ?? []);
}

const quote = (value: string): string => `"${value.replaceAll('"', "&quot;")}"`;

function writeElement(
  element: XmlElement,
  isDrawn: (name: string) => boolean,
  omitted: readonly XmlElement[],
): string {
  const { name, attributes, children } = element;
  if (!isDrawn(name) || omitted.includes(element)) return "";
  const kept = Object.entries(attributes).filter(([key]) => isDrawn(key) && key !== EDITOR_ATTRIBUTE);
  const tag = [name, ...kept.map(([key, value]) => `${key}=${quote(value)}`)].join(" ");
  const inner = children.map((one) => (typeof one === "string" ? one : writeElement(one, isDrawn, omitted)));
  return inner.length === 0 ? `<${tag}/>` : `<${tag}>${inner.join("")}</${name}>`;
}

/** An SVG picture that is embedded as text, and not in base64, with a comment or metadata. */
const ANNOTATED_TEXT_SVG = /data:image\/svg\+xml(?![^,]*base64)[^"]*((!|%21)--|metadata)/i;

/** Cleans the pictures that the markup embeds. BMP has no metadata. */
function writeEmbeddedPictures(markup: string): Result<string> {
  let isClean = !ANNOTATED_TEXT_SVG.test(markup);
  const written = writePublicDataAddresses(markup, (file) => {
    const inner = file.startsWith("BM") ? ok(file) : writePublicSvg(file);
    isClean &&= inner.ok;
    return inner.ok ? inner.value : "";
  });
  return isClean
    ? ok(written)
    : err("it embeds a picture whose metadata cannot be removed; embed a JPEG or PNG");
}

export function writePublicSvg(text: string): Result<string> {
  const parsed = parseXml(text);
  if (!parsed.ok) return err(`it is not a valid SVG file (${parsed.error})`);
  const { root, elements, entities } = parsed.value;
  const isDrawn = createNameTest(parsed.value);
  const hidden = elements.filter(isHiddenLayer);
  // A hidden layer can hold the original of a visible clone.
  const visible = writeElement(root, isDrawn, hidden);
  const used = new Set(visible.match(/(?<=#)[^\s"'()]+/g));
  const unused = hidden.filter((layer) => !listIds(layer).some((id) => used.has(id)));
  const written = writeEmbeddedPictures(writeElement(root, isDrawn, unused));
  if (!written.ok) return written;
  const markup = written.value;
  const declarations = [...entities]
    .filter(([reference]) => markup.includes(reference))
    .map(([reference, value]) => `<!ENTITY ${reference.slice(1, -1)} ${quote(value)}>`);
  return ok(declarations.length === 0 ? markup : `<!DOCTYPE svg [${declarations.join("")}]>${markup}`);
}
