/** Reduces what a phone sent as a nickname to one short line that cannot disturb the text around it. */

import { CLASS_LIMITS } from "./protocol.ts";

/** Controls, direction marks, lone surrogates and blank letters. The two joiners stay: Persian and emoji need them. */
const INVISIBLE = /(?![\u200C\u200D])[\p{Cc}\p{Cf}\p{Cs}\p{Co}\u115F\u1160\u2800\u3164\uFFA0]/gu;
/** More combining marks than any script needs would pile up over the neighbouring rows. */
const PILED_MARKS = /(\p{M}{3})[\p{M}\u200C\u200D]+/gu;

export function cleanNickname(raw: unknown): string {
  if (typeof raw !== "string") return "";
  const line = raw.replace(/\s/g, " ").replace(INVISIBLE, "").replace(/ +/g, " ").trim();
  const letters = [...line.normalize("NFC").replace(PILED_MARKS, "$1")];
  const nickname = letters.slice(0, CLASS_LIMITS.nicknameLength).join("").trim();
  return /[\p{L}\p{N}\p{P}\p{S}]/u.test(nickname) ? nickname : "";
}
