// The error reference, and the diagnoses that link to it. All rule pages share one template, so
// only one of them is opened.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import nodeTest from 'node:test';
import { assertAccessible, assertFitsViewport } from '../../../tests/browser/accessibility.mjs';
import { cliPath, knownError, paste, why } from './diagnosis.mjs';
import { assetsOf, repoPath, site, test } from '../../../tests/browser/harness.mjs';

const rules = JSON.parse(
  execFileSync(cliPath, ['explain', '--json', '--lang', 'en'], { maxBuffer: Infinity }),
);
const nfs = rules.find(({ rule }) => rule === 'nfs-client-missing');

const withCauses = rules.flatMap(entry => [entry, ...entry.causes]);

const listed = page =>
  page.locator('[data-rule]:visible').evaluateAll(rows => rows.map(row => row.dataset.rule));
const row = (page, id) => page.locator(`[data-rule="${id}"] a`);

test('a pasted error leads to its rule, and from there to the index', why, async ({ page }) => {
  const { rule, confirm } = await paste(page, knownError);
  assert.deepEqual([rule, confirm], [nfs.rule, [nfs.confirm.summary, nfs.confirm.command]]);
  assert.deepEqual(await page.locator('.evidence samp').allInnerTexts(), [knownError]);
  assert.equal(await page.locator('.playback').count(), 0, 'the input has no object to draw');
  await assertAccessible(page, 'diagnosis');

  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: nfs.rule }).click(),
  ]);
  assert.equal(await tab.locator('h1').innerText(), nfs.title);
  await tab.getByRole('button', { name: 'Copy' }).first().click();
  await tab.getByRole('button', { name: 'Copied' }).waitFor();
  assert.equal(await tab.evaluate(() => navigator.clipboard.readText()), nfs.confirm.command);

  await tab.getByRole('link', { name: 'All errors' }).click();
  await tab.waitForURL('**/index.html');
  await tab.getByLabel('Driver').selectOption({ label: 'NFS' });
  const drivers = (await listed(tab)).map(id => withCauses.find(({ rule }) => rule === id).driver);
  assert.deepEqual([...new Set(drivers)], ['nfs']);
  // A pasted message matches even though some of its words appear in no rule.
  await tab.getByLabel('Filter').click();
  await tab.keyboard.type('mount: /mnt/x: you might need a /sbin/mount.<type> helper');
  assert.ok((await listed(tab)).includes(nfs.rule));
  // These words appear only in the rule's match patterns.
  await tab.keyboard.press('ControlOrMeta+A');
  await tab.keyboard.type('SEVERAL filesystems /sbin/mount');
  assert.deepEqual(await listed(tab), [nfs.rule]);
  assert.equal(await tab.getByRole('status').innerText(), 'Errors shown: 1');
  await assertAccessible(tab, 'filtered index');

  await row(tab, nfs.rule).click();
  await tab.locator('.entry').waitFor();
  await tab.goBack();
  await tab.getByText('Errors shown: 1', { exact: true }).waitFor();
});

test(
  'the language and the theme carry over between the site and the reference',
  { url: '/page/', locale: 'en' },
  async ({ page }) => {
    const root = page.locator('html');
    await page.getByRole('button', { name: 'Theme: auto' }).click();
    await page.getByRole('link', { name: 'Look up an error message' }).click();
    await row(page, nfs.rule).click();
    await page.getByRole('button', { name: 'Theme: light' }).click();
    await page.getByRole('link', { name: '日本語' }).click();
    await page.waitForURL(`**/page/errors/ja/${nfs.rule}.html`);
    await page.getByRole('link', { name: '診断', exact: true }).click();
    await page.locator('#why-field').waitFor();
    assert.equal(await root.getAttribute('lang'), 'ja');
    assert.equal(await root.getAttribute('data-theme'), 'dark');
  },
);

test(
  "the index opens on the most common errors, and finds Kubernetes' own",
  { url: '/page/errors/en/', wait: false },
  async ({ page }) => {
    assert.equal(await page.locator('.common li:visible').count(), 20);
    for (const [query, id] of [
      ['FailedMount', 'mount-failed'],
      ['ContainerCreating', 'mount-failed'],
      [
        'Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) web-0',
        'held-by-running-pod',
      ],
    ]) {
      await page.getByLabel('Filter').fill(query);
      assert.ok((await listed(page)).includes(id), query);
    }
    assert.equal(await page.locator('.common').isVisible(), false);
    await row(page, 'held-by-running-pod').click();
    assert.match(await page.locator('h1').innerText(), /^Multi-Attach error/);
    assert.match(await page.locator('.next-lesson').getAttribute('href'), /rollout/);
  },
);

test(
  'without JavaScript, the index lists every rule',
  { url: '/page/errors/en/', javaScriptEnabled: false },
  async ({ page }) => {
    const ids = await listed(page);
    assert.deepEqual(
      rules.filter(({ rule }) => !ids.includes(rule)),
      [],
    );
    assert.equal(await page.locator('.filters').isVisible(), false);
  },
);

for (const [lang, colorScheme] of [
  ['en', 'light'],
  ['ja', 'dark'],
]) {
  test(
    `the pages are accessible, fit 320 px and load no wasm: ${lang}, ${colorScheme}`,
    {
      url: `/page/errors/${lang}/${nfs.rule}.html`,
      wait: false,
      colorScheme,
      viewport: { width: 320, height: 700 },
      setup: () => (site().requests.length = 0),
    },
    async ({ page }) => {
      assert.equal(await page.locator('html').getAttribute('lang'), lang);
      await assertFitsViewport(page, 'rule');
      await assertAccessible(page, 'rule');
      await page.locator('.breadcrumb a').click();
      await page.waitForURL('**/index.html');
      await assertFitsViewport(page, 'index');
      // axe is slow on hundreds of rows.
      await page.locator('select').selectOption('nfs');
      await assertAccessible(page, 'index');
      assert.doesNotMatch(site().requests.join('\n'), /\.wasm/);
    },
  );
}

nodeTest('every rule has a page in both languages', () => {
  const paths = rules.flatMap(({ rule }) =>
    ['ja', 'en'].map(lang => repoPath(`dist/page/errors/${lang}/${rule}.html`)),
  );
  assert.deepEqual(
    paths.filter(path => !existsSync(path)),
    [],
  );
});

nodeTest('of all scripts and modules, only the diagnosis worker contains the catalog', () => {
  const files = ['dist/page', 'dist/embed'].flatMap(folder =>
    readdirSync(repoPath(folder), { recursive: true })
      .filter(name => /\.(js|wasm)$/.test(name))
      .map(name => `${folder}/${name}`),
  );
  assert.deepEqual(
    files.filter(file => readFileSync(repoPath(file)).includes(nfs.summary)),
    [`dist/page/${assetsOf('page')}/why-worker_bg.wasm`],
  );
});
