// Runs the page in the system Firefox. This uses Puppeteer because Playwright cannot drive it.
import assert from 'node:assert/strict';
import { after, test as nodeTest } from 'node:test';
import puppeteer from 'puppeteer-core';
import {
  ACTION_TIMEOUT_MS,
  TEST_TIMEOUT_MS,
  host,
  mounts,
  renderWithoutYielding,
} from './setup.mjs';
import { cases, diagnoseWithCli, example, trySend, readDiagnosis } from './diagnosis.mjs';
import { maxHeights, pathOf } from './figures.mjs';
import { serve } from './server.mjs';

const browser = await puppeteer.launch({
  browser: 'firefox',
  executablePath: process.env.TSUNAGU_FIREFOX ?? '/usr/bin/firefox-esr',
  timeout: ACTION_TIMEOUT_MS,
  protocolTimeout: TEST_TIMEOUT_MS,
});
const site = await serve(mounts);
after(() => Promise.all([browser.close(), site.close()]));

const test = (name, url, body) =>
  nodeTest(name, { timeout: TEST_TIMEOUT_MS }, async t => {
    const page = await browser.newPage();
    t.after(() => page.close());
    const errors = [];
    page.on('pageerror', ({ message }) => {
      // One test sends requests to `/leak` on purpose, and Firefox reports that it blocked them.
      if (!/leak|Content-Security-Policy/.test(message)) errors.push(message);
    });
    page.setDefaultTimeout(ACTION_TIMEOUT_MS);
    await page.evaluateOnNewDocument(renderWithoutYielding);
    await page.setViewport({ width: 740, height: 900 });
    await page.goto(site.url + url);
    await page.evaluate(async () => {
      const rendered = () =>
        document.querySelector('#tsunagu > .page, .figure[data-ready]') ??
        document
          .querySelector('tsunagu-demo')
          ?.shadowRoot?.querySelector('div:not([class]) > .lesson-container');
      while (!rendered()) await new Promise(resolve => setTimeout(resolve, 20));
    });
    await body(page);
    assert.deepEqual(errors, []);
  });

test(
  'the fixtures get the same diagnoses as in the CLI, in Japanese',
  '/page/why.html?lang=ja',
  async page => {
    for (const { name, text } of cases())
      assert.deepEqual(await page.evaluate(readDiagnosis, text), diagnoseWithCli(text, 'ja'), name);
  },
);

test(
  'pasted input is diagnosed and cannot be sent anywhere',
  '/page/why.html?lang=en',
  async page => {
    const text = example('node-not-ready').trimEnd();
    await page.evaluate(readDiagnosis, text);
    await page.keyboard.down(process.platform === 'darwin' ? 'Meta' : 'Control');
    // Select all, cut, and paste twice.
    for (const key of 'axvv') await page.keyboard.press(key);
    assert.equal((await page.evaluate(readDiagnosis)).cause, 'node-dead');
    assert.equal(
      await page.evaluate(() => document.querySelector('#why-field').value),
      `${text}\n${text}`,
    );
    await page.evaluate(trySend, `${site.url}/leak`);
    assert.ok(!site.requests.includes('/leak'));
  },
);

test('every figure responds to a click and fits on one screen', '/page/en/', async page => {
  for (const [slug, { wide }] of Object.entries(maxHeights)) {
    await page.goto(site.url + pathOf(slug, 'en'));
    const figure = await page.waitForSelector(`[data-ready] [data-lesson="${slug}"]`);
    const text = () => figure.evaluate(element => element.textContent);
    const before = await text();
    await (await figure.$('.suggested')).click();
    assert.notEqual(await text(), before, slug);
    const height = await figure.evaluate(element => element.offsetHeight);
    assert.ok(height <= wide, `${slug}: ${height} px`);
  }
});

test('<tsunagu-demo> responds to a click', '/one.html', async page => {
  for (const node of ['node-a', 'node-b'])
    await page.click(`tsunagu-demo >>> [data-node="${node}"] [data-action="attach"]`);
  assert.ok(await page.$('tsunagu-demo >>> [data-outcome="attached-elsewhere"]'));
});

const embedded =
  '<tsunagu-demo lesson="playground" challenge="wrong-zone" lang="en"></tsunagu-demo>';
test(
  'an embedded playground is solved in its editor',
  host('playground.html', embedded),
  async page => {
    // `waitForSelector` does not notice a change inside a shadow root.
    const find = selector =>
      page.waitForFunction(
        selector => document.querySelector('tsunagu-demo').shadowRoot.querySelector(selector),
        { polling: 50 },
        selector,
      );
    const click = async selector => (await find(selector)).click();
    await click('.prompt textarea');
    await page.keyboard.type('kubectl get pvc d');
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    assert.match(await (await find('.output pre')).evaluate(it => it.textContent), /data +Bound/);
    await click('[data-action="expand"]');
    await find(':popover-open');
    await click('.panes [data-action="editor"]');
    await click('.cm-scroller');
    await page.keyboard.down('Control');
    await page.keyboard.press('End');
    await page.keyboard.up('Control');
    // The line with the zone is the tenth from the end.
    for (const key of [...Array(9).fill('ArrowUp'), 'End', 'Backspace', '1'])
      await page.keyboard.press(key);
    await page.keyboard.down('Control');
    await page.keyboard.press('Enter');
    await page.keyboard.up('Control');
    await find('[data-outcome="solved"]');
  },
);
