// How soon a paste is answered in the page, and whether the page stands still meanwhile. This prints, it does not judge a build.
import { launch, mounts } from './browser/ground.mjs';
import { cases, long, shown } from './browser/pastes.mjs';
import { serve } from './browser/server.mjs';

const site = await serve(mounts);
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1240, height: 900 }, permissions: ['clipboard-read', 'clipboard-write'] });
await page.goto(`${site.url}/page/?lang=en#why`);
await page.locator('#why-field:focus').waitFor();
await page.evaluate(shown, 'nothing');
await page.evaluate(() => {
  window.gaps = [];
  const frame = before => requestAnimationFrame(() => (window.gaps.push(performance.now() - before), frame(performance.now())));
  frame(performance.now());
  addEventListener('keydown', event => (window.began = event.timeStamp), true);
  const answers = document.querySelector('.answers');
  new MutationObserver(() => (answers.getBoundingClientRect(), (window.took = performance.now() - window.began))).observe(answers, { attributes: true });
});

/** The times between frames while something is done. */
const frames = async act => {
  await page.waitForTimeout(200);
  await page.evaluate(() => (window.gaps = []));
  await act();
  await page.locator('[aria-busy="false"] .answer').waitFor();
  await page.waitForTimeout(50);
  return page.evaluate(() => window.gaps);
};

/** Through the real clipboard: from the key to the answer, laid out. */
const paste = async texts => {
  const [times, gaps] = [[], []];
  for (const text of texts) {
    await page.locator('[data-action="clear"]').click();
    await page.evaluate(text => navigator.clipboard.writeText(text), text);
    gaps.push(Math.max(...(await frames(() => page.keyboard.press('ControlOrMeta+V')))));
    times.push(await page.evaluate(() => window.took));
  }
  return [times, gaps];
};

const row = (name, times, budget) => {
  const sorted = times.toSorted((a, b) => a - b);
  const median = sorted[sorted.length >> 1];
  const verdict = budget ? `   budget ${budget} ms ${median <= budget ? 'kept' : 'MISSED'}` : '';
  console.log(`${name.padEnd(36)} median ${median.toFixed(0).padStart(5)} ms   worst ${sorted.at(-1).toFixed(0).padStart(5)} ms${verdict}`);
};

const off = text => Math.abs(text.split('\n').length - 200);
row('real cases of about 200 lines', (await paste(cases().map(one => one.text).sort((a, b) => off(a) - off(b)).slice(0, 15)))[0], 100);
const [times, gaps] = await paste(Array(3).fill(long(101_000)));
row('10 MB, answer', times, 2000);
// A page that does nothing but take 10 MB from the clipboard already stands still for about 130 ms.
row('10 MB, longest frame', gaps, 100);
row('10,000 lines, answer', (await paste([long(10_000)]))[0]);
await page.locator('.long .window').click();
const keys = [];
for (const key of 'kubectl get') keys.push(Math.max(...(await frames(() => page.keyboard.press(key)))));
row('10,000 lines, longest frame a key', keys, 50);
row('10,000 lines, frames of scrolling', await frames(async () => {
  for (let turn = 0; turn < 60; turn++) await page.mouse.wheel(0, 400);
}), 20);
await browser.close();
await site.close();
