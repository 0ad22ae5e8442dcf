/** Entry point of `signatures`: Ed25519 and SHA-256 over plain data. */

export { hashOf } from "./canonical.ts";
export { isSignedBy, publicKeyOf, signAs } from "./ed25519.ts";
