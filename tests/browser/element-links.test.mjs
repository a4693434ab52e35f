// On a page with several elements, a link opens the one that made it, and leaves the others alone.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { demo, host, repoPath, site, test, volumesFigure } from './harness.mjs';
import { laptop, lastOutput, type } from './playground.mjs';

const options = { ...laptop, permissions: ['clipboard-read', 'clipboard-write'] };
const GAP = '<div style="height: 2000px"></div>';
const pageOf = (name, ...elements) => host(name, GAP + elements.join(GAP) + GAP);

/** Scrolls to an element, and returns it once it is interactive. */
async function visit(page, id) {
  const element = page.locator(`#${id}`);
  await element.scrollIntoViewIfNeeded();
  await element.locator('div:not([class]) > .figure-container').waitFor();
  await element.locator('[data-busy]').waitFor({ state: 'detached' });
  return element;
}

async function copyLink(element) {
  const page = element.page();
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await element.locator('[data-action="copy-link"]').click();
  let link = '';
  while (!link) link = await page.evaluate(() => navigator.clipboard.readText());
  return link;
}

/** Opens a link in a new tab, and asserts that the page scrolls to the element with this ID. */
async function open(context, link, id) {
  const page = await context.newPage();
  await page.goto(link);
  await page.waitForFunction(() => scrollY > 0);
  const { y } = await page.locator(`#${id}`).boundingBox();
  assert.ok(y >= 0 && y < 150, `#${id} is at ${y} px`);
  return page;
}

/** Attaches the volume to a node in the figure with this ID, and returns the figure's link. */
async function attach(page, id, node) {
  const element = await visit(page, id);
  await volumesFigure(page, `#${id}`).clickOnNode(node, 'attach');
  return copyLink(element);
}

async function attachedNodes(page, id) {
  await visit(page, id);
  const nodes = [];
  for (const node of ['node-a', 'node-b'])
    if (await volumesFigure(page, `#${id}`).attached(node)) nodes.push(node);
  return nodes;
}

const twins = {
  ...options,
  url: pageOf('twins.html', demo('id="a"'), demo('id="b"')),
  wait: false,
};

test('a link opens only the copy of a figure that made it', twins, async ({ page, context }) => {
  const link = await attach(page, 'b', 'node-b');
  const other = await open(context, link, 'b');
  assert.deepEqual(await attachedNodes(other, 'b'), ['node-b']);
  assert.deepEqual(await attachedNodes(other, 'a'), []);

  await attach(page, 'a', 'node-a');
  await volumesFigure(page, '#b').clickAction('reset');
  await page.goto(link);
  await page.locator(`#b [data-permalink="${link.match(/#(.*)&/)[1]}"]`).waitFor();
  assert.deepEqual(await attachedNodes(page, 'a'), ['node-a']);
});

test('a link without the number of a copy opens the first', twins, async ({ page, context }) => {
  const [link] = (await attach(page, 'b', 'node-b')).split('&');
  for (const suffix of ['', '&3', '&x']) {
    const other = await open(context, link + suffix, 'a');
    assert.deepEqual(await attachedNodes(other, 'a'), ['node-b']);
    assert.deepEqual(await attachedNodes(other, 'b'), []);
  }
});

test('each copy of a figure has its own hints, also after a reload', twins, async ({ page }) => {
  const hint = async id => (await visit(page, id)).locator('[data-role="hint"]').innerText();
  const first = await hint('a');
  for (let step = 0; step < 5; step++) await page.locator('#a .suggested').first().click();
  await page.reload();
  assert.notEqual(await hint('a'), first);
  assert.equal(await hint('b'), first);
});

test("a link overrides the author's state", twins, async ({ page, context }) => {
  const [, state] = (await attach(page, 'a', 'node-a')).split('#');
  await page.goto(site().url + pageOf('state.html', demo(`id="a" state="${state}"`)));
  await visit(page, 'a');
  await volumesFigure(page).clickAction('detach');
  const link = await attach(page, 'a', 'node-b');
  const other = await open(context, link, 'a');
  assert.deepEqual(await attachedNodes(other, 'a'), ['node-b']);

  await other.locator('#a').evaluate(element => element.setAttribute('state', ''));
  assert.deepEqual(await attachedNodes(other, 'a'), []);

  const both = pageOf('both.html', demo(`id="a" state="${state}"`), demo('id="b"'));
  const third = await open(context, site().url + both + new URL(link).hash, 'b');
  assert.deepEqual(await attachedNodes(third, 'a'), ['node-a']);
});

