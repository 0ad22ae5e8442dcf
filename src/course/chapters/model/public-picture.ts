/**
 * A PNG, JPEG, WebP or GIF picture as students may see it. Cameras and editors also save the place, the author, comments,
 * a thumbnail from before a crop, and even a video.
 *
 * Invariant: only the parts that a browser draws from are copied, so the pixels, colours and orientation stay as they are.
 * The bytes are held as a string, with one character for each.
 */

import { strFromU8, strToU8 } from "fflate";

const PNG_SIGNATURE = "\x89PNG\r\n\x1a\n";
const PNG_DRAWN = /IHDR|PLTE|IDAT|IEND|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|mDCV|cLLI|sBIT|pHYs|acTL|fcTL|fdAT|CgBI/;
const WEBP_DRAWN = /VP8[ LX]|ALPH|ANIM|ANMF|ICCP/;
/** The timing of a frame, the number of loops, and the colour profile. */
const GIF_DRAWN = /^(\xf9|\xff.(NETSCAPE2|ANIMEXTS1|ICCRGBG1))/s;
const EXIF_PREFIX = "Exif\0\0";
const ORIENTATION_TAG = 0x112;

const reverse = (bytes: string): string => [...bytes].reverse().join("");
const readBig = (bytes: string): number =>
  [...bytes].reduce((sum, byte) => sum * 256 + byte.charCodeAt(0), 0);
const readLittle = (bytes: string): number => readBig(reverse(bytes));
const writeBig = (value: number, size: number): string =>
  String.fromCharCode(...[24, 16, 8, 0].slice(-size).map((shift) => (value >>> shift) & 255));

/** EXIF data with nothing but the orientation. It is empty if the picture is upright. */
function keepOrientation(given: string): string {
  const exif = given.replace(new RegExp(`^${EXIF_PREFIX}`), "");
  const read = (at: number, size: number): number =>
    (exif.startsWith("II") ? readLittle : readBig)(exif.slice(at, at + size));
  const directory = read(4, 4);
  const entries = Array.from({ length: read(directory, 2) }, (_, index) => directory + 2 + 12 * index);
  const entry = entries.find((at) => read(at, 2) === ORIENTATION_TAG);
  const orientation = entry === undefined ? 1 : read(entry + 8, 2);
  // A TIFF header, and a directory with one entry, which is one short integer.
  const fields = [42, 0, 8, 1, ORIENTATION_TAG, 3, 0, 1, orientation, 0, 0, 0];
  return orientation > 1 ? `MM${fields.map((field) => writeBig(field, 2)).join("")}` : "";
}

function computeCrc32(bytes: string): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte.charCodeAt(0);
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}

function writePng(file: string): string {
  let kept = PNG_SIGNATURE;
  for (let at = kept.length, type = ""; at < file.length && type !== "IEND";) {
    const chunk = file.slice(at, at + 12 + readBig(file.slice(at, at + 4)));
    type = chunk.slice(4, 8);
    const exif = type === "eXIf" && keepOrientation(chunk.slice(8));
    if (exif) kept += writeBig(exif.length, 4) + type + exif + writeBig(computeCrc32(type + exif), 4);
    else if (PNG_DRAWN.test(type)) kept += chunk;
    at += chunk.length;
  }
  return kept;
}

/** Of an application segment or a comment, the data that is drawn from. */
function keepJpegData(marker: string, data: string): string {
  if (marker === "\xe0" && data.startsWith("JFIF")) return `${data.slice(0, 12)}\0\0`;
  const exif = marker === "\xe1" && data.startsWith(EXIF_PREFIX) && keepOrientation(data);
  if (exif) return EXIF_PREFIX + exif;
  return /^(\xe2ICC_PROFILE|\xeeAdobe)/.test(marker + data) ? data : "";
}

