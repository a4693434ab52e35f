// The part of the `reclaim` figure that needs a real keyboard. Its behavior is tested in
// web/embed/src/tests/reclaim.rs.
import assert from 'node:assert/strict';
import { test } from './harness.mjs';

const root = page => page.locator('[data-lesson="reclaim"]');
const outcome = page => root(page).getAttribute('data-outcome');

test('works by keyboard', { url: '/page/#reclaim', locale: 'ja' }, async ({ page }) => {
  await root(page).locator('[data-action="claim"]').focus();
  await page.keyboard.press('Enter');
  await page.evaluate(() => window.rendered());
  assert.equal(await outcome(page), 'claim-in-use');
  assert.equal(
    await page.evaluate(() => document.activeElement.dataset.action),
    'claim',
    'the focus is kept',
  );
});

test('clearing the claimRef moves the focus', { url: '/page/#reclaim' }, async ({ page }) => {
  await root(page).locator('input[data-value="Retain"]').press('Space');
  for (const action of ['claim', 'pod', 'clear-claim-ref']) {
    await root(page).locator(`[data-action="${action}"]`).press('Enter');
    await page.evaluate(() => window.rendered());
  }
  assert.equal(await root(page).locator('[data-action="clear-claim-ref"]').count(), 0);
  assert.equal(await page.evaluate(() => document.activeElement.dataset.action), 'claim');
});
