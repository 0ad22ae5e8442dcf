// What search engines and link previews read: each page's description, and the sitemap.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { escapeHtml } from "../manual/markdown.mjs";

/** The preview of a page that has no picture of its own. */
const SITE_IMAGE = "manual/images/overview.png";

/**
 * The address of the site's folder, as in `MABEAM_SITE=https://example.org/course/ npm run build`.
 *
 * @param {string} [given]
 * @returns {URL | undefined}
 */
export function siteOfBuild(given = process.env["MABEAM_SITE"] ?? "") {
  if (given === "") return undefined;
  if (!/^https?:\/\/[^?#]+$/.test(given) || !URL.canParse(given))
    throw new Error(`MABEAM_SITE must be an address like https://example.org/course/; got "${given}"`);
  return new URL(given.replace(/(\/index\.html|\/)?$/, "/"));
}

/**
 * The meta tags of a page. A preview's picture and a canonical link need absolute URLs, so they are left out if the site's URL is
 * not known.
 *
 * @param {{ title: string, description: string, path: string, image?: string | undefined }} page with paths in the site's folder
 * @param {URL | undefined} [site]
 * @returns {string}
 */
export function metadataTags({ title, description, path, image = SITE_IMAGE }, site = siteOfBuild()) {
  /** @type {(attribute: string, content: string) => string} */
  const meta = (attribute, content) => `<meta ${attribute} content="${escapeHtml(content)}" />`;
  const tags = [
    meta('name="description"', description),
    meta('property="og:title"', title),
    meta('property="og:description"', description),
    meta('property="og:type"', "website"),
  ];
  if (site === undefined) return tags.join("\n");
  const address = new URL(path, site).href;
  return [
    ...tags,
    meta('property="og:url"', address),
    meta('property="og:image"', new URL(image, site).href),
    meta('name="twitter:card"', "summary_large_image"),
    `<link rel="canonical" href="${escapeHtml(address)}" />`,
  ].join("\n");
}

/**
 * Writes a sitemap of the pages that have a canonical link. It adds robots.txt only for a site at the root of its host, where
 * crawlers look for it.
 *
 * @param {string} dist absolute
 * @param {URL} site
 */
export function writeSitemap(dist, site) {
  const entries = readdirSync(dist, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".html"))
    .flatMap(
      (file) =>
        /<link rel="canonical" href="([^"]+)"/.exec(readFileSync(join(dist, file), "utf8"))?.[1] ?? [],
    )
    .sort()
    .map((address) => `<url><loc>${address}</loc></url>\n`);
  writeFileSync(
    join(dist, "sitemap.xml"),
    `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${entries.join("")}</urlset>\n`,
  );
  const robots = join(dist, "robots.txt");
  if (site.pathname === "/" && !existsSync(robots))
    writeFileSync(robots, `Sitemap: ${site.href}sitemap.xml\n`);
}

/** @returns {import("vite").Plugin} */
export function siteMetadata() {
  return {
    name: "site-metadata",
    apply: "build",
    transformIndexHtml: (html) =>
      html.replace(/<meta\s+name="description"\s+content="([^"]*)"\s*\/>/, (_, description) =>
        metadataTags({ title: "MABEAM Live", description, path: "" }),
      ),
    // The sitemap is written after all pages, and after the service worker, which need not cache it.
    writeBundle: {
      order: "post",
      sequential: true,
      handler({ dir }, bundle) {
        const site = siteOfBuild();
        if (dir !== undefined && site !== undefined && "index.html" in bundle) writeSitemap(dir, site);
      },
    },
  };
}
