// @module-tag slow
// Links mean the same after mail and chat programs have handled them, and say so when they were cut off or are too large.
import { describe, expect, test } from "vitest";
import { INPUT_LIMITS } from "#beam/base/input-limits.ts";
import { readSheet, writeSheet } from "#course/class/results/sheet.ts";
import { readDeck } from "#course/migrations/ui/deck.ts";
import type { TimedAction } from "./input-codec.ts";
import { withEndCheck } from "./link-fields.ts";
import { linkIn } from "./link-repair.ts";
import { defaultAddress } from "./session-address.ts";
import { parseAddress, withPlainSeparators, writeAddress } from "./url-state.ts";

const SCENARIOS = ["learning-cluster", "partition-3-2", "two-halves"];
const FALLBACK = defaultAddress(SCENARIOS);
const RUN = "#/run/partition-3-2?v=4&seed=7&lens=stage";
const SHEET = writeSheet({
  title: "Week 3: Raft",
  intro: "Hint: 3/5 (a majority); 50% is not.",
  questions: [
    {
      kind: "number",
      atUs: 0,
      text: "Now: how many?",
      min: 0,
      max: 9,
      step: 1,
      unit: "1/s",
      right: { value: 3, tolerance: 0 },
    },
  ],
});
const DECK =
  "1.2;Slow%3A_n3:partition-3-2?v=4%26seed=7%26lens=stage%26do=1:do:slow_node:n3=factor%7E10%3B2:kill:n1~J2;:partition-3-2?v=4%26seed=7%26lens=stage%26lock=time,seed~91";
const LINKS = [
  "#/run/partition-3-2",
  "#/?lesson=let-it-crash",
  `${RUN}&t=2&do=1:kill:n5`,
  `${RUN}&sel=n1%232041&do=2:kill:n5;3:cut:n1%3En2;4:lose:n2-n3=10;5:set:learning_rate=0.05`,
  `${RUN}&do=1:split:network=n1,n2;2:do:link_quality:n1-n2=delayMs~50,lossPercent~5`,
  `${RUN}&t=5&x=Qzugwh4AAgJuM6DCHgUCAm4zoMIeBgICbjKgwh4EAgJuMqDCHgkCCG4xPW4xLG4yoMIeCAIDYWxsoMIeDAIWc2xvd19ub2RlOm4zPWZhY3Rvcn4xMKDCHgABAQw`,
  `${RUN}&set=mechanism:vcg;lie:30&plant=raft_small_quorum;vote_counted_twice`,
  `${RUN}&lesson=two-halves&step=predict&guess=wait:200;writers:n3!n4`,
  `${RUN}&lock=faults,seed&ask=1.4;Zwei_H%C3%A4lften~C2;2:one:Who_leads,_if_n5_is_cut_off?:n5/*one_of_the_other_three/nobody~1V;2:some:Which_may_write_%283%2F5_%26_more%29?:*left/right/*middle~06;2:number:How_many_votes_does_it_take?:0/5/1/*3/0~NN`,
  `${RUN}&ask=${SHEET}`,
  `${RUN}&present=1&deck=1.2;Before_the_cut%3A_all_is_well:partition-3-2?v=4%26seed=42%26lens=stage%26t=2%26speed=0.5~DY;Two_leaders,_one_is_wrong:gc-pause-leader?v=4%26seed=42%26lens=consensus%26t=5.0003~WB&slide=1`,
  `${RUN}&deck=${DECK}&slide=2`,
];

/** What a link means once a browser has opened it. */
function meaning(hash: string) {
  const { address, problems } = parseAddress(
    new URL(hash, "https://example.test/").hash,
    SCENARIOS,
    FALLBACK,
  );
  const { ask, ...rest } = address.carried ?? {};
  const { talk } = address.course ?? {};
  const ofTalk = talk && { course: { talk: talk.slide }, deck: readDeck(talk.deck) };
  return { ...address, carried: rest, ask: ask && readSheet(ask), ...ofTalk, problems };
}

const hex = (char: string): string => `%${char.charCodeAt(0).toString(16).toUpperCase()}`;
const escaping = (chars: RegExp) => (link: string) => link.replace(chars, hex);
const encoded = (link: string): string => `#${encodeURIComponent(link.slice(1))}`;
const wrapped = (gap: string) => (link: string) => link.replace(/(?:%..|.){37}/g, `$&${gap}`);
const ENDINGS = [
  ".",
  ",",
  ")",
  ").",
  "]",
  ">",
  '"',
  "'",
  "!",
  "?",
  ";",
  ":",
  "**",
  "`",
  "”",
  "»",
  "。",
  " ",
  "&gt;",
  "|here>",
];
const CHANGES: Record<string, (link: string) => string> = {
  ...Object.fromEntries(ENDINGS.map((end) => [`followed by ${end}`, (link: string) => link + end])),
  "&amp;": (link) => link.replaceAll("&", "&amp;"),
  "&amp;amp;": (link) => link.replaceAll("&", "&amp;amp;"),
  "&#38;": (link) => link.replaceAll("&", "&#38;"),
  "%3B": escaping(/;/g),
  "%3A": escaping(/:/g),
  "%7E": escaping(/~/g),
  "%2C": escaping(/,/g),
  "%3D": escaping(/=/g),
  "%26": escaping(/&/g),
  "%3B %3A %7E": escaping(/[;:~]/g),
  "all separators": escaping(/[;:~,=&?*!/]/g),
  "%25": escaping(/%/g),
  "lower-case escapes": (link) => encoded(link).replace(/%../g, (code) => code.toLowerCase()),
  encoded,
  "encoded twice": (link) => encoded(encoded(link)),
  "&amp;, encoded, full stop": (link) => `${encoded(link.replaceAll("&", "&amp;"))}.`,
  "Markdown escapes": (link) => link.replace(/[_*~&]/g, "\\$&"),
  "line breaks": wrapped("\r\n"),
  "encoded line breaks": wrapped("%0D%0A"),
  "line breaks as blanks": wrapped(" "),
  "zero-width spaces": wrapped("\u200B"),
  "tracking parameter": (link) => `${link}${link.includes("?") ? "&" : "?"}utm_source=mail`,
};

