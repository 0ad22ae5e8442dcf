// Pictures, recordings and PDFs as a site and a link publish them: without their metadata, and otherwise the same.
import { readFileSync } from "node:fs";
import { crc32 } from "node:zlib";
import { PDFDocument, PDFString } from "@cantoo/pdf-lib";
import { ALL_FORMATS, BufferSource, EncodedPacketSink, Input } from "mediabunny";
import { PNG } from "pngjs";
import { expect, test } from "vitest";
import { ok } from "#beam/base/index.ts";
import { writePublicText } from "../model/public-text.ts";
import { collectCourse } from "./collect-course.ts";

/** Files are strings here, with one character for each byte. */
const toBytes = (file) => Uint8Array.from(Buffer.from(file, "latin1"));
const toFile = (bytes) => Buffer.from(bytes).toString("latin1");
const big = (value, size = 4) => toFile(Buffer.from(value.toString(16).padStart(2 * size, "0"), "hex"));
const little = (value) => [...big(value)].reverse().join("");

/** The published file, or the mistake. */
async function publish(name, file, includesPrivate = false) {
  const { files, mistakes } = await collectCourse({
    list: { file: "course.txt", text: "a.md" },
    builtIn: [],
    open: async (path) => ok(toBytes(path === "a.md" ? `[A](${name})` : file)),
    review: async () => [],
    includesPrivate,
  });
  return mistakes[0] ?? toFile(files.get(name).bytes);
}

/** Little-endian, with a maker and the orientation 6. */
const EXIF =
  "II*\0\b\0\0\0\x02\0\x0f\x01\x02\0\x07\0\0\0&\0\0\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0SECRET\0";
const ROTATED = "MM\0*\0\0\0\b\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";

const pngChunk = (type, data) => big(data.length) + type + data + big(crc32(toBytes(type + data)));
const PLAIN_PNG = toFile(PNG.sync.write(new PNG({ width: 2, height: 1 })));
const png = (...chunks) => PLAIN_PNG.slice(0, 33) + chunks.join("") + PLAIN_PNG.slice(33);

const segment = (marker, data) => `\xff${marker}${big(data.length + 2, 2)}${data}`;
/** Its data has an escaped FF and a restart marker. */
const SCAN = `${segment("\xda", "head")}a\xff\0b\xff\xd0c`;
const JFIF = "JFIF\0\x01\x01\0\0\x01\0\x01";
const jpeg = (...parts) => `\xff\xd8${parts.join("")}\xff\xd9`;
const COLOURS = segment("\xe2", "ICC_PROFILE\0p") + segment("\xee", "Adobe") + segment("\xdb", "\xff\xfe");

const riff = (type, data) => type + little(data.length) + data + "\0".repeat(data.length % 2);
const webp = (flags, ...chunks) =>
  riff(
    "RIFF",
    `WEBP${riff("VP8X", flags.padEnd(10, "\0"))}${riff("ICCP", "p")}${riff("VP8 ", "abc")}${chunks.join("")}`,
  );

const FRAME = "!\xf9\x04abcd\0,\0\0\0\0\x02\0\x01\0\x80;;;;;;\x02\x02!;\0";
const gif = (...blocks) =>
  `GIF89a\x02\0\x01\0\x80\0\0!!!!!!!\xff\x0bNETSCAPE2.0\x03\x01\0\0\0${blocks.join("")};`;

const PICTURES = [
  [
    "png",
    `${png(pngChunk("iCCP", "p"), pngChunk("eXIf", EXIF), ...["tEXt", "zTXt", "iTXt", "mkBF"].map((type) => pngChunk(type, "SECRET")))}SECRET`,
    png(pngChunk("iCCP", "p"), pngChunk("eXIf", ROTATED)),
  ],
  [
    "jpeg",
    `${jpeg(segment("\xe0", `${JFIF}\x02\x01SECRET`), segment("\xe1", `Exif\0\0${EXIF}${jpeg(SCAN)}`), COLOURS, SCAN, ...[..."\xe1\xe2\xed\xfe"].map((marker) => segment(marker, "SECRET")), SCAN)}SECRET`,
    jpeg(segment("\xe0", `${JFIF}\0\0`), segment("\xe1", `Exif\0\0${ROTATED}`), COLOURS, SCAN, SCAN),
  ],
  ["webp", webp("\x2c", riff("EXIF", EXIF), riff("XMP ", "SECRET")), webp("\x28", riff("EXIF", ROTATED))],
  ["webp", webp("\x28", riff("EXIF", EXIF.replace("\x06", "\x01"))), webp("\x20")],
  ["gif", gif("!\xfe\x06SECRET\0", FRAME, "!\xff\x0bXMP DataXMP\x06SECRET\0", FRAME), gif(FRAME, FRAME)],
];

test.each(PICTURES)("a %s keeps only its pixels, colours and orientation", async (type, given, expected) => {
  // The contents tell the format, whatever the name says.
  expect(await publish("a.JPG", given)).toBe(expected);
  const [before, after] = [given, expected].map((file) => `data:image/${type};base64,${btoa(file)}`);
  expect(writePublicText(`![A](${before})`)).toBe(`![A](${after})`);
  const svg = (address) => `<svg><image href="${address}"/></svg>`;
  expect(await publish("a.svg", svg(before.replace(/.{76}/g, "$&&#10;")))).toBe(svg(after));
});

