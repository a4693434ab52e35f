// The `blackout` figure with a real keyboard and layout. Its behavior is tested in
// web/embed/src/tests.
import assert from 'node:assert/strict';
import { choose, test } from './harness.mjs';

const urlFor = lang => `/page/?lang=${lang}#blackout`;
const root = page => page.locator('[data-lesson="blackout"]');
const find = (page, selector) => root(page).locator(selector);
const domain = (page, name) => find(page, `[data-domain="${name}"]`);
const outcome = page => root(page).getAttribute('data-outcome');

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

/** Runs in the page. Returns the buttons that are misplaced or too small to tap. */
const misplacedButtons = (figure, minHeight) =>
  [...figure.querySelectorAll('[data-domain]')].flatMap(button => {
    const box = button.getBoundingClientRect();
    const isMisplaced = enclosure => {
      const { left, right, top, bottom } = enclosure.getBoundingClientRect();
      const isInside = box.left > left && box.right < right && box.top > top && box.bottom < bottom;
      return isInside !== enclosure.contains(button);
    };
    const enclosures = [...figure.querySelectorAll('[data-enclosure]')];
    return box.height < minHeight || enclosures.some(isMisplaced) ? [button.dataset.domain] : [];
  });

test('each box encloses exactly its own domains', { url: urlFor('en') }, async ({ page }) => {
  for (const example of ['two-sites', 'three-sites']) {
    await choose(root(page), 'example', example);
    for (const [width, minHeight] of [
      [720, 24],
      [360, 44],
    ]) {
      await page.setViewportSize({ width, height: 900 });
      const misplaced = await root(page).evaluate(misplacedButtons, minHeight);
      assert.deepEqual(misplaced, [], `${example}, ${width} px`);
    }
  }
});
