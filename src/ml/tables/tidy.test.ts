import { describe, expect, it } from "vitest";
import { readTable } from "./read-table.ts";
import { sheetFitOf, tidyTable } from "./tidy.ts";

const linesOf = (rowAt: (row: number) => string): string =>
  Array.from({ length: 12 }, (_, row) => `${rowAt(row)}\n`).join("");
const shopOf = (row: number): string => (row % 2 === 0 ? "north" : "south");
const SHOPS = linesOf((row) => `${shopOf(row)},${row + 5},${3 * row + 40}`);
const NARROW = linesOf((row) => `${shopOf(row)},${3 * row + 40}`);
const WIDE = linesOf((row) => `${shopOf(row)},${row},${row + 1},${row + 2},${row + 3},${row + 40}`);
const PEOPLE = linesOf((row) => `P${row},${row + 5},${3 * row + 40}`);
const WORDS = linesOf((row) => `${shopOf(row)},${row % 3 ? "red" : "blue"},${row % 4 ? "yes" : "no"}`);
const POINTS = linesOf((row) => `${row / 2},${3 * row + 40}`);
const SCORES = linesOf((row) => `P${row},${3 * row + 40}`);
const JOINED = "site,Morning adults,Morning children,Evening adults,Evening children,sold";

describe("what stands above the data", () => {
  it.each([
    ["shop,temp,sold\n,°C,pieces", SHOPS, "shop,temp,sold"],
    ["shop,temp,sold\nname,[1/min],in 1000 EUR\n", SHOPS, "shop,temp,sold"],
    ["shop,temp,sold\nUnits:,W m^-2,1000 EUR", SHOPS, "shop,temp,sold"],
    ["Author:,Ann\nRows:,12\nshop,sold", NARROW, "shop,sold"],
    ["Author,Ann\nCity,Bonn\nSource,till\nshop,sold", NARROW, "shop,sold"],
    ["Name of the shop,temp,sold\ntext,°C,kg", SHOPS, "Name of the shop,temp,sold"],
    ["shop,temp,sold\n-,-,-", SHOPS, "shop,temp,sold"],
    ["shop,temp,sold\nshop,1/s,sold", SHOPS, "shop,temp,sold"],
    ["shop,min,km\n,s,m", SHOPS, "shop,min,km"],
    ["Source:,till,Berlin\nshop,min,km", SHOPS, "shop,min,km"],
    ["Report\nAuthor,Ann,\nYear,2024,\nRows,12,\nshop,temp,sold", SHOPS, "shop,temp,sold"],
    ["Exported from the till, Berlin, internal\nshop,temp,sold", SHOPS, "shop,temp,sold"],
    ['"Two\nlines",of,notes\nStation,12,400\n\nshop,temp,sold\n,°C,', SHOPS, "shop,temp,sold"],
    ["Author,Ann\nVersion,3\n\nshop,sold", NARROW, "shop,sold"],
    ["Details,Values,Values\nshop,temp,sold", SHOPS, "shop,temp,sold"],
    [",Weather,\nshop,temp,sold\n,°C,pcs", SHOPS, "shop,temp,sold"],
    ["shop,temp,temp\n,°C,°F", SHOPS, "shop,temp °C,temp °F"],
    ["site,Morning,,Evening,,sold\n,adults,children,adults,children,", WIDE, JOINED],
    [",Morning,,Evening,,\nsite,adults,children,adults,children,sold", WIDE, JOINED],
    ["site,Morning,Morning,Evening,Evening,sold\nsite,adults,children,adults,children,sold", WIDE, JOINED],
    [
      "Visits\nBy:,Ann\nsite,Morning,,Evening,,sold\n,adults,children,adults,children,\n,n,n,n,n,€",
      WIDE,
      JOINED,
    ],
    ["site,In,,Out,,sold\n,2023,2024,2023,2024,", WIDE, "site,In 2023,In 2024,Out 2023,Out 2024,sold"],
    ["site,2023,,2024,,sold\n,Q1,Q2,Q1,Q2,", WIDE, "site,2023 Q1,2023 Q2,2024 Q1,2024 Q2,sold"],
    ["site,A,,B,,sold\n,in,,in,,\n,x1,x2,x1,x2,", WIDE, "site,A in x1,A in x2,B in x1,B in x2,sold"],
    ["Sensor,sold\nid,°C", POINTS, "Sensor,sold"],
    ['"Draft\nshop,temp,sold', SHOPS.replace("north", '"north"'), "shop,temp,sold"],
    ['Report\n"Top" shops\nBy:,"Ann\nshop,temp,sold\n,°C,pcs', SHOPS, "shop,temp,sold"],
    ["shop,Item,\n,colour,sold", WORDS, "shop,Item colour,Item sold"],
  ])("%j gives the plain table, with every row on its line", (top, rows, names) => {
    for (const given of [
      `${top}\n${rows}`,
      `${top}\n${rows}`.replaceAll(",", ";").replaceAll("\n", "\r\n"),
    ]) {
      const { text } = tidyTable(given, "", "auto");
      const table = readTable(text).value;
      expect([table.names.join(), table.rows]).toEqual([names, 12]);
      expect(text.split("\n").length).toBe(given.split("\n").length);
    }
  });

  it.each([
    ["shop,temp,sold", SHOPS],
    ["Title\n\nshop,temp,sold", SHOPS],
    ["shop,temp,sold\neast,,", SHOPS],
    ["shop,temp,sold\nNA,NA,NA", SHOPS],
    ["shop,temp,sold\neast,m,7", SHOPS],
    ["shop,temp,sold\neast,5 kg,8 €", SHOPS],
    ["shop,temp,sold\neast,2023,2024", SHOPS],
    ["shop,temp,sold\nnorth,cold,few", SHOPS],
    ["shop,temp,sold\neast,pending,unknown", SHOPS],
    ["shop,temp,sold\neast,1,\nwest,cold,few", SHOPS],
    ["shop,sold\neast,few", NARROW],
    ["name,age,sold\nBob,young,few", PEOPLE],
    [",age,sold\nBob,young,", PEOPLE],
    ["shop,colour,sold\neast,m,s", WORDS],
    [`shop,temp,sold\n${SHOPS}\nshop,temp,sold`, SHOPS],
    ["name,age,sold\nBob,m,no", PEOPLE],
    ["shop,temp,sold\n,(missing),(missing)", SHOPS],
    ["shop,sold\neast,few\nwest,many", NARROW],
    ["How did you hear of us?,age,sold\nBob,young,few", PEOPLE],
    ["Subject,Team,sold\nReport is late,pink,a\nPrinter jams,grey,b", WORDS],
    ["Site,sold\nStation A,3\nStation B,broken", SCORES],
    ["dose,hours,sold\ncontrol,baseline,", linesOf((row) => `${row / 2},${row},${row + 40}`)],
    ["dose,hours,sold\ncontrol,baseline,little", linesOf((row) => `${row / 2},${row},${row + 40}`)],
    [",kind,sold\nBob,vegan,2000", linesOf((row) => `P${row},${shopOf(row)},${row}`)],
    [",age,sold\nBob,2000,2001", PEOPLE],
    ["Name of the person,age,sold\nBob,2000,1950", PEOPLE],
    ["east,,1", SHOPS],
    ["shop,colour,sold\neast,pink,a\nwest,grey,b\ntown,teal,c\nport,lime,d", WORDS],
    ["shop,colour,sold\nthe one by the port,pink,a\nwest,grey,b", WORDS],
    ["shop,,sold\neast,pink,a\nwest,grey,b", WORDS],
    ["name,sold\nAnn,NA\nBob,-\nKim,n/a", SCORES],
    ["name,city,sold\nAnn,Bonn,\nBob,,", linesOf((row) => `P${row},${shopOf(row)},${row}`)],
    ["Author,sold\nBob,few", SCORES],
    ['shop,"temp,sold', SHOPS],
    ['shop,temp,sold\n"east,1,2', SHOPS],
  ])("%j is left as it is", (top, rows) => {
    const text = `${top}\n${rows}`;
    for (const target of ["", "sold"]) expect(tidyTable(text, target, "auto")).toEqual({ text, notes: [] });
  });

  it.each([
    ["Ann,Berlin,internal\nname,age,sold", PEOPLE, "name,age,sold"],
    ["shop,temp,sold\n,outside,loaves", SHOPS, "shop,temp,sold"],
    ["Gain,high\nOffset,3\nshop,sold", NARROW, "shop,sold"],
    ["site,Morning,,Evening,,Result\n,adults,children,adults,children,sold", WIDE, JOINED],
  ])("the target shows which row of %j has its name", (top, rows, names) => {
    expect(readTable(tidyTable(`${top}\n${rows}`, "sold", "auto").text).value.names.join()).toBe(names);
  });

  it.each([
    ["shop,Mean,Units\n,temp,sold", SHOPS, "shop,Mean temp,Units sold"],
    ["Author,Ann\nVersion,3\nshop,sold", NARROW, "shop,sold"],
    ["Author,Ann\nx,y\ns,m", POINTS, "x,y"],
    ["Date,2024-03-01\nOperator,Kim\n\nday,sold", POINTS, "day,sold"],
    ["Station,Bonn\nAltitude,60\nname,score", SCORES, "name,score"],
    ["Sales, north\nnet, in EUR\nname,score", SCORES, "name,score"],
    ["Source,till,Bonn\n\nshop,colour,sold", WORDS, "shop,colour,sold"],
  ])("%j needs the target to show its names, except in a link of release 0.4.0", (top, rows, names) => {
    const given = `${top}\n${rows}`;
    for (const { text } of [
      tidyTable(given, "", "auto", 2),
      tidyTable(given, names.split(",").at(-1) ?? "", "auto"),
    ]) {
      const table = readTable(text).value;
      expect([table.names.join(), table.rows]).toEqual([names, 12]);
    }
  });

  it("is named in a note, and stays when the user has said what the first row is", () => {
    const text = `Visits\nshop,Mean,Units\n,temp,sold\n,°C,pcs\n${SHOPS}`;
    expect(tidyTable(text, "Units sold", "auto").notes).toEqual([
      'Read as a header of 2 rows: lines 2 to 3, with names such as "shop", "Mean temp", "Units sold".',
      'Skipped as a row of units: line 4, with "°C", "pcs".',
    ]);
    for (const header of ["yes", "no"]) expect(tidyTable(text, "", header).text).toBe(text);
  });
});