describe.each(Object.entries(CHANGES))("%s", (_name, change) => {
  test("changes the meaning of no link", () => {
    for (const link of [...LINKS, ...LINKS.slice(1).map(withEndCheck)]) {
      expect(meaning(link).problems).toEqual([]);
      expect(JSON.stringify([meaning(link).ask ?? 0, meaning(link).deck ?? 0])).not.toMatch(
        /\[null|,null|"ok":false/,
      );
      expect(meaning(change(link)), change(link)).toEqual(meaning(link));
      const plain = withPlainSeparators(change(link));
      expect(meaning(plain), plain).toEqual(meaning(link));
      expect(plain.includes("&lens=")).toBe(link.includes("&lens="));
    }
  });
});

test("values that end like a sentence are kept", () => {
  expect(meaning(`${RUN}&lesson=two-halves&guess=writers:`).course?.lesson?.guesses).toEqual({ writers: "" });
  expect(meaning(`${RUN}&do=1:exit:n1.2=%7Bshutdown%2C%20done%7D`).inputs[0]?.action).toMatchObject({
    reason: "{shutdown, done}",
  });
  const inputs: TimedAction[] = [{ atUs: 0, action: { kind: "propose", target: "note", value: "etc." } }];
  expect(meaning(writeAddress({ ...FALLBACK, inputs })).inputs).toEqual(inputs);
});

test("a link is found in pasted text", () => {
  const link = LINKS[8] ?? "";
  const redirect = `https://scanner.test/?url=${encodeURIComponent(`https://example.test/${link}`)}&data=1`;
  for (const text of [`See (https://example.test/${link}) for today.`, wrapped(" ")(link), redirect])
    expect(meaning(linkIn(text) ?? "")).toEqual(meaning(link));
});

describe("a link that was cut off", () => {
  test("says so wherever the cut is, if it was copied for sharing", () => {
    for (const link of LINKS.slice(1).map(withEndCheck))
      for (let length = link.indexOf("?") + 2; length < link.length; length++)
        expect(meaning(link.slice(0, length)).problems[0], link.slice(0, length)).toContain("cut off");
  });

  test.each([
    "&do=1:kill:n5;2:cu",
    "&do=1:ki",
    "&unt",
    "&ask=",
    "&t=2…",
    "&t=2...",
    "&lock=fau",
    "&x=Qzugwh4AA",
  ])("ending in %s says so without an end check", (end) => {
    expect(meaning(RUN + end).problems.join()).toContain("cut off");
  });
});

describe("limits", () => {
  const kills = (length: number): TimedAction[] =>
    Array.from({ length }, (_, atUs) => ({
      atUs,
      action: { kind: "propose", target: "learning_rate", value: atUs },
    }));

  test("a link holds as many inputs as a plan, and one more is refused with the limit", () => {
    const inputs = kills(INPUT_LIMITS.inputs);
    expect(meaning(writeAddress({ ...FALLBACK, inputs })).inputs).toEqual(inputs);
    const packed = writeAddress({ ...FALLBACK, inputs: kills(INPUT_LIMITS.inputs + 1) });
    for (const link of [packed, `${RUN}&do=${"1:kill:n1;".repeat(INPUT_LIMITS.inputs)}1:kill:n1`])
      expect(meaning(link).problems).toEqual([expect.stringContaining("at most 10,000 interventions")]);
  });

  test("a link over the size limit is refused with the limit", () => {
    expect(meaning(`${RUN}&x=${"A".repeat(INPUT_LIMITS.bytes)}`).problems).toEqual([
      expect.stringContaining("5 MB"),
    ]);
  });

  // Quadratic work on this much text would exceed the test's time limit.
  test.each([".", "%25", "&z", "%20", "~00;", "%3A", "a"])(
    "a long run of %s is read in linear time",
    (piece) => {
      for (const key of ["do=", "guess=", "ask=1.2;", "set="])
        expect(meaning(`${RUN}&${key}${piece.repeat(50_000)}a~00`).seed).toBe(7);
    },
  );
});

test.each([1, 7])("%i console entries come through a link as they were typed", (count) => {
  const text = '\uFEFFIO.puts("größe 😀 %20 %2C;1:kill:n1 &amp; x=~")\r\n  |> f(?\\n)  # ???';
  const inputs = Array.from(
    { length: count },
    (_, i): TimedAction => ({
      atUs: i,
      action: { kind: "console", target: "n2", text: text + "?".repeat(i) },
    }),
  );
  const link = writeAddress({ ...FALLBACK, inputs });
  for (const [name, change] of Object.entries(CHANGES))
    expect(meaning(change(link)), name).toMatchObject({ inputs, problems: [] });
});
