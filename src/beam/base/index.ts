/** Entry point of `base`: general-purpose utilities with no dependencies. */

export { AssertionError, assert, ensure, mistake, unreachable } from "./assert.ts";
export {
  decodeBytes,
  decodeFile,
  decodeText,
  FileDecoder,
  findEncoding,
  NOT_TABLE_TEXT,
  NOT_TEXT,
  normaliseText,
} from "./decode-text.ts";
export { describeError } from "./describe-error.ts";
export type { Draft } from "./draft.ts";
export { isHiddenPath } from "./hidden-path.ts";
export { createMarkSet, IDENTITIES, keepIdentity, MARK_SETS } from "./identity.ts";
export {
  ATTACHMENT_BYTES_MAX,
  INPUT_LIMITS,
  type InputLimits,
  NO_LIMITS,
  tooManyBytes,
} from "./input-limits.ts";
export { KeyHeap } from "./key-heap.ts";
export type { Lanes } from "./lanes.ts";
export { createLanes, lanesToHex, mix, mixNumber, mixString } from "./lanes.ts";
export { listed, listedUpTo } from "./listed.ts";
export { memoizeByName, memoizeByObject, prefixed } from "./memoize.ts";
export { editDistance, nearestName } from "./nearest-name.ts";
export { isEventId, labelAgent, labelNode, nodeName } from "./node-name.ts";
export { parseJson } from "./parse-json.ts";
export { percentText } from "./percent.ts";
export { pluralize } from "./pluralize.ts";
export type { Prng } from "./prng.ts";
export { createPrng, resumePrng } from "./prng.ts";
export type { Result } from "./result.ts";
export { err, ok } from "./result.ts";
export { retainShape } from "./retain-shape.ts";
export { Ring } from "./ring.ts";
export { tabSeparated } from "./spreadsheet-text.ts";
export { SECOND_US } from "./time.ts";
