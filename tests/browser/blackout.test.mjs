// The lesson `blackout` as a reader uses it: press what disappears, and see who is hit.
import assert from 'node:assert/strict';
import { choose, test } from './harness.mjs';

const at = lang => `/tsunagu/index.html?lesson=blackout&lang=${lang}`;
const root = page => page.locator('[data-lesson="blackout"]');
const find = (page, selector) => root(page).locator(selector);
const thing = (page, name) => find(page, `[data-domain="${name}"]`);
const outcome = page => root(page).getAttribute('data-outcome');
const off = page => find(page, '[data-failed="true"]').evaluateAll(all => all.map(one => one.dataset.domain));
const hit = page => find(page, '[data-role="impact"] [data-tone="refused"]').evaluateAll(all => all.map(one => one.dataset.name));

test('a quorum and a service are lost apart', { url: at('en') }, async ({ page }) => {
  await thing(page, 'hv-a').click();
  assert.deepEqual([await outcome(page), await off(page), await hit(page)], ['no-quorum', ['hv-a', 'cp-1', 'cp-2'], ['etcd']]);
  await thing(page, 'lb-a').click();
  assert.deepEqual([await outcome(page), await off(page), await hit(page)], ['no-service', ['lb-a'], ['web', 'db', 'shop', 'wiki']]);
  await choose(root(page), 'example', 'three-sites');
  assert.deepEqual([await outcome(page), await hit(page)], ['ok', []], 'there is another way in');
  await thing(page, 'lb-a').click();
  assert.deepEqual(await off(page), [], 'pressed again it is back');
});

test('by keyboard: lose, choose, take back', { url: at('ja') }, async ({ page }) => {
  await thing(page, 'site-a').focus();
  await page.keyboard.press('Enter');
  assert.equal(await outcome(page), 'neither');
  assert.equal(await thing(page, 'site-a').evaluate(button => button.getRootNode().activeElement === button), true, 'the focus stays');
  await find(page, '[data-control="example"] :checked').focus();
  await page.keyboard.press('ArrowRight');
  assert.equal(await outcome(page), 'service-in-part');
  await find(page, '[data-action="undo"]').press('Enter');
  assert.equal(await outcome(page), 'neither');
  await find(page, '[data-action="reset"]').press('Space');
  assert.equal(await outcome(page), 'ok');
});

// Every single loss, as long as it can last, in both clusters.
for (const lang of ['ja', 'en']) for (const width of [688, 360]) {
  test(`it fits on one screen: ${lang}, ${width} px`, { url: at(lang), viewport: { width, height: 900 } }, async ({ page }) => {
    for (const example of ['two-sites', 'three-sites']) {
      await choose(root(page), 'example', example);
      for (const lasts of ['1m', '15m', 'good']) {
        await choose(root(page), 'lasts', lasts);
        for (const button of await find(page, '[data-domain]').all()) {
          await button.click();
          const state = `${example}, ${await button.getAttribute('data-domain')}, ${lasts}`;
          const { height } = await root(page).boundingBox();
          assert.ok(height <= (width === 688 ? 640 : 900), `${height} px: ${state}`);
          assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `scrolls sideways: ${state}`);
        }
      }
    }
    if (width === 360) {
      const small = await find(page, 'button:not(.tools *)').evaluateAll(all => all.filter(one => one.getBoundingClientRect().height < 44).map(one => one.textContent));
      assert.deepEqual(small, [], 'each can be hit by a thumb');
    }
  });
}
