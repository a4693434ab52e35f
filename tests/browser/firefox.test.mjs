// The same page in the machine's own Firefox, which Playwright cannot drive and Puppeteer can.
import assert from 'node:assert/strict';
import { after, test as nodeTest } from 'node:test';
import puppeteer from 'puppeteer-core';
import { mounts } from './ground.mjs';
import { cases, commandLine, example, send, shown } from './pastes.mjs';
import { serve } from './server.mjs';

const tsunagu = commandLine();
const browser = await puppeteer.launch({ browser: 'firefox', executablePath: process.env.TSUNAGU_FIREFOX ?? '/usr/bin/firefox-esr', timeout: 120_000 });
const site = await serve(mounts, { isolated: false });
after(() => Promise.all([browser.close(), site.close()]));

const test = (name, url, body) => nodeTest(name, { timeout: 400_000 }, async t => {
  const page = await browser.newPage();
  t.after(() => page.close());
  const faults = [];
  page.on('pageerror', ({ message }) => /leak|Content-Security-Policy/.test(message) || faults.push(message));
  await page.setViewport({ width: 740, height: 900 });
  await page.goto(site.url + url);
  await page.evaluate(async () => {
    const drawn = () => document.querySelector('#tsunagu > .page') ?? document.querySelector('tsunagu-demo')?.shadowRoot?.querySelector('div:not([class]) > .shown');
    while (!drawn()) await new Promise(done => setTimeout(done, 20));
  });
  await body(page);
  assert.deepEqual(faults, []);
});

test('every case is answered as the command line answers it, in Japanese', '/page/?lang=ja#why', async page => {
  for (const { name, text } of cases()) assert.deepEqual(await page.evaluate(shown, text), tsunagu(text, 'ja'), name);
});

test('a paste from the clipboard is answered, and cannot be sent', '/page/?lang=en#why', async page => {
  const text = example('dead-node').trimEnd();
  await page.evaluate(shown, text);
  await page.keyboard.down(process.platform === 'darwin' ? 'Meta' : 'Control');
  for (const key of 'axvv') await page.keyboard.press(key);
  assert.equal((await page.evaluate(shown)).cause, 'node-dead');
  assert.equal(await page.evaluate(() => document.querySelector('#why-field').value), `${text}\n${text}`);
  await page.evaluate(send, `${site.url}/leak`);
  assert.ok(!site.asked.includes('/leak'));
});

for (const [slug, most] of Object.entries({ volumes: 600, 'node-death': 620, 'rule-book': 680, reclaim: 480, 'late-binding': 640, quorum: 520, blackout: 640 })) {
  test(`${slug} answers a press, on one screen`, `/page/?lang=en#${slug}`, async page => {
    const verdict = () => page.$eval('[data-role="verdict"]', one => one.textContent);
    const before = await verdict();
    await page.click({ 'node-death': '[data-value="6"]', quorum: '[data-domain="site-a"] b' }[slug] ?? '.lesson .next');
    assert.notEqual(await verdict(), before);
    const height = await page.$eval('.lesson', one => one.offsetHeight);
    assert.ok(height <= most, `${height} px`);
  });
}

test('the element answers a press', '/one.html', async page => {
  await page.click('tsunagu-demo >>> [data-node="node-b"] [data-action="attach"]');
  assert.ok(await page.$('tsunagu-demo >>> [data-outcome="attached-elsewhere"]'));
});