test.each(PICTURES)("a %s that is cut off anywhere keeps no metadata", async (type, given) => {
  for (let end = 0; end < given.length; end++)
    expect(await publish(`a.${type}`, given.slice(0, end))).not.toContain("SEC");
});

const readFixture = (name) => readFileSync(`fixtures/media/${name}`, "latin1");

/** The codec, rotation and packets of each track. */
async function readTracks(file) {
  const input = new Input({ source: new BufferSource(toBytes(file)), formats: ALL_FORMATS });
  return Array.fromAsync(await input.getTracks(), async (track) => ({
    codec: await track.getCodec(),
    rotation: await track.getRotation?.(),
    packets: await Array.fromAsync(new EncodedPacketSink(track).packets(), ({ data }) => toFile(data)),
  }));
}

const APE_TAG = `${little(6)}${little(0)}Title\0SECRETAPETAGEX${[2000, 52, 1, 0, 0, 0].map(little).join("")}`;

test.each([
  ...["tags.mp3", "tags.wav", "tags.ogg", "tags.m4a", "timed.webm", "timed.mp4", "rotated.mov"].map(
    (name) => [name, ""],
  ),
  ["tags.mp3", APE_TAG],
])("%s keeps its sound and frames, and loses its tags and other tracks", async (name, trailer) => {
  const given = readFixture(name);
  const published = await publish(name, given + trailer);
  expect(given).toContain("SECRET");
  expect(published).not.toContain("SECRET");
  expect(await readTracks(published)).toEqual(await readTracks(given));
});

test.each([
  ["trimmed.mp4", "trimmed off"],
  ["mpeg4.mp4", "codec is not supported"],
  ["video.ogv", "codec is not supported"],
  ["vorbis.webm", "codec is not supported"],
  ["tiff.jpg", "is no picture"],
  ["title.avif", "has metadata"],
  ["animated.avif", "has metadata"],
])("%s is published only on request", async (name, cause) => {
  const given = readFixture(name);
  expect(await publish(name, given)).toMatch(new RegExp(`^a.md:1: ${name}: .*${cause}.*--include-private`));
  expect(await publish(name, given, true)).toBe(given);
});

test("a movie whose end was trimmed off is refused, because a copy would show that end", async () => {
  // The header's duration, after its dates and time scale.
  const given = readFixture("timed.mp4").replace(/(?<=mvhd.{16}).{4}/s, big(1));
  expect(await publish("a.mp4", given)).toContain("trimmed off");
});

test("a camcorder's movie, which has the place in its frames, is refused", async () => {
  const given = readFixture("timed.mp4").replace("x264 - ", "\x0c\x9a\x66MDPM");
  expect(await publish("a.mp4", given)).toContain("where it was filmed");
});

const apeTag = (items) => `${items}APETAGEX${little(2_000)}${little(items.length + 32)}${"\0".repeat(16)}`;

test.each(["", apeTag("SECRET")])(
  "an MP3 file that changes its sample rate is refused, and not cut short (%#)",
  async (tag) => {
    const given = readFixture("tags.mp3") + tag + readFixture("faster.mp3") + tag;
    expect(await publish("a.mp3", given)).toContain("encode it again");
  },
);

test("an MP3 file with large tags at both ends is published without them", async () => {
  const cover = "SECRET".repeat(1_000);
  const frame = `TXXX${big(cover.length)}\0\0${cover}`;
  const size = big(((frame.length >> 7) << 8) | (frame.length & 127));
  const sound = readFixture("faster.mp3").replace(/^.*?(?=\xff\xfb)/s, "");
  const published = await publish("a.mp3", `ID3\x03\0\0${size}${frame}${sound}${apeTag(cover)}`);
  expect([published.length > 4_000, published.includes("SECRET")]).toEqual([true, false]);
});

test.each([
  ["metadata", "uuidSECRETjp2c", "JPEG 2000 picture with metadata"],
  ["metadata after its pixels", "jp2cuuidSECRET", "JPEG 2000 picture with metadata"],
  ["none", "jp2hjp2c", "%PDF"],
])("a PDF's JPEG 2000 picture with %s", async (_, picture, expected) => {
  const pdf = await PDFDocument.create();
  const stream = pdf.context.register(pdf.context.stream(picture, { Filter: "JPXDecode" }));
  pdf.addPage().node.setXObject(pdf.context.obj("Photo"), stream);
  expect(await publish("a.pdf", toFile(await pdf.save()))).toContain(expected);
});

