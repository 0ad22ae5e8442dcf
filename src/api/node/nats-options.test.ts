import { describe, expect, it, vi } from "vitest";
import { natsServerOf } from "./nats-options.ts";
import { fail } from "./subcommand.ts";

const read = (options, environment = {}) => natsServerOf(new Map(Object.entries(options)), environment);

describe("the NATS options", () => {
  it.each([
    ["localhost", {}, { address: "localhost:4222", requiresTls: false, login: {} }],
    ["tls://[::1]:99/", {}, { address: "[::1]:99", host: "::1", requiresTls: true }],
    ["nats://ann:p%40ss@host", {}, { address: "host:4222", login: { user: "ann", pass: "p@ss" } }],
    ["nats://s3cret@host", {}, { login: { token: "s3cret" } }],
    ["nats://ann@host", { NATS_PASSWORD: "p" }, { login: { user: "ann", pass: "p" } }],
    ["host", { NATS_TOKEN: "t" }, { login: { token: "t" } }],
  ])("reads %s", (nats, environment, expected) => {
    expect(read({ nats }, environment).value).toMatchObject(expected);
  });

  it.each([
    [{ nats: "http://ann:s3cret@host" }, "--nats takes"],
    [{ nats: "nats://ann:s3cret/x@host" }, "--nats takes"],
    [{ nats: "nats://ann:s3cret%@host" }, "--nats takes"],
    [{ nats: "host", "nats-creds": "s3cret" }, "readable file"],
    [{ nats: "host", "nats-cert": "package.json" }, "go together"],
    [{ "nats-ca": "s3cret" }, "needs --nats"],
  ])("refuses %j without repeating it", (options, cause) => {
    const { error } = read(options);
    expect(error).toContain(cause);
    expect(error).not.toContain("s3cret");
  });

  it("hides the secret of a misplaced address in a usage error, and leaves other text alone", () => {
    const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    for (const text of ['"nats://ann:s3cret@host"', '"ann:s3@cret@host"', '"data.csv@0123"']) fail(text);
    const written = write.mock.calls.map(([text]) => text);
    write.mockRestore();
    expect(written).toEqual(['"nats://***@host"\n', '"***@host"\n', '"data.csv@0123"\n']);
  });
});
