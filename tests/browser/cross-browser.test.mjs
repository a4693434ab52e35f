// What a reader does, in Firefox and in WebKit. `hosts.test.mjs` has the same for VitePress.
import assert from 'node:assert/strict';
import {
  defineHelpers,
  lessons,
  linesOf,
  maxHeights,
  problemsWhileFollowingHints,
} from './figures.mjs';
import { ENDLESS, challenge } from './hostile.mjs';
import {
  SETTLED,
  TAINT,
  challengeLink,
  clippedParts,
  phone,
  url as playground,
} from './playground.mjs';
import { assetsOf, demo, host, mounts } from './setup.mjs';
import { Key, test } from './webdriver.mjs';

const LAST_OUTPUT = `${SETTLED} .entries > :last-child > pre`;

/** Waits until the playground is live, and checks that it has opened `title` without a notice. */
async function expectChallenge(tab, title) {
  await tab.waitFor(SETTLED);
  assert.equal(await tab.text('.notices'), '');
  await tab.waitForText(`${SETTLED} :is(h2, .headline strong)`, title);
}

async function run(tab, line) {
  await tab.click('.prompt textarea');
  await tab.type(line, Key.ENTER);
  await tab.waitFor(SETTLED);
}

/** Runs in the page. Makes a click show its result at once, which WebDriver has no setting for. */
function reduceMotion() {
  window.matchMedia = query => ({ matches: query.includes('prefers-reduced-motion: reduce') });
  const style = document.head.appendChild(document.createElement('style'));
  style.textContent = '* { transition: none !important }';
}

/** Each kind of page, and what waits until it works. The diagnosis has a suite of its own. */
const pages = {
  '/page/': tab => tab.waitFor('#unreachable[data-ready]'),
  '/page/ja/': tab => tab.waitFor('#unreachable[data-ready]'),
  '/page/en/quorum/': tab => tab.waitFor('#quorum[data-ready]'),
  '/page/en/rules/': tab => tab.waitForText('h1', /rules/i),
  [playground]: tab => expectChallenge(tab, /orders/),
  [`${playground}index.html`]: tab => expectChallenge(tab, /orders/),
  [`${playground}wrong-zone.html`]: tab => expectChallenge(tab, /in another zone/),
  '/page/ja/playground/#wrong-zone': tab => expectChallenge(tab, /別のゾーン/),
};

test('an uncaught error fails a test, also after the page has been left', async tab => {
  for (const script of ['throw new Error("provoked")', 'Promise.reject(new Error("provoked"))']) {
    await tab.open(host('faulty.html', `<script>${script}</script>`));
    await tab.driver.sleep(500);
    await tab.open('/page/ja/rules/');
    await assert.rejects(tab.assertNoErrors(), /provoked/);
    await tab.evaluate(() => sessionStorage.clear());
  }
});

test('each kind of page opens, also after a reload and after Back', async tab => {
  for (const [path, expectPage] of Object.entries(pages)) {
    await tab.open(path);
    await expectPage(tab);
    await tab.reload();
    await expectPage(tab);
    await tab.follow('.banner [data-control="lang"]');
    await tab.back();
    await expectPage(tab);
    // Otherwise the language that was just chosen would apply to the root of the site.
    await tab.evaluate(() => localStorage.clear());
  }
});

test("the chapter's demo shares a volume on one node only, and its link opens", async tab => {
  const press = (node, action) =>
    tab.click(`#volumes [data-node="${node}"] [data-action="${action}"]`);
  const expectRefusal = async () => {
    await tab.waitFor('#volumes[data-ready] [data-outcome="attached-elsewhere"]');
    await tab.waitFor('#volumes [data-node="node-a"] [data-pod="web-2"]');
  };
  await tab.open('/page/ja/volumes/');
  await tab.waitFor('#volumes[data-ready]');
  for (const action of ['attach', 'mount', 'mount']) await press('node-a', action);
  await press('node-b', 'attach');
  await expectRefusal();

  await tab.click('#volumes [data-action="copy-link"]');
  await tab.waitFor('#volumes [aria-label="コピー済み"]');
  await tab.open(await tab.readClipboard());
  await expectRefusal();
  await tab.reload();
  await expectRefusal();

  await tab.follow('[data-keeps-state]');
  await expectChallenge(tab, /./);
  await run(tab, 'kubectl get pods');
  await tab.waitForText(LAST_OUTPUT, /web-2 +1\/1/);
  await tab.back();
  await expectRefusal();
});

