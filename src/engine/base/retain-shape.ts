/**
 * Specimens: objects that are kept only so that their shape is.
 *
 * V8 compiles code for the hidden classes it has seen, holds them weakly, and throws the code away when the last object of one
 * is collected. Objects that live for a moment (a call, a wait, a crash) are often all gone at a full collection, and half of the
 * kernel would be compiled again after it.
 *
 * Invariant: nobody reads a specimen, so its fields may hold what their types forbid. The engine learns from them too: a field
 * that is undefined in a specimen is never known to be a number.
 */

const retained: object[] = [];

export function retainShape(sample: object): void {
  retained.push(sample);
}
