// The playground, operated with real keys and clicks.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { assertAccessible, assertFitsViewport } from './accessibility.mjs';
import { ready, repoPath, site, test } from './harness.mjs';

const url = '/page/en/playground/';
const challenges = repoPath('crates/playground/challenges');
const prompt = page => page.locator('.console input');
const click = (scope, action) => scope.locator(`[data-action="${action}"]`).click();
const node = (page, name) => page.getByRole('group', { name });
const outcome = page => page.locator('.playground').getAttribute('data-outcome');
const link = lines => {
  const json = JSON.stringify([lines.map(line => [0, { Run: line }]), 0]);
  return `${url}#example~${deflateSync(json).toString('base64url')}`;
};

/** Types a command, and returns its output. */
async function type(page, line) {
  await prompt(page).click();
  await page.keyboard.type(`${line}\n`);
  return page.locator('.output [data-status] > pre').last().innerText();
}

for (const file of readdirSync(challenges).filter(file => file !== 'example.yaml')) {
  const name = file.replace('.yaml', '');
  test(`the solution on the page solves ${name}`, { url }, async ({ page }) => {
    await page.getByRole('combobox').selectOption(name);
    assert.equal(await outcome(page), 'unsolved');
    await page.getByText('A solution').click();
    for (const line of (await page.locator('.hints pre').innerText()).split('\n'))
      await type(page, line);
    assert.equal(await outcome(page), 'solved');
  });
}

test(
  'lost data is shown, survives a reload, and returns on undo',
  { url: `${url}#wrong-zone` },
  async ({ page }) => {
    await type(page, 'kubectl delete pvc data');
    await page.reload();
    await ready(page);
    assert.match(await page.getByRole('status').innerText(), /lost[^]*pv-1.*orders.txt/);
    assert.equal(await page.locator('.files del').innerText(), 'orders.txt');
    await click(page, 'undo');
    assert.equal(await outcome(page), 'unsolved');
    await click(page, 'redo');
    assert.equal(await outcome(page), 'lost');
  },
);

test('the picture takes clicks, and the clock plays and goes back', { url }, async ({ page }) => {
  await click(page, 'write');
  await click(node(page, 'node-a'), 'power-off');
  assert.match(await node(page, 'node-a').innerText(), / Ready[^]*actually stopped[^]*notes.txt/);
  await click(page, 'step');
  assert.match(await node(page, 'node-a').innerText(), /NotReady/);
  await click(page, 'play');
  await node(page, 'node-a').getByText('Terminating').waitFor();
  await page.locator('[data-action="step"][aria-disabled]').waitFor();
  await page.getByRole('slider').click({ position: { x: 2, y: 12 } });
  assert.doesNotMatch(await node(page, 'node-a').innerText(), /NotReady|notes.txt/);
});

test('an edited file is applied, or its error has a line', { url }, async ({ page }) => {
  const editor = page.locator('textarea');
  const text = await editor.inputValue();
  await editor.fill(text.replace('replicas: 1', 'replica: 2'));
  assert.match(await type(page, 'kubectl apply -f app.yaml'), /app.yaml:6: unknown field/);
  await editor.fill(text.replace('replicas: 1', 'replicas: 2'));
  await click(page, 'apply');
  for (const prefix of ['ku', 'ge', 'stat']) {
    await prompt(page).pressSequentially(prefix);
    await page.keyboard.press('Tab');
  }
  assert.match(await type(page, ''), /db +2\/2/);
  await page.keyboard.press('Tab');
  assert.equal(await page.locator(':focus').innerText(), 'Run');
});

test('pasted lines run one by one, and Back returns to them', { url }, async ({ page }) => {
  await page.locator('textarea').fill('kubectl cordon node-b\nkubectl cordon node-c');
  for (const key of ['a', 'c']) await page.keyboard.press(`ControlOrMeta+${key}`);
  await prompt(page).press('ControlOrMeta+v');
  await page.getByRole('combobox').selectOption('dead-node');
  assert.equal(await outcome(page), 'unsolved');
  await page.goBack();
  await page.getByText('node/node-c cordoned').waitFor();
});

test('a pasted here-document is one command', { url }, async ({ page }) => {
  const lines = [
    'kubectl create -f - <<EOF',
    'apiVersion: v1',
    'kind: Namespace',
    'metadata:',
    '  name: shop',
    'EOF',
  ];
  await page.locator('textarea').fill(lines.join('\n'));
  for (const key of ['a', 'c']) await page.keyboard.press(`ControlOrMeta+${key}`);
  await prompt(page).press('ControlOrMeta+v');
  assert.equal(
    await page.locator('.output [data-status] > pre').last().innerText(),
    'namespace/shop created\n',
  );
});

