// The diagnosis page and the error reference on a slow or broken connection.
import assert from 'node:assert/strict';
import {
  delayRequests,
  openPartly,
  openSlowly,
  test,
  testFailedDownload,
} from '../../../tests/browser/harness.mjs';
import { knownError } from './diagnosis.mjs';

testFailedDownload('/page/why.html?lang=en');

test(
  'the diagnosis page has no controls without its module, and keeps text for its worker',
  {},
  async ({ page }) => {
    const releaseWorker = await delayRequests(page, /why-worker/);
    const release = await openSlowly(page, '/page/why.html?lang=en', /why-page/);
    await page.waitForLoadState('domcontentloaded');
    assert.match(await page.locator('body').innerText(), /^Tsunagu\s+Loading…$/);
    release();
    await page.locator('#why-field').fill(knownError);
    releaseWorker();
    await page.getByRole('link', { name: 'nfs-client-missing' }).waitFor();
  },
);

test('the filters of the index apply to the rows that arrive later', {}, async ({ page }) => {
  const release = await openPartly(page, 'errors/en/index.html', '<section id="nfs"');
  await page.getByLabel('Driver').selectOption('nfs');
  await page.getByLabel('Filter').pressSequentially('client-missing');
  release();
  await page.getByText('Errors shown: 1', { exact: true }).waitFor();
  assert.ok(await page.locator('[data-rule="nfs-client-missing"]').isVisible());
});

test(
  'a command can be copied as soon as it is shown',
  { permissions: ['clipboard-read', 'clipboard-write'] },
  async ({ page }) => {
    const release = await openPartly(page, 'errors/en/nfs-client-missing.html', '</main>');
    await page.getByRole('button', { name: 'Copy' }).first().click();
    release();
    await page.getByRole('button', { name: 'Copied' }).waitFor();
  },
);
