// A smoke test of every part of the site, shared by the tests of the release and of `serve`.
import assert from 'node:assert/strict';
import { example, knownError, readDiagnosis } from '../../diagnosis/tests/browser/diagnosis.mjs';
import { ready, volumesFigure } from '../browser/harness.mjs';

/** Attaches the volume to each node in the demo of the front page. The second one is rejected. */
export async function attachToBothNodes(page) {
  await ready(page);
  const demo = volumesFigure(page);
  await demo.clickOnNode('node-a', 'attach');
  assert.equal(await demo.outcome(), 'ok');
  await demo.clickOnNode('node-b', 'attach');
  assert.equal(await demo.outcome(), 'attached-elsewhere');
}

/** Uses a lesson, the diagnosis and the error reference. `page` shows the English front page. */
export async function walkThroughSite(page) {
  await attachToBothNodes(page);
  // These lessons load one module each.
  for (const slug of ['volumes', 'rollout', 'quorum']) {
    await page.locator(`.lessons a[href$="/${slug}/"]`).click();
    await page.locator(`#${slug}[data-ready]`).waitFor({ state: 'attached' });
    await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  }

  await page.getByRole('link', { name: 'Diagnose', exact: true }).click();
  await page.locator('#why-field').fill(example('node-not-ready'));
  assert.equal((await page.evaluate(readDiagnosis)).cause, 'node-dead');
  const { rule } = await page.evaluate(readDiagnosis, knownError);
  assert.equal(rule, 'nfs-client-missing');

  const [reference] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: rule }).click(),
  ]);
  assert.match(await reference.locator('.entry').innerText(), /NFS client/);
}
