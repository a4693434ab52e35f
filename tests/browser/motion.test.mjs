// The animations that show the cause of a change, and the scrubber of the figures with a clock.
import assert from 'node:assert/strict';
import { openFigure } from './figures.mjs';
import { sample, test } from './harness.mjs';

const site = { url: '/page/en/volumes/' };

/** Opens a figure, with the clock of the animations stopped so that none ends before it is read. */
async function openPaused({ page, context }, slug) {
  const figure = await openFigure(page, slug);
  const devTools = await context.newCDPSession(page);
  await devTools.send('Animation.setPlaybackRate', { playbackRate: 0 });
  return figure;
}

/**
 * Returns the animations of the elements that match `selector`, with their times in milliseconds.
 * For a token, `passes` has the one of `landmarks` that each point of its route lies on.
 */
const cues = (figure, selector, landmarks = []) =>
  figure.evaluate(
    async (figure, [selector, landmarks]) => {
      await new Promise(requestAnimationFrame);
      const origin = figure.querySelector('.motion').getBoundingClientRect();
      const landmarkAt = ({ translate }) => {
        const [x, y = 0] = translate.split(' ').map(parseFloat);
        const contains = ({ left, right, top, bottom }) =>
          x + origin.x >= left - 1 &&
          x + origin.x <= right + 1 &&
          y + origin.y >= top - 1 &&
          y + origin.y <= bottom + 1;
        return (
          landmarks.find(landmark =>
            contains(figure.querySelector(landmark).getBoundingClientRect()),
          ) ?? []
        );
      };
      return figure
        .getAnimations({ subtree: true })
        .filter(animation => animation.constructor === Animation)
        .map(animation => animation.effect)
        .filter(effect => effect.target.matches(selector))
        .map(effect => ({
          start: effect.getTiming().delay,
          end: effect.getComputedTiming().endTime,
          passes: landmarks.length ? effect.getKeyframes().flatMap(landmarkAt) : [],
        }));
    },
    [selector, landmarks],
  );

const click = (figure, selector) => figure.locator(selector).click();
const startPod = (figure, node) => click(figure, `[data-node="${node}"] [data-action="start-pod"]`);

test('an attach travels to the node and connects, and then a pod writes', site, async fixture => {
  const figure = await openPaused(fixture, 'attach-mount');
  assert.deepEqual(await cues(figure, '*'), [], 'nothing moves before a click');
  await click(figure, '[data-action="attach"]');
  assert.equal(
    await figure.locator('[data-attached="true"]').count(),
    1,
    'the click does not wait',
  );
  const [attach] = await cues(figure, '.request', ['.file-disk', '.port']);
  assert.deepEqual([attach.passes[0], attach.passes.at(-1)], ['.file-disk', '.port']);
  assert.equal((await cues(figure, '.line'))[0].start, attach.end);

  await click(figure, '[data-action="mount"]');
  assert.deepEqual(await cues(figure, '.request'), [], 'the next click ends an animation');
  const [write] = await cues(figure, '.data', ['.file-disk', '[data-pod]']);
  assert.deepEqual([write.passes[0], write.passes.at(-1)], ['[data-pod]', '.file-disk']);
});

test('a rejected attach bounces off its reason, until it is off screen', site, async fixture => {
  const figure = await openPaused(fixture, 'sharing');
  await startPod(figure, 'node-b');
  const [attach] = await cues(figure, '.rejected', ['.refusal', '.file-disk']);
  assert.deepEqual([attach.passes[0], attach.passes.includes('.refusal')], ['.file-disk', true]);
  const [reason] = await cues(figure, '.refusal');
  assert.ok(attach.start < reason.start && reason.start < attach.end);

  await fixture.page.keyboard.press('End');
  await figure.locator('.motion i').first().waitFor({ state: 'detached' });
  assert.deepEqual(await cues(figure, '*'), []);
});

test(
  'after a force detach, the damage appears once both pods have written',
  site,
  async fixture => {
    const figure = await openPaused(fixture, 'moving');
    await click(figure, '[data-action="force-detach"]');
    await startPod(figure, 'node-b');
    const [damage] = await cues(figure, '.garbled');
    const writes = await cues(figure, '.data');
    assert.deepEqual(
      writes.map(({ end }) => end),
      [damage.start, damage.start],
    );
    assert.equal((await cues(figure, '.verdict'))[0].start, damage.start, 'and so do the words');
  },
);

test('a commit is slower across the VPN, and a cut link stops it', site, async fixture => {
  const figure = await openPaused(fixture, 'partition');
  const write = name => figure.getByRole('group', { name }).getByText('Write here').click();
  const commitTime = async () => {
    await write('site-a');
    return (await cues(figure, '.steps li')).at(-1).start;
  };
  const local = await commitTime();
  await click(figure, '[data-member="m3"]');
  const remote = await commitTime();
  assert.ok(remote > 2 * local);
  assert.equal(
    (await cues(figure, '.verdict'))[0].start,
    remote,
    'the verdict waits for the commit',
  );
  await figure.getByRole('switch', { name: 'vpn' }).click();
  await write('site-b');
  assert.deepEqual(await cues(figure, '.reply'), []);
  assert.notDeepEqual(await cues(figure, '.rejected'), []);
});

test(
  'with prefers-reduced-motion, nothing moves and the result is shown',
  { ...site, reducedMotion: 'reduce' },
  async fixture => {
    const figure = await openPaused(fixture, 'sharing');
    await startPod(figure, 'node-b');
    assert.deepEqual(await cues(figure, '*'), []);
    assert.equal(await fixture.page.evaluate(() => document.getAnimations().length), 0);
    assert.match(await figure.locator('.refusal').innerText(), /held by node-a/);
  },
);

for (const slug of sample(['rollout', 'node-failure', 'partition', 'outage'], 4)) {
  test(
    `${slug}: the scrubber can be dragged, played and used with keys`,
    site,
    async ({ page }) => {
      await page.clock.install();
      const figure = await openFigure(page, slug);
      const slider = figure.locator('[data-action="scrub"]');
      const position = async () => Number(await slider.inputValue());
      const last = async () => Number(await slider.getAttribute('max'));
      while (!(await slider.count()) || (await last()) < 2)
        await figure.locator('.suggested').first().click();
      const state = () => figure.locator('[data-permalink]').getAttribute('data-permalink');

      await slider.press('Home');
      const first = await state();
      await slider.press('ArrowRight');
      assert.equal(await position(), 1);
      assert.notEqual(await state(), first);
      const { x, y, width, height } = await slider.boundingBox();
      await page.mouse.move(x + 4, y + height / 2);
      await page.mouse.down();
      await page.mouse.move(x + width, y + height / 2, { steps: 8 });
      await page.mouse.up();
      assert.equal(await position(), await last());

      // At the end, playback starts over. It pauses once the figure is off screen.
      await page.clock.pauseAt(Date.now() + 3_600_000);
      await figure.getByRole('button', { name: 'Play' }).click();
      assert.equal(await position(), 0);
      while ((await position()) === 0) await page.clock.runFor(100);
      assert.equal(await position(), 1);
      await page.addStyleTag({ content: 'main { padding-bottom: 100vh }' });
      await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
      await figure.getByRole('button', { name: 'Play' }).waitFor();
      await page.clock.runFor(10_000);
      assert.equal(await position(), 1);
    },
  );
}