test("on a phone, a button of the chapter's demo wraps between Japanese phrases", async tab => {
  await tab.openInFrame('/page/ja/volumes/', { width: 320, height: 568 });
  await tab.waitFor('#volumes[data-ready]');
  const lines = await tab.evaluateOn('#volumes [data-action="force-detach"]', linesOf);
  assert.match(lines.join('\n'), /^応答を\n待たずに\n?外す$/);
});

test('the figure `unreachable` plays, pauses when it is scrolled away, and plays to its end', async tab => {
  await tab.open('/page/en/node-failure/');
  await tab.waitFor('#unreachable[data-ready]');
  await tab.click('#unreachable .suggested');
  await tab.waitFor('#unreachable [aria-label="Pause"]');
  // The pause drops an observer whose entries are still pending.
  await tab.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await tab.waitFor('#unreachable [aria-label="Play"]');
  assert.equal(await tab.text('#unreachable [data-action="step"]'), 'Next');
  await tab.click('#unreachable [aria-label="Play"]');
  await tab.waitForText('#unreachable [data-action="step"]', /Rewind/);
});

for (const [width, lang] of [
  [375, 'ja'],
  [1280, 'en'],
])
  test(`every figure fits ${width} px while its hints are followed, ${lang}`, async tab => {
    for (const lesson of Object.keys(lessons)) {
      await tab.openInFrame(`/page/${lang}/${lesson}/`, { width, height: 1200 });
      await tab.waitFor('main:has(.figure):not(:has(.prerendered))');
      await tab.evaluate(reduceMotion);
      await tab.evaluate(defineHelpers);
      assert.deepEqual(await tab.evaluate(problemsWhileFollowingHints), [], lesson);
    }
  });

test('every figure keeps its maximum height', async tab => {
  for (const [lesson, figures] of Object.entries(lessons)) {
    await tab.open(`/page/en/${lesson}/`);
    for (const slug of figures) {
      const figure = `[data-ready] [data-figure="${slug}"]`;
      await tab.waitFor(figure);
      const height = await tab.evaluateOn(figure, root => root.getBoundingClientRect().height);
      assert.ok(height <= maxHeights[slug].wide, `${slug}: ${height} px`);
    }
  }
});

test('the first minute fits a phone, leads to challenge 1, and Back returns', async tab => {
  await tab.openInFrame(playground, phone.viewport);
  for (const headline of [/Data was lost/, /Can you keep the file/]) {
    await tab.click('.headline .button');
    await tab.waitForText(`${SETTLED} .headline`, headline);
    // A quicker click would count as the second of a double click.
    await tab.driver.sleep(600);
    assert.deepEqual(await tab.evaluate(clippedParts), []);
  }
  await tab.click('.headline .button');
  await tab.click('.step .command');
  await tab.waitForText('.step h3', /2\/7/);
  assert.deepEqual(await tab.evaluate(clippedParts), []);
  await tab.evaluate(() => history.back());
  await tab.waitFor(`.intro${SETTLED}`);
});

test('the work at the prompt and in the editor is there on the next visit', async tab => {
  await tab.open(`${playground}wrong-zone.html`);
  await expectChallenge(tab, /in another zone/);
  await tab.click('.prompt textarea');
  await tab.type('kubectl get pvc d', Key.TAB);
  await tab.waitFor(SETTLED);
  await tab.type(Key.ENTER);
  await tab.waitForText(LAST_OUTPUT, /data +Bound/);

  const file = await tab.value('.sheet textarea');
  const afterZone = file.split('zone-2')[1];
  await tab.click('[data-action="open-file"]');
  await tab.click('.cm-scroller');
  await tab.pressWithControl(Key.END);
  await tab.type(Key.ARROW_LEFT.repeat(afterZone.length), Key.BACK_SPACE, '1');
  await tab.open(playground);
  await expectChallenge(tab, /in another zone/);
  await tab.waitForText(LAST_OUTPUT, /data +Bound/);
  await tab.click('[data-action="open-file"]');
  await tab.click('.cm-scroller');
  await tab.pressWithControl(Key.ENTER);
  await tab.waitFor('[data-outcome="solved"]');
  assert.deepEqual(await tab.evaluate(clippedParts), []);
});

