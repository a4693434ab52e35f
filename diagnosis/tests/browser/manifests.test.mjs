// The diagnosis page, as used by someone with manifests that have not been applied.
import assert from 'node:assert/strict';
import { assertAccessible, assertFitsViewport } from '../../../tests/browser/accessibility.mjs';
import { choose, site, test } from '../../../tests/browser/harness.mjs';
import { diagnoseWithCli, example, paste, readDiagnosis, why } from './diagnosis.mjs';

const manifests = example('manifests');
const recreate = '# deployment/shop, spec\nstrategy:\n  type: Recreate';
const figure = page => page.locator('.diagnosis [data-figure="rollout"]');
const clipboard = page => page.evaluate(() => navigator.clipboard.readText());
const openExample = async page => {
  await page.getByRole('button', { name: 'Manifests before they are applied' }).click();
  return page.evaluate(readDiagnosis);
};

/** Clicks the offending line, which is the Deployment's `spec:`, and starts a line below it. */
async function startLineInSpec(page) {
  // The editor scrolls to the highlighted line automatically. Wait until it is in view.
  const highlight = page.locator('.highlights rect').first();
  await page.waitForFunction(
    element => {
      const inner = element.getBoundingClientRect();
      const outer = element.closest('.editor').getBoundingClientRect();
      return inner.top >= outer.top && inner.bottom <= outer.bottom;
    },
    await highlight.elementHandle(),
  );
  const { x, y } = await highlight.boundingBox();
  await page.mouse.click(x + 150, y + 10);
  await page.keyboard.press('End');
  await page.keyboard.type('\n  ');
}

async function assertNoFinding(page) {
  assert.equal((await page.evaluate(readDiagnosis)).object, 'manifests');
  assert.equal(await page.locator('.deadlock, .fix').count(), 0);
  assert.match(await page.locator('.assumptions').innerText(), /No cluster was specified/);
}

test('a finding shows its rule, lines and fix, and can be copied', why, async ({ page }) => {
  const diagnosis = await openExample(page);
  assert.deepEqual(diagnosis, diagnoseWithCli(manifests, 'en'));
  assert.equal(await page.locator('.rule-id').innerText(), 'Can fail rolling-update-deadlock');
  assert.deepEqual(await page.locator('.evidence samp').allInnerTexts(), [
    '15 | spec:',
    '6 | accessModes: [ReadWriteOnce]',
  ]);
  assert.equal(await page.locator('.highlights :is([data-line="15"], [data-line="6"])').count(), 2);
  await page.locator('.more summary').click();
  const fixes = await page.locator('.fix').allInnerTexts();
  assert.equal(fixes.length, 2);
  assert.match(fixes[0], /Caution: .*downtime[^]*type: Recreate/);
  const unsupported = '.playback, .diagnosis a, [data-action="copy-link"]';
  assert.equal(await page.locator(unsupported).count(), 0);

  await page.locator('.fix [data-action="copy-command"]').first().click();
  await page.locator('.fix [aria-label="Copied"]').waitFor();
  assert.equal(await clipboard(page), recreate);
  await page.locator('[data-action="copy-markdown"]').click();
  await page.locator('.share').getByText('Copied').waitFor();
  assert.match(
    await clipboard(page),
    /`rolling-update-deadlock`[^]*Caution: .*\s+```yaml\n[^`]*\n     type: Recreate\n   ```\n[^]*It assumes: The default StorageClass/,
  );
});

test('the figure shows the deadlock with the pasted names', why, async ({ page }) => {
  // Diagnose arbitrary text first, so that the worker's download is not counted as a request.
  await paste(page, 'first');
  await page.locator('[data-action="clear"]').click();
  const requestCount = site().requests.length;
  await paste(page, manifests);
  const expectState = async (outcome, pods) => {
    assert.equal(await figure(page).getAttribute('data-outcome'), outcome);
    assert.deepEqual(await figure(page).locator('[data-pod] b').allInnerTexts(), pods);
    assert.equal(await figure(page).locator('.file-disk').getAttribute('aria-label'), 'uploads');
  };
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expectState('rollout-waiting', ['shop-1', 'shop-2']);
  await choose(figure(page), 'setup', 'recreate');
  await expectState('ok', ['shop-2']);
  await figure(page).locator('[data-action="reset"]').click();
  await expectState('rollout-waiting', ['shop-1', 'shop-2']);
  await figure(page).locator('[data-node="node-a"] [data-action="schedule"]').click();
  await expectState('ok', ['shop-2']);
  assert.deepEqual(site().requests.slice(requestCount), []);

  // Rename the Deployment from `shop` to `shopping`.
  await startLineInSpec(page);
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('End');
  await page.keyboard.type('ping');
  await page.evaluate(readDiagnosis);
  await expectState('rollout-waiting', ['shopping-1', 'shopping-2']);
});

const configMaps = Array.from(
  { length: 500 },
  (_, index) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: config-${index}\n---\n`,
).join('');

// The editor splits an input that is too long for its text area into chunks.
for (const [name, text, isChunked] of [
  ['short', manifests, false],
  ['long', configMaps + manifests, true],
]) {
  test(
    `typing or pasting the fix into a ${name} input removes the finding`,
    why,
    async ({ page }) => {
      assert.equal((await paste(page, text)).rule, 'rolling-update-deadlock');
      assert.equal(await page.locator('.editor.long').count(), Number(isChunked));
      await startLineInSpec(page);
      const fix = 'strategy: {type: Recreate}';
      await page.keyboard.type(fix);
      await assertNoFinding(page);

      for (const _ of fix) await page.keyboard.press('Backspace');
      // A partly deleted line can show the figure too, so wait for the final diagnosis.
      assert.equal((await page.evaluate(readDiagnosis)).rule, 'rolling-update-deadlock');
      await figure(page).waitFor();
      await paste(page, recreate);
      await assertNoFinding(page);
    },
  );
}

test('a fix that is pasted outside the field does not edit the input', why, async ({ page }) => {
  await openExample(page);
  await paste(page, recreate);
  assert.equal(await page.locator('#why-field').inputValue(), manifests);
});

test('findings that the figure does not model are shown without it', why, async ({ page }) => {
  for (const [from, to, label] of [
    ['ReadWriteOnce', 'ReadWriteOncePod', 'Will fail rolling-update-deadlock'],
    ['replicas: 1', 'replicas: 4', 'Can fail multi-attach'],
  ]) {
    await paste(page, manifests.replace(from, to));
    assert.equal(await page.locator('.rule-id').innerText(), label);
    assert.equal(await page.locator('.deadlock, .playback').count(), 0);
    await page.locator('[data-action="clear"]').click();
  }
});

for (const [locale, colorScheme] of [
  ['ja', 'dark'],
  ['en', 'light'],
]) {
  test(
    `63-character names fit at 320 px, and axe reports no violations: ${locale}, ${colorScheme}`,
    { ...why, locale, colorScheme, reducedMotion: 'reduce', viewport: { width: 320, height: 640 } },
    async ({ page }) => {
      const text = manifests.replace(/(?<=ame: )(shop|uploads)$/gm, name => name.padEnd(63, 'x'));
      await paste(page, text);
      const overflowing = await figure(page)
        .locator('.node, [data-pod], .status, .lanes')
        .evaluateAll(all =>
          all.filter(item => item.scrollWidth > item.clientWidth + 1).map(item => item.outerHTML),
        );
      assert.equal(await figure(page).locator('[data-pod]').count(), 2);
      assert.deepEqual(overflowing, []);
      await assertFitsViewport(page);
      await assertAccessible(page);
    },
  );
}
