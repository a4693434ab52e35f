// Draws the image that a link preview shows for each lesson, from its card on the front page,
// and for each start of the playground, from its picture.
// Install ffmpeg and run `cargo xtask build --dev` first. The images go to web/site/previews/.
import { readdirSync } from 'node:fs';
import { launch, mounts, ready, repoPath } from '../browser/setup.mjs';
import { serve } from '../browser/server.mjs';
import { saveWithPalette } from './ffmpeg.mjs';

const style = `
  .page .lessons a.preview {
    position: fixed; inset: 0; z-index: 9; grid-template: 1fr auto auto 1fr / 420px 1fr;
    gap: 20px 56px; padding: 64px; border: 0; border-radius: 0; background: var(--tsunagu-bg);
    svg { grid-row: 1 / -1; align-self: center; width: 420px; margin: 0; }
    strong { grid-area: 2 / 2; font-size: 52px; line-height: 1.25; }
    > span { grid-area: 3 / 2; font-size: 28px; line-height: 1.45; word-break: auto-phrase; }
    &::before {
      content: 'Tsunagu'; grid-area: 1 / 2; align-self: end;
      color: var(--tsunagu-accent); font-size: 32px; font-weight: 700;
    }
  }`;

const playgroundStyle = `
  #playground .playground {
    position: fixed; inset: 0; z-index: 9; display: flex; flex-direction: column;
    padding: 28px 48px; border: 0; border-radius: 0; background: var(--tsunagu-bg);
    > :not(.stage, .cluster), .task, .switches, .steps { display: none; }
    :is(.stage, .cluster) { flex: 1; border: 0; }
    &::before { content: attr(title); padding-right: 170px; font-size: 50px; font-weight: 700; line-height: 1.3; }
    &::after {
      content: 'Tsunagu'; position: absolute; inset: 52px 48px auto auto;
      color: var(--tsunagu-accent); font-size: 32px; font-weight: 700;
    }
  }`;

/** Saves a screenshot with a palette, at a third of its size. */
async function save(target, name) {
  saveWithPalette(`web/site/previews/${name}.png`, [await target.screenshot()], { colors: 128 });
}

const server = await serve(mounts);
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1200, height: 630 } });
for (const lang of ['en', 'ja']) {
  await page.goto(`${server.url}/page/${lang}/`);
  await page.addStyleTag({ content: style });
  for (const card of await page.locator('.lessons a').all()) {
    const slug = (await card.getAttribute('href')).split('/').at(-2);
    await card.evaluate(card => {
      card.className = 'preview';
      const title = card.querySelector('strong');
      title.textContent = title.textContent.replace(/^\d+\. /, '');
    });
    await save(page, `${slug}.${lang}`);
    await card.evaluate(card => (card.className = ''));
  }
  const starts = readdirSync(repoPath('crates/playground/challenges')).map(it =>
    it.replace('.yaml', ''),
  );
  for (const name of [...starts, 'index']) {
    // The index is also the page of every challenge in a link.
    const fragment = name === 'index' ? '#stuck-rollout' : '';
    const response = await page.goto(
      `${server.url}/page/${lang}/playground/${name}.html${fragment}`,
    );
    const [, title] = (await response.text()).match(/<title>(.*?) — /);
    await ready(page);
    await page.locator('.playground').evaluate((it, title) => (it.title = title), title);
    await page.addStyleTag({ content: playgroundStyle });
    await save(page.locator('.playground'), `playground/${name}.${lang}`);
  }
}
await browser.close();
await server.close();
