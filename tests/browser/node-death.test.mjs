// The parts of the `node-death` figure that need a real keyboard or a styled page. Its behavior is
// tested in web/embed/src/tests/node_death.rs.
import assert from 'node:assert/strict';
import { assertAccessible } from './accessibility.mjs';
import { choose, test } from './harness.mjs';

const root = page => page.locator('[data-lesson="node-death"]');
const find = (page, selector) => root(page).locator(selector);

test('every control works by keyboard', { url: '/page/?lang=en#node-death' }, async ({ page }) => {
  const tabTo = async value => {
    for (let count = 0; count < 10; count++) {
      await page.keyboard.press('Tab');
      if ((await page.evaluate(() => document.activeElement.dataset.value)) === value) return;
    }
    assert.fail(`Tab never reaches ${value}`);
  };
  // A key press returns before Yew has rendered its result.
  const press = async key => {
    await page.keyboard.press(key);
    await page.evaluate(() => window.rendered());
  };
  const outcome = () => root(page).getAttribute('data-outcome');

  await find(page, '[data-action="guess"]').first().focus();
  await press('Space');
  assert.equal(await outcome(), 'termination-unconfirmed');

  await press('Tab');
  await press('ArrowLeft');
  const slider = find(page, '[data-action="fix-time"]');
  assert.equal(await slider.getAttribute('aria-valuetext'), 'act after 9 min');

  await tabTo('out-of-service');
  await press('Enter');
  assert.equal(await outcome(), 'ok');
  await tabTo('power');
  await press('ArrowRight');
  assert.equal(await outcome(), 'concurrent-writers');
});

test(
  'axe reports no violations in any color mode',
  { url: '/page/?lang=ja&theme=auto#node-death', reducedMotion: 'reduce' },
  async ({ page }) => {
    for (const media of [
      { colorScheme: 'light' },
      { colorScheme: 'dark' },
      { colorScheme: 'light', forcedColors: 'active' },
    ]) {
      const mode = Object.values(media).join(', ');
      await page.emulateMedia(media);
      await find(page, '[data-action="reset"]').click();
      await assertAccessible(page, `${mode}: at the start`);
      await find(page, '[data-value="11"]').click();
      await assertAccessible(page, `${mode}: no recovery`);
      await choose(root(page), 'failure', 'network');
      await find(page, '[data-value="force delete"]').click();
      await assertAccessible(page, `${mode}: two writers`);
    }
  },
);
