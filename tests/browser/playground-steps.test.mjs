// The playground plays the steps of a change, with motion on, and lets the reader hold each one.
import assert from 'node:assert/strict';
import { assertAccessible } from './accessibility.mjs';
import { ready, test } from './harness.mjs';
import {
  TAINT,
  at,
  click,
  clipped,
  lastOutput,
  outcome,
  phone,
  prompt,
  settled,
  type,
} from './playground.mjs';

const moving = name => ({ ...at(name), reducedMotion: 'no-preference' });
const captions = page => page.locator('.steps li').allTextContents();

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
      const line = root.querySelector('.shown :is(.connecting, .disconnecting):not(.glow)');
      frames.push({
        caption: root.querySelector('.steps [aria-current]')?.textContent,
        attachedTo: names('.shown .machine[data-attached="true"]'),
        mountedOn: names('.shown .machine:has(.mounts :is(.connected, .disconnecting))'),
        clip: line && getComputedStyle(line, line.matches('svg') ? null : '::before').clipPath,
        scale: root.querySelector('.canvas').style.getPropertyValue('--scale'),
        time: performance.now(),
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
      assert.ok(frames.at(-1).time - frames[0].time > 700 * MOVE.length, 'each step can be read');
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
    const scales = new Set(steps.slice(0, -1).map(frame => frame.scale));
    assert.match([...scales].join(), /^[\d.]+$/, 'the frames have one scale');
  });

/** Runs a command, and stops the clock so that its first frame does not end by itself. */
async function startPaused(page, line) {
  // The fake clock could not cancel a timer that the page has started before.
  await page.clock.install();
  await page.reload();
  await ready(page);
  await prompt(page).fill(line);
  await settled(page);
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.keyboard.press('Enter');
  await page.locator('[data-playing]').waitFor();
}

test('a key skips to the end, and is typed', moving('dead-node'), async ({ page }) => {
  await startPaused(page, TAINT);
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
  },
);

const step = (page, index) => page.getByRole('button', { name: MOVE[index] });

/** Asserts which step of `MOVE` is held or, without an index, that the present is shown. */
async function assertHeld(page, index) {
  const shown = await page.evaluate(() => ({
    caption: document.querySelector('.current strong')?.textContent,
    current: document.querySelector('.steps [aria-current]')?.textContent,
    isPast: document.querySelector('.cluster').matches('.past'),
    attachedTo: document.querySelector('.shown [data-attached="true"]')?.ariaLabel,
  }));
  const isPast = index !== undefined;
  assert.deepEqual(shown, {
    caption: isPast ? `Earlier${MOVE[index]}` : undefined,
    current: MOVE[index],
    isPast,
    attachedTo: ['node-a', 'node-a', 'node-a', undefined, 'node-b', 'node-b'][index ?? 5],
  });
}

/** Returns the places of what must not move from one frame to the next. */
const places = page =>
  page
    .locator('.shown .file-disk, .steps li')
    .evaluateAll(all => all.map(it => it.getBoundingClientRect().toJSON()));

for (const reducedMotion of ['no-preference', 'reduce']) {
  for (const [input, device, press] of [
    ['mouse', {}, it => it.click()],
    ['touch', phone, it => it.tap()],
  ])
    test(
      `${input} holds, steps and leaves a frame (${reducedMotion})`,
      { ...at('example'), ...device, reducedMotion },
      async ({ page }) => {
        await type(page, 'kubectl drain node-a');
        await press(step(page, 2));
        const before = await places(page);
        await page.waitForTimeout(1_200);
        await assertHeld(page, 2);
        await page.locator('.shown').getByText('still attached').waitFor();
        await assertAccessible(page);
        for (const index of MOVE.keys()) {
          await press(step(page, index));
          await assertHeld(page, index);
          assert.deepEqual([await places(page), await clipped(page)], [before, []]);
        }
        await press(page.getByRole('button', { name: 'Go to now' }));
        await assertHeld(page);

        await press(step(page, 0));
        await press(page.locator('.shown .machine-name').first());
        await assertHeld(page);
      },
    );

  const options = { ...at('example'), reducedMotion };
  test(`keys hold, step and leave a frame (${reducedMotion})`, options, async ({ page }) => {
    const press = async (key, index) => {
      await page.keyboard.press(key);
      await assertHeld(page, index);
    };
    await type(page, 'kubectl drain node-a');
    // The focus is at the empty prompt.
    await press('ArrowLeft', 5);
    await press('ArrowLeft', 4);
    await press('Escape');

    await step(page, 0).focus();
    await press('Enter', 0);
    await press('ArrowLeft', 0);
    for (const index of [1, 2, 3, 4, 5]) await press('ArrowRight', index);
    assert.equal(await page.locator('.steps :focus').textContent(), MOVE[5]);
    await press('ArrowRight');

    await press('ArrowLeft', 5);
    await page.keyboard.type('ls');
    await assertHeld(page);
    await press('ArrowLeft');
    await page.keyboard.type('-');
    assert.equal(await prompt(page).inputValue(), 'l-s');
  });
}

test('after a click on a step, every key reaches the prompt', at('example'), async ({ page }) => {
  await type(page, 'kubectl drain node-a');
  await page.keyboard.type('echo a');
  await step(page, 1).click();
  await page.keyboard.press('ArrowRight');
  await page.locator('.viewport').click({ position: { x: 8, y: 8 } });
  await assertHeld(page, 2);
  await page.keyboard.type(' b\n');
  assert.equal(await lastOutput(page), 'a b\n');
  await assertHeld(page);
});

test('an arrow key stops the steps while they play', moving('example'), async ({ page }) => {
  await startPaused(page, 'kubectl drain node-a');
  await page.keyboard.press('ArrowRight');
  await page.clock.runFor(10_000);
  await assertHeld(page, 1);
});

test('the button that replays the steps also ends them', moving('example'), async ({ page }) => {
  await startPaused(page, 'kubectl drain node-a');
  await page.getByRole('button', { name: 'Go to now' }).focus();
  for (const count of [0, 1, 0]) {
    await page.keyboard.press('Space');
    assert.equal(await page.locator('[data-playing] .past').count(), count);
  }
});
