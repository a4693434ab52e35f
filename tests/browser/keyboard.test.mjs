// Operates the figures with a real keyboard. Their other behavior is tested in web/embed/src/tests.
import assert from 'node:assert/strict';
import { memberStates, unfoldFigures } from './figures.mjs';
import { test, volumesFigure } from './harness.mjs';

const figureNamed = (page, slug) => page.locator(`[data-figure="${slug}"]`);
const outcome = figure => figure.getAttribute('data-outcome');
const press = (page, key) => page.keyboard.press(key);
const hasFocus = control =>
  control.evaluateAll(elements => elements.includes(document.activeElement));

/** Presses Tab, or another key, until `control` has the focus. */
async function tabTo(control, maxPresses = 60, key = 'Tab') {
  for (let count = 0; count < maxPresses; count++) {
    await press(control.page(), key);
    if (await hasFocus(control)) return;
  }
  assert.fail(`Tab never reaches ${control}`);
}

test(
  'volumes: choosing, attaching, a rejection and undo',
  { url: '/page/ja/volumes/' },
  async ({ page }) => {
    const demo = volumesFigure(page);
    const modes = demo.find('[data-control="mode"] input');
    const attachButton = node => demo.find(`[data-node="${node}"] [data-action="attach"]`);
    await demo.find('[data-action="copy-link"]').focus();
    await tabTo(modes);
    await press(page, 'ArrowRight');
    assert.notEqual(await demo.chosen('mode'), 'ReadWriteOnce', 'arrow keys change the selection');
    await press(page, 'ArrowLeft');
    assert.equal(await demo.chosen('mode'), 'ReadWriteOnce');
    assert.ok(await hasFocus(modes), 'the radio group keeps the focus');

    await demo.find('[data-action="undo"]').focus();
    await tabTo(attachButton('node-a'));
    await press(page, 'Enter');
    assert.deepEqual((await demo.state()).attached, ['node-a']);
    await tabTo(attachButton('node-b'));
    await press(page, 'Space');
    assert.equal(await demo.outcome(), 'attached-elsewhere');
    assert.ok(await hasFocus(attachButton('node-b')), 'the focus is kept');
    const ring = await attachButton('node-b').evaluate(
      button => getComputedStyle(button).outlineStyle + getComputedStyle(button).outlineWidth,
    );
    assert.doesNotMatch(ring, /^none|0px/, 'the focus ring is visible');

    for (let step = 0; step < 2; step++) {
      await demo.find('[data-action="undo"]').focus();
      await press(page, 'Enter');
    }
    assert.deepEqual((await demo.state()).attached, []);
  },
);

test(
  'node-failure: the guess, the slider, a fix and a setting',
  { url: '/page/en/node-failure/', reducedMotion: 'reduce' },
  async ({ page }) => {
    await unfoldFigures(page);
    const figure = figureNamed(page, 'node-failure');
    await page.locator('[data-action="guess"]').first().focus();
    await press(page, 'Space');
    assert.equal(await outcome(figureNamed(page, 'downtime')), 'termination-unconfirmed');

    const slider = figure.locator('[data-action="fix-time"]');
    await figure.locator('[data-action="reset"]').focus();
    await tabTo(slider);
    await press(page, 'ArrowLeft');
    assert.equal(await slider.getAttribute('aria-valuetext'), 'act after 9 min');

    await tabTo(figure.locator('[data-value="out-of-service"]'));
    await press(page, 'Enter');
    assert.equal(await outcome(figure), 'ok');
    await tabTo(figure.locator('[data-value="power"]'), 10, 'Shift+Tab');
    await press(page, 'ArrowRight');
    assert.equal(await outcome(figure), 'concurrent-writers');
  },
);

test(
  'pv-binding: betting in every round, choosing a size and inspecting a PV',
  { url: '/page/en/pv-binding/', locale: 'en' },
  async ({ page }) => {
    const figure = figureNamed(page, 'pv-binding');
    await figure.locator('[data-volume="pv-2"] button').focus();
    // After a bet the focus is on the next round, and then on the first PV.
    for (let step = 0; step < 8; step++) await press(page, 'Enter');
    await figure.locator('[data-value="10Gi"]').focus();
    await press(page, 'ArrowRight');
    assert.equal(await outcome(figure), 'invalid-quantity');
    const volume = figure.locator('[data-volume="pv-2"] button');
    await volume.focus();
    await press(page, 'Enter');
    assert.ok(await hasFocus(volume), 'the focus is kept');
  },
);

