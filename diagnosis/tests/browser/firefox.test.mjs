// The diagnosis page in Firefox.
import assert from 'node:assert/strict';
import { site, test } from '../../../tests/browser/firefox.mjs';
import { cases, diagnoseWithCli, example, readDiagnosis, trySend } from './diagnosis.mjs';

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