test("an SVG file's embedded SVG is cleaned too, and an embedded AVIF picture is refused", async () => {
  const embed = (type, file) => `<svg><image href="data:image/${type};base64,${btoa(file)}"/></svg>`;
  expect(await publish("a.svg", embed("svg+xml", "<svg><!-- SECRET --><text>caf\xc3\xa9</text></svg>"))).toBe(
    embed("svg+xml", "<svg><text>caf\xc3\xa9</text></svg>"),
  );
  const avif = readFixture("title.avif");
  const asText = `<svg><image href="data:image/svg+xml,${encodeURIComponent("<svg><!-- SECRET --></svg>")}"/></svg>`;
  for (const given of [
    embed("avif", avif),
    embed("jpeg", avif),
    embed("svg+xml", embed("avif", avif)),
    asText,
  ])
    expect(await publish("a.svg", given)).toContain("embed a JPEG or PNG");
});

test.each(["a.opus", "a.oga"])("%s is cleaned as any Ogg file is", async (name) => {
  const published = await publish(name, readFixture("tags.ogg"));
  expect([published.startsWith("OggS"), published.includes("SECRET")]).toEqual([true, false]);
});

test("a movie under a name of code is refused", async () => {
  expect(await publish("camcorder.mts", readFixture("timed.mp4"))).toContain("is no picture");
});

test("an AVIF picture with EXIF data is refused", async () => {
  const given = readFixture("plain.avif").replace("av01Color", "ExifColor");
  expect(await publish("a.avif", given)).toContain("has metadata");
});

test.each([
  ["plain.avif", readFixture("plain.avif")],
  ["plain.bmp", readFixture("plain.bmp")],
  ["utf-16.csv", "\xff\xfea\0,\0b\0"],
  ["latin-1.csv", "caf\xe9"],
])("%s is published as it is", async (name, given) => {
  expect(await publish(name, given)).toBe(given);
});

test("a PDF keeps its pages, links and drawings, and loses its metadata, notes and earlier versions", async () => {
  const pdf = await PDFDocument.create();
  const { context } = pdf;
  const secret = PDFString.of("SECRET");
  const page = pdf.addPage();
  page.drawImage(
    await pdf.embedJpg(toBytes(jpeg(segment("\xfe", "SECRET"), segment("\xc0", "\b\0\x01\0\x01\x01abc")))),
  );
  for (const annotation of [
    { Subtype: "Text", Contents: secret },
    { Subtype: "FreeText", Contents: secret, F: 2 },
    { Subtype: "Square", Contents: secret, T: secret },
    { Subtype: "FreeText", Contents: PDFString.of("Typed"), T: secret },
    { Subtype: "Link", A: { S: "URI", URI: PDFString.of("https://a.test") } },
  ])
    page.node.addAnnot(context.register(context.obj({ ...annotation, Rect: [0, 0, 9, 9] })));
  pdf.setAuthor("Author");
  pdf.catalog.set(context.obj("Metadata"), context.register(context.stream("SECRET")));
  context.register(context.stream("SECRET of a deleted page"));
  await pdf.attach(toBytes("answers"), "exam.tex");
  const published = await PDFDocument.load(toBytes(await publish("a.pdf", toFile(await pdf.save()))));
  const objects = toFile(await published.save({ useObjectStreams: false }));
  expect(objects).not.toMatch(/SECRET|Author|EmbeddedFile/);
  expect(objects.match(/(?<=Subtype \/)\w+/g).sort()).toEqual(["FreeText", "Image", "Link", "Square"]);
  expect(objects).toMatch(/Typed.*a\.test/s);
});

test("a PDF that cannot be read is published only on request", async () => {
  expect(await publish("a.pdf", "%PDF-1.7 cut")).toMatch(/encrypted or damaged.*--include-private/);
  expect(await publish("a.pdf", "%PDF-1.7 cut", true)).toBe("%PDF-1.7 cut");
});

test.each([
  ["a layer that is off", { OFF: [{}] }, "has hidden layers"],
  ["layers that are off by default", { BaseState: "OFF" }, "has hidden layers"],
  ["a layer for printing only", { Usage: { View: { ViewState: "OFF" } } }, "has hidden layers"],
  ["content that a layer switches off", { Type: "OCMD", P: "AllOff" }, "has hidden layers"],
  ["content that an expression switches off", { Type: "OCMD", VE: ["Not", {}] }, "has hidden layers"],
  ["an embedded movie", { Type: "Filespec", EF: {} }, "embeds a recording"],
  ["layers that are all shown", { BaseState: "ON", OFF: [] }, "%PDF"],
])("a PDF with %s", async (_, entries, expected) => {
  const pdf = await PDFDocument.create();
  pdf
    .addPage()
    .node.normalizedEntries()
    .Resources.set(pdf.context.obj("Properties"), pdf.context.obj({ a: entries }));
  expect(await publish("a.pdf", toFile(await pdf.save()))).toContain(expected);
});

test("a PDF's photo loses its metadata inside another filter", async () => {
  const pdf = await PDFDocument.create();
  const { context } = pdf;
  const wrapped = Buffer.from(jpeg(segment("\xfe", "SECRET"), SCAN), "latin1").toString("hex");
  const photo = context.stream(wrapped, { Filter: ["ASCIIHexDecode", "DCTDecode"] });
  pdf.addPage().node.newXObject("Photo", context.register(photo));
  const published = await publish("a.pdf", toFile(await pdf.save()));
  expect(published).toContain("/Filter [ /DCTDecode ]");
  expect(published).toContain(jpeg(SCAN));
});
