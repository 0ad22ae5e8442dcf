// What a build says of its pages, with and without the site's address.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { metadataTags, siteOfBuild, writeSitemap } from "./page-metadata.mjs";

const PAGE = { title: "A", description: 'Say "b"', path: "manual/a.html" };

test("the site's address names a folder", () => {
  for (const given of ["https://a.test/b", "https://a.test/b/", "https://a.test/b/index.html"])
    expect(siteOfBuild(given)?.href).toBe("https://a.test/b/");
  for (const given of ["a.test", "https://a.test/#/course"])
    expect(() => siteOfBuild(given)).toThrow("MABEAM_SITE");
});

test("a preview has a picture, which the manual has, only where the site's address is known", () => {
  expect(metadataTags(PAGE, siteOfBuild(""))).toContain('"og:description" content="Say &#34;b&#34;"');
  expect(metadataTags(PAGE, siteOfBuild(""))).not.toMatch(/og:image|canonical/);
  const image = /"og:image" content="https:\/\/a.test\/b\/manual\/(.*?)"/;
  expect(existsSync(`docs/${image.exec(metadataTags(PAGE, siteOfBuild("https://a.test/b")))?.[1]}`)).toBe(
    true,
  );
});

test("the sitemap lists the pages with a canonical link", () => {
  const [dist, site] = [mkdtempSync(join(tmpdir(), "site-")), new URL("https://a.test/")];
  onTestFinished(() => rmSync(dist, { recursive: true }));
  mkdirSync(join(dist, "manual"));
  writeFileSync(join(dist, PAGE.path), metadataTags(PAGE, site));
  writeFileSync(join(dist, "sandbox.html"), "<p>");
  writeSitemap(dist, site);
  expect(readFileSync(join(dist, "sitemap.xml"), "utf8").match(/<loc>.*<\/loc>/g)).toEqual([
    "<loc>https://a.test/manual/a.html</loc>",
  ]);
  expect(readFileSync(join(dist, "robots.txt"), "utf8")).toBe("Sitemap: https://a.test/sitemap.xml\n");
});
