// On a slow or broken connection, input to a prerendered figure takes effect once it has loaded.
// Each test holds back a response. `playground-loading.test.mjs` does the same for the playground.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { lessons, press } from './figures.mjs';
import {
  assetsOf,
  embedAsset,
  delayRequests,
  demo,
  failingOnce,
  host,
  loadingLabel,
  openSlowly,
  ready,
  repoPath,
  sample,
  site,
  test,
  tryAgain,
  volumesFigure,
} from './harness.mjs';

const { figures: embeddedFigures } = await import(embedAsset('figures.js'));

const WASM = /\.wasm/;
const read = path => readFileSync(repoPath(path), 'utf8');
const embedded = slug => host(`${slug}.html`, read(`dist/embed/snippets/${slug}.en.html`));
const volumes = { site: '/page/en/volumes/', embed: embedded('volumes') };

/** Waits until every control of a figure is dimmed and ignores the mouse, or until none does. */
async function waitForDimmed(figure, expected) {
  await figure.page().waitForFunction(
    ([figure, expected]) => {
      const controls = [...figure.querySelectorAll('button, input, select, textarea, summary')];
      const matches = control => {
        const { filter, pointerEvents } = getComputedStyle(control.closest('label') ?? control);
        return (filter.includes('opacity') && pointerEvents === 'none') === expected;
      };
      return controls.length > 0 && controls.every(matches);
    },
    [await figure.elementHandle(), expected],
  );
}

const permalink = figure => figure.locator('[data-permalink]').getAttribute('data-permalink');

for (const [slug, figures] of sample(Object.entries(lessons), 4)) {
  test(
    `${slug}: each kind of control does the same before and after loading`,
    { reducedMotion: 'reduce' },
    async ({ page }) => {
      const url = `/page/en/${slug}/`;
      let compared = 0;
      for (const kind of ['button.suggested', 'label:has([type="radio"]:not(:checked))']) {
        const useControls = async () => {
          const used = [];
          for (const figure of figures.map(id => page.locator(`#${id}`))) {
            const [control] = await figure.locator(`${kind}:visible`).all();
            await control?.click();
            if (control) used.push(figure);
          }
          return used;
        };
        await page.goto(site().url + url);
        await ready(page);
        const expected = await Promise.all((await useControls()).map(permalink));
        if (!expected.length) continue;

        const release = await openSlowly(page, url, WASM);
        await page.waitForLoadState('domcontentloaded');
        await useControls();
        release();
        // A running figure pauses when it leaves the screen, so the moment in its link varies.
        for (const [, figure, body] of expected.map(code => code.split('.')))
          await page.locator(`[data-ready] [data-permalink*=".${figure}.${body}."]`).waitFor();
        compared += expected.length;
      }
      assert.ok(compared >= (await page.locator('.figure:visible').count()));
    },
  );
}