test(
  'reclaim: deleting the PVC keeps the focus',
  { url: '/page/en/reclaim/' },
  async ({ page }) => {
    const figure = figureNamed(page, 'reclaim');
    const claimButton = figure.locator('[data-action="claim"]');
    await claimButton.focus();
    await press(page, 'Enter');
    assert.equal(await outcome(figure), 'claim-in-use');
    assert.ok(await hasFocus(claimButton));
  },
);

test(
  'reclaim: reserving the Released PV keeps the focus',
  { url: '/page/en/reclaim/' },
  async ({ page }) => {
    const figure = figureNamed(page, 'reclaim');
    for (const action of ['policy', 'claim', 'pod', 'reserve']) {
      await figure.locator(`[data-action="${action}"]`).focus();
      await press(page, 'Enter');
    }
    assert.equal(await figure.locator('[data-phase="Available"]').count(), 1);
    assert.ok(await hasFocus(figure.locator('[data-action="reserve"]')));
  },
);

test(
  'late-binding: a switch toggles and keeps the focus',
  { url: '/page/en/late-binding/' },
  async ({ page }) => {
    await unfoldFigures(page);
    const figure = figureNamed(page, 'late-binding');
    await figure.locator('.suggested').focus();
    await press(page, 'Enter');
    assert.equal(await outcome(figure), 'files-wiped');
    assert.ok(
      await hasFocus(figure.locator('[data-action="claim-finalizer"][aria-checked="false"]')),
    );
    await press(page, 'Space');
    assert.equal(await outcome(figure), 'ok');
  },
);

test(
  'quorum: failing a site, moving the leader and moving a member',
  { url: '/page/en/quorum/', reducedMotion: 'reduce' },
  async ({ page }) => {
    await unfoldFigures(page);
    const quorum = figureNamed(page, 'quorum');
    await quorum.locator('[data-value="two-sites"]').focus();
    await press(page, 'ArrowRight');
    await quorum.locator('[data-domain="site-c"]').waitFor();
    const site = quorum.locator('[data-domain="site-a"]');
    await tabTo(site);
    await press(page, 'Space');
    assert.equal(await memberStates(quorum), 'down writes writes');
    await press(page, 'Enter');
    assert.equal(await memberStates(quorum), 'writes writes writes');
    assert.ok(await hasFocus(site), 'the focus is kept');

    await figureNamed(page, 'partition').locator('[data-action="reset"]').focus();
    await tabTo(figureNamed(page, 'partition').locator('[data-member="m3"]'));
    await press(page, 'Enter');
    await page.locator('[data-figure="partition"][data-leader="m3"]').waitFor();

    await tabTo(page.getByLabel('Move m2 to host-5'));
    await press(page, 'Enter');
    await page.locator('[data-domain="host-5"] [data-member="m2"]:focus').waitFor();
  },
);

test(
  'outage: an order, the search for the broken part, and reset',
  { url: '/page/ja/outage/', reducedMotion: 'reduce' },
  async ({ page }) => {
    const figure = figureNamed(page, 'outage');
    for (const order of await figure.locator('[data-action="order"]').all())
      await order.press('Enter');
    const storage = figure.locator('[data-part="storage"]');
    await tabTo(storage);
    await press(page, 'Space');
    assert.equal(await storage.getAttribute('aria-pressed'), 'true');
    assert.ok(await hasFocus(storage), 'the focus is kept');
    await figure.locator('[data-action="reset"]').focus();
    await press(page, 'Space');
    assert.equal(await outcome(figure), 'ok');
  },
);

test(
  'the first Tab reaches a link that skips the header',
  { url: '/page/en/reclaim/' },
  async ({ page }) => {
    await page.locator('#reclaim [data-action="claim"]').click();
    await page.reload();
    const url = page.url();
    await tabTo(page.getByRole('link', { name: 'Skip to content' }), 1);
    await press(page, 'Enter');
    await press(page, 'Tab');
    assert.ok(await hasFocus(page.locator('main *')));
    assert.equal(page.url(), url, 'the state of the figure stays in the URL');
  },
);
