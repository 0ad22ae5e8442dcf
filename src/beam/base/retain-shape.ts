/**
 * Hidden-class retention: keeps one sample object of a class alive so that V8 keeps the code optimised for it.
 *
 * V8 holds hidden classes weakly and deoptimises dependent code when the last instance is collected. Short-lived objects (a
 * call, a wait, a crash) are often all dead at a full GC, after which half of the kernel would be recompiled.
 *
 * Invariant: samples are never read, so their fields may violate their types. They do affect V8's field representations: a
 * field that is undefined in a sample is never specialised as a number.
 */

const retained: object[] = [];

export function retainShape(sample: object): void {
  retained.push(sample);
}
