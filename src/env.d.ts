// Declarations for untyped modules, for the layers that are compiled with the browser's types.

/** The version in package.json, which the build fills in. */
declare const MABEAM_VERSION: string;

/** The part of the QR code library that is used, so that types can be checked before packages are installed. */
declare module "qr" {
  /** Rows of modules, true where one is dark. */
  export default function encodeQR(
    text: string,
    output: "raw",
    options?: { readonly ecc?: "low" | "medium"; readonly border?: number },
  ): boolean[][];
}

declare module "qr/decode.js" {
  export default function decodeQR(picture: {
    readonly width: number;
    readonly height: number;
    readonly data: Uint8ClampedArray | Uint8Array;
  }): string;
}