for (const [name, url] of Object.entries(volumes)) {
  test(
    `${name}: clicks and keys are marked and replayed in order, and the focus stays`,
    {},
    async ({ page }) => {
      const release = await openSlowly(page, url, WASM);
      const demo = volumesFigure(page);
      await demo.choose('mode', 'ReadWriteMany');
      await demo.clickOnNode('node-b', 'attach');
      await demo.clickOnNode('node-b', 'mount');
      await page.keyboard.press('Enter');
      await demo.find('[data-action="detach"]').focus();
      assert.equal(await demo.find('.queued').count(), 3);
      release();
      await ready(page);
      await demo.find('[data-action="detach"]:focus').waitFor();
      assert.deepEqual(await demo.pods(), ['node-b/web-1', 'node-b/web-2']);
      assert.equal(await demo.chosen('mode'), 'ReadWriteMany');
    },
  );

  for (const [device, press, lift] of [
    ['mouse', page => page.mouse.down(), page => page.mouse.up()],
    ['key', page => page.keyboard.down('Space'), page => page.keyboard.up('Space')],
  ]) {
    test(`${name}: a ${device} press that outlasts the loading counts`, {}, async ({ page }) => {
      // Yew creates the live figure outside the document, where no locator can see it.
      await page.addInitScript(() => {
        const { setAttribute } = Element.prototype;
        Element.prototype.setAttribute = function (name, value) {
          if (name === 'data-figure' && value === 'volumes') window.hasRendered = true;
          setAttribute.call(this, name, value);
        };
      });
      const release = await openSlowly(page, url, WASM);
      const demo = volumesFigure(page);
      const attach = demo.find('[data-node="node-b"] [data-action="attach"]');
      await attach.hover();
      await attach.focus();
      await press(page);
      release();
      await page.waitForFunction(() => window.hasRendered);
      await lift(page);
      await demo.find('[data-node="node-b"][data-attached="true"]').waitFor();
    });
  }

  test(
    `${name}: a figure that will open a permalink shows no other state`,
    { url },
    async ({ page }) => {
      const demo = volumesFigure(page);
      await demo.clickOnNode('node-b', 'attach');
      const link = `${url}?again#${await permalink(demo.root)}`;
      const release = await openSlowly(page, link, WASM);
      await page.waitForLoadState('domcontentloaded');
      await demo.root.waitFor({ state: 'hidden' });
      assert.equal(await loadingLabel(page.locator('.placeholder')), 'Loading…');
      release();
      await ready(page);
      assert.equal(await demo.attached('node-b'), true);
    },
  );

  for (const file of [WASM, /chapter\.js/])
    test(
      `${name}: a failed download of ${file} is reported in view, and a retry keeps the clicks`,
      { url, ...failingOnce(file) },
      async ({ page }) => {
        await volumesFigure(page).clickOnNode('node-b', 'attach');
        const { y } = await page.getByRole('alert').boundingBox();
        assert.ok(y >= 0 && y < page.viewportSize().height, `${y}`);
        assert.equal(await loadingLabel(page.locator('.prerendered').last()), undefined);
        await tryAgain(page);
        await page
          .locator('[data-figure="volumes"] [data-node="node-b"][data-attached="true"]')
          .waitFor();
      },
    );
}

test('an embedded figure is dimmed until its script can keep a click', {}, async ({ page }) => {
  const release = await openSlowly(page, volumes.embed, /tsunagu\.js/);
  await waitForDimmed(page.locator('.figure-root'), true);
  assert.equal(await loadingLabel(page.locator('.prerendered')), 'Loading…');
  release();
  await ready(page);
  await waitForDimmed(page.locator('.figure-root'), false);
});

test(
  'a click follows its control through a change of layout and of language',
  {},
  async ({ page }) => {
    const url = embedded('quorum');
    const useControls = async () => {
      await page.locator('label:has([data-value="shared-isp"])').click();
      await page.locator('button[data-domain="host-3"]').click();
    };
    await page.goto(site().url + url);
    await ready(page);
    await useControls();
    const expected = await permalink(page);

    const release = await openSlowly(page, url, WASM);
    await page.waitForLoadState('domcontentloaded');
    await useControls();
    await page.locator('tsunagu-demo').evaluate(element => (element.lang = 'ja'));
    await page.locator('.prerendered .figure-container[lang="ja"]').waitFor();
    release();
    await page.locator(`[data-permalink="${expected}"]`).waitFor();
  },
);

test('late markup does not replace that of a figure chosen meanwhile', {}, async ({ page }) => {
  const releaseMarkup = await delayRequests(page, /prerendered\/volumes/);
  const release = await openSlowly(page, host('bare.html', demo()), WASM);
  await page.waitForLoadState('domcontentloaded');
  await page.locator('tsunagu-demo').evaluate(element => element.setAttribute('lesson', 'quorum'));
  await page.locator('.prerendered [data-figure="quorum"]').waitFor();
  releaseMarkup();
  const markup = `/tsunagu/${assetsOf('embed')}/prerendered/volumes.js`;
  await page.evaluate(url => import(url).then(() => {}), markup);
  assert.equal(await page.locator('[data-figure]').getAttribute('data-figure'), 'quorum');
  release();
  await ready(page);
});

