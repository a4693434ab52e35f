// Generates docs/demo.gif and docs/playground.gif, the recordings in the README.
//
// Install ffmpeg and run `cargo xtask build` and `cargo xtask embed`.
// Then run `node tests/generators/demo-recording.mjs`.
import { serve } from '../browser/server.mjs';
import { host, launch, mounts, ready } from '../browser/setup.mjs';
import { saveWithPalette } from './ffmpeg.mjs';

const FRAMES_PER_SECOND = 20;
const FRAMES_PER_MOVE = 16;
/** How long the playground shows each step. */
const STEP_MS = 800;

// Screenshots do not include the mouse pointer, so the page draws one. It has a ring while pressed.
const pointer = `
<svg id="pointer" width="48" height="48" viewBox="-24 -24 48 48">
  <circle r="16" fill="#0003" />
  <path d="M0 0v20l5-5 4 8 3-1-4-8h7z" stroke="white" stroke-width="1.5" />
</svg>
<style>
  tsunagu-demo { margin: 8px 0 }
  #pointer { position: fixed; margin: -24px; z-index: 100; pointer-events: none }
  body:not(:active) #pointer circle { display: none }
</style>
<script>
  onmousemove = ({ x, y }) => Object.assign(pointer.style, { left: x + 'px', top: y + 'px' });
</script>`;

const [frames, playgroundFrames] = [[], []];
const server = await serve(mounts);
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 704, height: 590 } });
  const figure = '<tsunagu-demo lesson="volumes" lang="en"></tsunagu-demo>';
  await page.goto(server.url + host('recording.html', figure + pointer));
  await ready(page);
  // `hold` advances the animations, so the frames do not depend on how long a screenshot takes.
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Animation.setPlaybackRate', { playbackRate: 0 });

  let position = { x: 200, y: 200 };
  await page.mouse.move(position.x, position.y);

  /** Records the page for `seconds`. */
  async function hold(seconds) {
    for (let frame = 0; frame < Math.round(seconds * FRAMES_PER_SECOND); frame++) {
      await page.locator('tsunagu-demo').evaluate(async ({ shadowRoot }, ms) => {
        await new Promise(requestAnimationFrame);
        for (const animation of shadowRoot.getAnimations()) animation.currentTime += ms;
      }, 1000 / FRAMES_PER_SECOND);
      frames.push(await page.screenshot());
    }
  }

  /** Moves the mouse to a button of a node, clicks it, and waits for `verdict` to appear. */
  async function click(node, action, verdict) {
    const box = await page.locator(`[data-node="${node}"] [data-action="${action}"]`).boundingBox();
    const from = position;
    position = { x: box.x + box.width * 0.8, y: box.y + box.height * 0.6 };
    for (let frame = 1; frame <= FRAMES_PER_MOVE; frame++) {
      const progress = Math.sin((frame / FRAMES_PER_MOVE) * (Math.PI / 2));
      const along = axis => from[axis] + (position[axis] - from[axis]) * progress;
      await page.mouse.move(along('x'), along('y'));
      await hold(1 / FRAMES_PER_SECOND);
    }
    await page.mouse.down();
    await hold(0.3);
    await page.mouse.up();
    await page.locator('[data-role="verdict"]', { hasText: verdict }).waitFor();
  }

  await hold(1);
  await click('node-a', 'attach', 'pv-1 is attached to node-a');
  await hold(1.5);
  await click('node-a', 'mount', 'web-1 on node-a uses pv-1');
  await hold(1.5);
  await click('node-a', 'mount', '2 pods on node-a share pv-1');
  await hold(3);
  await click('node-b', 'attach', 'ReadWriteOnce allows only one node');
  await hold(5);

  const playground = await browser.newPage({ viewport: { width: 1100, height: 720 } });
  await playground.clock.install();
  await playground.goto(`${server.url}/page/en/playground/#example`);
  await ready(playground);

  /** Records one picture of the playground for this many frames. */
  async function still(count) {
    await ready(playground);
    const picture = await playground.locator('.playground').screenshot({ animations: 'disabled' });
    playgroundFrames.push(...Array(count).fill(picture));
  }
  await still(FRAMES_PER_SECOND);
  for (const line of [
    'kubectl exec db-0 -- psql -c "INSERT INTO orders (item) VALUES (\'miso\')"',
    'kubectl drain node-a',
    "kubectl exec db-0 -- psql -c 'SELECT * FROM orders'",
  ]) {
    for (const keys of line.match(/.{1,3}/g)) {
      await playground.locator('.prompt textarea').pressSequentially(keys);
      await still(2);
    }
    // The steps of the change wait for their screenshots.
    await playground.clock.pauseAt((await playground.evaluate(() => Date.now())) + 1000);
    await playground.keyboard.press('Enter');
    while ((await playground.locator('[data-busy]').count()) > 0) await playground.clock.runFor(1);
    while ((await playground.locator('[data-playing]').count()) > 0) {
      await still((STEP_MS * FRAMES_PER_SECOND) / 1000);
      await playground.clock.runFor(STEP_MS);
    }
    await playground.clock.resume();
    await still(3 * FRAMES_PER_SECOND);
  }
} finally {
  await browser.close();
  await server.close();
}

for (const [name, pictures] of Object.entries({ demo: frames, playground: playgroundFrames }))
  saveWithPalette(`docs/${name}.gif`, pictures, { framesPerSecond: FRAMES_PER_SECOND });
