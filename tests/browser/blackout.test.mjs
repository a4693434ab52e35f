// The `blackout` lesson: fail a component and see which services are affected.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import { choose, test } from './harness.mjs';

const urlFor = lang => `/tsunagu/index.html?lesson=blackout&lang=${lang}`;
const root = page => page.locator('[data-lesson="blackout"]');
const find = (page, selector) => root(page).locator(selector);
const domain = (page, name) => find(page, `[data-domain="${name}"]`);
const outcome = page => root(page).getAttribute('data-outcome');
const failedDomains = page =>
  find(page, '[data-failed="true"]').evaluateAll(elements =>
    elements.map(element => element.dataset.domain),
  );
const affectedServices = page =>
  find(page, '[data-role="impact"] [data-tone="rejected"]').evaluateAll(elements =>
    elements.map(element => element.dataset.name),
  );

test(
  'quorum and service availability fail independently',
  { url: urlFor('en') },
  async ({ page }) => {
    await domain(page, 'hv-a').click();
    assert.deepEqual(
      [await outcome(page), await failedDomains(page), await affectedServices(page)],
      ['no-quorum', ['hv-a', 'cp-1', 'cp-2'], ['etcd']],
    );
    await domain(page, 'lb-a').click();
    assert.deepEqual(
      [await outcome(page), await failedDomains(page), await affectedServices(page)],
      ['no-service', ['lb-a'], ['web', 'db', 'shop', 'wiki']],
    );
    await choose(root(page), 'example', 'three-sites');
    assert.deepEqual(
      [await outcome(page), await affectedServices(page)],
      ['ok', []],
      'another load balancer is available',
    );
    await domain(page, 'lb-a').click();
    assert.deepEqual(await failedDomains(page), [], 'a second click restores it');
  },
);

test(
  'failing a site, changing the example and undoing work by keyboard',
  { url: urlFor('ja') },
  async ({ page }) => {
    await domain(page, 'site-a').focus();
    await page.keyboard.press('Enter');
    assert.equal(await outcome(page), 'no-quorum-no-service');
    assert.equal(
      await domain(page, 'site-a').evaluate(
        button => button.getRootNode().activeElement === button,
      ),
      true,
      'the focus is kept',
    );
    await find(page, '[data-control="example"] :checked').focus();
    await page.keyboard.press('ArrowRight');
    assert.equal(await outcome(page), 'partial-service');
    await find(page, '[data-action="undo"]').press('Enter');
    assert.equal(await outcome(page), 'no-quorum-no-service');
    await find(page, '[data-action="reset"]').press('Space');
    assert.equal(await outcome(page), 'ok');
  },
);

// Covers every single failure and every duration in both clusters.
for (const lang of ['ja', 'en'])
  for (const width of [688, 360]) {
    test(
      `fits on one screen: ${lang}, ${width} px`,
      { url: urlFor(lang), viewport: { width, height: 900 } },
      async ({ page }) => {
        for (const example of ['two-sites', 'three-sites']) {
          await choose(root(page), 'example', example);
          for (const duration of ['1m', '15m', 'permanent']) {
            await choose(root(page), 'duration', duration);
            for (const button of await find(page, '[data-domain]').all()) {
              await button.click();
              const state = `${example}, ${await button.getAttribute('data-domain')}, ${duration}`;
              const { height } = await root(page).boundingBox();
              assert.ok(height <= (width === 688 ? 640 : 900), `${height} px: ${state}`);
              await assertFitsViewport(page, state);
            }
          }
        }
        if (width === 360) {
          const small = await find(page, 'button:not(.toolbar *)').evaluateAll(elements =>
            elements
              .filter(element => element.getBoundingClientRect().height < 44)
              .map(element => element.textContent),
          );
          assert.deepEqual(small, [], 'every button is large enough to tap');
        }
      },
    );
  }
