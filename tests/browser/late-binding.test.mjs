// The `late-binding` lesson: skip a step and see what goes wrong.
import assert from 'node:assert/strict';
import { test } from './harness.mjs';
import { testMaxHeight } from './max-height.mjs';

const url = '/page/#late-binding';
const root = page => page.locator('[data-lesson="late-binding"]');
const click = (page, action) => root(page).locator(`[data-action="${action}"]`).click();
const outcome = page => root(page).getAttribute('data-outcome');

testMaxHeight('late-binding', { wide: 460, narrow: 700 });

test(
  'skipping each step has the expected outcome, and a second click restores it',
  { url, locale: 'en' },
  async ({ page }) => {
    const outcomes = {
      'claim-finalizer': 'files-wiped',
      'pod-finalizer': 'ok',
      mount: 'work-lost',
      ready: 'never-started',
      'stop-agent': 'concurrent-writers',
      unmount: 'files-wiped',
      release: 'never-terminates',
      drain: 'files-wiped',
    };
    for (const [step, expected] of Object.entries(outcomes)) {
      await click(page, step);
      assert.equal(await outcome(page), expected, step);
    }
    await click(page, 'drain');
    assert.equal(await outcome(page), 'ok');
    assert.match(
      await root(page).locator('[data-role="verdict"]').innerText(),
      /warm-2 resumes with all files/,
    );
  },
);

test('works by keyboard and keeps the focus', { url, locale: 'ja' }, async ({ page }) => {
  await root(page).locator('.button.suggested').focus();
  await page.keyboard.press('Enter');
  assert.equal(await outcome(page), 'files-wiped');
  assert.equal(await page.evaluate(() => document.activeElement.dataset.action), 'unmount');
  assert.equal(
    await root(page).locator('[data-action="unmount"]').getAttribute('aria-pressed'),
    'false',
  );
  await page.keyboard.press('Space');
  assert.equal(await outcome(page), 'ok');
});
