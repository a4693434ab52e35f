// The animations that show the cause of a change, and the playback of the figures with a clock.
import assert from 'node:assert/strict';
import { clocks, hurryToResult, liveFigures, openFigure, press } from './figures.mjs';
import { ready, test } from './harness.mjs';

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

test("the PVC's request travels, and then the volume appears", site, async fixture => {
  const figure = await openPaused(fixture, 'volumes');
  await click(figure, '[data-value="WaitForFirstConsumer"]');
  await click(figure, '[data-node="node-b"] [data-action="attach"]');
  const [claim, volume] = ['[data-term="pvc"]', '.file-disk'];
  const [request] = await cues(figure, '.request', [claim, volume]);
  assert.deepEqual(request.passes, [claim, volume]);
  assert.equal((await cues(figure, volume))[0].start, request.end);
});

test('a PVC reaches the storage through the Controller service', site, async fixture => {
  const figure = await openPaused(fixture, 'provision');
  await click(figure, '[data-action="create-claim"]');
  const route = ['[data-term="pvc"]', '.caller', '.central .service', '.file-disk'];
  const requests = await cues(figure, '.request', route);
  const trips = requests.sort((a, b) => a.start - b.start).map(({ passes }) => passes);
  assert.deepEqual(trips, [route.slice(0, 2), route.slice(1, 3), route.slice(2)]);
  assert.equal((await cues(figure, '.call'))[0].start, requests[1].start);
  assert.equal((await cues(figure, '.file-disk'))[0].start, requests[2].end);
});

test('an attach travels to the node and connects, and then a pod writes', site, async fixture => {
  const figure = await openPaused(fixture, 'attach-mount');
  assert.deepEqual(await cues(figure, '*'), [], 'nothing moves before a click');
  await click(figure, '[data-node="node-a"] [data-action="attach"]');
  assert.equal(
    await figure.locator('[data-attached="true"]').count(),
    1,
    'the click does not wait',
  );
  const requests = await cues(figure, '.request', ['.file-disk', '.port']);
  const attach = requests.find(({ passes }) => passes.at(-1) === '.port');
  assert.equal(attach.passes[0], '.file-disk');
  assert.equal((await cues(figure, '.line'))[0].start, attach.end);

  await click(figure, '[data-action="mount"]');
  const local = ['.node .caller', '.node .service'];
  assert.deepEqual(
    (await cues(figure, '.request', local)).map(({ passes }) => passes),
    [local],
    'the next click ends an animation, and a mount stays on its node',
  );
  const [write] = await cues(figure, '.data', ['.file-disk', '[data-pod]']);
  assert.deepEqual([write.passes[0], write.passes.at(-1)], ['[data-pod]', '.file-disk']);
});

test('with WaitForFirstConsumer, the pod waits while its disk grows', site, async fixture => {
  const figure = await openPaused(fixture, 'zones');
  await click(figure, '[data-action="create-claim"]');
  await click(figure, '[data-action="start-pod"]');
  const [disk] = await cues(figure, '[data-binding="WaitForFirstConsumer"] .file-disk');
  const [pod] = await cues(figure, '.node [data-pod]');
  assert.ok(disk.end - disk.start > 1000 && pod.start >= disk.end);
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
  },
);

for (const [slug, { controls, change }] of Object.entries({
  moving: {
    controls: ['[data-action="force-detach"]', '[data-node="node-b"] [data-action="start-pod"]'],
    change: '.garbled',
  },
  unmount: { controls: ['[data-action="delete-pod"]'], change: 'del' },
  reclaim: {
    controls: ['[data-object="PVC"] button', '[data-object="Pod"] button'],
    change: 'del',
  },
  partition: { controls: ['[data-action="write"] >> nth=0'], change: '.steps strong' },
  outage: { controls: ['[data-shop="first"] button'], change: '.answer' },
}))
  test(`${slug}: the verdict waits until the picture has shown it`, site, async fixture => {
    const figure = await openPaused(fixture, slug);
    for (const control of controls) await click(figure, control);
    const lastChange = Math.max(...(await cues(figure, change)).map(({ start }) => start));
    const [feedback] = await cues(figure, '.feedback');
    assert.ok(lastChange > 0 && feedback.start >= lastChange);
  });

