/** An MP4 or QuickTime file without the place and the author that a phone saves in it. AVIF pictures have the same container. */

import { strFromU8 } from "fflate";
import { err, ok, type Result } from "#beam/base/index.ts";

const PRIVATE_BOX = /udta|meta|uuid|free|skip/;
const FREE_BOX = new TextEncoder().encode("free");

/** Overwrites each box of metadata with free space, so that the offsets of the frames stay right. */
function eraseMetadata(boxes: Uint8Array): void {
  const view = new DataView(boxes.buffer, boxes.byteOffset, boxes.length);
  for (let at = 0; at + 8 <= boxes.length;) {
    const type = strFromU8(boxes.subarray(at + 4, at + 8), true);
    // The size 1 announces one of 64 bits, and 0 means the rest of the file.
    const isLarge = view.getUint32(at) === 1 && at + 16 <= boxes.length;
    const size = isLarge ? Number(view.getBigUint64(at + 8)) : view.getUint32(at);
    const body = boxes.subarray(at + (isLarge ? 16 : 8), size === 0 ? undefined : at + size);
    if (type === "moov" || type === "trak") eraseMetadata(body);
    if (PRIVATE_BOX.test(type)) {
      boxes.set(FREE_BOX, at + 4);
      body.fill(0);
    }
    at += size || boxes.length;
  }
}

/** Undefined for a file of another kind. */
export function writePublicMovie(bytes: Uint8Array): Result<Uint8Array> | undefined {
  const head = strFromU8(bytes.subarray(0, 256), true);
  if (!/^.{4}(ftyp|moov|mdat|wide)/s.test(head)) return undefined;
  // A picture is drawn from its `meta` box, which lists EXIF and XMP among its parts.
  if (/meta.{8}hdlr.{8}pict/s.test(head))
    return /infe.{8,10}(Exif|mime)/s.test(strFromU8(bytes, true))
      ? err("this picture has metadata, which may tell where it was taken; save it as JPEG or PNG")
      : ok(bytes);
  const copy = new Uint8Array(bytes);
  eraseMetadata(copy);
  return ok(copy);
}
