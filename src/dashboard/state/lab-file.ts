/** Recognises a teacher's lab file, and packs it into the place that offers it. */

import { toBase64Url } from "./base64url.ts";
import type { LabPlace } from "./lab-place.ts";

export function definesLab(text: string): boolean {
  return /(?:^export default|=)\s*defineLab\s*[(<]/m.test(text);
}

export function placeOfLabFile(text: string, id: string | null = null): LabPlace {
  return { id, file: toBase64Url(new TextEncoder().encode(text)) };
}
