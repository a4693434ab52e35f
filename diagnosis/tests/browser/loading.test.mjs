// The diagnosis page and the error reference on a slow or broken connection.
import assert from 'node:assert/strict';
import {
  delayRequests,
  openPartly,
  openSlowly,
  removeClipboard,
  test,
  failingOnce,
  tryAgain,
} from '../../../tests/browser/harness.mjs';
import { knownError } from './diagnosis.mjs';

test(
  'a failed download of the page can be tried again',
  { url: '/page/why.html?lang=en', ...failingOnce(/why-page_bg/) },
  async ({ page }) => {
    await tryAgain(page);
    await page.locator('#why-field').waitFor();
  },
);

test(
  'a failed download of the worker can be tried again, with the same input',
  {
    url: '/page/why.html?lang=en',
    allowedErrors: /\b404\b/,
    setup: ({ page }) => page.route(/why-worker_bg/, route => route.fulfill({ status: 404 })),
  },
  async ({ page }) => {
    await page.locator('#why-field').fill(knownError);
    await page.getByRole('alert').waitFor();
    await page.unroute(/why-worker_bg/);
    await tryAgain(page);
    await page.getByRole('link', { name: 'nfs-client-missing' }).waitFor();
  },
);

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

for (const url of ['/page/why.html?lang=en', '/page/errors/en/nfs-client-missing.html'])
  test(
    `${url}: without a clipboard, Copy selects the command`,
    { url, wait: false, setup: removeClipboard },
    async ({ page }) => {
      if (url.includes('why')) await page.locator('#why-field').fill(knownError);
      await page.locator('[data-action="copy-command"]').first().click();
      const command = await page.locator('.command code').first().textContent();
      await page.waitForFunction(command => String(getSelection()) === command, command);
    },
  );
