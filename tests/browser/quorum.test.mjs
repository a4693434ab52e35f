// The `quorum` lesson: fail a site, machine or link and change the placement, by mouse and by
// keyboard.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import { choose, test } from './harness.mjs';

const optionsFor = (lang = 'en') => ({
  url: `/page/?lang=${lang}&lesson=quorum`,
  reducedMotion: 'reduce',
});
const placements = ['one-hypervisor', 'two-sites', 'three-sites', 'four-voters'];

function quorum(page) {
  const root = page.locator('[data-lesson="quorum"]');
  const find = selector => root.locator(selector);
  return {
    root,
    find,
    /** Clicks the corner, because the contents of a site cover its toggle. */
    toggle: name => find(`[data-domain="${name}"]`).click({ position: { x: 6, y: 6 } }),
    place: name => choose(root, 'placement', name),
    writes: () => root.getAttribute('data-writes'),
    verdict: () => find('[data-role="verdict"]').innerText(),
    members: () =>
      find('[data-member]').evaluateAll(all => all.map(element => element.dataset.state).join(' ')),
  };
}

test(
  'three sites survive a site failure, but two sites or four voting members may not',
  optionsFor(),
  async ({ page }) => {
    const demo = quorum(page);
    await demo.toggle('site-b');
    assert.equal(await demo.writes(), 'all');
    await demo.toggle('site-b');
    await demo.toggle('site-a');
    assert.deepEqual([await demo.writes(), await demo.members()], ['none', 'down down stale']);
    await demo.place('three-sites');
    assert.deepEqual(
      [await demo.writes(), await demo.members()],
      ['all', 'down writes writes'],
      'the same site is down',
    );
    assert.match(await demo.verdict(), /With two sites, this failure stopped writes/);
    await demo.place('four-voters');
    assert.equal(await demo.writes(), 'none');
    assert.match(await demo.verdict(), /raises the quorum from 2 to 3/);
  },
);

test(
  'a machine, a shared dependency and a link can each fail and recover',
  optionsFor(),
  async ({ page }) => {
    const demo = quorum(page);
    for (const [name, members, writes] of [
      ['host-1', 'down writes writes', 'all'],
      ['ups-a', 'down down stale', 'none'],
      ['vpn', 'writes writes stale', 'some'],
    ]) {
      await demo.toggle(name);
      assert.deepEqual([await demo.members(), await demo.writes()], [members, writes], name);
      assert.equal(
        await demo.find(`[data-domain="${name}"]`).getAttribute('aria-checked'),
        'false',
      );
      await demo.toggle(name);
      assert.equal(await demo.members(), 'writes writes writes');
    }
  },
);

test(
  'changing the placement and toggling a site work by keyboard and keep the focus',
  optionsFor('ja'),
  async ({ page }) => {
    const demo = quorum(page);
    const focus = () =>
      page.evaluate(
        () =>
          document.activeElement.dataset.domain ??
          document.activeElement.dataset.value ??
          document.activeElement.dataset.action,
      );
    const tab = async expected => {
      for (let count = 0; count < 40; count++) {
        if ((await focus()) === expected) return;
        await page.keyboard.press('Tab');
      }
      assert.fail(`Tab never reaches ${expected}`);
    };
    await tab('two-sites');
    await page.keyboard.press('ArrowRight');
    await demo.find('[data-domain="site-c"]').waitFor();
    await tab('site-a');
    await page.keyboard.press('Space');
    await page.waitForFunction(() => document.activeElement.ariaChecked === 'false');
    assert.equal(await demo.members(), 'down writes writes');
    await page.keyboard.press('Enter');
    await page.waitForFunction(() => document.activeElement.ariaChecked === 'true');
    assert.equal(await focus(), 'site-a');
  },
);

for (const lang of ['ja', 'en']) {
  for (const [width, maxHeight] of [
    [688, 520],
    [360, 620],
  ]) {
    test(
      `${lang}, ${width} px: at most ${maxHeight} px high after any two clicks, and nothing is clipped`,
      { ...optionsFor(lang), viewport: { width: width + 32, height: 900 } },
      async ({ page }) => {
        // The page has a margin on either side.
        await page.addStyleTag({
          content: `.page { padding-inline: 16px !important; max-width: ${width}px !important; box-sizing: content-box }`,
        });
        const result = await page.evaluate(async placements => {
          const root = document.querySelector('[data-lesson="quorum"]');
          const found = { width: root.clientWidth, tallest: 0, states: 0, clipped: [], small: [] };
          const measure = () => {
            found.states += 1;
            found.tallest = Math.max(found.tallest, root.getBoundingClientRect().height);
            const edge = root.getBoundingClientRect().right;
            for (const element of root.querySelectorAll('b, small, button, span')) {
              const box = element.getBoundingClientRect();
              if (box.right > edge + 1 && !element.closest('.visually-hidden'))
                found.clipped.push(element.textContent);
            }
            if (root.clientWidth <= 560) {
              for (const element of root.querySelectorAll('[data-action="toggle-failure"]'))
                if (element.getBoundingClientRect().height < 43.5)
                  found.small.push(element.dataset.domain);
            }
          };
          const click = async element => {
            element.click();
            await window.rendered();
            measure();
          };
          for (const name of placements) {
            await click(root.querySelector(`[data-value="${name}"]`));
            await click(root.querySelector('[data-action="reset"]'));
            const count = root.querySelectorAll('[data-action="toggle-failure"]').length;
            for (let first = 0; first < count; first++) {
              for (let second = first + 1; second < count; second++) {
                for (const index of [first, second])
                  await click(root.querySelectorAll('[data-action="toggle-failure"]')[index]);
                await click(root.querySelector('[data-action="reset"]'));
              }
            }
          }
          return found;
        }, placements);
        assert.equal(result.width, width);
        assert.ok(result.states > 300, `${result.states} states`);
        assert.ok(result.tallest <= maxHeight, `${result.tallest} px`);
        assert.deepEqual([[...new Set(result.clipped)], [...new Set(result.small)]], [[], []]);
        await assertFitsViewport(page);
      },
    );
  }
}
