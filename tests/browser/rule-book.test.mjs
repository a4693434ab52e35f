// The `rule-book` lesson: which PV does this PVC bind to?
import assert from 'node:assert/strict';
import { choose, test } from './harness.mjs';
import { testMaxHeight } from './max-height.mjs';

const root = page => page.locator('[data-lesson="rule-book"]');
const volume = (page, name) => root(page).locator(`[data-volume="${name}"]`);
const verdict = page => root(page).locator('[data-role="verdict"]').innerText();
const outcomes = page =>
  root(page)
    .locator('[data-volume]')
    .evaluateAll(all => all.map(element => element.dataset.outcome));

testMaxHeight('rule-book', { wide: 680, narrow: 860 });

test(
  'after a guess, every PV shows whether it matches',
  { url: '/page/#rule-book', locale: 'en' },
  async ({ page }) => {
    assert.deepEqual(
      new Set(await outcomes(page)),
      new Set(['not-checked']),
      'the answer is hidden',
    );
    await volume(page, 'pv-1').locator('button').click();
    assert.match(await verdict(page), /10G is less than 10Gi/);
    assert.deepEqual(await outcomes(page), [
      'volume-too-small',
      'storage-class-mismatch',
      'outranked',
      'ok',
      'volume-already-bound',
      'not-checked',
    ]);
    await choose(root(page), 'size', '10G');
    assert.match(await verdict(page), /data binds to pv-1/);
  },
);

test(
  'WaitForFirstConsumer fixes a bound PVC whose pod cannot start',
  { url: '/page/#rule-book', locale: 'ja' },
  async ({ page }) => {
    await choose(root(page), 'size', '10G');
    await choose(root(page), 'node', 'node-b');
    assert.equal(await root(page).getAttribute('data-outcome'), 'volume-node-affinity-conflict');
    assert.deepEqual(
      await root(page)
        .locator('[data-phase]')
        .evaluateAll(all => all.map(element => element.dataset.phase)),
      ['Bound', 'Pending'],
    );
    await choose(root(page), 'binding', 'WaitForFirstConsumer');
    assert.equal(await root(page).getAttribute('data-outcome'), 'ok');
    assert.equal(await volume(page, 'pv-3').getAttribute('data-outcome'), 'ok');
  },
);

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
