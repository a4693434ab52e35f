// The test harness for the system Firefox. It uses Puppeteer because Playwright cannot drive it.
import assert from 'node:assert/strict';
import { after, test as nodeTest } from 'node:test';
import puppeteer from 'puppeteer-core';
import { ACTION_TIMEOUT_MS, TEST_TIMEOUT_MS, mounts, renderWithoutYielding } from './setup.mjs';
import { serve } from './server.mjs';

const browser = await puppeteer.launch({
  browser: 'firefox',
  executablePath: process.env.TSUNAGU_FIREFOX ?? '/usr/bin/firefox-esr',
  timeout: ACTION_TIMEOUT_MS,
  protocolTimeout: TEST_TIMEOUT_MS,
});
export const site = await serve(mounts);
after(() => Promise.all([browser.close(), site.close()]));

/** Defines a test whose `body` receives the interactive page at `url`. */
export const test = (name, url, body) =>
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
          ?.shadowRoot?.querySelector('div:not([class]) > .figure-container');
      while (!rendered()) await new Promise(resolve => setTimeout(resolve, 20));
    });
    await body(page);
    assert.deepEqual(errors, []);
  });
