// Checks that a lesson stays within its height limit and its column in the states that clicks
// reach.
import assert from 'node:assert/strict';
import { test } from './harness.mjs';

/**
 * Runs in the page. Follows the suggested action to the end and clicks every other control once in
 * each state.
 */
const measureStates = async slug => {
  const root = document.querySelector(`[data-lesson="${slug}"]`);
  const click = async control => {
    control.click();
    await window.rendered();
  };
  const others = () =>
    [...root.querySelectorAll('button, input[type="radio"]:not(:checked)')].filter(
      control => !control.closest('.toolbar'),
    );
  const measurements = [];
  const measure = state =>
    measurements.push({
      state,
      height: root.getBoundingClientRect().height,
      overflow: document.documentElement.scrollWidth - innerWidth,
    });
  const follow = async steps => {
    await click(root.querySelector('[data-action="reset"]'));
    for (let step = 0; step < steps; step++) await click(root.querySelector('.suggested'));
  };
  for (let steps = 0; steps < 20; steps++) {
    await follow(steps);
    measure(`${steps} steps`);
    const last = !root.querySelector('.suggested');
    for (let index = others().length; index--;) {
      const control = others()[index];
      const name =
        control.dataset.value ??
        control.closest('[data-volume]')?.dataset.volume ??
        control.dataset.action;
      await click(control);
      measure(`${steps} steps, then ${name}`);
      await follow(steps);
    }
    if (last) return { steps, measurements };
  }
  throw new Error('the suggested actions never end');
};

/**
 * Defines the height tests of a lesson. `wide` is the limit for a 688 px column, `narrow` for a
 * phone.
 */
export const testMaxHeight = (slug, { wide, narrow }) => {
  for (const lang of ['ja', 'en'])
    for (const [width, maxHeight] of [
      [720, wide],
      [360, narrow],
    ]) {
      test(
        `${slug} is at most ${maxHeight} px high, ${lang}, on a screen of ${width} px`,
        {
          url: `/page/#${slug}`,
          locale: lang,
          viewport: { width, height: 900 },
        },
        async ({ page }) => {
          await page.locator(`[data-lesson="${slug}"]`).waitFor();
          const { steps, measurements } = await page.evaluate(measureStates, slug);
          assert.ok(steps > 3, 'each action suggests the next');
          assert.deepEqual(
            measurements.filter(
              ({ height, overflow }) => height < 200 || height > maxHeight || overflow > 0,
            ),
            [],
          );
        },
      );
    }
};