test('a commit is slower across the VPN, and a cut link stops it', site, async fixture => {
  const figure = await openPaused(fixture, 'partition');
  const write = site => figure.getByRole('button', { name: `Write from ${site}` }).click();
  const commitTime = async () => {
    await write('site-a');
    return (await cues(figure, '.steps strong')).at(-1).start;
  };
  const local = await commitTime();
  await click(figure, '[data-member="m3"]');
  const remote = await commitTime();
  assert.ok(remote > 2 * local);
  await figure.getByRole('switch', { name: 'vpn' }).click();
  await figure.evaluate(hurryToResult);
  await write('site-b');
  assert.deepEqual(await cues(figure, '.reply'), []);
  assert.notDeepEqual(await cues(figure, '.rejected'), []);
});

test('a write follows the wires to a site that is not a neighbor', site, async fixture => {
  const figure = await openPaused(fixture, 'quorum');
  await click(figure, 'label:has([data-value="three-sites"])');
  const routes = await figure.evaluate(async figure => {
    await new Promise(requestAnimationFrame);
    const point = ({ translate }) => translate.split(' ').map(parseFloat);
    const tokens = [...figure.querySelectorAll('.motion .data')];
    return tokens.map(token => token.getAnimations()[0].effect.getKeyframes().map(point));
  });
  const isStraight = (from, to) => from.some((value, axis) => Math.abs(value - to[axis]) < 4);
  assert.ok(routes.some(route => route.length > 4));
  for (const route of routes)
    assert.ok(
      route.slice(1).every((to, index) => isStraight(route[index], to)),
      `${route}`,
    );
});

/** Runs in the page. Returns the members that a token passes over on its way between two others. */
const membersPassed = async figure => {
  await new Promise(requestAnimationFrame);
  const center = element => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
  const passed = new Set();
  const tokens = [...figure.querySelectorAll('.motion i')];
  for (const token of tokens) {
    const [animation] = token.getAnimations();
    const { delay, duration } = animation.effect.getTiming();
    const visits = [];
    for (let percent = 0; percent < 100; percent += 3) {
      animation.currentTime = delay + (duration * percent) / 100;
      const [x, y] = center(token);
      for (const member of figure.querySelectorAll('[data-member]')) {
        const [memberX, memberY] = center(member.querySelector('.chip'));
        if (Math.hypot(x - memberX, y - memberY) < 25) visits.push(member.dataset.member);
      }
    }
    for (const member of [...new Set(visits)].slice(1, -1)) passed.add(member);
  }
  return tokens.length ? [...passed] : 'no token';
};

for (const width of [375, 1280])
  test(
    `at ${width} px, no message between two members passes through the third`,
    { ...site, viewport: { width, height: 800 } },
    async fixture => {
      const partition = await openPaused(fixture, 'partition');
      await partition.getByRole('button', { name: 'Write from site-a' }).click();
      assert.deepEqual(await partition.evaluate(membersPassed), []);

      const slow = await openFigure(fixture.page, 'slow-vpn');
      for (const control of ['[data-action="round-trip"]', '[role="switch"]']) {
        await press(slow.locator(control));
        assert.deepEqual(await slow.evaluate(membersPassed), [], control);
      }
    },
  );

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

/** Starts the clock of a figure. It barely moves, until `hurry` makes each frame count as 250 ms. */
async function startClock(page, slug) {
  const figure = await openFigure(page, slug);
  await page.evaluate(() => (window.frameTime = 0));
  for (const control of clocks[slug] ?? liveFigures[slug]) await press(figure.locator(control));

  return {
    figure,
    time: () => figure.locator('[data-role="time"]').innerText(),
    playback: () => figure.getAttribute('data-playback'),
  };
}

const hurry = page =>
  page.evaluate(async () => {
    window.frameTime = 250;
    for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
  });

