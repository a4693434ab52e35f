// The page for a stuck pod, as somebody uses it who comes with an error in the clipboard.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { at, site, test } from './harness.mjs';
import { cases, commandLine, example, long, send, shown } from './pastes.mjs';

const why = { url: '/page/#why', locale: 'en', viewport: { width: 1240, height: 900 }, permissions: ['clipboard-read', 'clipboard-write'] };
const dead = example('dead-node');
const field = page => page.locator('#why-field');
const action = (page, name) => page.locator(`[data-action="${name}"]`);
const paste = async (page, text) => {
  await page.evaluate(text => navigator.clipboard.writeText(text), text);
  await page.keyboard.press('ControlOrMeta+V');
  return page.evaluate(shown);
};
const copied = async (page, name) => {
  await action(page, name).click();
  await action(page, name).getByText('Copied').waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
};

const tsunagu = commandLine();
test('every case is answered as the command line answers it', { ...why, timeout: 400_000 }, async ({ page }) => {
  const all = cases();
  assert.ok(all.length > 200);
  for (const { name, text } of all) assert.deepEqual(await page.evaluate(shown, text), tsunagu(text, 'en'), name);
});

test('pastes add up, wherever the focus is, and the answer follows the typing', why, async ({ page }) => {
  const [tables, events] = dead.split(/(?=\$ kubectl describe)/);
  assert.equal((await paste(page, events.trimEnd())).ends, 'unknown');
  await page.locator('.asks button').first().focus();
  assert.equal((await paste(page, tables.trimEnd())).cause, 'node-dead');
  await paste(page, '$ kubectl version\n');
  assert.equal(await field(page).inputValue(), `${events}${tables}$ kubectl version\n`);
  await field(page).evaluate(area => area.setSelectionRange(area.value.indexOf('NotReady'), area.value.indexOf('NotReady')));
  for (const _ of 'Not') await page.keyboard.press('Delete');
  assert.notEqual((await page.evaluate(shown)).cause, 'node-dead');
});

test('each example is one press, and has a picture', why, async ({ page }) => {
  const causes = [];
  for (const button of await page.locator('.examples button').all()) {
    await button.click();
    causes.push((await page.evaluate(shown)).cause);
    await page.locator('.happen, .members').waitFor();
    await action(page, 'clear').click();
  }
  assert.deepEqual(causes, ['held-by-running-pod', 'node-dead', 'waits-for-first-consumer', 'class-unknown', 'zone-conflict', 'in-use-protection', 'quorum-lost', 'node-dead']);
});

test('what says nothing is told what to paste; links to own-case lead here', { ...why, url: '/page/#own-case' }, async ({ page }) => {
  await paste(page, 'it does not work');
  assert.match(await page.locator('.answers').innerText(), /kubectl (describe|get)/);
});

