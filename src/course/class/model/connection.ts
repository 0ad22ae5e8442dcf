/** A WebSocket to the relay that reconnects by itself, until it is closed or the relay gives a reason. */

import { type CloseReason, closeReasonOf, HEARTBEAT_MS, parseFields } from "./protocol.ts";

export interface ConnectionOptions<In> {
  readonly openSocket: () => WebSocket;
  readonly onOpen: () => void;
  readonly onMessage: (message: In) => void;
  /** Without a reason, another attempt follows. */
  readonly onClose: (reason: CloseReason | undefined) => void;
}

export interface Connection<Out> {
  /** Dropped while there is no connection; each side sends its state again after the next one. */
  send(message: Out): void;
  /** Skips the wait for the next attempt, for when the network is back. */
  retryNow(): void;
  close(): void;
}

const RETRY_MS = { first: 250, max: 4_000 } as const;
const SILENCE_MS = 2.5 * HEARTBEAT_MS;

export function connect<In, Out>(options: ConnectionOptions<In>): Connection<Out> {
  let socket: WebSocket | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let retryMs: number = RETRY_MS.first;
  let isOver = false;
  const after = (delayMs: number, work: () => void): void => {
    clearTimeout(timer);
    timer = setTimeout(work, delayMs);
  };
  const drop = (): void => {
    clearTimeout(timer);
    if (socket === undefined) return;
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
    socket = undefined;
  };
  const lose = (reason?: CloseReason): void => {
    drop();
    isOver = reason !== undefined;
    // The jitter keeps a whole class from returning in the same instant.
    if (!isOver) after(retryMs * (0.5 + Math.random() / 2), open);
    retryMs = Math.min(RETRY_MS.max, 2 * retryMs);
    options.onClose(reason);
  };
  const open = (): void => {
    socket = options.openSocket();
    after(SILENCE_MS, lose);
    socket.onopen = options.onOpen;
    // A close event follows every error.
    socket.onerror = () => undefined;
    socket.onclose = ({ code }) => lose(closeReasonOf(code));
    socket.onmessage = ({ data }) => {
      retryMs = RETRY_MS.first;
      after(SILENCE_MS, lose);
      const message = parseFields(String(data));
      if (message["type"] !== "heartbeat") options.onMessage(message as In);
    };
  };
  open();
  return {
    send(message) {
      if (socket !== undefined && socket.readyState === socket.OPEN) socket.send(JSON.stringify(message));
    },
    retryNow() {
      if (socket === undefined && !isOver) open();
    },
    close() {
      isOver = true;
      drop();
    },
  };
}
