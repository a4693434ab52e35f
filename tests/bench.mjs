// Measures click latency against a minimal Vue version of the lesson
// (tests/hosts/vitepress/docs/components/Twin.vue), and the element's startup time. DESIGN.md lists
// the budgets. It only prints the results and never fails the build.
import { build } from './hosts/build.mjs';
import { demo, host, launch, mounts, ready as waitUntilReady } from './browser/setup.mjs';
import { serve } from './browser/server.mjs';

const CLICKS = 500;
const COLD_STARTS = 15;

mounts.unshift({ at: '/book/', from: build('vitepress') });
const site = await serve(mounts, { brotli: true });
const browser = await launch();
const ours = { url: host('bench.html', demo()), selector: 'tsunagu-demo' };
const vue = { url: '/book/parts/twin', selector: '.twin' };

const open = async ({ url, selector }) => {
  const context = await browser.newContext({ viewport: { width: 688, height: 900 } });
  const page = await context.newPage();
  await page.addInitScript(() => addEventListener('tsunagu:ready', () => (window.readyAt = performance.now())));
  await page.goto(site.url + url);
  await page.locator(selector).waitFor();
  if (selector === ours.selector) await waitUntilReady(page);
  await page.waitForTimeout(100);
  return page;
};

/**
 * Clicks buttons in turn, 4 ms apart, and measures from each click until the updated DOM is laid
 * out.
 */
const measureClicks = (page, { selector }, count) =>
  page.evaluate(async ([selector, count]) => {
    const host = document.querySelector(selector);
    const root = host.shadowRoot ?? host;
    const sequence = [['node-a', 'attach'], ['node-a', 'mount'], ['node-b', 'attach'], ['node-a', 'mount'], [null, 'detach'], [null, 'unmount-all'], [null, 'detach']];
    const times = [];
    for (let index = 0; index < count; index++) {
      const [node, action] = sequence[index % sequence.length];
      const button = root.querySelector(`${node ? `[data-node="${node}"] ` : ''}[data-action="${action}"]`);
      times.push(await new Promise(resolve => {
        const startedAt = performance.now();
        const observer = new MutationObserver(() => {
          observer.disconnect();
          host.getBoundingClientRect();
          resolve(performance.now() - startedAt);
        });
        observer.observe(root, { subtree: true, childList: true, attributes: true, characterData: true });
        button.click();
      }));
      await new Promise(resolve => setTimeout(resolve, 4));
    }
    return times;
  }, [selector, count]);

const quantile = (times, fraction) => [...times].sort((a, b) => a - b)[Math.min(times.length - 1, Math.floor(times.length * fraction))];
const ms = time => `${time.toFixed(3)} ms`;

const pair = [ours, vue];
const times = new Map(pair.map(subject => [subject, []]));
const openPages = new Map();
for (const subject of pair) openPages.set(subject, await open(subject));
for (const subject of pair) await measureClicks(openPages.get(subject), subject, 50);
for (let block = 0; block < 5; block++) {
  for (const subject of pair) times.get(subject).push(...(await measureClicks(openPages.get(subject), subject, CLICKS / 5)));
}

const first = [];
const ready = [];
for (let round = 0; round < COLD_STARTS; round++) {
  const page = await open(ours);
  first.push(...(await measureClicks(page, ours, 1)));
  ready.push(await page.evaluate(() => window.readyAt - performance.getEntriesByType('navigation')[0].responseStart));
  await page.context().close();
}
await browser.close();
await site.close();

const ratio = quantile(times.get(ours), 0.5) / quantile(times.get(vue), 0.5);
const rows = [
  ['', 'p10', 'p50', 'p99', 'budget'],
  ['click, Tsunagu', ...[0.1, 0.5, 0.99].map(fraction => ms(quantile(times.get(ours), fraction))), ''],
  ['click, Vue baseline', ...[0.1, 0.5, 0.99].map(fraction => ms(quantile(times.get(vue), fraction))), ''],
  ['ratio of medians', '', ratio.toFixed(2), '', `1 ${ratio <= 1 ? 'met' : 'MISSED'}`],
  ['first click', ms(quantile(first, 0.1)), ms(quantile(first, 0.5)), ms(Math.max(...first)), `15 ms ${quantile(first, 0.5) < 15 ? 'met' : 'MISSED'}`],
  ['ready after first byte', ms(quantile(ready, 0.1)), ms(quantile(ready, 0.5)), ms(Math.max(...ready)), `150 ms ${quantile(ready, 0.5) < 150 ? 'met' : 'MISSED'}`],
];
const widths = rows[0].map((_, column) => Math.max(...rows.map(row => row[column].length)));
for (const row of rows) console.log(row.map((cell, column) => (column ? cell.padStart(widths[column]) : cell.padEnd(widths[column]))).join('  '));
