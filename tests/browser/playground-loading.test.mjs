// The playground keeps the reader's input while its engine downloads, and if that fails.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  assetsOf,
  failingOnce,
  host,
  loadingLabel,
  mounts,
  openSlowly,
  ready,
  repoPath,
  site,
  test,
  tryAgain,
} from './harness.mjs';
import { laptop, lastOutput, link, outcome, phone, prompt, type, url } from './playground.mjs';

const ENGINE = /engine-worker_bg/;
const MODULE = /playground_bg/;
const embedded = (name, attributes = '') =>
  host(name, `<tsunagu-demo lesson="playground" lang="en" ${attributes}></tsunagu-demo>`);
const progressBar = page => page.getByRole('progressbar', { name: 'Loading the simulator' });
const deletePod = page => page.getByRole('button', { name: 'Delete the pod' });
/** Gives the first worker a module that is not valid. */
const failFirstWorker = page =>
  page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function () {
      Worker.prototype.postMessage = postMessage;
      this.postMessage(new Blob());
    };
  });

for (const [name, intro, deadNode] of [
  ['site', url, `${url}dead-node.html`],
  ['embed', embedded('intro.html'), embedded('dead-node.html', 'challenge="dead-node"')],
]) {
  test(
    `${name}: the first button keeps its tap, and further taps do not reach the next button`,
    phone,
    async ({ page }) => {
      const release = await openSlowly(page, intro, MODULE);
      for (let tap = 0; tap < 3; tap++) await deletePod(page).tap();
      assert.equal(await page.locator('.queued').innerText(), 'Delete the pod');
      assert.equal(await loadingLabel(page.locator('.prerendered')), 'Loading…');
      release();
      await page.locator('.headline').getByText('Data was lost').waitFor();
      await page.waitForTimeout(500);
      assert.equal(await outcome(page), 'lost');
      assert.equal(await page.locator('[data-status]', { hasText: 'kubectl delete' }).count(), 1);
    },
  );

  test(
    `${name}: the introduction needs no engine, and the first challenge waits for it`,
    laptop,
    async ({ page }) => {
      const requested = page.waitForRequest(ENGINE);
      const release = await openSlowly(page, intro, ENGINE);
      await requested;
      await deletePod(page).click();
      await page.locator('.headline').getByText('Data was lost').waitFor();
      assert.equal(await progressBar(page).count(), 0);
      await page.locator('.headline').getByRole('button', { name: 'Undo' }).click();
      await page
        .locator('.headline')
        .getByRole('button', { name: /challenge/ })
        .click();
      await progressBar(page).waitFor();
      release();
      await page.locator('.step .command').click();
      await page.locator('[data-status="success"]').waitFor();
      assert.equal(await progressBar(page).count(), 0);
    },
  );

  test(
    `${name}: the introduction works although the engine has failed to download`,
    { ...laptop, url: intro, ...failingOnce(ENGINE) },
    async ({ page }) => {
      await deletePod(page).click();
      await page.locator('.headline').getByText('Data was lost').waitFor();
      await page.getByText('Skip to free play').click();
      await tryAgain(page);
      await ready(page);
      assert.match(await type(page, 'kubectl get pods'), /db-0/);
    },
  );

  test(`${name}: a bar shows how much of the engine has arrived`, laptop, async ({ page, t }) => {
    const [build, root] = name === 'site' ? ['page', '/page'] : ['embed', '/tsunagu'];
    const prefix = `${assetsOf(build)}/engine-worker_`;
    const engine = readFileSync(repoPath(`dist/${build}/${prefix}bg.wasm`));
    const { promise: until, resolve: release } = Promise.withResolvers();
    const pause = { before: engine.subarray(engine.length / 2), until };
    mounts.unshift({ at: `${root}/${prefix}`, from: { 'bg.wasm': engine }, pause });
    t.after(() => mounts.shift());
    await page.goto(site().url + deadNode);
    await page.locator('progress[value^="0.49"], progress[value="0.5"]').waitFor();
    assert.ok(await page.locator('.task').getByText('node-a died ten minutes ago').isVisible());
    release();
    await ready(page);
    assert.equal(await progressBar(page).count(), 0);
  });

  test(
    `${name}: the task can be read, and typing goes on after loading`,
    laptop,
    async ({ page }) => {
      const release = await openSlowly(page, deadNode, ENGINE);
      await page.locator('.task').getByText('node-a died ten minutes ago').waitFor();
      await page.locator('.pod', { hasText: 'Terminating' }).waitFor();
      await prompt(page).click();
      await page.keyboard.type('echo eary');
      for (const key of ['Tab', 'ArrowLeft']) await page.keyboard.press(key);
      release();
      await ready(page);
      await page.keyboard.type('l\n');
      assert.equal(await lastOutput(page), 'early\n');
    },
  );

  test(`${name}: a slow start keeps the prerendered screen`, laptop, async ({ page }) => {
    // The worker has loaded, but does not get the request to open the challenge yet.
    await page.addInitScript(() => {
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (...args) {
        if (!ArrayBuffer.isView(args[0])) return postMessage.apply(this, args);
        Worker.prototype.postMessage = postMessage;
        window.release = () => this.postMessage(...args);
      };
    });
    await page.goto(site().url + deadNode);
    await page.waitForFunction(() => 'release' in window);
    await page.waitForTimeout(3_000);
    assert.ok(await page.locator('.task').getByText('node-a died ten minutes ago').isVisible());
    assert.ok(await page.locator('.pod').isVisible());
    await page.evaluate('window.release()');
    await ready(page);
    assert.equal(await outcome(page), 'unsolved');
  });

  test(
    `${name}: a failed download can be tried again, and runs the commands that were entered`,
    { ...laptop, url: deadNode, ...failingOnce(ENGINE) },
    async ({ page }) => {
      await prompt(page).click();
      await page.keyboard.type('name=kept\necho $name\necho unfini');
      await page.locator('.output .queued', { hasText: 'echo $name' }).waitFor();
      await tryAgain(page);
      await page.locator('[data-status] > pre', { hasText: 'kept' }).waitFor();
      await page.keyboard.type('shed\n');
      assert.equal(await lastOutput(page), 'unfinished\n');
      assert.equal(
        await page.getByText('could not be loaded').filter({ visible: true }).count(),
        0,
      );
    },
  );

  for (const [load, failure] of [
    ['the download of the page', failingOnce(MODULE)],
    ['the download of the engine', failingOnce(ENGINE)],
    ['the start of the engine', { wait: false, setup: ({ page }) => failFirstWorker(page) }],
  ])
    test(
      `${name}: Back repeats ${load}, which WebKit cancels when the page is left`,
      { ...laptop, url: deadNode, ...failure },
      async ({ page }) => {
        const notice = page.getByText('could not be loaded').filter({ visible: true });
        await notice.waitFor();
        await page.evaluate(() =>
          dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })),
        );
        await ready(page);
        assert.match(await type(page, 'kubectl get pods'), /Terminating/);
        assert.equal(await notice.count(), 0);
      },
    );
}

