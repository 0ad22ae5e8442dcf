// A throttling proxy: all responses, to pages and workers alike, share one bandwidth limit and are delayed by a round
// trip. A browser's own throttling does not cover what workers fetch.
import { connect, createServer } from "node:net";

/**
 * @param {{ port: number, roundTripMs: number, bytesPerSecond: number }} options port of the server, on this machine
 * @returns {Promise<{ port: number, close: () => void }>}
 */
export function slowLine({ port, roundTripMs, bytesPerSecond }) {
  let freeAtMs = 0;
  /** @type {Set<import("node:net").Socket>} */
  const sockets = new Set();
  const server = createServer((near) => {
    const far = connect(port, "127.0.0.1");
    for (const socket of [near, far]) {
      sockets.add(socket);
      socket.on("error", () => socket.destroy()).on("close", () => sockets.delete(socket));
    }
    // The handshake takes a round trip of its own.
    const readyAtMs = performance.now() + roundTripMs;
    near.on("data", (bytes) =>
      later(Math.max(readyAtMs, performance.now()) + roundTripMs / 2, () => far.write(bytes)),
    );
    far.on("data", (bytes) => {
      freeAtMs = Math.max(freeAtMs, performance.now()) + (1000 * bytes.length) / bytesPerSecond;
      later(freeAtMs + roundTripMs / 2, () => near.write(bytes));
    });
    near.on("close", () => far.destroy());
    far.on("close", () => later(freeAtMs + roundTripMs, () => near.destroy()));
  });
  return new Promise((resolve) => {
    server.listen(0, "127.0.0.1", () => {
      const address = server.address();
      const close = () => {
        server.close();
        for (const socket of sockets) socket.destroy();
      };
      resolve({ port: typeof address === "object" && address !== null ? address.port : 0, close });
    });
  });
}

/**
 * @param {number} atMs
 * @param {() => void} act
 */
function later(atMs, act) {
  setTimeout(act, Math.max(0, atMs - performance.now()));
}
