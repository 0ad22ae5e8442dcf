/** Tells the relay that a class has ended, and keeps trying until the relay has answered. */

import { type Connection, connect } from "./connection.ts";
import type { FromPresenter, ToPresenter } from "./protocol.ts";

export interface EndOptions {
  readonly openSocket: () => WebSocket;
  /** The presenter's, which names the room also on a relay that has restarted. */
  readonly secret: string;
  /** Called once, if the first attempt fails. */
  readonly onDelayed: () => void;
  readonly onDone: () => void;
}

export function announceEnd({ openSocket, secret, onDelayed, onDone }: EndOptions): void {
  let isDelayed = false;
  const connection: Connection<FromPresenter> = connect<ToPresenter, FromPresenter>({
    openSocket,
    onOpen() {
      connection.send({ type: "host", secret });
      connection.send({ type: "end" });
    },
    onMessage: () => undefined,
    onClose(reason) {
      if (reason !== undefined) onDone();
      else if (!isDelayed) onDelayed();
      isDelayed = true;
    },
  });
}
