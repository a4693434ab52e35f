// The ground under the browser tests and the bench: where things lie, how Chromium starts, what the server serves.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';

export const at = path => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** Builds the command line as `cargo test` has, so that nothing is compiled twice, and says where it is. */
export function program() {
  const built = execFileSync('cargo', 'test --quiet --workspace --no-run --test commands --message-format json'.split(' '), { cwd: at(''), encoding: 'utf8', maxBuffer: Infinity });
  return built.trim().split('\n').map(line => JSON.parse(line)).find(line => line.target?.name === 'tsunagu').executable;
}

const flags =
  '--disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-component-update --disable-sync';

export const launch = (more = []) =>
  chromium.launch({
    executablePath: process.env.TSUNAGU_CHROMIUM ?? '/usr/bin/chromium',
    args: [...flags.split(' '), ...more],
  });

/** A page with two demos and prose around them, as plain as an embedder would write it. */
const plain = (body, head = '') => `<!doctype html>
<html lang="ja"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>host</title>
<style>:root{color-scheme:light dark} body{max-width:688px;margin:0 auto} tsunagu-demo{display:block;min-height:200px}</style>${head}
<script type="module" src="/tsunagu/tsunagu.js"></script></head><body>${body}</body></html>`;

export const fallback = '<p class="fallback">fallback</p>';

export const demo = (attributes = '') => `<tsunagu-demo lesson="volumes" ${attributes}>${fallback}</tsunagu-demo>`;

/** Host pages by name; a test may add its own before it opens it. */
export const pages = { 'one.html': plain(demo()), 'two.html': plain(`${demo('id="a"')}<p>between</p>${demo('id="b" lang="en"')}`) };
export const host = (name, body, head) => ((pages[name] = plain(body, head)), `/${name}`);

export const mounts = [
  { at: '/favicon.ico', from: { 'index.html': '' } }, // browsers ask for it
  { at: '/tsunagu/', from: at('dist/embed') },
  { at: '/page/', from: at('dist/page') },
  { at: '/', from: pages },
];

/** Waits until Yew has taken the place of the first picture, which looks the same. */
export const ready = scope =>
  scope.locator('tsunagu-demo, #tsunagu').first().evaluate(place => new Promise(done => {
    const root = place.localName === 'tsunagu-demo' ? () => place.shadowRoot?.querySelector('div:not([class]) > .shown') : () => place.querySelector(':scope > .page');
    const look = () => (root() ? done() : requestAnimationFrame(look));
    look();
  }));

/** Remembers what moved in the text without a press, from the first moment. */
export const watch = ({ page }) =>
  page.addInitScript(() => {
    window.shifts = [];
    new PerformanceObserver(list => {
      const moved = list.getEntries().filter(entry => !entry.hadRecentInput).flatMap(entry => entry.sources.map(source => source.node));
      // The book's own bars settle as they like.
      const ours = moved.filter(node => node && !node.parentElement?.closest('aside, header, .VPSidebar, .VPLocalNav'));
      window.shifts.push(...ours.map(node => node.outerHTML?.slice(0, 80) ?? node.textContent));
    }).observe({ type: 'layout-shift', buffered: true });
  });
