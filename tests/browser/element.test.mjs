// The custom element in a host page: attributes, events, DOM moves, keyboard input and cleanup.
import assert from 'node:assert/strict';
import { maxHeights } from './figures.mjs';
import {
  assetsOf,
  demo,
  embedAsset,
  host,
  openSlowly,
  ready,
  test,
  volumesFigure,
} from './harness.mjs';

const { figures } = await import(embedAsset('figures.js'));

const oneElement = { url: '/one.html' };
const twoElements = { url: '/two.html' };
const setAttribute = (page, name, value) =>
  page
    .locator('tsunagu-demo')
    .evaluate((element, [name, value]) => element.setAttribute(name, value), [name, value]);

test(
  'dispatches ready, then each step with its outcome, to the document',
  {
    ...oneElement,
    setup: ({ page }) =>
      page.addInitScript(() => {
        window.events = [];
        for (const name of ['ready', 'step']) {
          addEventListener(`tsunagu:${name}`, ({ detail, target }) =>
            window.events.push([name, target.localName, detail]),
          );
        }
      }),
  },
  async ({ page }) => {
    const demo = volumesFigure(page);
    const expected = [['ready', 'tsunagu-demo', { lesson: 'volumes' }]];
    for (const [node, step, outcome] of [
      ['node-a', 1, 'ok'],
      ['node-b', 2, 'attached-elsewhere'],
    ]) {
      await demo.clickOnNode(node, 'attach');
      const state = await demo.find('[data-permalink]').getAttribute('data-permalink');
      expected.push(['step', 'tsunagu-demo', { lesson: 'volumes', step, outcome, state }]);
    }
    assert.deepEqual(await page.evaluate(() => window.events), expected);
  },
);

test(
  'changing lang, theme or controls, even in a step handler, keeps the figure state',
  oneElement,
  async ({ page }) => {
    await page.evaluate(() =>
      addEventListener('tsunagu:step', ({ target }) => {
        target.lang = target.lang === 'en' ? 'ja' : 'en';
        target.setAttribute('theme', 'dark');
      }),
    );
    const demo = volumesFigure(page);
    await demo.clickOnNode('node-a', 'attach');
    await demo.clickOnNode('node-a', 'mount');
    await setAttribute(page, 'controls', 'chapter');
    assert.deepEqual(await demo.pods(), ['node-a/web-1']);
  },
);

test(
  'the lesson attribute switches to every figure, in any bundle',
  oneElement,
  async ({ page }) => {
    const requested = () =>
      page.evaluate(() =>
        performance
          .getEntriesByType('resource')
          .flatMap(({ name }) => name.match(/[\w-]+\.wasm$/) ?? []),
      );
    assert.deepEqual(await requested(), ['chapter_bg.wasm']);
    const slugs = Object.keys(maxHeights);
    assert.deepEqual(
      [...figures.keys()].sort(),
      [...slugs, 'playground'].sort(),
      'figures.mjs lists every figure',
    );
    for (const slug of slugs.toReversed()) {
      await setAttribute(page, 'lesson', slug);
      await ready(page);
      const figure = page.locator(`[data-figure="${slug}"]`);
      const link = await figure.locator('[data-permalink]').getAttribute('data-permalink');
      await figure.locator('.suggested').first().click();
      await figure.locator(`[data-permalink]:not([data-permalink="${link}"])`).waitFor();
    }
    assert.equal((await requested()).length, 4, 'each bundle is downloaded once');
  },
);

test(
  'a permalink in the URL opens without a reload, and stays open',
  oneElement,
  async ({ page }) => {
    const volumes = volumesFigure(page);
    for (const node of ['node-a', 'node-b']) await volumes.clickOnNode(node, 'attach');
    const link = await volumes.find('[data-permalink]').getAttribute('data-permalink');
    await volumes.clickAction('reset');
    await page.evaluate(link => (location.hash = link), link);
    await volumes.find(`[data-permalink="${link}"]`).waitFor();
    await page.evaluate(async () => {
      location.hash = 'heading';
      await new Promise(resolve => addEventListener('hashchange', resolve));
    });
    await setAttribute(page, 'lang', 'en');
    assert.equal(await volumes.outcome(), 'attached-elsewhere');
  },
);

