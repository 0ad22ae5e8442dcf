/** Tells a server that refuses from one that is away. An outage is waited out; a refusal ends the command with its cause. */

import { setTimeout as sleep } from "node:timers/promises";
import type { StreamConfig } from "@nats-io/jetstream";
import { type NatsConnection, PermissionViolationError } from "@nats-io/nats-core";
import { messageOf } from "#api/node/subcommand.ts";

const PING_MS = 1_000;

/** A message or a value cannot fit, however often it is tried. */
export class SizeLimitError extends Error {}

/** Such as `MABEAM_DATA (max_bytes 4096)`. */
export function describeStream(config: StreamConfig): string {
  const limits = (["max_bytes", "max_msgs", "max_msg_size"] as const).filter((name) => config[name] > 0);
  const listed = limits.map((name) => `${name} ${config[name]}`).join(", ");
  return listed === "" ? config.name : `${config.name} (${listed})`;
}

function describeViolation({ operation, subject }: PermissionViolationError): string {
  return `the account has no permission to ${operation === "publish" ? "publish" : "subscribe"} to ${subject}`;
}

/** The cause of a failed request in words; undefined during an outage. */
export async function refusalIn(nats: NatsConnection, error: unknown): Promise<string | undefined> {
  const violation = [error, (error as Error).cause].find((one) => one instanceof PermissionViolationError);
  if (violation !== undefined) return describeViolation(violation);
  if (!(await answersPing(nats))) return undefined;
  return messageOf(error)
    .replace(/timeout$/, "the server is up, but JetStream does not answer")
    .replace("jetstream is not enabled", "no stream takes the subject");
}

async function answersPing(nats: NatsConnection): Promise<boolean> {
  const answer = nats.flush().then(
    () => true,
    () => false,
  );
  return Promise.race([answer, sleep(PING_MS, false, { ref: false })]);
}

/** Calls `hear` for what the server refuses outside any request's answer: permissions, and the limits of an account. */
export async function watchRefusals(nats: NatsConnection, hear: (reason: string) => void): Promise<void> {
  for await (const status of nats.status()) {
    if (status.type !== "error") continue;
    const { error } = status;
    if (error instanceof PermissionViolationError) hear(describeViolation(error));
    else if (/maximum/i.test(error.message)) hear(`the account is over a limit: ${error.message}`);
  }
}
