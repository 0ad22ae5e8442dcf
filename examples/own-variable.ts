// Agents tune a cache's time to live. Each one simulates requests to measure a value, and the team votes.
// Try: press "Kill leader" while they search, or propose 5000 on the Overview page and read the votes.
import { defineFeature } from "mabeam-live";
import { definePlatform } from "mabeam-live/platform";

const REQUESTS = 2_000;
const READ_EVERY_MS = 20;
const WRITE_EVERY_MS = 5_000;
// A miss costs 1, and a hit nothing unless it is stale.
const STALE_READ_COST = 1;

// One key is read and written at random times. A short TTL causes misses and a long one stale reads.
// The cost is lowest at a TTL of about 440 ms.
function costPerRequest(ttlMs: number, random: () => number): number {
  const gapMs = (meanMs: number) => -meanMs * Math.log(1 - random());
  let nowMs = 0;
  let nextWriteMs = gapMs(WRITE_EVERY_MS);
  let expiresMs = 0;
  let isStale = false;
  let cost = 0;
  for (let request = 0; request < REQUESTS; request++) {
    nowMs += gapMs(READ_EVERY_MS);
    while (nextWriteMs <= nowMs) {
      isStale = true;
      nextWriteMs += gapMs(WRITE_EVERY_MS);
    }
    if (nowMs >= expiresMs) {
      cost += 1;
      expiresMs = nowMs + ttlMs;
      isStale = false;
    } else if (isStale) cost += STALE_READ_COST;
  }
  return cost / REQUESTS;
}

const cache = defineFeature({
  id: "cache",
  variables: [
    {
      name: "cache_ttl_ms",
      type: "integer",
      min: 10,
      max: 60_000,
      scale: "log",
      initial: 20_000,
      metric: "cost per request",
      // Both values of a comparison get the same random numbers, and so the same requests.
      measure: (ttlMs, { random }) => costPerRequest(ttlMs, random),
      samples: 30,
    },
  ],
});

export default definePlatform({ title: "Agents tune a cache", features: [cache] });
