// The `reclaim` lesson: is the data deleted with its PVC?
import assert from 'node:assert/strict';
import { choose, test } from './harness.mjs';
import { testMaxHeight } from './max-height.mjs';

const root = page => page.locator('[data-lesson="reclaim"]');
const click = (page, action) => root(page).locator(`[data-action="${action}"]`).click();
const outcome = page => root(page).getAttribute('data-outcome');
const volumes = page =>
  root(page)
    .locator('[data-volume]')
    .evaluateAll(all => all.map(element => `${element.dataset.volume} ${element.dataset.phase}`));

testMaxHeight('reclaim', { wide: 480, narrow: 640 });

test(
  'Delete removes the data with the PVC; Retain keeps it but does not rebind it',
  { url: '/page/#reclaim', locale: 'en' },
  async ({ page }) => {
    await click(page, 'claim');
    assert.equal(await outcome(page), 'claim-in-use');
    await click(page, 'pod');
    assert.equal(await outcome(page), 'deleted');
    await choose(root(page), 'reclaim', 'Retain');
    assert.deepEqual(
      [await outcome(page), await volumes(page)],
      ['released', ['pv-1 Released']],
      'the same actions with the other reclaim policy',
    );
    await click(page, 'claim');
    assert.deepEqual(await volumes(page), ['pv-1 Released', 'pv-2 Bound']);
    await click(page, 'undo');
    await click(page, 'clear-claim-ref');
    await click(page, 'claim');
    assert.deepEqual([await outcome(page), await volumes(page)], ['ok', ['pv-1 Bound']]);
  },
);

test('works by keyboard', { url: '/page/#reclaim', locale: 'ja' }, async ({ page }) => {
  await root(page).locator('[data-action="claim"]').focus();
  await page.keyboard.press('Enter');
  assert.equal(await outcome(page), 'claim-in-use');
  assert.equal(
    await page.evaluate(() => document.activeElement.dataset.action),
    'claim',
    'the focus is kept',
  );
});
