// Keyboard and screen reader support in the `volumes` figure. Its behavior is tested in
// web/embed/src/tests/volumes.rs.
import assert from 'node:assert/strict';
import { lesson, test } from './harness.mjs';

const options = { url: '/page/?lang=ja&theme=light' };

test('choosing, attaching, a rejection and undo work by keyboard', options, async ({ page }) => {
  const demo = lesson(page);
  const press = async key => {
    await page.keyboard.press(key);
    await page.evaluate(() => window.rendered());
  };
  const focused = () =>
    page.evaluate(() => {
      const element = document.activeElement;
      return [
        element.closest('[data-control]')?.dataset.control,
        element.closest('[data-node]')?.dataset.node,
        element.closest('[data-action]')?.dataset.action,
      ]
        .filter(Boolean)
        .join(' ');
    });
  const tabTo = async expected => {
    for (let count = 0; count < 60; count++) {
      await press('Tab');
      if ((await focused()) === expected) return;
    }
    assert.fail(`Tab never reaches ${expected}`);
  };
  await demo.clickAction('reset');
  await tabTo('mode');
  await press('ArrowRight');
  assert.notEqual(await demo.chosen('mode'), 'ReadWriteOnce', 'arrow keys change the selection');
  await press('ArrowLeft');
  assert.equal(await demo.chosen('mode'), 'ReadWriteOnce');
  assert.equal(await focused(), 'mode', 'the radio group keeps the focus');
  await tabTo('node-a attach');
  await press('Enter');
  assert.deepEqual((await demo.state()).attached, ['node-a']);
  await tabTo('node-b attach');
  await press('Space');
  assert.equal(await demo.outcome(), 'attached-elsewhere');
  assert.equal(await focused(), 'node-b attach');
  const ring = await demo
    .find('[data-node="node-b"] [data-action="attach"]')
    .evaluate(
      button => getComputedStyle(button).outlineStyle + getComputedStyle(button).outlineWidth,
    );
  assert.match(ring, /^(?!none|.*0px).*$/, 'the focus ring is visible');
  for (let step = 0; step < 2; step++) {
    await demo.find('[data-action="undo"]').focus();
    await press('Enter');
  }
  assert.deepEqual((await demo.state()).attached, []);
});

test(
  'the verdict and the log have ARIA roles from the start, and no button is disabled',
  options,
  async ({ page }) => {
    const demo = lesson(page);
    assert.equal(await demo.find('[data-role="verdict"]').getAttribute('role'), 'status');
    assert.equal(await demo.find('[data-role="log"]').getAttribute('role'), 'log');
    assert.equal(await demo.find('button[disabled]').count(), 0);
    assert.equal(await demo.find('button:not([type="button"])').count(), 0);
  },
);

test('opts out of automatic page translation', options, async ({ page }) => {
  assert.equal(
    await page.locator('[data-lesson]').evaluate(root => root.closest('[translate="no"]') !== null),
    true,
  );
});
