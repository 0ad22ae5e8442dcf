/**
 * A sound or movie file as students may see it. Recorders also save the author, the place, a cover and tracks of GPS
 * readings. Only the sound and the frames are copied into a new file, and they are not encoded again.
 */

import { strFromU8, strToU8 } from "fflate";
import {
  BufferSource,
  BufferTarget,
  Conversion,
  Input,
  type InputFormat,
  Logging,
  LogLevel,
  MATROSKA,
  MkvOutputFormat,
  MovOutputFormat,
  MP3,
  MP4,
  Mp3OutputFormat,
  Mp4OutputFormat,
  OGG,
  OggOutputFormat,
  Output,
  type OutputFormat,
  QTFF,
  WAVE,
  WavOutputFormat,
  WEBM,
  WebMOutputFormat,
} from "mediabunny";
import { err, ok, type Result } from "#beam/base/index.ts";

const FORMATS = new Map<InputFormat, new () => OutputFormat>([
  [MP4, Mp4OutputFormat],
  [QTFF, MovOutputFormat],
  [WEBM, WebMOutputFormat],
  [MATROSKA, MkvOutputFormat],
  [OGG, OggOutputFormat],
  [WAVE, WavOutputFormat],
  [MP3, Mp3OutputFormat],
]);

const UNREADABLE = "this recording is damaged, or its format or codec is not supported";
/** Encoders add some silence before and after the sound, which players skip. */
const PADDING_SECONDS_MAX = 0.5;

/** An editor can trim an MP4 or QuickTime file by telling players to skip frames. The library would copy those frames, and show some. */
async function isTrimmed(input: Input, file: string): Promise<boolean> {
  // The movie's header has a length of 108 or 120. Its duration does not count fragments, which `trex` announces.
  const at = file.search(/(?<=\0\0\0[lx]mvhd)/);
  if (at < 0 || file.includes("\0\0\0 trex")) return false;
  const header = new DataView(strToU8(file.slice(at, at + 32), true).buffer);
  const playedSeconds =
    header.getUint8(0) === 0
      ? header.getUint32(16) / header.getUint32(12)
      : Number(header.getBigUint64(24)) / header.getUint32(20);
  const storedSeconds = (await input.computeDuration()) - Math.min(0, await input.getFirstTimestamp());
  return storedSeconds > playedSeconds + PADDING_SECONDS_MAX;
}

/** Camcorders write the time and the place into the frames themselves, after this mark. */
const CAMCORDER_MARK = "\x0c\x9a\x66MDPM";
/** The room for an MP3 file's first frame, which describes it, and for a short tag at its end. */
const MP3_EXTRAS_BYTES = 2_000;

function readSize(digits: string, base: number): number {
  return [...digits].reduce((size, digit) => base * size + digit.charCodeAt(0), 0);
}

/** The library stops where an MP3 file changes its sample rate, as a joined one may. Only its first and last tag may be missing. */
function isMp3Whole(file: string, copy: ArrayBuffer): boolean {
  const firstTagBytes = file.startsWith("ID3") ? readSize(file.slice(6, 10), 128) : 0;
  const footer = file.lastIndexOf("APETAGEX");
  const lastTagBytes =
    footer < 0 ? 0 : readSize([...file.slice(footer + 12, footer + 16)].reverse().join(""), 256);
  return file.length - firstTagBytes - lastTagBytes < copy.byteLength + MP3_EXTRAS_BYTES;
}

async function canCopyTracks(input: Input, file: string): Promise<boolean> {
  const tracks = await input.getTracks();
  // The library overlooks Ogg streams that it cannot read, such as video. Each stream has one first page.
  if ((await input.getFormat()) === OGG) return file.split("OggS\0\x02").length - 1 === tracks.length;
  // These codecs have tags in their own headers, which the library rewrites only for Ogg.
  const codecs = await Promise.all(tracks.map((track) => track.getCodec()));
  return !codecs.includes("vorbis") && !codecs.includes("flac");
}

async function copyTracks(bytes: Uint8Array): Promise<Result<Uint8Array>> {
  const input = new Input({ source: new BufferSource(bytes), formats: [...FORMATS.keys()] });
  const file = strFromU8(bytes, true);
  const Format = FORMATS.get(await input.getFormat());
  if (!Format || !(await canCopyTracks(input, file))) return err(UNREADABLE);
  if (await isTrimmed(input, file)) return err("this recording still holds parts that were trimmed off");
  if (file.includes(CAMCORDER_MARK)) return err("this movie's frames may tell where it was filmed");
  const output = new Output({ format: new Format(), target: new BufferTarget() });
  // A composable conversion copies no tags.
  const conversion = await Conversion.init({
    input,
    output,
    composable: true,
    copy: { mode: "forced", shiftTolerance: Infinity },
    video: { alpha: "keep" },
  });
  for (const track of output.tracks) delete track.metadata.name;
  output.setMetadataTags({ creationTime: null });
  await output.start();
  await conversion.execute();
  await output.finalize();
  const copy = output.target.buffer;
  if (!copy || (Format === Mp3OutputFormat && !isMp3Whole(file, copy))) return err(UNREADABLE);
  return ok(new Uint8Array(copy));
}

export async function writePublicRecording(bytes: Uint8Array): Promise<Result<Uint8Array>> {
  // The library only warns when it loses a track or a part of one.
  let isWhole = true;
  Logging.level = LogLevel.Errors;
  const stopListening = Logging.on("warn", () => {
    isWhole = false;
  });
  const copy = await copyTracks(bytes).catch(() => err(UNREADABLE));
  stopListening();
  if (copy.ok && isWhole) return copy;
  return err(`${copy.ok ? UNREADABLE : copy.error}; encode it again as MP3, or as MP4 with H.264 and AAC`);
}
