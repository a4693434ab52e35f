// Measures how quickly the page diagnoses pasted input, and how long it blocks rendering. It only
// prints the results and never fails the build.
import { launch, mounts } from './browser/setup.mjs';
import { cases, longInput, readDiagnosis } from './browser/diagnosis.mjs';
import { serve } from './browser/server.mjs';

const site = await serve(mounts);
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1240, height: 900 }, permissions: ['clipboard-read', 'clipboard-write'] });
await page.goto(`${site.url}/page/?lang=en#why`);
await page.locator('#why-field:focus').waitFor();
await page.evaluate(readDiagnosis, 'nothing');
await page.evaluate(() => {
  window.gaps = [];
  const frame = before => requestAnimationFrame(() => (window.gaps.push(performance.now() - before), frame(performance.now())));
  frame(performance.now());
  addEventListener('keydown', event => (window.startedAt = event.timeStamp), true);
  const answers = document.querySelector('.answers');
  new MutationObserver(() => (answers.getBoundingClientRect(), (window.elapsed = performance.now() - window.startedAt))).observe(answers, { attributes: true });
});

/** Returns the intervals between frames while `act` runs. */
const frames = async act => {
  await page.waitForTimeout(200);
  await page.evaluate(() => (window.gaps = []));
  await act();
  await page.locator('[aria-busy="false"] .answer').waitFor();
  await page.waitForTimeout(50);
  return page.evaluate(() => window.gaps);
};

/**
 * Pastes through the real clipboard and measures from the key press until the diagnosis is laid
 * out.
 */
const paste = async texts => {
  const [times, gaps] = [[], []];
  for (const text of texts) {
    await page.locator('[data-action="clear"]').click();
    await page.evaluate(text => navigator.clipboard.writeText(text), text);
    gaps.push(Math.max(...(await frames(() => page.keyboard.press('ControlOrMeta+V')))));
    times.push(await page.evaluate(() => window.elapsed));
  }
  return [times, gaps];
};

const row = (name, times, budget) => {
  const sorted = times.toSorted((a, b) => a - b);
  const median = sorted[sorted.length >> 1];
  const verdict = budget ? `   budget ${budget} ms ${median <= budget ? 'met' : 'MISSED'}` : '';
  console.log(`${name.padEnd(36)} median ${median.toFixed(0).padStart(5)} ms   worst ${sorted.at(-1).toFixed(0).padStart(5)} ms${verdict}`);
};

const distanceFrom200Lines = text => Math.abs(text.split('\n').length - 200);
row('real cases of about 200 lines', (await paste(cases().map(fixture => fixture.text).sort((a, b) => distanceFrom200Lines(a) - distanceFrom200Lines(b)).slice(0, 15)))[0], 100);
const [times, gaps] = await paste(Array(3).fill(longInput(101_000)));
row('10 MB, diagnosis', times, 2000);
// Even an empty page blocks for about 130 ms when it reads 10 MB from the clipboard.
row('10 MB, longest frame', gaps, 100);
row('10,000 lines, diagnosis', (await paste([longInput(10_000)]))[0]);
await page.locator('.long .window').click();
const keys = [];
for (const key of 'kubectl get') keys.push(Math.max(...(await frames(() => page.keyboard.press(key)))));
row('10,000 lines, longest frame per key', keys, 50);
row('10,000 lines, frames while scrolling', await frames(async () => {
  for (let turn = 0; turn < 60; turn++) await page.mouse.wheel(0, 400);
}), 20);
await browser.close();
await site.close();