it("writes a column in seconds only if a duration in it is negative or reaches 100 hours", () => {
  const { text } = tidyTable(
    "a,b,c\n1:30,99:00,x\n123:30:10,1:00,100:10\n,2:00,y\n-0:30,3:00,z\n",
    "",
    "auto",
  );
  expect(text).toBe("a,b,c\n5400 s,99:00,x\n444610 s,1:00,100:10\n,2:00,y\n-1800 s,3:00,z\n");
});

it("writes stopwatch times in seconds, on one scale, and leaves times of day", () => {
  const given =
    "a;b;c\n1:23,456;0:00:10.57;14:00:01.5\n59,87;0:00:11;0:00:01.5\n1:24;;9:00:00\nDNF;0:01:00.5;\n";
  expect(tidyTable(given, "", "auto").text).toBe(
    "a;b;c\n83.4560 s;10.57 s;14:00:01.5\n59.87 s;11 s;0:00:01.5\n84 s;;9:00:00\nDNF;60.5 s;\n",
  );
  expect(tidyTable(given, "", "auto", 2).text).toBe(given);
});

it("does not rewrite a table that has too many rows", () => {
  const { text, notes } = tidyTable(`a,b\n${"120:15,1\n".repeat(1_000_001)}`, "", "auto");
  expect(notes).toEqual([]);
  expect(readTable(text).error).toContain("more than the limit");
});

it("tells a table from a cover and a legend", () => {
  const legend = linesOf((row) => `name ${shopOf(row)}${"x".repeat(row)},meaning ${"y".repeat(row)}`);
  const fits = [`shop,temp,sold\n${SHOPS}`, "Target,sold\nBy,Ann\n", `column,meaning\n${legend}`];
  expect(
    fits.map((text) => sheetFitOf(text, ["sold"])).map(({ matches, isCover }) => [matches, isCover]),
  ).toEqual([
    [1, false],
    [1, true],
    [0, true],
  ]);
});
