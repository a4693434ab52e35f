// The links of every page that Trunk has written to dist/page.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { repoPath } from './setup.mjs';

// The subpath reveals links that leave the site's directory.
const base = 'http://site.test/page/';
const files = new Set(readdirSync(repoPath('dist/page'), { recursive: true }));
export const pages = new Map(
  [...files]
    // The links of `404.html` depend on the address at which it is served.
    .filter(file => file.endsWith('.html') && file !== '404.html')
    .map(file => [file, readFileSync(repoPath(`dist/page/${file}`), 'utf8')]),
);
/** What the fragment of the playground can open. */
const starts = [...readdirSync(repoPath('crates/playground/challenges')), 'preview.yaml'];

/** Returns the URLs of a page's links, assets, preview image and module. */
function linksOf(file, html) {
  const pattern =
    /<\w[^<>]* (?:href|src|property="og:image" content)="([^"]*)"|start\("(.+)", "(.+)"\)/g;
  const links = [...html.matchAll(pattern)].flatMap(([, ...urls]) => urls.filter(Boolean));
  return links.map(link => new URL(link, base + file));
}

function resolves({ origin, pathname, hash }) {
  const file = (origin + pathname).replace(/\/$/, '/index.html').replace(base, '');
  // A fragment is an ID, or a permalink of the form `<version>.<slug>.<body>`.
  const [id, slug, body] = hash.slice(1).split('.');
  if (!id || file === 'why.html') return files.has(file);
  const start = slug === 'playground' ? body.split('~')[0] : id;
  if (file.includes('/playground/') && starts.includes(`${start}.yaml`)) return files.has(file);
  return pages.get(file)?.includes(` id="${slug ?? id}"`);
}

/** Returns each link within the site that does not resolve, as `FILE: URL`. */
export const brokenLinks = pages =>
  pages.flatMap(([file, html]) => {
    const links = linksOf(file, html).filter(url => url.host === new URL(base).host);
    assert.ok(links.length > 5, `${file} lacks the links of the header`);
    return links.filter(url => !resolves(url)).map(url => `${file}: ${url}`);
  });
