/** Says why something failed, whatever was thrown. */

/** The message of what was thrown. It is never empty: an error without a message is named by its class. */
export function describeError(thrown: unknown): string {
  const message = String(thrown instanceof Error ? thrown.message : thrown);
  if (message.trim() !== "") return message;
  if (!(thrown instanceof Error)) return "an empty value was thrown";
  return `${thrown.name === "Error" ? thrown.constructor.name : thrown.name} was thrown without a message`;
}