function writeJpeg(file: string): string {
  // The other bytes after FF are padding, or belong to a scan's compressed data.
  const markers = /\xff[\xc0-\xcf\xd9-\xfe]/g;
  let kept = file.slice(0, 2);
  let scanStart: number | undefined;
  for (let found = markers.exec(file); found !== null; found = markers.exec(file)) {
    const { index } = found;
    const marker = file.charAt(index + 1);
    kept += file.slice(scanStart ?? index, index);
    if (marker === "\xd9") return kept + found[0];
    markers.lastIndex += readBig(file.slice(index + 2, index + 4));
    const whole = file.slice(index + 4, markers.lastIndex);
    const data = marker >= "\xe0" ? keepJpegData(marker, whole) : whole;
    if (data !== "") kept += found[0] + writeBig(data.length + 2, 2) + data;
    scanStart = marker === "\xda" ? markers.lastIndex : undefined;
  }
  return kept + file.slice(scanStart ?? file.length);
}

function writeWebp(file: string): string {
  const writeChunk = (type: string, data: string): string =>
    type + reverse(writeBig(data.length, 4)) + data + "\0".repeat(data.length % 2);
  const end = Math.min(file.length, 8 + readLittle(file.slice(4, 8)));
  let kept = "";
  let hasExif = false;
  for (let at = 12; at < end;) {
    const type = file.slice(at, at + 4);
    const data = file.slice(at + 8, at + 8 + readLittle(file.slice(at + 4, at + 8)));
    const exif = type === "EXIF" && keepOrientation(data);
    if (exif || WEBP_DRAWN.test(type)) kept += writeChunk(type, exif || data);
    hasExif ||= !!exif;
    at += 8 + data.length + (data.length % 2);
  }
  if (kept.startsWith("VP8X")) {
    // Its flags announce EXIF (8) and XMP (4).
    const flags = (kept.charCodeAt(8) & ~12) | (hasExif ? 8 : 0);
    kept = kept.slice(0, 8) + writeBig(flags, 1) + kept.slice(9);
  }
  return writeChunk("RIFF", `WEBP${kept}`);
}

function writeGif(file: string): string {
  const measurePalette = (flags: number): number => (flags & 128 ? 6 << (flags & 7) : 0);
  let kept = file.slice(0, 13 + measurePalette(file.charCodeAt(10)));
  // A comma begins a frame, and an exclamation mark an extension.
  for (let at = kept.length; file[at] === "," || file[at] === "!";) {
    const isFrame = file[at] === ",";
    let end = at + (isFrame ? 11 + measurePalette(file.charCodeAt(at + 9)) : 2);
    while (file.charCodeAt(end) > 0) end += 1 + file.charCodeAt(end);
    if (isFrame || GIF_DRAWN.test(file.slice(at + 1, end))) kept += file.slice(at, end + 1);
    at = end + 1;
  }
  return `${kept};`;
}

/** The format is told by the contents, as a browser tells it. Undefined for any other file. */
function writePicture(file: string): string | undefined {
  if (file.startsWith(PNG_SIGNATURE)) return writePng(file);
  if (file.startsWith("\xff\xd8\xff")) return writeJpeg(file);
  if (/^RIFF.{4}WEBP/s.test(file)) return writeWebp(file);
  return /^GIF8[79]a/.test(file) ? writeGif(file) : undefined;
}

export function writePublicPicture(bytes: Uint8Array): Uint8Array | undefined {
  const picture = writePicture(strFromU8(bytes, true));
  return picture === undefined ? undefined : strToU8(picture, true);
}

/** Cleans each picture that a text holds as a `data:` address. One that is not valid base64 is never drawn. */
export function writePublicDataAddresses(text: string, writeOther = (file: string): string => file): string {
  // Inkscape breaks the lines of an attribute with a character reference.
  const address = /(data:image\/[\w+-]+;(?:[\w=.-]+;)*base64,)((?:[a-z\d+/=\s]+|&#\w+;|%[\da-f]{2})*)/gi;
  return text.replace(address, (_, prefix: string, data: string) => {
    try {
      const file = atob(decodeURIComponent(data.replace(/&#\w+;/g, "")));
      return prefix + btoa(writePicture(file) ?? writeOther(file));
    } catch {
      return prefix;
    }
  });
}
