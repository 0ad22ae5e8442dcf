/** Compression of whole binaries. The formats are zlib's, but the compressed bytes can differ from those that it chooses. */

/**
 * The bytes that `:zlib` compresses to can differ, and it rejects bytes after the end of a stream.
 *
 * @difference Data modules
 */

import { deflateSync, gunzipSync, gzipSync, inflateSync, unzlibSync, zlibSync } from "fflate";
import { error, type Term } from "#beam/kernel/index.ts";
import type { NativeModule } from "../native-module.ts";
import { binaryOf, dataOf } from "./bytes.ts";

type Codec = (data: Uint8Array) => Uint8Array;

const packing =
  (pack: Codec) =>
  (iodata: Term): Term =>
    binaryOf(pack(dataOf(iodata)));

const unpacking = (unpack: Codec): ((iodata: Term) => Term) =>
  packing((data) => {
    try {
      return data.length === 0 ? error("data_error") : unpack(data);
    } catch {
      return error("data_error");
    }
  });

export const ZLIB_MODULE: NativeModule = {
  name: "elixir_zlib",
  functions: {
    "compress/1": packing((data) => zlibSync(data)),
    "uncompress/1": unpacking((data) => unzlibSync(data)),
    // Without a time, the header would have the host's.
    "gzip/1": packing((data) => gzipSync(data, { mtime: 0 })),
    "gunzip/1": unpacking((data) => gunzipSync(data)),
    "zip/1": packing((data) => deflateSync(data)),
    "unzip/1": unpacking((data) => inflateSync(data)),
  },
};