test("the playground's links open with its commands, or unsolved", async tab => {
  const copy = async action => {
    await tab.click(`[data-action="${action}"]`);
    await tab.waitFor('.popup input');
    if (await tab.text('[data-action="copy"]')) await tab.click('[data-action="copy"]');
    await tab.waitForText('.popup', /The link is copied/);
    return tab.readClipboard();
  };
  await tab.open(`${playground}dead-node.html`);
  await expectChallenge(tab, /node/);
  await run(tab, TAINT);
  const [withCommands, unsolved] = [await copy('copy-link'), await copy('share')];
  assert.match(unsolved, /#v5\.playground\.dead-node$/);
  await tab.evaluate(() => localStorage.clear());

  for (const [address, expected] of [
    [withCommands, 'solved'],
    [unsolved, 'unsolved'],
  ]) {
    await tab.open(address);
    await expectChallenge(tab, /node/);
    assert.equal(await tab.evaluateOn(SETTLED, root => root.dataset.outcome), expected);
  }
});

test('a shared challenge opens, also after a reload, and can be solved', async tab => {
  const checks = [{ text: 'done exists', command: 'test -f done' }];
  await tab.open(challengeLink(challenge({ title: 'From a friend', checks })));
  await expectChallenge(tab, /From a friend/);
  await tab.reload();
  await expectChallenge(tab, /From a friend/);
  await run(tab, 'touch done');
  await tab.waitFor('[data-outcome="solved"]');
});

/** Runs `steps` while the test server answers requests for `path` with a 404. */
async function whileMissing(path, steps) {
  mounts.unshift({ at: path, from: {} });
  try {
    await steps();
  } finally {
    mounts.shift();
  }
}

for (const file of ['playground.js', 'engine-worker_bg.wasm'])
  test(`a click is kept while ${file} fails to load, and is tried again`, async tab => {
    await whileMissing(`/page/${assetsOf('page')}/${file}`, async () => {
      await tab.open(playground);
      await tab.waitFor('.load-failed:not([hidden])');
      await tab.click('.headline .button');
    });
    await tab.click('.load-failed button');
    await tab.waitFor('[data-outcome="lost"]');
  });

test('an embedded figure shows its markup although its WebAssembly fails to load', async tab => {
  await whileMissing(`/tsunagu/${assetsOf('embed')}/chapter_bg.wasm`, async () => {
    await tab.open(host('figure.html', demo()));
    await tab.waitFor('.prerendered [data-figure="volumes"]');
    await tab.waitFor('.notice button');
  });
});

test('an embedded playground stops an endless command, and expands', async tab => {
  await tab.open(
    host(
      'playground.html',
      '<tsunagu-demo lesson="playground" scenario="example" lang="en"></tsunagu-demo>',
    ),
  );
  await expectChallenge(tab, /./);
  await tab.click('.prompt textarea');
  await tab.type(ENDLESS, Key.ENTER);
  await tab.click('.running + .button');
  await tab.waitForText(`${SETTLED} .notice`, /Ctrl-C/);
  await tab.click('[data-action="expand"]');
  await tab.waitFor(':popover-open');
  await run(tab, 'kubectl get pvc');
  await tab.waitForText(LAST_OUTPUT, /Bound/);
});

test('a step of the playground is held by a click, and the arrow keys go on', async tab => {
  await tab.open(`${playground}example.html`);
  await expectChallenge(tab, /Free play/);
  await tab.click('.prompt textarea');
  await tab.type('kubectl drain node-a', Key.ENTER);
  await tab.waitForText(`${SETTLED} .steps ol`, /Start new db-0/);
  await tab.click('.steps li:nth-child(3) button');
  await tab.waitForText('.past .current strong', /Detach pv-1/);
  await tab.type(Key.ARROW_RIGHT);
  await tab.waitForText('.past .current strong', /Attach pv-1/);
  assert.deepEqual(await tab.evaluate(clippedParts), []);
  await tab.type('k');
  await tab.waitFor('.cluster:not(.past)');
});
