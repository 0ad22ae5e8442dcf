/** Asks the service worker to cache large optional parts (tools/build/chunks.mjs) that have just been used. */

export function keepParts(...parts: readonly string[]): void {
  // The worker may be registered only later; the files then come from the HTTP cache.
  void globalThis.navigator?.serviceWorker?.ready.then(({ active }) => active?.postMessage({ keep: parts }));
}
