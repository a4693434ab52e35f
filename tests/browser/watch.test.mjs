// The `tsunagu watch` page, using a recording of a real control plane with a drain, a rollout and a
// node failure.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { assertAccessible } from './accessibility.mjs';
import { knownError } from './diagnosis.mjs';
import { ACTION_TIMEOUT_MS, cliPath, isFullRun, launch, repoPath } from './setup.mjs';

const browser = await launch();
after(() => browser.close());

const shop = repoPath('docs/watch/shop.jsonl');

async function open(t, lang = 'en', context = {}, recording = shop) {
  const server = spawn(cliPath, ['watch', recording, '--no-open', '--lang', lang]);
  t.after(() => server.kill());
  const address = String(await once(server.stdout, 'data')).trim();
  const page = await browser.newPage({ reducedMotion: 'reduce', ...context });
  t.after(() => page.close());
  page.setDefaultTimeout(ACTION_TIMEOUT_MS);
  await page.goto(address);
  return { server, address, page };
}

test('only the printed URL is accepted', async t => {
  const { address } = await open(t);
  const { origin, port } = new URL(address);
  const status = async (url, headers) =>
    (await once(get(url, { headers, agent: false }), 'response'))[0].resume().statusCode;
  assert.equal(await status(address, { origin }), 200);
  for (const path of ['/', '/guess/', '/guess/recording.jsonl'])
    assert.equal(await status(origin + path), 403, path);
  assert.equal(await status(address, { host: `evil.example:${port}` }), 403);
  assert.equal(await status(address, { origin: 'https://evil.example' }), 403);
  await assert.rejects(status(address.replace('127.0.0.1', '127.0.0.2')));
});

for (const javaScriptEnabled of [true, false]) {
  test(`navigates from a stuck pod to its fix and back in time (JavaScript: ${javaScriptEnabled})`, async t => {
    const { page } = await open(t, 'en', { javaScriptEnabled });
    assert.match(await page.locator('#nodes .rejected').innerText(), /in use on node-[ab]/);
    assert.match(
      await page.locator('[data-seconds]').innerText(),
      /^6:[0-4]\d$/,
      'the countdown includes the six-minute force detach timeout',
    );
    await page.locator('#diagnostics li[data-resolution="self-resolving"] a').press('Enter');
    await page
      .locator('[data-resolution="self-resolving"] [data-action="try"]')
      .first()
      .press('Enter');
    await page.locator('.fix [data-attached="true"] [data-pod^="web-"]:not(.waiting)').waitFor();
    if (javaScriptEnabled)
      assert.equal(await page.locator(':focus').getAttribute('data-action'), 'try');

    await page.locator('[data-action="before"]').last().click();
    await page.getByRole('heading', { name: 'Nothing is waiting' }).waitFor();
    await page.locator('#nodes [data-node="node-c"]').getByText('drained').click();
    assert.match(
      await page.locator('[data-role="what-if"]').innerText(),
      /would not run\s+shop\/db-\d Its PV is restricted to zone-2/,
    );
    const label = page.locator('[data-role="what-if"] strong').first();
    const lineCount = element => {
      const range = document.createRange();
      range.selectNodeContents(element);
      return range.getClientRects().length;
    };
    assert.equal(await label.evaluate(lineCount), 1, 'the label does not wrap');
    await page.locator('[data-action="live"]').click();
    await page.getByRole('heading', { name: 'are waiting' }).waitFor();
  });
}

test('the slider rewinds, the recording downloads unchanged, and a stopped server is reported', async t => {
  const { page, server } = await open(t);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByText('Save recording').click(),
  ]);
  const lines = path =>
    readFileSync(path, 'utf8')
      .trim()
      .split('\n')
      .map(line => JSON.parse(line));
  assert.deepEqual(lines(await download.path()), lines(shop));
  await page.getByRole('slider').press('Home');
  await page.getByRole('heading', { name: 'Nothing is waiting' }).waitFor();
  await page.getByRole('slider').press('End');
  await page.getByRole('heading', { name: 'are waiting' }).waitFor();
  server.kill();
  await page.locator('#stopped').waitFor();
});

// This waits for a real timeout of the page.
test('a suspended server is reported until it resumes', { skip: !isFullRun }, async t => {
  const { page, server } = await open(t);
  t.after(() => server.kill('SIGKILL'));
  const status = page.locator('[data-action="live"]');
  server.kill('SIGSTOP');
  await page.locator('#stopped').waitFor();
  assert.equal(await status.innerText(), 'Offline');
  server.kill('SIGCONT');
  await page.locator('#stopped').waitFor({ state: 'hidden' });
  assert.equal(await status.innerText(), 'Recording');
});

test('a known error shows its rule as plain text, and the command that confirms it', async t => {
  const [header] = readFileSync(shop, 'utf8').split('\n');
  const { from: at } = JSON.parse(header);
  const metadata = { name: 'files-0', namespace: 'shop' };
  const objects = [
    {
      kind: 'Node',
      metadata: { name: 'node-a' },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    },
    {
      kind: 'PersistentVolume',
      metadata: { name: 'pv' },
      spec: { nfs: {} },
      status: { phase: 'Bound' },
    },
    {
      kind: 'PersistentVolumeClaim',
      metadata,
      spec: { volumeName: 'pv' },
      status: { phase: 'Bound' },
    },
    {
      kind: 'Pod',
      metadata,
      spec: {
        nodeName: 'node-a',
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: metadata.name } }],
      },
      status: { phase: 'Pending' },
    },
    {
      kind: 'Event',
      metadata,
      involvedObject: { kind: 'Pod', ...metadata },
      lastTimestamp: new Date(at).toISOString(),
      reason: 'FailedMount',
      message: `MountVolume.SetUp failed for volume "data" : ${knownError}`,
    },
  ];
  const changes = objects.map(object => JSON.stringify({ at, change: 'Applied', object }));
  const folder = mkdtempSync(join(tmpdir(), 'tsunagu-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const recording = join(folder, 'nfs.jsonl');
  writeFileSync(recording, [header, ...changes, ''].join('\n'));

  const { page } = await open(t, 'en', {}, recording);
  assert.equal(await page.locator('.rule-id > code').innerText(), 'nfs-client-missing');
  await page.locator('.more summary').click();
  await page.locator('.confirm [data-action="copy-command"]').waitFor();
});

for (const [lang, colorScheme, width] of [
  ['en', 'light', 1280],
  ['ja', 'dark', 360],
  ['en', 'dark', 360],
]) {
  test(`no axe violations or horizontal scrolling: ${lang}, ${colorScheme}, ${width} px`, async t => {
    const { page, address } = await open(t, lang, {
      colorScheme,
      viewport: { width, height: 3000 },
    });
    for (const query of ['', '?at=0&node=node-a&what_if=lose-zone']) {
      await page.goto(address + query);
      await assertAccessible(page, query);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    }
  });
}