test(
  'inherits lang from the nearest ancestor: English for the subtag en, otherwise Japanese',
  {
    url: host(
      'langs.html',
      ['en', 'en-GB', 'EN', 'ja-JP', 'enm', 'fr']
        .map(lang => `<div lang="${lang}">${demo()}</div>`)
        .join(''),
    ),
    viewport: { width: 688, height: 9000 },
  },
  async ({ page }) => {
    const english = (await volumesFigure(page).find('[data-role="verdict"]').allInnerTexts()).map(
      text => !/[ぁ-ん]/.test(text),
    );
    assert.deepEqual(english, [true, true, true, false, false, false]);
  },
);

test(
  'two elements are independent; moving one keeps its state and removing one resets it',
  twoElements,
  async ({ page }) => {
    const [a, b] = [volumesFigure(page, '#a'), volumesFigure(page, '#b')];
    const other = await b.snapshot();
    await a.clickOnNode('node-a', 'attach');
    await page.evaluate(() => document.body.append(document.querySelector('#a')));
    await a.clickOnNode('node-a', 'mount');
    assert.deepEqual(await a.pods(), ['node-a/web-1']);
    assert.equal(await b.snapshot(), other);
    await page.evaluate(async () => {
      const element = document.querySelector('#a');
      element.remove();
      await new Promise(resolve => setTimeout(resolve));
      const ready = new Promise(resolve =>
        element.addEventListener('tsunagu:ready', resolve, { once: true }),
      );
      document.body.prepend(element);
      await ready;
    });
    assert.deepEqual(await a.state(), await b.state());
  },
);

test(
  'the wasm is not loaded until the element is within 400 px of the viewport',
  {
    url: host('far.html', `<div style="height:3000px"></div>${demo()}`),
    wait: false,
  },
  async ({ page }) => {
    const loaded = () =>
      page.evaluate(
        () =>
          performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.wasm'))
            .length,
      );
    const scroll = to =>
      page.evaluate(async to => {
        scrollTo(0, to);
        for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
      }, to);
    await scroll(1500); // 600 px below the 900 px viewport
    assert.equal(await loaded(), 0);
    await scroll(1750); // 350 px below
    await page.waitForFunction(() =>
      performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.wasm')),
    );
  },
);

test('a permalink scrolls to its figure before any markup has arrived', {}, async ({ page }) => {
  const elements = ['rollout', 'quorum', 'outage', 'volumes'].map(
    figure => `<tsunagu-demo lesson="${figure}"></tsunagu-demo>`,
  );
  const url = `${host('four.html', elements.join(''))}#v1.volumes.AAAAAAA.c5371c`;
  await openSlowly(page, url, /prerendered\/|\.wasm/);
  await page.waitForFunction(() => scrollY > 0);
  const { y, height } = await page.locator('[lesson="volumes"]').boundingBox();
  assert.ok(y >= 0 && y + height <= page.viewportSize().height, `the figure is at ${y} px`);
});

test('a figure that is chosen just after connecting gets its markup', {}, async ({ page }) => {
  await openSlowly(page, host('empty.html', ''), /\.wasm/);
  await page.waitForLoadState('domcontentloaded');
  await page.evaluate(() => {
    const element = document.body.appendChild(document.createElement('tsunagu-demo'));
    element.setAttribute('lesson', 'quorum');
  });
  await page.locator('.prerendered [data-figure="quorum"]').waitFor();
});

test(
  'does not modify the URL, title, storage or DOM of the host page',
  oneElement,
  async ({ page }) => {
    const hostState = () =>
      page.evaluate(() =>
        JSON.stringify([
          location.href,
          history.length,
          document.title,
          { ...localStorage },
          document.cookie,
          document.documentElement.outerHTML,
        ]),
      );
    const before = await hostState();
    const demo = volumesFigure(page);
    for (const node of ['node-a', 'node-b'])
      for (const action of ['attach', 'mount']) await demo.clickOnNode(node, action);
    for (const action of ['undo', 'detach', 'force-detach', 'reset'])
      await demo.clickAction(action);
    assert.equal(await hostState(), before);
    assert.equal(
      await page.locator('tsunagu-demo [style]').count(),
      0,
      'no style attribute, which a strict CSP would block',
    );
  },
);

