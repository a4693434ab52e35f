// Draws the image that a link preview shows for each lesson, from its card on the front page.
// Run `cargo xtask build --dev` first. The images are written to web/site/previews/.
import { launch, mounts, repoPath } from './browser/setup.mjs';
import { serve } from './browser/server.mjs';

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
    await page.screenshot({ path: repoPath(`web/site/previews/${slug}.${lang}.png`) });
    await card.evaluate(card => (card.className = ''));
  }
}
await browser.close();
await server.close();
