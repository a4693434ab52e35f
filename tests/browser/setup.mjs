// Shared setup for the browser tests and benchmarks: paths, Chromium and the served files.
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';

export const repoPath = path => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** Returns the name of the directory with a hash in `dist/page` or `dist/embed`. */
export const assetsOf = build => globSync('assets-*', { cwd: repoPath(`dist/${build}`) })[0];

/** Returns the path of a file in that directory of the embed. */
export const embedAsset = name => repoPath(`dist/embed/${assetsOf('embed')}/${name}`);

/** Returns the path of a binary or example that `cargo test` builds. */
export const binaryPath = name =>
  join(process.env.TSUNAGU_BINARIES ?? repoPath('target/debug'), name);

/** Whether the tests run under `cargo xtask test --full`, which runs all cases, not a sample. */
export const isFullRun = process.env.TSUNAGU_FULL === '1';

const browsersOfFullRun = process.platform === 'linux' ? ['firefox', 'webkit'] : ['firefox'];

/** The browsers to test besides Chromium. `TSUNAGU_BROWSERS=webkit` selects one, in any run. */
export const otherBrowsers =
  process.env.TSUNAGU_BROWSERS?.split(',') ?? (isFullRun ? browsersOfFullRun : []);

/** Returns every `stride`-th case or, in a full run, all cases. */
export const sample = (cases, stride) =>
  cases.filter((_, index) => isFullRun || index % stride === 0);

/**
 * Returns `[variant, cases]` for each variant, such as a language or a width, that has a case. The
 * cases take turns, so that each runs once. In a full run, each runs in every variant.
 */
export const distribute = (cases, variants) =>
  variants
    .map((variant, turn) => [
      variant,
      cases.filter((_, index) => isFullRun || index % variants.length === turn),
    ])
    .filter(([, cases]) => cases.length > 0);

// These limits only end a test that hangs. They are generous, because the modules may be
// unoptimized and CI runs other checks on the same cores.
export const ACTION_TIMEOUT_MS = 3 * 60_000;
export const TEST_TIMEOUT_MS = 15 * 60_000;

const flags =
  '--disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-component-update --disable-sync';

export const launch = () =>
  chromium.launch({
    executablePath: process.env.TSUNAGU_CHROMIUM ?? '/usr/bin/chromium',
    args: flags.split(' '),
  });

/** Lighthouse's "slow 4G": a round trip of 150 ms, 1.6 Mbit/s down and 750 kbit/s up. */
const SLOW_4G = {
  offline: false,
  latency: 150,
  downloadThroughput: 1_600_000 / 8,
  uploadThroughput: 750_000 / 8,
};

/** Slows the connection of a page in Chromium down to that. */
export async function useSlow4G(page) {
  const client = await page.context().newCDPSession(page);
  await client.send('Network.enable');
  await client.send('Network.emulateNetworkConditions', SLOW_4G);
}

/** Returns a minimal host page, as an embedder would write it. */
const hostPage = (body, head = '') => `<!doctype html>
<html lang="ja"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>host</title>
<style>:root{color-scheme:light dark} body{max-width:688px;margin:0 auto;font-family:system-ui,sans-serif} tsunagu-demo{display:block;min-height:200px}</style>${head}
<script type="module" src="/tsunagu/tsunagu.js"></script></head><body>${body}</body></html>`;

const fallback = '<p class="fallback">fallback</p>';

export const demo = (attributes = '') =>
  `<tsunagu-demo lesson="volumes" ${attributes}>${fallback}</tsunagu-demo>`;

/** Host pages by file name. A test can add a page before opening it. */
const pages = {
  'one.html': hostPage(demo()),
  'two.html': hostPage(`${demo('id="a"')}<p>between</p>${demo('id="b" lang="en"')}`),
};

/** Adds a host page and returns its path. */
export function host(name, body, head) {
  pages[name] = hostPage(body, head);
  return `/${name}`;
}

/** The URL prefixes of the test server (`at`), and the directory or pages served there (`from`). */
export const mounts = [
  { at: '/favicon.ico', from: { 'index.html': '' } }, // browsers request it automatically
  { at: '/tsunagu/', from: repoPath('dist/embed') },
  { at: '/page/', from: repoPath('dist/page') },
  { at: '/', from: pages },
];

/**
 * Runs in the page. Makes the result of every event visible to the next command of a test.
 *
 * Yew renders in a microtask. Once `Date.now()` has advanced by 16 ms, as on a busy machine, it
 * postpones the rest of its work, including that of later events, to a timer. To prevent that, the
 * clock stands still until the current microtask has ended.
 */
export const renderWithoutYielding = () => {
  const realNow = Date.now;
  let now;
  Date.now = () => {
    if (now === undefined) queueMicrotask(() => (now = undefined));
    return (now ??= realNow());
  };
};

/** Waits until Yew has replaced the identical-looking prerendered markup. */
export const replaced = scope =>
  scope
    .locator('tsunagu-demo, #tsunagu, main:has(.figure, #playground)')
    .first()
    .evaluate(
      container =>
        new Promise(resolve => {
          const isReady = {
            'tsunagu-demo': () =>
              container.shadowRoot?.querySelector('div:not([class]) > .figure-container'),
            div: () => container.querySelector(':scope > .page'),
            main: () =>
              !container.querySelector('.figure:not([data-ready]), #playground > .prerendered'),
          }[container.localName];
          const poll = () => (isReady() ? resolve() : requestAnimationFrame(poll));
          poll();
        }),
    );

/** Also waits until the engine of a playground has opened its challenge. */
export async function ready(scope) {
  await replaced(scope);
  await scope.locator('[data-busy]').first().waitFor({ state: 'detached' });
}

/** Records layout shifts that were not caused by user input, starting at page load. */
export const recordLayoutShifts = ({ page }) =>
  page.addInitScript(() => {
    window.shifts = [];
    new PerformanceObserver(list => {
      const moved = list
        .getEntries()
        .filter(entry => !entry.hadRecentInput)
        .flatMap(entry => entry.sources.map(source => source.node));
      // Ignore shifts in the host's own navigation.
      const ours = moved.filter(
        node => node && !node.parentElement?.closest('aside, header, .VPSidebar, .VPLocalNav'),
      );
      window.shifts.push(...ours.map(node => node.outerHTML?.slice(0, 80) ?? node.textContent));
    }).observe({ type: 'layout-shift', buffered: true });
  });

/** Waits until the current layout has been painted, then returns and clears the recorded shifts. */
export const takeLayoutShifts = page =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    return window.shifts.splice(0);
  });
