/** A test client that submits commands one at a time, and retries with the same id when the outcome is unknown. */

import { become, type Module, receiveWithin } from "../../../engine/kernel/index.ts";
import { submit } from "../../../platform/foundation/consensus/index.ts";

export const clientModule: Module = {
  name: "test_client",
  functions: {
    *run(ctx, session: string, sequence: number, pauseUs: number) {
      yield* receiveWithin(pauseUs, () => false);
      const command = `${session}/${sequence}`;
      const result = yield* submit(ctx, { session, sequence, command, timeoutUs: 600_000 });
      const isDone = result[0] === "ok" || result[1] === "stale_sequence";
      if (result[0] === "ok") ctx.emit("client_done", [session, sequence, result[1], result[2]]);
      return become("test_client", "run", [session, isDone ? sequence + 1 : sequence, pauseUs]);
    },
  },
};
