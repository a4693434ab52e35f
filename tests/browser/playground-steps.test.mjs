// The playground plays the steps of a change, with motion on, and lists them without it.
import assert from 'node:assert/strict';
import { assertAccessible } from './accessibility.mjs';
import { test } from './harness.mjs';
import { TAINT, at, click, clipped, outcome, phone, prompt, settled, type } from './playground.mjs';

const moving = name => ({ ...at(name), reducedMotion: 'no-preference' });
const captions = page => page.locator('.steps li').allInnerTexts();

const MOVE = [
  'Stop old db-0',
  'Unmount pv-1 from old db-0',
  'Detach pv-1 from node-a',
  'Attach pv-1 to node-b',
  'Mount pv-1 in new db-0',
  'Start new db-0',
];

/** Runs in the page. Resolves to what each animation frame shows, from now to the end of a playback. */
function film() {
  const root = document.querySelector('.playground');
  const frames = [];
  const names = selector => [...root.querySelectorAll(selector)].map(it => it.ariaLabel).join();
  return new Promise(function shoot(resolve) {
    const isPlaying = 'playing' in root.dataset;
    if (isPlaying || frames.length > 0) {
      const line = root.querySelector('.connecting, .disconnecting');
      frames.push({
        caption: root.querySelector('.steps [aria-current]')?.textContent,
        attachedTo: names('.machine[data-attached="true"]'),
        mountedOn: names('.machine:has(.mounts :is(.connected, .disconnecting))'),
        clip: line && getComputedStyle(line).clipPath,
        outcome: root.dataset.outcome,
      });
    }
    if (frames.length > 0 && !isPlaying) resolve(frames);
    else requestAnimationFrame(() => shoot(resolve));
  });
}

/** Does something that starts a playback, and returns its frames. */
async function watch(page, start) {
  await page.evaluate(`void (window.shots = (${film})())`);
  await start();
  return page.evaluate('window.shots');
}

/** Returns the first frame of each step, and the one after the last. */
const stepsOf = frames =>
  frames.filter((frame, index) => index === 0 || frame.caption !== frames[index - 1].caption);

for (const [device, options] of Object.entries({ laptop: {}, phone }))
  test(
    `on a ${device}, a volume is seen to leave one node and then to reach the next`,
    { ...at('example'), ...options, reducedMotion: 'no-preference' },
    async ({ page }) => {
      const frames = await watch(page, () => type(page, 'kubectl drain node-a'));
      assert.deepEqual(
        stepsOf(frames).map(frame => [frame.caption, frame.attachedTo, frame.mountedOn]),
        [
          [MOVE[0], 'node-a', 'node-a'],
          [MOVE[1], 'node-a', 'node-a'],
          [MOVE[2], 'node-a', ''],
          [MOVE[3], '', ''],
          [MOVE[4], 'node-b', ''],
          [MOVE[5], 'node-b', 'node-b'],
          [undefined, 'node-b', 'node-b'],
        ],
      );
      for (const caption of MOVE.slice(1, 5)) {
        const clips = frames.filter(frame => frame.caption === caption).map(frame => frame.clip);
        assert.ok(new Set(clips).size > 1, `the line moves during "${caption}"`);
      }
      assert.deepEqual([await captions(page), await clipped(page)], [MOVE, []]);
      await assertAccessible(page);

      const again = await watch(page, () => click(page, 'replay'));
      assert.deepEqual(
        stepsOf(again).map(frame => frame.caption),
        [...MOVE, undefined],
      );
    },
  );

for (const [name, line, before, after] of [
  ['dead-node', TAINT, 'unsolved', 'solved'],
  ['partitioned-node', TAINT, 'unsolved', 'lost'],
  ['example', 'kubectl delete -f app.yaml; kubectl delete pvc --all', 'ok', 'lost'],
])
  test(`${name} is ${after} only after its last step`, moving(name), async ({ page }) => {
    const steps = stepsOf(await watch(page, () => type(page, line)));
    assert.ok(steps.length > 4);
    assert.deepEqual(
      steps.map(frame => frame.outcome),
      [...Array(steps.length - 1).fill(before), after],
    );
  });

test('a key skips to the end, and is typed', moving('dead-node'), async ({ page }) => {
  await page.clock.install();
  await prompt(page).fill(TAINT);
  await settled(page);
  // No frame ends by itself.
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.keyboard.press('Enter');
  await page.locator('[data-playing]').waitFor();
  await page.keyboard.type('k');
  assert.deepEqual([await outcome(page), await prompt(page).inputValue()], ['solved', 'k']);
});

test(
  'reduced motion gets the end at once, and the steps as text',
  at('example'),
  async ({ page }) => {
    await page.evaluate(() => {
      const observer = new MutationObserver(() => (window.hasPlayed = true));
      observer.observe(document.querySelector('.playground'), {
        attributeFilter: ['data-playing'],
      });
    });
    await type(page, 'kubectl drain node-a');
    assert.deepEqual(
      [await captions(page), await page.evaluate('window.hasPlayed')],
      [MOVE, undefined],
    );
    assert.ok(await page.locator('[data-action="replay"]').isHidden());
  },
);