test('no figure opens with a kind of control that is not recorded', {}, async ({ page }) => {
  const figures = [...embeddedFigures.values()].filter(({ bundle }) => bundle !== 'playground');
  const modules = await Promise.all(figures.map(figure => figure.importMarkup()));
  await page.setContent(modules.map(({ markup }) => markup({ lang: 'en' })).join(''));
  assert.equal(await page.locator('.prerendered').count(), figures.length);
  const others = 'input:not([type="radio"], [type="range"]), select, textarea';
  assert.equal(await page.locator(others).count(), 0);
});

test('a slider keeps its position', {}, async ({ page }) => {
  const url = embedded('slow-vpn');
  const slider = page.locator('[data-action="round-trip"]');
  await page.goto(site().url + url);
  await ready(page);
  await press(slider);
  const expected = await permalink(page);

  const release = await openSlowly(page, url, WASM);
  await page.locator('.recording').waitFor();
  await press(slider);
  assert.notEqual(await permalink(page), expected);
  release();
  await page.locator(`[data-permalink="${expected}"]`).waitFor();
});

test('the focus stays in the figure that was used last', {}, async ({ page }) => {
  const release = await openSlowly(page, volumes.site, WASM);
  for (const action of ['attach', 'mount', 'mount'])
    await volumesFigure(page).clickOnNode('node-b', action);
  await page.locator('#sharing .terminal > summary').click();
  await page.locator('#sharing .transcript').click();
  release();
  await page.locator('#volumes[data-ready] [data-pod="web-2"]').waitFor();
  await page.locator('#sharing[data-ready] .transcript:focus').waitFor();
});

test('a replayed click does not bring back a reader who has moved on', {}, async ({ page }) => {
  for (const movesFocus of [false, true]) {
    const release = await openSlowly(page, '/page/en/node-failure/', WASM);
    await page.locator('[data-action="guess"]').first().click();
    const next = page.locator('.next-lesson').first();
    await (movesFocus ? next.focus() : next.scrollIntoViewIfNeeded());
    release();
    await page.locator('[data-role="guess"]').waitFor();
    if (movesFocus) await page.locator('.next-lesson:focus').waitFor();
    assert.ok((await page.locator('.quiz').boundingBox()).y < 0);
  }
});

test('on a slow device, each replayed click waits for the one before', {}, async ({ page }) => {
  // This undoes `renderWithoutYielding`.
  await page.addInitScript(() => (Date.now = () => new Date().getTime()));
  const release = await openSlowly(page, '/page/en/node-failure/', WASM);
  await page.locator('[data-action="guess"][data-value="never"]').click();
  await page.locator('[data-action="guess"]').first().click();
  const client = await page.context().newCDPSession(page);
  await client.send('Emulation.setCPUThrottlingRate', { rate: 8 });
  release();
  await page.locator('.quiz [data-role="guess"][data-correct="true"]').waitFor();
});

test('a press that was abandoned does not hold back a figure', {}, async ({ page }) => {
  const release = await openSlowly(page, volumes.site, WASM);
  await page.locator('#volumes .terminal > summary').focus();
  await page.keyboard.down('Space');
  await page.keyboard.press('Tab');
  await page.keyboard.up('Space');
  release();
  await ready(page);
});

test('a panel that was closed before loading stays closed', {}, async ({ page }) => {
  const release = await openSlowly(page, volumes.site, WASM);
  await page.locator('#sharing .terminal > summary').click();
  release();
  await page.locator('#sharing[data-ready] .terminal:not([open])').waitFor();
});