test(
  'a shell in a container has its own prompt, and the switches still work',
  { url },
  async ({ page }) => {
    const label = page.locator('.console form span');
    for (const line of ['kubectl exec -it db-0 -- sh', 'cd /data', 'cat > typed.txt', 'hello'])
      await type(page, line);
    assert.equal(await label.innerText(), '>');
    await page.keyboard.press('Control+d');
    assert.equal(await type(page, 'cat typed.txt'), 'hello\n');
    await type(page, 'echo "unclosed');
    await page.getByRole('button', { name: 'Ctrl-C' }).click();
    assert.equal(await label.innerText(), 'db-0:/data #');
    assert.match(await node(page, 'node-a').innerText(), /typed.txt/);
    await click(node(page, 'node-a'), 'power-off');
    assert.equal(await label.innerText(), '$');
  },
);

test('kubectl edit opens the object in the editor', { url }, async ({ page }) => {
  await type(page, 'kubectl edit pv pv-1');
  const editor = page.locator('textarea');
  await editor.fill((await editor.inputValue()).replace('Policy: Delete', 'Policy: Retain'));
  await click(page, 'apply');
  assert.match(await type(page, 'kubectl get pv'), /Retain/);
  assert.match(await editor.inputValue(), /kind: StatefulSet/);
});

test('why is loaded on demand, and its command works', {}, async ({ page, context }) => {
  const requests = [];
  context.on('request', request => requests.push(request.url()));
  await page.goto(`${site().url}${url}#stuck-rollout`);
  await ready(page);
  assert.doesNotMatch(requests.join(), /why-worker/);
  await type(page, 'kubectl why');
  await page.locator('.answer button').first().click();
  await page.keyboard.press('Enter');
  assert.equal(await outcome(page), 'solved');
});

test(
  'a hostile link injects nothing, and is refused if too long',
  { url: link(["cat '<img src=x>'"]) },
  async ({ page }) => {
    assert.match(await page.getByRole('log').innerText(), /can't open '<img src=x>'/);
    await page.goto(site().url + link(Array(600).fill('ls')));
    await page.getByText('damaged or too large').waitFor();
  },
);

for (const lesson of ['volumes', 'rollout', 'node-failure', 'pv-binding', 'reclaim']) {
  test(
    `${lesson} continues in the playground`,
    { url: `/page/en/${lesson}/` },
    async ({ page }) => {
      const figure = page.locator(`#${lesson}`);
      for (let step = 0; step < 2; step++) await figure.locator('.suggested').first().click();
      const transcript = await figure.locator('.transcript').textContent();
      await page.getByRole('link', { name: 'Try it in the playground' }).click();
      await page.waitForURL(/playground/);
      await ready(page);
      const [, command, table] = transcript.match(/\$ (.*)\n([^$]*)/);
      const firstCells = text =>
        text
          .trim()
          .split('\n')
          .map(row => row.split(/ +/, 3).join());
      assert.deepEqual(firstCells(await type(page, command)), firstCells(table));
      assert.match(
        await type(page, 'kubectl apply -f app.yaml'),
        lesson === 'reclaim'
          ? /^persistentvolumeclaim\S+ created/
          : /^(Warning.*\n)*(\S+ unchanged\n)+$/,
      );
    },
  );
}

test("the element takes an author's own challenge", { url: '/tsunagu/' }, async ({ page }) => {
  const source = readFileSync(`${challenges}/wrong-zone.yaml`, 'utf8').replaceAll('web', 'blog');
  const set = attributes =>
    page.locator('tsunagu-demo').evaluate((demo, attributes) => {
      for (const entry of Object.entries(attributes)) demo.setAttribute(...entry);
    }, attributes);
  await set({ challenge: source, lesson: 'playground' });
  await type(page, 'kubectl rollout undo deploy/blog');
  assert.equal(await outcome(page), 'solved');
  await set({ challenge: source.replace('goal:', 'gaol:') });
  assert.match(await page.getByRole('alert').innerText(), /line \d+[^]*gaol/);
});

for (const [lang, colorScheme, width] of [
  ['en', 'light', 1280],
  ['ja', 'dark', 320],
]) {
  const options = {
    url: `/page/${lang}/playground/#dead-node`,
    colorScheme,
    viewport: { width, height: 800 },
  };
  test(`it is accessible at ${width} px`, options, async ({ page }) => {
    await type(page, 'kubectl get pods,pv -o wide');
    await assertAccessible(page);
    await assertFitsViewport(page);
  });
}
