// Keyboard tests for the `rule-book` figure. Its other tests are in web/embed/src/tests.
import assert from 'node:assert/strict';
import { test } from './harness.mjs';

const root = page => page.locator('[data-lesson="rule-book"]');
const volume = (page, name) => root(page).locator(`[data-volume="${name}"]`);

test('works by keyboard', { url: '/page/#rule-book', locale: 'en' }, async ({ page }) => {
  await root(page).locator('[data-control="size"] :checked').focus();
  await page.keyboard.press('ArrowRight');
  assert.equal(await root(page).getAttribute('data-outcome'), 'invalid-quantity');
  await volume(page, 'pv-2').locator('button').focus();
  await page.keyboard.press('Enter');
  assert.equal(
    await page.evaluate(() => document.activeElement.closest('[data-volume]').dataset.volume),
    'pv-2',
    'the focus is kept',
  );
});
