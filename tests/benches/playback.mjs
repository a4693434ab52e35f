// Counts the frames while each figure with a clock plays, and the work of its page afterward.
import { clocks, liveFigures, openFigure, press } from '../browser/figures.mjs';
import { serve } from '../browser/server.mjs';
import { launch, mounts } from '../browser/setup.mjs';
import { record } from './budget.mjs';

const FRAMES_PER_SECOND = 60;
const DROPPED_FRAMES_BUDGET = { target: 0, limit: 10, unit: 'per second' };
const IDLE_WORK_BUDGET = { target: 0, limit: 0, unit: 'ms' };
const IDLE_MS = 2000;
const SETTLE_MS = 500;

/** Runs in the page. Returns the milliseconds between the frames, until the playback ends. */
async function frameTimes(figure) {
  const times = [];
  while (figure.dataset.playback === 'playing')
    times.push(await new Promise(requestAnimationFrame));
  return times.slice(1).map((time, index) => time - times[index]);
}

const [server, browser] = await Promise.all([serve(mounts), launch()]);
const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
const devTools = await page.context().newCDPSession(page);
await devTools.send('Performance.enable');
await page.goto(`${server.url}/page/en/`);

/** Returns the milliseconds that the page has spent on scripts, styles and layout. */
async function work() {
  const { metrics } = await devTools.send('Performance.getMetrics');
  const durations = metrics.filter(({ name }) =>
    /^(Script|RecalcStyle|Layout)Duration$/.test(name),
  );
  return durations.reduce((sum, { value }) => sum + 1000 * value, 0);
}

/** Waits until the result has been announced, and then removed from its live region. */
async function finishAnnouncement() {
  await page.waitForTimeout(SETTLE_MS);
  await page
    .locator('[data-role="announcement"]:not(:empty)')
    .last()
    .waitFor({ state: 'detached' });
  await page.waitForTimeout(SETTLE_MS);
}

for (const [slug, controls] of Object.entries({ ...clocks, ...liveFigures })) {
  const figure = await openFigure(page, slug);
  await figure.evaluate(figure => figure.scrollIntoView());
  for (const control of controls) await press(figure.locator(control));
  await figure.and(page.locator('[data-playback="playing"]')).waitFor();
  const frames = await figure.evaluate(frameTimes);
  const rate = (1000 * frames.length) / frames.reduce((sum, time) => sum + time);
  await finishAnnouncement();
  const before = await work();
  await page.waitForTimeout(IDLE_MS);
  const idle = (await work()) - before;
  const dropped = Math.max(0, FRAMES_PER_SECOND - Math.round(rate));
  console.log(
    `${slug}: ${rate.toFixed(1)} fps, longest frame ${Math.max(...frames).toFixed(0)} ms`,
  );
  record('  dropped frames', dropped, DROPPED_FRAMES_BUDGET);
  record(`  work in ${IDLE_MS} ms of idling`, idle, IDLE_WORK_BUDGET);
}
await Promise.all([browser.close(), server.close()]);