test(
  'key presses do not reach the host document, except Ctrl shortcuts, Escape and Tab',
  oneElement,
  async ({ page }) => {
    await page.evaluate(() => {
      window.keys = [];
      document.addEventListener('keydown', ({ key }) => window.keys.push(key));
    });
    await volumesFigure(page).find('[data-node="node-a"] [data-action="attach"]').focus();
    for (const key of ['ArrowRight', 's', '/', '?', 'Control+k', 'Escape', 'Tab'])
      await page.keyboard.press(key);
    assert.deepEqual(await page.evaluate(() => window.keys), ['Control', 'k', 'Escape', 'Tab']);
  },
);

for (const [kind, state, message] of [
  ['damaged', 'v1.volumes.zzzz.000000', /truncated or corrupted/],
  ['newer', 'v9.volumes.zzzz.000000', /version 9/],
  ['malformed', 'hello', /not a Tsunagu link/],
]) {
  test(
    `a state attribute that is ${kind} shows an error and the initial state`,
    { url: host(`state-${kind}.html`, demo(`lang="en" state="${state}"`)) },
    async ({ page }) => {
      assert.match(await page.locator('tsunagu-demo .notice').innerText(), message);
      assert.equal(await volumesFigure(page).root.getAttribute('data-provisioned'), 'true');
    },
  );
}

test(
  'shows an alert after a panic',
  {
    ...oneElement,
    allowedErrors: /broken by the host/,
    provokedError: /unreachable|broken by the host/,
  },
  async ({ page }) => {
    await page.evaluate(() => {
      // Simulate a browser extension that makes DOM insertions fail, so that Yew panics.
      Node.prototype.insertBefore = () => {
        throw new Error('broken by the host');
      };
    });
    await volumesFigure(page).clickOnNode('node-a', 'mount');
    assert.match(await page.locator('tsunagu-demo [role="alert"]').innerText(), /止まった/);
  },
);

test(
  'adding and removing the element 300 times leaks no listeners, nodes or memory',
  oneElement,
  async ({ page, context }) => {
    const client = await context.newCDPSession(page);
    await client.send('Performance.enable');
    const rounds = count =>
      page.evaluate(async count => {
        for (let round = 0; round < count; round++) {
          const element = document.createElement('tsunagu-demo');
          const ready = new Promise(resolve =>
            element.addEventListener('tsunagu:ready', resolve, { once: true }),
          );
          document.body.prepend(element);
          // Alternate between removing it before it is ready, once it is ready, and after a click.
          if (round % 3 > 0) await ready;
          if (round % 3 > 1) element.shadowRoot.querySelector('[data-action="attach"]').click();
          element.remove();
          await new Promise(resolve => setTimeout(resolve));
        }
      }, count);
    const counts = async () => {
      for (let pass = 0; pass < 2; pass++) await client.send('HeapProfiler.collectGarbage');
      const { metrics } = await client.send('Performance.getMetrics');
      const metricValue = name => metrics.find(metric => metric.name === name).value;
      const memory = await page.evaluate(
        async url => (await (await import(url)).default()).memory.buffer.byteLength,
        `/tsunagu/${assetsOf('embed')}/chapter.js`,
      );
      return { listeners: metricValue('JSEventListeners'), nodes: metricValue('Nodes'), memory };
    };
    await rounds(30);
    const before = await counts();
    await rounds(300);
    const after = await counts();
    assert.ok(
      after.listeners <= before.listeners,
      `listeners ${before.listeners} -> ${after.listeners}`,
    );
    assert.ok(after.nodes <= before.nodes + 10, `nodes ${before.nodes} -> ${after.nodes}`);
    assert.equal(after.memory, before.memory, 'wasm memory');
  },
);

test(
  "a figure takes its host's font, but not the size",
  { url: host('font.html', `<div style="font: italic 700 30px Georgia, serif">${demo()}</div>`) },
  async ({ page }) => {
    const fontOf = selector =>
      volumesFigure(page)
        .find(selector)
        .evaluate(element => getComputedStyle(element).font);
    assert.equal(await fontOf('.verdict p'), '14px / 20px Georgia, serif');
    assert.equal(await fontOf('[data-action="detach"]'), '500 14px / 20px Georgia, serif');
  },
);
