// Measures the start-up and the clicks of the chapter's demo in a VitePress page, and those of a
// minimal Vue version (tests/hosts/vitepress/docs/components/Twin.vue) in its place. The exit code
// is 1 if a limit is exceeded.
import { build } from '../hosts/build.mjs';
import { demo, host, launch, mounts, useSlow4G } from '../browser/setup.mjs';
import { serve } from '../browser/server.mjs';
import { median, record } from './budget.mjs';

const CLICKS = 500;
const WARMUP_CLICKS = 50;
/** The clicks are split into this many blocks, which alternate between the two versions. */
const BLOCKS = 5;
const COLD_STARTS = 15;
const THROTTLED_STARTS = 5;
/** The budget for the ratio of each median to that of the Vue baseline. `null` only reports it. */
const BUDGETS = {
  click: { target: 1, limit: 2, unit: 'times' },
  'first click': null,
  'ready after first byte': { target: 1.75, limit: 2.5, unit: 'times' },
};

mounts.unshift({ at: '/book/', from: build('vitepress') });
const site = await serve(mounts, { isolated: true, gzip: true });
const browser = await launch();
const subjects = [
  { url: '/book/parts/bench-tsunagu', selector: 'tsunagu-demo', event: 'tsunagu:ready' },
  { url: '/book/parts/bench-vue', selector: '.twin', event: 'twin:ready' },
].map(subject => ({
  ...subject,
  times: Object.fromEntries(Object.keys(BUDGETS).map(name => [name, []])),
}));

/** Opens a page with an empty cache. Its `readyTime` resolves to the time since the first byte. */
const open = async ({ url, event }) => {
  const page = await browser.newPage({ viewport: { width: 688, height: 900 } });
  await page.addInitScript(event => {
    const elapsed = () =>
      performance.now() - performance.getEntriesByType('navigation')[0].responseStart;
    window.readyTime = new Promise(resolve => addEventListener(event, () => resolve(elapsed())));
  }, event);
  await page.goto(site.url + url);
  await page.evaluate(() => window.readyTime);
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
  await useSlow4G(page);
  await page.goto(site.url + url, { waitUntil: 'commit' });
  await page.locator('[data-node="node-b"] .actions button').first().click();
  const timeHandle = await page.waitForFunction(() => {
    const root = document.querySelector('tsunagu-demo')?.shadowRoot ?? document;
    return root.querySelector('[data-outcome]:not([data-outcome="ok"])') && performance.now();
  });
  const time = await timeHandle.jsonValue();
  await context.close();
  return time;
}

// The subjects alternate, so that background load affects both alike.
for (const subject of subjects) {
  subject.page = await open(subject);
  await measureClicks(subject.page, subject, WARMUP_CLICKS);
}
for (let block = 0; block < BLOCKS; block++) {
  for (const subject of subjects)
    subject.times.click.push(...(await measureClicks(subject.page, subject, CLICKS / BLOCKS)));
}
for (let round = 0; round < COLD_STARTS; round++) {
  for (const subject of subjects) {
    const page = await open(subject);
    subject.times['first click'].push(...(await measureClicks(page, subject, 1)));
    subject.times['ready after first byte'].push(await page.evaluate(() => window.readyTime));
    await page.close();
  }
}
for (const [name, budget] of Object.entries(BUDGETS)) {
  const [tsunagu, vue] = subjects.map(({ times }) => median(times[name]));
  const label = `${name}, ${tsunagu.toFixed(2)} ms against Vue's ${vue.toFixed(2)} ms`;
  if (budget) record(label, tsunagu / vue, budget);
  else console.log(label);
}

for (const [name, url] of Object.entries({
  embed: host('bench.html', demo()),
  page: '/page/en/',
})) {
  const times = [];
  for (let round = 0; round < THROTTLED_STARTS; round++)
    times.push(await measureThrottledStart(url));
  console.log(`first working click on 4G, ${name}: ${Math.round(median(times))} ms`);
}
await browser.close();
await site.close();
