// Measures click latency against a minimal Vue version of the lesson
// (tests/hosts/vitepress/docs/components/Twin.vue), and the element's startup time. The exit code
// is 1 if the median click is slower than in Vue, or if a startup budget is missed.
import { build } from './hosts/build.mjs';
import { demo, host, launch, mounts, ready as waitUntilReady } from './browser/setup.mjs';
import { serve } from './browser/server.mjs';

const CLICKS = 500;
const WARMUP_CLICKS = 50;
/** The clicks are split into this many blocks, which alternate between the two versions. */
const BLOCKS = 5;
const COLD_STARTS = 15;
const THROTTLED_STARTS = 5;
const FIRST_CLICK_BUDGET_MS = 15;
const READY_BUDGET_MS = 150;
/** Lighthouse's "slow 4G": a round trip of 150 ms, 1.6 Mbit/s down and 750 kbit/s up. */
const SLOW_4G = {
  offline: false,
  latency: 150,
  downloadThroughput: 1_600_000 / 8,
  uploadThroughput: 750_000 / 8,
};

mounts.unshift({ at: '/book/', from: build('vitepress') });
const site = await serve(mounts, { isolated: true, brotli: true });
const browser = await launch();
const tsunagu = { url: host('bench.html', demo()), selector: 'tsunagu-demo' };
const vue = { url: '/book/parts/twin', selector: '.twin' };

const open = async ({ url, selector }) => {
  const context = await browser.newContext({ viewport: { width: 688, height: 900 } });
  const page = await context.newPage();
  await page.addInitScript(() =>
    addEventListener('tsunagu:ready', () => (window.readyAt = performance.now())),
  );
  await page.goto(site.url + url);
  await page.locator(selector).waitFor();
  if (selector === tsunagu.selector) await waitUntilReady(page);
  await page.waitForTimeout(100);
  return page;
};

/**
 * Clicks buttons in turn, 4 ms apart, and measures from each click until the updated DOM is laid
 * out.
 */
const measureClicks = (page, { selector }, count) =>
  page.evaluate(
    async ([selector, count]) => {
      const host = document.querySelector(selector);
      const root = host.shadowRoot ?? host;
      const sequence = [
        ['node-a', 'attach'],
        ['node-a', 'mount'],
        ['node-b', 'attach'],
        ['node-a', 'mount'],
        [null, 'detach'],
        [null, 'unmount-all'],
        [null, 'detach'],
      ];
      const times = [];
      for (let index = 0; index < count; index++) {
        const [node, action] = sequence[index % sequence.length];
        const button = root.querySelector(
          `${node ? `[data-node="${node}"] ` : ''}[data-action="${action}"]`,
        );
        times.push(
          await new Promise(resolve => {
            const startedAt = performance.now();
            const observer = new MutationObserver(() => {
              observer.disconnect();
              host.getBoundingClientRect(); // Forces layout.
              resolve(performance.now() - startedAt);
            });
            observer.observe(root, {
              subtree: true,
              childList: true,
              attributes: true,
              characterData: true,
            });
            button.click();
          }),
        );
        await new Promise(resolve => setTimeout(resolve, 4));
      }
      return times;
    },
    [selector, count],
  );

/**
 * Opens a URL on a throttled connection with an empty cache, and tries to use node-b as soon as
 * there is a button. Returns the milliseconds from the start of the navigation until the result is shown.
 */
async function measureThrottledStart(url) {
  const context = await browser.newContext({ viewport: { width: 688, height: 900 } });
  const page = await context.newPage();
  const client = await context.newCDPSession(page);
  await client.send('Network.enable');
  await client.send('Network.emulateNetworkConditions', SLOW_4G);
  await page.goto(site.url + url, { waitUntil: 'commit' });
  await page.locator('[data-node="node-b"] button').last().click();
  const timeHandle = await page.waitForFunction(() => {
    const root = document.querySelector('tsunagu-demo')?.shadowRoot ?? document;
    return root.querySelector('[data-outcome]:not([data-outcome="ok"])') && performance.now();
  });
  const time = await timeHandle.jsonValue();
  await context.close();
  return time;
}

const quantile = (times, fraction) =>
  [...times].sort((a, b) => a - b)[Math.min(times.length - 1, Math.floor(times.length * fraction))];
const ms = time => `${time.toFixed(3)} ms`;

const subjects = [tsunagu, vue];
const times = new Map(subjects.map(subject => [subject, []]));
const openPages = new Map();
for (const subject of subjects) openPages.set(subject, await open(subject));
// Warm up, then alternate so that background load affects both alike.
for (const subject of subjects) await measureClicks(openPages.get(subject), subject, WARMUP_CLICKS);
for (let block = 0; block < BLOCKS; block++) {
  for (const subject of subjects) {
    const samples = await measureClicks(openPages.get(subject), subject, CLICKS / BLOCKS);
    times.get(subject).push(...samples);
  }
}

const firstClickTimes = [];
const readyTimes = [];
for (let round = 0; round < COLD_STARTS; round++) {
  const page = await open(tsunagu);
  firstClickTimes.push(...(await measureClicks(page, tsunagu, 1)));
  readyTimes.push(
    await page.evaluate(
      () => window.readyAt - performance.getEntriesByType('navigation')[0].responseStart,
    ),
  );
  await page.context().close();
}
const throttledTimes = new Map();
for (const [name, url] of Object.entries({ embed: tsunagu.url, page: '/page/en/' })) {
  const samples = [];
  for (let round = 0; round < THROTTLED_STARTS; round++)
    samples.push(await measureThrottledStart(url));
  throttledTimes.set(name, samples);
}
await browser.close();
await site.close();

const ratio = quantile(times.get(tsunagu), 0.5) / quantile(times.get(vue), 0.5);
const verdict = isMet => {
  if (!isMet) process.exitCode = 1;
  return isMet ? 'met' : 'MISSED';
};
const latencyRow = (name, samples) => [
  name,
  ...[0.1, 0.5, 0.99].map(fraction => ms(quantile(samples, fraction))),
  '',
];
const startupRow = (name, samples, budget) => {
  const median = quantile(samples, 0.5);
  return [
    name,
    ms(quantile(samples, 0.1)),
    ms(median),
    ms(Math.max(...samples)),
    `${budget} ms ${verdict(median < budget)}`,
  ];
};
const rows = [
  ['', 'p10', 'p50', 'p99', 'budget'],
  latencyRow('click, Tsunagu', times.get(tsunagu)),
  latencyRow('click, Vue baseline', times.get(vue)),
  ['ratio of medians', '', ratio.toFixed(2), '', `1 ${verdict(ratio <= 1)}`],
  startupRow('first click', firstClickTimes, FIRST_CLICK_BUDGET_MS),
  startupRow('ready after first byte', readyTimes, READY_BUDGET_MS),
  ...[...throttledTimes].map(([name, samples]) =>
    latencyRow(`first working click on 4G, ${name}`, samples),
  ),
];
const widths = rows[0].map((_, column) => Math.max(...rows.map(row => row[column].length)));
for (const row of rows) {
  const cells = row.map((cell, column) =>
    column ? cell.padStart(widths[column]) : cell.padEnd(widths[column]),
  );
  console.log(cells.join('  '));
}
