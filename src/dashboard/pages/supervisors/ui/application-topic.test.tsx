// A chapter's figure of an OTP application without the platform.
import { expect, test } from "vitest";
import { attachCode } from "#course/chapters/model/attached-code.ts";
import { chapterOf } from "#course/chapters/testkit/chapters.ts";
import { verifyChapter } from "#course/chapters/testkit/verify.ts";

const CODE = `defmodule Shop.Bank do
  use GenServer
  def start_link(name), do: GenServer.start_link(__MODULE__, %{bank: :up}, name: name)
  def init(state), do: {:ok, state}
  def handle_cast({:set, mode}, _), do: {:noreply, %{bank: mode}}
end
defmodule Shop.Application do
  use Application
  def start(_, _) do
    children = for name <- [Stock, Payments, Desk], do: %{id: name, start: {Shop.Bank, :start_link, [name]}}
    Supervisor.start_link(children, strategy: :rest_for_one, name: Shop)
  end
end
defmodule Shop.Simulation do
  use MABEAM.Simulation, nodes: 2
  def fault_bank_down, do: GenServer.cast(Payments, {:set, :down})
  def cure_bank_down, do: GenServer.cast(Payments, {:set, :up})
  def fault_flood, do: Process.sleep(:infinity)
  def cure_flood, do: :ok
  def fault_garbage, do: GenServer.cast(Desk, :garbage)
end`;

async function check(lines) {
  const text = `# T\n\n~~~figure a\ntitle: A\ncode: shop.ex\nuntil: 3 s\n${lines}\n~~~\n`;
  const chapter = chapterOf(attachCode({ text, code: new Map([["shop.ex", CODE]]) }), "1-t.md");
  let facts = { outcome: "", shows: [] };
  const mistakes = await verifyChapter(chapter, { onFacts: (_block, _us, found) => (facts = found) });
  return { mistakes, outcome: facts.outcome, shows: facts.shows.join(" | ") };
}

test.each([
  ["", /^The application runs on 2 nodes\.$/, /^Shop \| rest_for_one \| Stock \| Payments \| Desk \| n1/],
  [
    "plan: at 1 s: fault bank_down",
    /^Bank down\.$/,
    /Faults \| bank down.*Payments: bank: :down on n1 and n2/,
  ],
  [
    "plan: at 1 s: fault bank_down for 1 s",
    /“bank down” ended\.$/,
    /Faults \| bank down.*Payments: bank: :up/,
  ],
  [
    "plan: at 1 s: crash n1:Payments",
    /Payments\. Shop restarted it\. Desk stopped too.* All back/,
    /Payments killed.*Stock: bank: :up on n1 and n2\. Payments: restarted, bank: :up on n1;.*Desk: restarted/,
  ],
  ["plan: at 1 s: fault flood for 1 s", /“flood” ended\.$/, /Faults \| flood/],
  ["plan: at 1 s: fault garbage", /^Garbage\. Desk .* Shop restarted it\./, /garbage.*Desk: restarted/],
  [
    "plan: at 1 s: crash n1\nplan: at 1 s: crash n2",
    /n2 crashed/,
    /n1 \| crashed \| n2 \| crashed \| Faults/,
  ],
  [
    "plan: at 1 s: kill n1:Desk\nplan: at 1.2 s: kill n1:Desk\nplan: at 1.4 s: kill n1:Desk\nplan: at 1.6 s: kill n1:Desk",
    /^The application shop exited on n1 at 1\.6 s\. Its supervisor Shop gave up/,
    /n1 \| (application )?exited/,
  ],
  ["page: distribution\nplan: at 1 s: fault bank_down", /connected/, /Faults \| bank down/],
])("with %j, it draws the tree and the faults, and tells what happened", async (lines, outcome, shows) => {
  expect(await check(lines)).toEqual({
    mistakes: [],
    outcome: expect.stringMatching(outcome),
    shows: expect.stringMatching(shows),
  });
});

test.each([
  ["show: picture = application", undefined],
  ["show: picture = tuning", "the page supervision has no picture"],
  ["show: colour = 3", "1-t.md:3: the page supervision cannot show “colour = 3”"],
  ["page: distribution\nshow: picture = application", "cannot show “picture = application”"],
  ["page: distribution\nshow: name = missing", "cannot show “name = missing”"],
])("%j has the mistake %j", async (lines, mistake) => {
  expect((await check(lines)).mistakes).toEqual(mistake ? [expect.stringContaining(mistake)] : []);
});