for (const lang of ['ja', 'en'])
  test(
    `the engine answers the introduction as the generator did: ${lang}`,
    laptop,
    async ({ page }) => {
      const script = `${site().url}/page/${assetsOf('page')}/playground.js`;
      await page.route(script, async route => {
        const response = await route.fetch();
        const withoutReplies = `window.computed = introReplies.${lang}; delete introReplies.${lang};`;
        await route.fulfill({ response, body: (await response.text()) + withoutReplies });
      });
      await page.addInitScript(() => {
        window.replies = [];
        window.Worker = class extends Worker {
          constructor(url) {
            super(url);
            this.addEventListener(
              'message',
              ({ data }) => data.length && window.replies.push(data),
            );
          }
        };
      });
      await page.goto(`${site().url}/page/${lang}/playground/`);
      await ready(page);
      for (const next of ['lost', 'ok']) {
        await page.locator('.headline .button').click();
        await page.locator(`[data-outcome="${next}"]`).waitFor();
      }
      const { computed, replies } = await page.evaluate(() => ({
        computed: window.computed.toHex(),
        replies: window.replies.map(reply => reply.toHex()),
      }));
      // Postcard encodes a list as its length and its items.
      assert.equal(computed, `03${replies.join('')}`);
    },
  );

test('a command of the task is kept, and runs once', laptop, async ({ page }) => {
  const release = await openSlowly(page, `${url}first-volume.html`, ENGINE);
  const command = page.locator('.step .command');
  const line = await command.innerText();
  for (let click = 0; click < 2; click++) await command.click();
  release();
  await page.locator('[data-status="success"]', { hasText: line }).waitFor();
  await page.waitForTimeout(500);
  assert.equal(await page.locator('[data-status]').count(), 1);
});

test('nothing can rewind saved work before it is shown', laptop, async ({ page }) => {
  const rewinders = page.locator('[data-action="undo"], [data-action="reset"]');
  const release = await openSlowly(page, `${url}wrong-zone.html`, ENGINE);
  await page.locator('.recording').waitFor();
  assert.equal(await rewinders.filter({ visible: true }).count(), 0);
  release();
  await ready(page);
  assert.equal(await rewinders.filter({ visible: true }).count(), 2);
});

test('a second tap does not close the list that the first will open', phone, async ({ page }) => {
  const release = await openSlowly(page, `${url}dead-node.html`, ENGINE);
  for (let tap = 0; tap < 2; tap++) await page.locator('[data-action="course"]').tap();
  release();
  await page.locator('.course').waitFor();
  await page.waitForTimeout(500);
  assert.ok(await page.locator('.course').isVisible());
});

test(
  "a link with commands does not show the challenge's opening state",
  laptop,
  async ({ page }) => {
    const address = link(['kubectl cordon node-b']).replace('#', 'example.html#');
    const release = await openSlowly(page, address, ENGINE);
    await page.locator('.recording').waitFor();
    assert.equal(await page.locator('.machine').count(), 0);
    release();
    assert.match(await lastOutput(page), /cordoned/);
  },
);

test('a link to another challenge leaves the screen and its clicks', laptop, async ({ page }) => {
  const release = await openSlowly(page, url, MODULE);
  await deletePod(page).click();
  await page.getByText('Skip to free play').click();
  await deletePod(page).waitFor({ state: 'detached' });
  await page.keyboard.type('kubectl get pods\n');
  release();
  assert.match(await lastOutput(page), /db-0/);
});

test(
  'an engine that arrives damaged can be tried again, with what was typed',
  {
    ...laptop,
    url: `${url}example.html`,
    wait: false,
    setup: ({ page }) => page.route(ENGINE, route => route.fulfill({ body: 'no' }), { times: 1 }),
  },
  async ({ page }) => {
    await page.getByText('The simulator could not be loaded').waitFor();
    await page.keyboard.type('echo kept');
    await tryAgain(page);
    await prompt(page).press('Enter');
    assert.equal(await lastOutput(page), 'kept\n');
  },
);
