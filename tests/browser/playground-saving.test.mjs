// Nothing that is typed in the playground is lost.
import assert from 'node:assert/strict';
import { ready, site, test } from './harness.mjs';
import { host } from './setup.mjs';
import {
  SETTLED,
  at,
  click,
  enterEditor,
  fileText,
  lastOutput,
  link,
  open,
  openEditor,
  prompt,
  replaceInFile,
  type,
} from './playground.mjs';

const embedded = {
  url: host('steps.html', '<tsunagu-demo state="v5.playground.example"></tsunagu-demo>'),
};
const transcript = page => page.locator(`${SETTLED} .output`).innerText();

async function typeInEditor(page, text) {
  await enterEditor(page);
  await page.keyboard.type(text);
}

async function reload(page) {
  await page.reload();
  await ready(page);
}

test('a reload keeps the draft, the prompt and the history', at('example'), async ({ page }) => {
  await type(page, 'kubectl cordon node-b');
  await page.keyboard.type('kubectl unc');
  await typeInEditor(page, '# draft');
  await reload(page);
  assert.match(await fileText(page), /# draft$/);
  assert.match(await transcript(page), /node-b cordoned/);
  assert.equal(await prompt(page).inputValue(), 'kubectl unc');
  await prompt(page).press('ArrowUp');
  assert.equal(await prompt(page).inputValue(), 'kubectl cordon node-b');
});

test('Back and Forward keep the draft of each challenge', at('dead-node'), async ({ page }) => {
  const original = await fileText(page);
  await open(page, 'A PVC stays Pending');
  await typeInEditor(page, '# draft');
  await page.goBack();
  await page.getByRole('heading', { name: 'A node is dead' }).waitFor();
  assert.equal(await fileText(page), original);
  await page.goForward();
  await page.getByRole('heading', { name: 'A PVC stays Pending' }).waitFor();
  assert.match(await fileText(page), /uploads[^]*# draft$/);
});

test(
  'a read-only command after a rewind keeps the edit and the future',
  at('example'),
  async ({ page }) => {
    await replaceInFile(page, 'replicas: 1', 'replicas: 2');
    await click(page, 'apply');
    await click(page, 'undo');
    assert.doesNotMatch(await type(page, 'kubectl get po'), /db-1/);
    assert.match(await fileText(page), /replicas: 2/);
    await reload(page);
    await click(page, 'redo');
    assert.match(await type(page, 'kubectl get po'), /db-1/);
  },
);

test('a challenge continues after a visit to another', at('pending-pvc'), async ({ page }) => {
  await type(page, 'kubectl delete pvc uploads');
  await typeInEditor(page, '# draft');
  await open(page, 'A rollout never finishes');
  assert.doesNotMatch((await transcript(page)) + (await fileText(page)), /uploads|draft/);
  await open(page, 'A PVC stays Pending');
  assert.match((await transcript(page)) + (await fileText(page)), /deleted[^]*# draft$/);
});

test(
  'a file that is too large stays, and the old one is not applied',
  at('example'),
  async ({ page }) => {
    await replaceInFile(page, /$/, '# comment\n'.repeat(7000));
    await click(page, 'apply');
    assert.match(await page.locator('.notices').innerText(), /app.yaml.*64,000 bytes/);
    assert.doesNotMatch(await transcript(page), /unchanged|configured/);
    await reload(page);
    assert.ok((await fileText(page)).length > 70_000);
    await openEditor(page);
    await click(page, 'revert');
    await click(page, 'apply');
    // kubectl sends a patch every time, because the volumeClaimTemplates omit their defaults.
    assert.match(await lastOutput(page), /db configured/);
  },
);

for (const [name, block] of Object.entries({
  full: () => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  },
  blocked: () =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError');
      },
    }),
})) {
  const options = { ...at('pending-pvc'), setup: ({ page }) => page.addInitScript(block) };
  test(
    `${name} storage is reported, and the work lasts as long as the page`,
    options,
    async ({ page }) => {
      await type(page, 'kubectl cordon node-b');
      assert.match(await page.locator('.notices').innerText(), /blocked or full/);
      await open(page, 'Free play');
      await open(page, 'A PVC stays Pending');
      assert.match(await transcript(page), /node-b cordoned/);
    },
  );
}

