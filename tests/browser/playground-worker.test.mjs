// The page stays usable while its engine hangs or crashes.
import assert from 'node:assert/strict';
import { assertAccessible } from './accessibility.mjs';
import { isFullRun, ready, replaced, sample, test } from './harness.mjs';
import { ENDLESS, OVERFLOW, challenge, pages } from './hostile.mjs';
import {
  SETTLED,
  challengeLink,
  enterEditor,
  laptop,
  lastOutput,
  link,
  prompt,
  settled,
  type,
  url,
} from './playground.mjs';

/** The notice for the commands of a `link`, whose times are made up. */
const OTHER_TIMING = /The simulator or the challenge has changed [^.]* may differ\./;

const free = { ...laptop, url: `${url}example.html` };
const stop = page => page.getByRole('button', { name: 'Stop' });
const notices = page => page.locator(`${SETTLED} .notices`).innerText();

const countMessages = ({ page }) =>
  page.addInitScript(() => {
    window.messages = 0;
    window.Worker = class extends Worker {
      constructor(url) {
        super(url);
        this.addEventListener('message', () => window.messages++);
      }
    };
  });

test(
  'Ctrl-C ends a command and its worker, and loses nothing else',
  free,
  async ({ page, context }) => {
    await type(page, 'kubectl cordon node-b');
    await enterEditor(page);
    await context.setOffline(true);
    const closed = new Promise(resolve => page.workers()[0].on('close', resolve));
    await prompt(page).pressSequentially(
      `kubectl cordon node-c; ${ENDLESS}\nkubectl cordon node-a\n`,
    );
    await page.getByText('Running… kubectl cordon node-c').waitFor();
    await enterEditor(page);
    await page.keyboard.type('# meanwhile');
    await prompt(page).press('Control+c');
    await page.getByText('Stopped with Ctrl-C').waitFor();
    await closed;
    await assertAccessible(page);
    await prompt(page).press('ArrowUp');
    assert.equal(await prompt(page).inputValue(), 'kubectl cordon node-a');
    await prompt(page).clear();
    assert.match(
      await type(page, 'kubectl get nodes | grep Disabled; tail -n 1 app.yaml'),
      /^node-b.*\n# meanwhile\n$/,
    );
  },
);

test('a reply keeps what was typed in the editor while it ran', free, async ({ page }) => {
  await page.workers()[0].evaluate(() => {
    const [post, held] = [postMessage, []];
    self.postMessage = reply => held.push(reply);
    self.release = () => {
      self.postMessage = post;
      held.forEach(reply => postMessage(reply));
    };
  });
  await page.keyboard.type('tail -n 1 app.yaml\n');
  await enterEditor(page);
  await page.keyboard.type('# later');
  await page.workers()[0].evaluate(() => self.release());
  assert.match(await lastOutput(page), /1Gi/);
  await page.reload();
  await ready(page);
  assert.equal(await type(page, 'tail -n 1 app.yaml'), '# later\n');
});

for (const [line, message] of [
  [OVERFLOW, /crashed/],
  [ENDLESS, /did not finish in 30 seconds/],
].slice(0, isFullRun ? 2 : 1))
  test(`the work is replayed without ${line}`, free, async ({ page }) => {
    await type(page, 'name=kept');
    await type(page, line);
    assert.match(await notices(page), message);
    assert.equal(await type(page, 'echo $name'), 'kept\n');
  });

for (const [name, address, message, inputs] of [
  ['command', link(['ls', ENDLESS, 'ls']), /replay stopped before/, 1],
  [
    'check',
    challengeLink(challenge({ checks: [{ text: 'a', command: ENDLESS }] })),
    /will not run again/,
    0,
  ],
])
  test(
    `a reload does not run a link's endless ${name} again`,
    { url: address, wait: false, setup: countMessages },
    async ({ page }) => {
      await replaced(page);
      if (inputs) {
        // The worker has loaded, and reached the second input.
        await page.waitForFunction(() => window.messages === 3);
        await stop(page).click();
        await settled(page);
        // A second Ctrl-C must not discard the rest.
        await prompt(page).press('Control+c');
        await settled(page);
      }
      await page.reload();
      await ready(page);
      assert.match(await notices(page), message);
      assert.doesNotMatch(await notices(page), /30 seconds/);
      assert.equal(await page.locator('[data-status]').count(), inputs);
      await page.getByRole('button', { name: 'Try again' }).click();
      await stop(page).waitFor();
    },
  );

// `cargo xtask bench playground` measures their pauses.
for (const [name, address] of new Set([
  ...sample(pages, 9),
  ...pages.filter(([name]) => name.startsWith('HTML in every')),
]))
  test(
    `the page survives ${name}`,
    {
      ...laptop,
      url: address,
      wait: false,
      // The demo is built without the diagnosis, whose own tests cover its answer.
      allowedErrors: /^404: .*why-worker/,
      setup: ({ page }) =>
        page.addInitScript(() => (window.alert = () => console.error('a script has run'))),
    },
    async ({ page }) => {
      await replaced(page);
      // It must not be refused for another reason.
      assert.match(
        (await page.locator('.notices').innerText()).replace(OTHER_TIMING, '').trim(),
        name.includes('compression') ? /^$|damaged|more than/ : /^$|crashed|reached its limit/,
      );
      await prompt(page).click();
      await page.keyboard.type('typed');
      assert.equal(await prompt(page).inputValue(), 'typed');
      if (name.startsWith('HTML'))
        await page.getByText('<img src=x').first().waitFor({ state: 'attached' });
      await page.keyboard.press('Control+c');
      await settled(page);
      assert.equal(await page.locator('.playground :is([src], script, [href*=alert])').count(), 0);
    },
  );
