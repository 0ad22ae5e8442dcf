/** The native functions on encodings, hashes and sizes. */

import type { NativeModule } from "../native-module.ts";
import { CRYPTO_MODULES } from "./crypto.ts";
import { EXTERNAL_FORMAT_MODULE } from "./external-format.ts";
import { MEMORY_MODULES } from "./memory.ts";
import { ZLIB_MODULE } from "./zlib.ts";

export const DATA_MODULES: readonly NativeModule[] = [
  EXTERNAL_FORMAT_MODULE,
  ZLIB_MODULE,
  ...CRYPTO_MODULES,
  ...MEMORY_MODULES,
];
