// A link to a figure opens what its sender saw.
import assert from 'node:assert/strict';
import { choose, ready, test, volumesFigure } from './harness.mjs';

const at = path => ({
  url: `/page/en/${path}`,
  permissions: ['clipboard-read', 'clipboard-write'],
});

const shown = figure =>
  figure.locator('[data-role="verdict"], [data-role="time"], [data-role="hint"]').allInnerTexts();

/** Stops the time that animation frames report, except during `playFrames`. */
const stopFrameClock = ({ page }) =>
  page.addInitScript(() => {
    const request = requestAnimationFrame;
    let now = 0;
    window.requestAnimationFrame = callback => request(() => callback(now));
    window.playFrames = async (count, length) => {
      for (let frame = 0; frame < count; frame++) {
        await new Promise(request);
        now += length;
      }
    };
  });

async function copyLink(page, figure) {
  await figure.locator('[data-action="copy-link"]').click();
  await figure.getByRole('button', { name: 'Copied' }).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

async function inNewTab(context, link, slug) {
  const other = await context.newPage();
  await other.goto(link);
  await ready(other);
  return other.locator(`#${slug} [data-figure]`);
}

for (const [path, slug, control, verdict] of [
  ['outage/', 'request-path', '[data-part="node-b1"]', 'kubectl works, but orders fail'],
  ['late-binding/', 'cold-start', '[data-action="send-user"]', 'user 1 is already at work'],
  ['rollout/', 'rollout', '[data-node="node-b"] [data-action="schedule"]', 'the new one waits'],
])
  test(
    `${slug}: the button pauses, and its link and the address open that moment`,
    { ...at(path), setup: stopFrameClock },
    async ({ page, context }) => {
      const figure = page.locator(`#${slug} [data-figure]`);
      await figure.scrollIntoViewIfNeeded();
      await figure.locator(control).click();
      await page.evaluate(() => window.playFrames(6, 250));
      assert.equal(await figure.getAttribute('data-playback'), 'playing');

      const link = await copyLink(page, figure);
      assert.equal(await figure.getAttribute('data-playback'), 'paused');
      assert.equal(link, page.url());
      assert.ok((await shown(figure)).join().includes(verdict));
      assert.deepEqual(await shown(await inNewTab(context, link, slug)), await shown(figure));
    },
  );

test('quorum: a link keeps the comparison', at('quorum/'), async ({ page, context }) => {
  const figure = page.locator('#quorum [data-figure]');
  await page.locator('.appendix:has(#quorum) > summary').click();
  await figure.locator('[data-domain="site-a"]').press('Enter');
  await choose(figure, 'placement', 'three-sites');
  await figure.getByText('Replayed the failure').first().waitFor();
  const opened = await inNewTab(context, await copyLink(page, figure), 'quorum');
  assert.match((await shown(opened)).join(), /Replayed the failure of site-a/);
});

test(
  'a link to a section keeps the figures',
  { url: '/page/', locale: 'en-US' },
  async ({ page }) => {
    const demo = volumesFigure(page);
    await demo.clickOnNode('node-b', 'attach');
    await page.locator('.banner').getByRole('link', { name: 'Lessons' }).click();
    await page.waitForURL(/#v1\.volumes\..*&lessons$/);
    for (const navigate of [() => page.reload(), () => page.click('[data-control="lang"]')]) {
      await Promise.all([page.waitForEvent('load'), navigate()]);
      await ready(page);
      assert.deepEqual((await demo.state()).attached, ['node-b']);
      const { y } = await page.locator('#lessons').boundingBox();
      assert.ok(y >= -1 && y < page.viewportSize().height, `${y}`);
    }
  },
);

test('a link to the state of one figure keeps the others', at('quorum/'), async ({ page }) => {
  const majority = page.locator('#majority [data-figure]');
  await majority.getByText('switch-a').first().click();
  for (const appendix of await page.locator('.appendix > summary').all()) await appendix.click();
  await page.locator('.reference td a').last().click();
  await page.waitForURL(/#v3\.majority\..*&v2\.quorum\./);
  assert.equal(await majority.getAttribute('data-outcome'), 'no-leader');
  await page.reload();
  await ready(page);
  assert.equal(await majority.getAttribute('data-outcome'), 'no-leader');
});
