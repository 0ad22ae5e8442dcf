/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { PYTHON_EVENTS } from "../model/call.ts";

export const en = {
  "python.call_failed": "{caller} exits because its Python call failed with {error}.",
  "elixir.call_failed": "{caller} exits because its voting policy failed with {error}.",
} satisfies MessagesFor<typeof PYTHON_EVENTS>;
