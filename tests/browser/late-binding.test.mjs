// Keyboard tests for the `late-binding` lesson. Its other tests are in web/embed/src/tests.
import assert from 'node:assert/strict';
import { test } from './harness.mjs';

test(
  'a switch works by keyboard and keeps the focus',
  { url: '/page/#late-binding', locale: 'ja' },
  async ({ page }) => {
    const figure = page.locator('[data-lesson="late-binding"]');
    await figure.locator('.suggested').focus();
    await page.keyboard.press('Enter');
    assert.equal(await figure.getAttribute('data-outcome'), 'files-wiped');
    const focused = figure.locator(':focus');
    assert.equal(await focused.getAttribute('data-action'), 'unmount');
    assert.equal(await focused.getAttribute('aria-checked'), 'false');
    await page.keyboard.press('Space');
    assert.equal(await figure.getAttribute('data-outcome'), 'ok');
  },
);
