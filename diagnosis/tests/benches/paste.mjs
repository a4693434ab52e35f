// Measures how quickly the page diagnoses pasted input, and how long it blocks rendering. The exit
// code is 1 if a limit is exceeded.
import { median, record } from '../../../tests/benches/budget.mjs';
import { launch, mounts } from '../../../tests/browser/setup.mjs';
import { cases, knownError, longInput, readDiagnosis } from '../browser/diagnosis.mjs';
import { serve } from '../../../tests/browser/server.mjs';

const site = await serve(mounts, { isolated: true });
const browser = await launch();
const page = await browser.newPage({
  viewport: { width: 1240, height: 900 },
  permissions: ['clipboard-read', 'clipboard-write'],
});
await page.goto(`${site.url}/page/why.html?lang=en`);
await page.locator('#why-field:focus').waitFor();
// Diagnose arbitrary text first, so that the worker's startup is not measured.
await page.evaluate(readDiagnosis, 'nothing');
await page.evaluate(() => {
  window.gaps = [];
  let lastFrame = performance.now();
  requestAnimationFrame(function onFrame() {
    const now = performance.now();
    window.gaps.push(now - lastFrame);
    lastFrame = now;
    requestAnimationFrame(onFrame);
  });
  addEventListener('keydown', event => (window.startedAt = event.timeStamp), true);
  const diagnoses = document.querySelector('.diagnoses');
  const observer = new MutationObserver(() => {
    diagnoses.getBoundingClientRect(); // Forces layout.
    window.elapsed = performance.now() - window.startedAt;
  });
  observer.observe(diagnoses, { attributes: true });
});

/** Returns the intervals between frames while `act` runs. */
const measureFrames = async act => {
  await page.waitForTimeout(200);
  await page.evaluate(() => (window.gaps = []));
  await act();
  await page.locator('[aria-busy="false"] .diagnosis').waitFor();
  await page.waitForTimeout(50);
  return page.evaluate(() => window.gaps);
};

/**
 * Pastes through the real clipboard and measures from the key press until the diagnosis is laid
 * out.
 */
const paste = async texts => {
  const times = [];
  const gaps = [];
  for (const text of texts) {
    await page.locator('[data-action="clear"]').click();
    await page.evaluate(text => navigator.clipboard.writeText(text), text);
    gaps.push(Math.max(...(await measureFrames(() => page.keyboard.press('ControlOrMeta+V')))));
    times.push(await page.evaluate(() => window.elapsed));
  }
  return { times, gaps };
};

const recordMedian = (name, times, budget) =>
  record(name, median(times), { ...budget, unit: 'ms' });

const distanceFrom200Lines = text => Math.abs(text.split('\n').length - 200);
const realCases = cases()
  .map(fixture => fixture.text)
  .sort((a, b) => distanceFrom200Lines(a) - distanceFrom200Lines(b))
  .slice(0, 15);
const logLine = index => `2025-01-01T00:00:00Z INFO request ${index} failed: retrying in 5 s`;
const log = [...Array.from({ length: 199 }, (_, index) => logLine(index)), knownError].join('\n');
const logs = await paste(Array(10).fill(log));
// Report the first paste separately. It is slow unless the worker has already indexed the catalog
// of known errors at startup.
recordMedian('200-line log, first paste', logs.times.slice(0, 1), { target: 100, limit: 300 });
recordMedian('200-line log with a known error', logs.times.slice(1), { target: 100, limit: 200 });

const small = await paste(realCases);
recordMedian('real cases of about 200 lines', small.times, { target: 100, limit: 200 });

const huge = await paste(Array(3).fill(longInput(101_000)));
recordMedian('10 MB, diagnosis', huge.times, { target: 2000, limit: 8000 });
// This includes the browser's own time to read 10 MB from the clipboard. That has been measured at
// about 130 ms on an empty page, so this target can be missed regardless of the page's code.
recordMedian('10 MB, longest frame', huge.gaps, { target: 100, limit: 400 });

const long = await paste([longInput(10_000)]);
console.log(`10,000 lines, diagnosis: ${long.times[0].toFixed(0)} ms`);

await page.locator('.long .viewport').click();
const typingGaps = [];
for (const key of 'kubectl get') {
  const gaps = await measureFrames(() => page.keyboard.press(key));
  typingGaps.push(Math.max(...gaps));
}
recordMedian('10,000 lines, longest frame per key', typingGaps, { target: 50, limit: 100 });

const scrollingGaps = await measureFrames(async () => {
  for (let step = 0; step < 60; step++) await page.mouse.wheel(0, 400);
});
recordMedian('10,000 lines, frames while scrolling', scrollingGaps, { target: 20, limit: 40 });

await browser.close();
await site.close();
