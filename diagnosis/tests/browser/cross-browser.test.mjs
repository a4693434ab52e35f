// The diagnosis page and the error reference in Firefox and in WebKit.
import assert from 'node:assert/strict';
import { url as playground, SETTLED } from '../../../tests/browser/playground.mjs';
import { Key, test } from '../../../tests/browser/webdriver.mjs';
import { cases, diagnoseWithCli, example, readDiagnosis, trySend } from './diagnosis.mjs';

test('the fixtures get the same diagnoses as in the CLI, in Japanese', async tab => {
  await tab.open('/page/why.html?lang=ja');
  await tab.waitFor('#why-field');
  for (const { name, text } of cases())
    assert.deepEqual(await tab.evaluate(readDiagnosis, text), diagnoseWithCli(text, 'ja'), name);
});

test('pasted input is diagnosed and cannot be sent anywhere', async tab => {
  const text = example('node-not-ready').trimEnd();
  await tab.open('/page/why.html?lang=en');
  await tab.click('#why-field');
  await tab.evaluate(readDiagnosis, text);
  // Select all, cut, and paste twice.
  for (const key of 'axvv') await tab.pressWithControl(key);
  assert.equal((await tab.evaluate(readDiagnosis)).cause, 'node-dead');
  assert.equal(await tab.value('#why-field'), `${text}\n${text}`);
  await tab.evaluate(trySend, `${tab.site.url}/leak`);
  assert.ok(!tab.site.requests.includes('/leak'));
});

test("a figure's link is diagnosed, also after a reload and after Back", async tab => {
  const expectDiagnosis = () => tab.waitForText('.diagnosis', /node-a/);
  await tab.open('/page/en/volumes/');
  await tab.click('#sharing[data-ready] [data-node="node-b"] [data-action="start-pod"]');
  await tab.click('#sharing .terminal > summary');
  await tab.follow('#sharing [data-action="diagnose"]');
  await expectDiagnosis();
  await tab.reload();
  await expectDiagnosis();
  await tab.follow('.banner .brand');
  await tab.back();
  await expectDiagnosis();
});

test('the reference finds an error, and copies its command', async tab => {
  await tab.open('/page/errors/en/index.html');
  await tab.click('.filters input');
  await tab.type('nfs-client-missing');
  await tab.waitForText('.filters [role="status"] span', /^1$/);
  await tab.follow('section [data-rule="nfs-client-missing"] a');
  await tab.click('[data-action="copy-command"]');
  await tab.waitFor('[aria-label="Copied"]');
  assert.equal(await tab.readClipboard(), await tab.text('.command code'));
  await tab.reload();
  await tab.back();
  await tab.waitFor('.filters');
});

test('kubectl why answers in the playground', async tab => {
  await tab.open(`${playground}dead-node.html`);
  await tab.click(`${SETTLED} .prompt textarea`);
  await tab.type('kubectl why', Key.ENTER);
  await tab.waitForText('.answer', /out-of-service/);
});
