// Drags pods and etcd members, with a real mouse and with a real finger.
import assert from 'node:assert/strict';
import { openFigure } from './figures.mjs';
import { host, test } from './harness.mjs';

async function center(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

const devices = {
  async mouse({ page }, from, to) {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
  },
  async touch({ page, context }, from, to) {
    const devTools = await context.newCDPSession(page);
    const send = (type, ...touchPoints) =>
      devTools.send('Input.dispatchTouchEvent', { type, touchPoints });
    await send('touchStart', from);
    await send('touchMove', { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 });
    await send('touchMove', to);
    await send('touchEnd');
  },
};

for (const [device, move] of Object.entries(devices)) {
  const options = {
    hasTouch: device === 'touch',
    viewport: { width: device === 'touch' ? 375 : 1280, height: 900 },
    reducedMotion: 'reduce',
  };
  const drag = async (fixture, figure, item, target) => {
    await figure.evaluate(figure => figure.scrollIntoView());
    await move(fixture, await center(figure.locator(item)), await center(figure.locator(target)));
  };

  test(
    `${device}: a pod is dragged to a node`,
    { url: '/page/en/volumes/', ...options },
    async fixture => {
      for (const slug of ['sharing', 'moving', 'rollout']) {
        const figure = await openFigure(fixture.page, slug);
        await drag(fixture, figure, '[data-drag]', 'h2');
        assert.equal(await figure.locator('[data-pod="web-2"], [style*="translate"]').count(), 0);
        await drag(fixture, figure, '[data-drag]', '[data-node="node-b"]');
        await figure.locator('[data-node="node-b"] [data-pod="web-2"]').waitFor();
      }
    },
  );

  test(
    `${device}: a member is dragged to another site, in an embedded figure`,
    {
      url: host(`drag-${device}.html`, '<tsunagu-demo lesson="placement"></tsunagu-demo>'),
      ...options,
    },
    async fixture => {
      const figure = fixture.page.locator('[data-figure]');
      await drag(fixture, figure, '[data-member="m1"]', '[data-domain="host-5"]');
      await figure.locator('[aria-label="site-c"] [data-member="m1"]').waitFor();
      assert.equal(await figure.locator('.single-point').count(), 0);
    },
  );
}

test('Escape cancels a drag', { url: '/page/en/volumes/' }, async ({ page }) => {
  const figure = page.locator('#sharing');
  await figure.scrollIntoViewIfNeeded();
  await figure.locator('[data-drag]').hover();
  await page.mouse.down();
  await figure.locator('[data-node="node-b"] header').hover({ force: true });
  await page.locator('[data-dragging]').waitFor();
  await page.keyboard.press('Escape');
  await page.mouse.up();
  assert.equal(await page.locator('[data-pod="web-2"], [data-dragging]').count(), 0);
});