/** A `setup` for a host that copies the state of each step into the element's attribute. */
const repeatSteps = ({ page }) =>
  page.addInitScript(() =>
    addEventListener('tsunagu:step', ({ target, detail }) =>
      target.setAttribute('state', detail.state),
    ),
  );

test(
  'a host that repeats the steps does not pass a link on',
  { ...twins, setup: repeatSteps },
  async ({ page }) => {
    const [link] = (await attach(page, 'a', 'node-b')).split('&');
    await page.goto(link);
    await volumesFigure(page, '#a').clickOnNode('node-b', 'mount');
    assert.deepEqual(await attachedNodes(page, 'b'), []);
  },
);

test(
  'a repeated step does not override a new lesson',
  { ...twins, setup: repeatSteps },
  async ({ page }) => {
    await attach(page, 'a', 'node-b');
    await page.locator('#a').evaluate(element => element.setAttribute('lesson', 'quorum'));
    await visit(page, 'a');
    assert.equal(await page.locator('#a [data-figure]').getAttribute('data-figure'), 'quorum');
  },
);

test('an element that is added late takes over its link', twins, async ({ page, context }) => {
  const { hash } = new URL(await attach(page, 'b', 'node-b'));
  const other = await open(context, site().url + pageOf('late.html', demo('id="a"')) + hash, 'a');
  assert.deepEqual(await attachedNodes(other, 'a'), ['node-b']);
  await other.evaluate(html => document.body.insertAdjacentHTML('beforeend', html), demo('id="b"'));
  assert.deepEqual(await attachedNodes(other, 'b'), ['node-b']);
  assert.deepEqual(await attachedNodes(other, 'a'), []);
});

const playground = (id, challenge) =>
  `<tsunagu-demo id="${id}" lesson="playground" lang="en" ${challenge ? `challenge="${challenge}"` : ''}></tsunagu-demo>`;
const custom = readFileSync(repoPath('docs/challenge.yaml'), 'utf8').replaceAll('"', '&quot;');
const playgrounds = {
  any: undefined,
  'built-in': 'dead-node',
  'built-in-again': 'dead-node',
  custom,
  'other-custom': `${custom}\n# Another file.`,
};
const url = pageOf('playgrounds.html', ...Object.entries(playgrounds).map(it => playground(...it)));

for (const id of ['built-in', 'built-in-again', 'other-custom'])
  test(
    `a link opens only its own playground: ${id}`,
    { ...options, url, wait: false },
    async ({ page, context }) => {
      const element = await visit(page, id);
      await element.locator('.prompt textarea').pressSequentially('echo mine > note; cat note\n');
      assert.equal(await lastOutput(element), 'mine\n');
      const link = await copyLink(element);

      const stranger = await context.browser().newContext(laptop);
      const other = await open(stranger, link, id);
      assert.equal(await lastOutput(await visit(other, id)), 'mine\n');
      for (const otherId of Object.keys(playgrounds).filter(it => it !== id))
        assert.equal(
          await (await visit(other, otherId)).locator('[data-status]').count(),
          0,
          otherId,
        );
      assert.equal(await other.locator('#any .intro').count(), 1);
      await stranger.close();
    },
  );

test(
  "a link to a challenge that no element has opens the reader's playground",
  options,
  async ({ context }) => {
    const page = await open(context, `${site().url}${url}#v5.playground.example`, 'any');
    const element = await visit(page, 'any');
    await element.locator('.prompt textarea').pressSequentially('kubectl get pods\n');
    assert.match(await lastOutput(element), /db-0/);
  },
);

test(
  'a host that repeats the steps does not turn the work into that of a link',
  { ...options, url: host('repeat.html', playground('a', 'example')), setup: repeatSteps },
  async ({ page }) => {
    await type(page, 'echo one');
    await page.locator('#a').evaluate(element => (element.lang = 'ja'));
    await page.locator('.workbench[lang="ja"]').waitFor();
    await page.locator('#a').evaluate(async element => {
      element.remove();
      await new Promise(resolve => setTimeout(resolve));
      document.body.append(element);
    });
    await visit(page, 'a');
    await type(page, 'echo two');
    await page.reload();
    await visit(page, 'a');
    assert.equal(await lastOutput(page), 'two\n');
  },
);
