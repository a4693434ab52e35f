// The parts of the `quorum` lesson that need a real pointer or keyboard. The behavior of its
// figures is tested in web/embed/src/tests/quorum.rs.
import assert from 'node:assert/strict';
import { test } from './harness.mjs';

const options = { url: '/page/?lang=en#quorum', reducedMotion: 'reduce' };

const memberStates = async (page, figure) => {
  await page.evaluate(() => window.rendered());
  return figure
    .locator('[data-member]')
    .evaluateAll(members => members.map(member => member.dataset.state).join(' '));
};

test(
  'on a phone, a tap anywhere on a card fails the site, and every switch has a label',
  { ...options, viewport: { width: 380, height: 900 } },
  async ({ page }) => {
    const figure = page.locator('[data-lesson="quorum"]');
    const site = figure.locator('[data-domain="site-a"]');
    const { width, height } = await site.boundingBox();
    for (const x of [0.1, 0.25, 0.5, 0.75, 0.9])
      for (const y of [0.1, 0.5, 0.9]) {
        for (const expected of ['down down stale', 'writes writes writes']) {
          await site.click({ position: { x: x * width, y: y * height } });
          assert.equal(await memberStates(page, figure), expected, `at ${x}, ${y}`);
        }
      }

    // The table's links open every placement, including those that the figure does not offer.
    const links = await page.locator('.reference td a').all();
    assert.equal(links.length, 6);
    for (const link of links) {
      const code = (await link.getAttribute('href')).slice(1);
      await link.click();
      await figure.locator(`[data-permalink="${code}"]`).waitFor();
      for (const toggle of await figure.getByRole('switch').all()) {
        const name = await toggle.innerText();
        assert.ok((await toggle.boundingBox()).height >= 43.5, `${name} is easy to tap`);
        assert.ok((await toggle.locator('b').boundingBox()).width > 15, `${name} is labeled`);
      }
    }
  },
);

test('the figures work by keyboard and keep the focus', options, async ({ page }) => {
  const focused = () =>
    page.evaluate(() => {
      const { dataset, ariaLabel } = document.activeElement;
      return dataset.domain ?? dataset.value ?? dataset.member ?? ariaLabel;
    });
  const tabTo = async name => {
    for (let count = 0; count < 60; count++) {
      if ((await focused()) === name) return;
      await page.keyboard.press('Tab');
    }
    assert.fail(`Tab never reaches ${name}`);
  };

  const quorum = page.locator('[data-lesson="quorum"]');
  await tabTo('two-sites');
  await page.keyboard.press('ArrowRight');
  await quorum.locator('[data-domain="site-c"]').waitFor();
  await tabTo('site-a');
  await page.keyboard.press('Space');
  assert.equal(await memberStates(page, quorum), 'down writes writes');
  await page.keyboard.press('Enter');
  assert.equal(await memberStates(page, quorum), 'writes writes writes');
  assert.equal(await focused(), 'site-a');

  await tabTo('m3');
  await page.keyboard.press('Enter');
  await page.locator('[data-lesson="partition"][data-leader="m3"]').waitFor();

  await tabTo('Move m2 to host-5');
  await page.keyboard.press('Enter');
  await page.locator('[data-domain="host-5"] [data-member="m2"]:focus').waitFor();
});
