/** English sentences for the events of this feature. */

export const en = {
  "python.call_failed": "{caller} exits because its Python call failed with {error}.",
  "elixir.call_failed": "{caller} exits because its voting policy failed with {error}.",
};