test(
  'a link is made on request, and opening it overwrites nothing',
  at('example'),
  async ({ page }) => {
    await type(page, 'echo shared');
    await typeInEditor(page, '# shared');
    assert.match(page.url(), /example.html$/);
    await click(page, 'copy-link');
    await page.getByText('The link is copied').waitFor();
    const address = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(address, /#v5\.playground\.example~/);
    await type(page, 'echo mine');
    await page.goto(address);
    await page.getByText('You have opened a link').waitFor();
    assert.match(await fileText(page), /# shared$/);
    await type(page, 'echo continued');
    await reload(page);
    assert.match(await transcript(page), /^(?![^]*mine)[^]*shared[^]*continued/);
    await page.getByRole('link', { name: 'Return to it' }).click();
    await page.getByText('$ echo mine').waitFor();
    assert.doesNotMatch(await transcript(page), /continued/);
  },
);

test('a link with a Secret is copied only after a warning', at('example'), async ({ page }) => {
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await page.evaluate(() => navigator.clipboard.writeText('earlier'));
  await type(page, 'kubectl create secret generic db --from-literal password=x');
  await click(page, 'copy-link');
  await page.getByText('contains a Secret').waitFor();
  assert.equal(await clipboard(), 'earlier');
  await click(page, 'copy-anyway');
  await page.getByText('The link is copied').waitFor();
  assert.match(await clipboard(), /playground/);
});

test(
  'a hostile link injects nothing, and a bad one is refused',
  { url: link(["cat '<img src=x>'"]) },
  async ({ page }) => {
    assert.match(await transcript(page), /can't open '<img src=x>'/);
    await page.goto(site().url + link(Array(600).fill('ls')));
    await page.getByText('damaged or too large').waitFor();
    await type(page, 'echo kept');
    await reload(page);
    assert.match(await transcript(page), /kept/);
    await page.goto(site().url + link(['ls'], 99));
    await page.getByText('another version').waitFor();
  },
);

for (const [name, damage] of [
  ['of another version', { version: 1 }],
  ['that are damaged', { steps: 'x' }],
])
  test(`saved commands ${name} stay until a change`, at('example'), async ({ page }) => {
    const key = 'tsunagu.playground.work.example';
    const saved = async () => JSON.parse(await page.evaluate(key => localStorage[key], key));
    await type(page, 'kubectl cordon node-b');
    const work = { ...(await saved()), ...damage };
    await page.evaluate(([key, work]) => (localStorage[key] = JSON.stringify(work)), [key, work]);
    await page.reload();
    await page.getByText('could not be replayed').waitFor();
    await prompt(page).press('Enter');
    await click(page, 'undo');
    await type(page, 'kubectl get pods');
    assert.equal((await saved()).steps, work.steps);
    assert.match(await page.locator('.notices').innerText(), /your next change replaces them/);

    for (const line of ['kubectl cordon node-c', 'echo later']) await type(page, line);
    await page.reload();
    assert.match(await transcript(page), /node-c cordoned[^]*later/);
  });

test(
  'the host is told the state on the screen, not the commands that were not replayed',
  embedded,
  async ({ page }) => {
    await type(page, 'kubectl cordon node-b');
    await page.addInitScript(() => {
      const key = 'tsunagu.playground.work.example';
      localStorage[key] = JSON.stringify({ ...JSON.parse(localStorage[key]), version: 1 });
      addEventListener('tsunagu:step', event => (window.code = event.detail.state));
    });
    await reload(page);
    assert.equal(await page.evaluate('code'), 'v5.playground.example');
    await type(page, 'echo now');
    await page.goto(site().url + at(await page.evaluate('code')).url);
    assert.match(await transcript(page), /echo now/);
  },
);

test(
  'a host that writes the state back does not move the work elsewhere',
  embedded,
  async ({ page }) => {
    await page.evaluate(() =>
      addEventListener('tsunagu:step', it => it.target.setAttribute('state', it.detail.state)),
    );
    for (const line of ['echo one', 'echo two']) await type(page, line);
    await reload(page);
    assert.match(await transcript(page), /one[^]*two/);
  },
);

test('a second tab continues the work of the first', at('example'), async ({ page, context }) => {
  const other = await context.newPage();
  await other.goto(page.url());
  await ready(other);
  await type(other, 'echo one');
  await page.getByText('$ echo one').waitFor();
});

test('Reset warns first, and returns the focus', at('example'), async ({ page }) => {
  await type(page, 'kubectl cordon node-b');
  await click(page, 'reset');
  await page.getByText('only until you change something').waitFor();
  await page.locator('[data-action="close"]').press('Enter');
  assert.match(await transcript(page), /cordoned/);
  await page.keyboard.press('Enter');
  await page.locator('[data-action="reset"]:focus').waitFor();
  await click(page, 'confirm-reset');
  assert.doesNotMatch(await transcript(page), /cordoned/);
});
