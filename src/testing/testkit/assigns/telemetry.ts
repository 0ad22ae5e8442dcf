/** Test assigns for telemetry: cards of every kind, with and without a value, and series with a gap while a node is down. */
import type { TelemetryAssigns } from "#worker/assigns/views.ts";
import { FIXTURE_NOW_US } from "./facts.ts";

export function telemetryFixture(nowUs: number = FIXTURE_NOW_US): TelemetryAssigns {
  const seconds = Math.max(2, Math.floor(nowUs / 1_000_000));
  const timeS = Array.from({ length: seconds }, (_, i) => i);
  const wave = (base: number, swing: number, phase: number) =>
    timeS.map((t) => Math.round((base + swing * Math.sin(t / 3 + phase)) * 100) / 100);
  return {
    subsystems: [
      { title: "Consensus", seriesIds: ["commit"], cardIds: ["commit", "accuracy"] },
      {
        title: "Runtime",
        seriesIds: ["handled", "mailbox"],
        cardIds: ["messages", "mailbox", "restarts", "lost"],
      },
    ],
    cards: [
      {
        id: "messages",
        title: "Messages handled",
        kind: "counter",
        value: 38_214,
        unit: "messages",
        hint: "all processes, since the start",
        quantiles: null,
        trend: wave(10, 3, 0),
      },
      {
        id: "mailbox",
        title: "Queued messages",
        kind: "gauge",
        value: 37,
        unit: "messages",
        hint: "sum over all mailboxes",
        quantiles: null,
        trend: wave(10, 3, 0),
      },
      {
        id: "commit",
        title: "Commit latency",
        kind: "histogram",
        value: 12.4,
        unit: "ms",
        hint: "append to majority, last 10 s",
        quantiles: { p50: 11.2, p90: 19.8, p99: 204 },
        trend: wave(10, 3, 0),
      },
      {
        id: "restarts",
        title: "Restarts",
        kind: "counter",
        value: 3,
        unit: "restarts",
        hint: "by supervisors, since the start",
        quantiles: null,
        trend: wave(10, 3, 0),
      },
      {
        id: "lost",
        title: "Messages lost",
        kind: "counter",
        value: 118,
        unit: "messages",
        hint: "dropped by links or sent to a node that is down",
        quantiles: null,
        trend: wave(10, 3, 0),
      },
      {
        id: "accuracy",
        title: "Validation accuracy",
        kind: "gauge",
        value: null,
        unit: "%",
        hint: "mean over the agents",
        quantiles: null,
        trend: wave(10, 3, 0),
      },
    ],
    timeS,
    alerts: null,
    incident: null,
    series: {
      handled: {
        id: "handled",
        title: "Messages handled",
        unit: "messages/s",
        lines: {
          n1: wave(920, 80, 0),
          n2: wave(640, 60, 1),
          n3: wave(600, 50, 2).map((v, i) => (i > 10 ? null : v)),
          n4: wave(610, 90, 3),
          n5: wave(590, 40, 4),
        },
      },
      commit: {
        id: "commit",
        title: "Commit latency",
        unit: "ms",
        lines: { p50: wave(11, 1, 0), p99: wave(24, 8, 2) },
      },
      mailbox: {
        id: "mailbox",
        title: "Queued messages",
        unit: "messages",
        lines: { total: wave(30, 18, 1).map((v) => Math.max(0, Math.round(v))) },
      },
    },
  };
}