test('files are dropped, a long one and a short one', why, async ({ page }) => {
  const [noise, rest] = [long(30_000).replace(dead, ''), dead];
  await page.evaluate(texts => {
    const dataTransfer = new DataTransfer();
    for (const text of texts) dataTransfer.items.add(new File([text], 'out.txt'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, [noise, rest]);
  await page.locator('[data-cause="node-dead"]').waitFor();
  assert.equal(await field(page).inputValue(), dead);
  await page.locator('.marks [data-line="8"]').waitFor();
});

test('in 10,000 lines a cause leads to its line, which can be changed', why, async ({ page }) => {
  assert.equal((await paste(page, long(10_000).replaceAll('\n', '\r\n'))).cause, 'node-dead');
  assert.ok((await page.locator('textarea').count()) < 5, 'only what is near is in the page');
  await page.locator('.long textarea').first().press('ControlOrMeta+End');
  // Scrolling to the end of this chunk renders the next one.
  await page.locator('.long textarea:focus + textarea').waitFor({ state: 'attached' });
  await page.keyboard.press('ArrowDown');
  await page.locator('.long textarea + textarea:focus').waitFor();
  await page.locator('.causes button').last().focus();
  await page.getByLabel(/From line 99\d\d$/).first().waitFor();
  const { x, y } = await page.locator('.marks .pointed rect').boundingBox();
  await page.mouse.click(x + 60, y + 10);
  await page.keyboard.press('Home');
  for (const _ of 'node/node-d   ') await page.keyboard.press('ArrowRight');
  for (const _ of 'Not') await page.keyboard.press('Delete');
  assert.deepEqual(await page.evaluate(shown), tsunagu(long(10_000).replace('NotReady', 'Ready'), 'en'));
});

test('by keyboard alone: a line points at its cause, a cause at its line, and a way out is played', why, async ({ page }) => {
  const tabTo = async selector => {
    for (let tabs = 0; !(await page.locator(`${selector}:focus`).count()); tabs++) {
      assert.ok(tabs < 30, `${selector} is not reached`);
      await page.keyboard.press('Tab');
    }
  };
  await paste(page, dead);
  for (let line = 16; line > 8; line--) await page.keyboard.press('ArrowUp');
  assert.match(await page.locator('.causes .pointed').innerText(), /node-d does not answer/);
  await tabTo('.causes button');
  assert.match(dead.split('\n')[(await page.locator('.marks .pointed').first().getAttribute('data-line')) - 1], /Multi-Attach/);
  await tabTo('.see');
  await page.keyboard.press('Enter');
  await page.locator('.ways [data-node="node-a"][data-attached="true"]').waitFor();
  await tabTo('.time input');
  await page.keyboard.press('Home');
  await page.locator('.ways [data-node="node-d"][data-attached="true"]').waitFor();
});

test('the ticket is Markdown; a link gives the same answer, with other names if wished', why, async ({ page, room }) => {
  const answer = await paste(page, `${dead}\npassword: hunter2\n`);
  assert.match(await copied(page, 'ticket'), /^\*\*web-.*\n\n1\. [^]*```sh\n  kubectl taint nodes node-d /);
  await action(page, 'link').click();
  const named = await copied(page, 'copy-link');
  await page.getByLabel('Replace the names').check();
  const replaced = await copied(page, 'copy-link');
  assert.doesNotMatch(named, /hunter2|10\.244/);
  assert.doesNotMatch(replaced, /hunter2|web|shop|node-d|bcd557559|961c3324/);
  const follow = async link => {
    const other = await room.newPage();
    await other.goto(link);
    return other.evaluate(shown);
  };
  assert.deepEqual(await follow(named), answer);
  const other = await follow(replaced);
  assert.deepEqual([other.cause, other.ends, other.ways.length], [answer.cause, answer.ends, answer.ways.length]);
});

test('a link that is cut off or changed says so, and gives no answer', why, async ({ page, room }) => {
  await paste(page, dead);
  await action(page, 'link').click();
  const link = await copied(page, 'copy-link');
  for (const damaged of [link.slice(0, -1), link.slice(0, link.length / 2), link.replace('node-d', 'node-e')]) {
    const other = await room.newPage();
    await other.goto(damaged);
    assert.match(await other.getByRole('alert').innerText(), /cut off or changed/);
    assert.equal(await field(other).inputValue(), '');
  }
});

test('pasted lines replace an untouched example or a selection, and otherwise go to the end', why, async ({ page }) => {
  const pasteAt = async (range, text) => {
    await field(page).focus();
    await field(page).evaluate((area, range) => area.setSelectionRange(...range), range);
    await paste(page, text);
    return field(page).inputValue();
  };
  const chooseExample = async () => {
    await page.locator('.examples button').first().click();
    await page.evaluate(shown);
  };
  await chooseExample();
  assert.equal(await pasteAt([5, 5], 'one\ntwo'), 'one\ntwo');
  assert.equal(await pasteAt([1, 1], 'three\nfour'), 'one\ntwo\nthree\nfour');
  assert.equal(await pasteAt([4, 13], '2\n3'), 'one\n2\n3\nfour');
  assert.equal(await pasteAt([0, 0], 'n'), 'none\n2\n3\nfour', 'a word goes where the cursor is');
  await action(page, 'clear').click();
  await chooseExample();
  await paste(page, dead);
  assert.equal(await field(page).inputValue(), dead, 'also from outside the field');
});

test('an example hands the focus to its answer, and is still there after its lesson', why, async ({ page }) => {
  await page.getByRole('button', { name: 'etcd without a leader' }).press('Enter');
  await page.locator('.answers:focus .answer').waitFor();
  await action(page, 'lesson').click();
  await page.locator('[data-lesson="quorum"]').waitFor();
  await page.goBack();
  await page.locator('[data-cause="quorum-lost"]').waitFor();
  assert.equal(await field(page).inputValue(), example('etcd-no-leader'));
});

test('a member list goes to the lesson quorum and comes back', why, async ({ page }) => {
  const list = [1, 2, 3].map(n => `a${n}, started, cp-${n}, https://10.0.0.${n}:2380, https://10.0.0.${n}:2379, false\n`).join('');
  await paste(page, list);
  await action(page, 'lesson').click();
  await page.locator('[data-lesson="quorum"]').waitFor();
  await page.goBack();
  await page.locator('.members [data-member="cp-1"]').click();
  await page.locator('[data-lesson="quorum"][data-writes="all"] [data-member="cp-2"]').click();
  await action(page, 'terminal').click();
  assert.equal((await page.evaluate(shown)).cause, 'quorum-lost');
  assert.deepEqual(await page.locator('.members [data-state="down"] b').allInnerTexts(), ['cp-1', 'cp-2']);
});

test('nothing is sent, and neither the page nor its worker could', { ...why, expects: /Content Security Policy|leak/ }, async ({ page, room }) => {
  await paste(page, 'first');
  const before = site().asked.length;
  await paste(page, dead);
  await action(page, 'link').click();
  await copied(page, 'copy-link');
  for (const scope of [page, page.workers()[0]]) await scope.evaluate(send, `${site().url}/leak`);
  assert.deepEqual(site().asked.slice(before), []);
  const free = await room.newPage();
  await free.goto(`${site().url}/one.html`);
  await free.evaluate(send, `${site().url}/leak`);
  assert.ok(site().asked.includes('/leak'), 'without the policy it arrives');
});

test('once loaded it needs no network, from whichever lesson one comes', { ...why, url: '/page/#blackout' }, async ({ page, room }) => {
  await page.waitForLoadState('networkidle');
  await room.setOffline(true);
  await page.locator('[data-domain="hv-a"]').click();
  await action(page, 'terminal').click();
  assert.equal((await page.evaluate(shown)).cause, 'quorum-lost');
});

test('a worker that does not come is told of', { ...why, expects: /404/, setup: ({ page }) => page.route('**/why-worker_bg.wasm', route => route.fulfill({ status: 404 })) }, async ({ page }) => {
  await paste(page, dead);
  assert.match(await page.getByRole('alert').innerText(), /Reload the page/);
});

for (const [locale, colorScheme, width] of [['ja', 'dark', 360], ['en', 'light', 360], ['en', 'dark', 1240], ['ja', 'light', 1240]]) {
  test(`axe finds nothing, and the verdict is on the first screen: ${locale}, ${colorScheme}, ${width} px`, { ...why, locale, colorScheme, reducedMotion: 'reduce', viewport: { width, height: 640 } }, async ({ page }) => {
    await page.evaluate(readFileSync(at('tests/node_modules/axe-core/axe.min.js'), 'utf8'));
    const look = async () => {
      const { violations } = await page.evaluate(() => window.axe.run());
      assert.deepEqual(violations.flatMap(({ id, nodes }) => nodes.map(node => `${id}: ${node.target} ${node.failureSummary}`)), []);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    };
    await look();
    for (const name of ['dead-node', 'zone-conflict', 'etcd-no-leader']) {
      await page.evaluate(shown, example(name));
      assert.ok(await page.locator('.answer h2').evaluate(one => one.getBoundingClientRect().bottom + scrollY < innerHeight));
      await page.locator('[aria-expanded="false"]').evaluateAll(all => all.forEach(one => one.click()));
      await page.locator('.link pre').waitFor();
      await look();
    }
  });
}