/** Runs in the page. Returns the box and the text of everything that a figure draws. */
const drawing = async figure => {
  await Promise.allSettled(figure.getAnimations({ subtree: true }).map(it => it.finished));
  const origin = figure.getBoundingClientRect();
  return [...figure.querySelectorAll(':not(.feedback, .feedback *, .motion, [aria-live])')]
    .filter(element => element.checkVisibility())
    .map(element => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const box = [x - origin.x, y - origin.y, width, height].map(Math.round);
      return `${element.localName} ${element.children.length ? '' : element.textContent}: ${box}`;
    });
};

for (const slug of Object.keys(clocks)) {
  test(
    `${slug}: the clock takes no step, and ends on the picture that is drawn without motion`,
    site,
    async ({ page }) => {
      const { figure, time, playback } = await startClock(page, slug);
      const url = page.url();
      assert.equal(await playback(), 'playing');
      await figure.getByRole('button', { name: 'Pause' }).click();
      const paused = await time();
      await hurry(page);
      assert.equal(await time(), paused);

      await figure.getByRole('button', { name: 'Play' }).click();
      await figure.and(page.locator(':not([data-playback])')).waitFor();
      assert.equal(page.url(), url);
      const played = await figure.evaluate(drawing);

      await page.emulateMedia({ reducedMotion: 'reduce' });
      await startClock(page, slug);
      assert.equal(await playback(), null);
      assert.deepEqual(played, await figure.evaluate(drawing));
    },
  );
}

for (const slug of Object.keys(liveFigures)) {
  test(`${slug}: it moves only from a click until a pause or its end`, site, async ({ page }) => {
    const opening = await openFigure(page, slug);
    assert.notEqual(await opening.getAttribute('data-playback'), 'playing');
    assert.deepEqual(await cues(opening, '*'), []);

    const { figure, playback } = await startClock(page, slug);
    await hurry(page);
    await figure.getByRole('button', { name: 'Pause' }).click();
    const paused = await figure.innerText();
    await hurry(page);
    assert.deepEqual([await playback(), await figure.innerText()], ['paused', paused]);

    await figure.getByRole('button', { name: 'Play' }).click();
    await figure.and(page.locator(':not([data-playback])')).waitFor();
    assert.deepEqual(await cues(figure, '*'), []);

    const played = await figure.evaluate(drawing);
    await page.reload();
    await ready(page);
    assert.deepEqual(await figure.evaluate(drawing), played, 'its link opens the same state');
  });

  test(
    `${slug}: with reduced motion, its counts and states change without an animation`,
    { ...site, reducedMotion: 'reduce' },
    async ({ page }) => {
      const { figure } = await startClock(page, slug);
      const picture = figure.locator('.drawing, .platforms');
      const first = await picture.innerText();
      await hurry(page);
      assert.deepEqual(await cues(figure, '*'), []);
      await figure.evaluate(hurryToResult, true);
      assert.notEqual(await picture.innerText(), first);
    },
  );
}

test('cold-start: the clock survives a rush of clicks on a slow device', site, async fixture => {
  const figure = await openFigure(fixture.page, 'cold-start');
  const devTools = await fixture.context.newCDPSession(fixture.page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  for (let user = 0; user < 25; user++) await click(figure, '[data-action="send-user"]');
  await figure.evaluate(hurryToResult, true);
  assert.equal(await figure.locator('[data-state="waiting"]').count(), 0);
});

for (const [name, leave] of Object.entries({
  'off screen': () => scrollTo(0, document.body.scrollHeight),
  // A headless browser never hides a tab.
  'in a hidden tab': () => document.dispatchEvent(new Event('visibilitychange')),
}))
  test(`the clock pauses ${name}`, site, async ({ page }) => {
    const { figure, time } = await startClock(page, 'rollout');
    await page.evaluate(leave);
    await figure.getByRole('button', { name: 'Play' }).waitFor();
    const paused = await time();
    await hurry(page);
    assert.equal(await time(), paused);
  });
