// Operates the playground with real keys and clicks.
import { readdirSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { repoPath } from './setup.mjs';

export const url = '/page/en/playground/';
/** With motion, a change takes several seconds. `playground-steps.test.mjs` turns it on. */
const still = { reducedMotion: 'reduce' };
export const laptop = { ...still, viewport: { width: 1366, height: 650 } };
export const phone = {
  ...still,
  viewport: { width: 375, height: 667 },
  hasTouch: true,
  isMobile: true,
};

/** The names of the built-in challenges, including the introduction and free play. */
export const builtIn = readdirSync(repoPath('crates/playground/challenges')).map(file =>
  file.replace('.yaml', ''),
);

/** Declares node-a out of service. That solves `dead-node`, and loses `partitioned-node`. */
export const TAINT = 'kubectl taint node node-a node.kubernetes.io/out-of-service=a:NoExecute';

/** Returns the options of a test that opens this start on a laptop. */
export const at = name => ({
  ...laptop,
  url: `${url}#${name}`,
  permissions: ['clipboard-read', 'clipboard-write'],
});

export const prompt = page => page.locator('.prompt textarea');

export const node = (page, name) => page.getByRole('group', { name, exact: true });

/** Selects the playground once its engine has answered every request, and that has been played. */
export const SETTLED = '.playground:not([data-busy], [data-playing])';
export const settled = page => page.locator(SETTLED).waitFor();

export async function click(page, action) {
  await page.locator(`[data-action="${action}"]`).click();
  await settled(page);
}

export const outcome = page => page.locator(SETTLED).getAttribute('data-outcome');
export const lastOutput = page =>
  page.locator(`${SETTLED} [data-status] > pre`).last().textContent();

const pack = value => deflateSync(JSON.stringify(value)).toString('base64url');

/** Returns a link to these commands in free play. */
export const link = (lines, version = 5) =>
  `${url}#v${version}.playground.example~${pack([lines.map(line => [60_000, { Run: line }]), 0, lines.length])}`;

/** Returns a link to a challenge, which is an object with the keys of a challenge file. */
export const challengeLink = challenge => `${url}#v5.playground.shared-${pack(challenge)}`;

/** Types a command, and returns its output. */
export async function type(page, line) {
  await prompt(page).click();
  await page.keyboard.type(`${line}\n`);
  return lastOutput(page);
}

/** Runs in the page. Returns what the picture cuts off: itself, or labels. */
export async function clippedParts() {
  await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
  const root = document.querySelector('tsunagu-demo')?.shadowRoot ?? document;
  const isClipped = part =>
    part.scrollWidth > part.clientWidth + 1 ||
    (part.matches('.viewport') && part.scrollHeight > part.clientHeight + 1);
  return [
    ...root.querySelectorAll('.viewport, .shown :is(.file-disk > b, .listing li, .pod-name, .pvc)'),
  ]
    .filter(isClipped)
    .map(part => part.className || part.textContent);
}

export const clipped = page => page.evaluate(clippedParts);

/** Opens a challenge from the list. */
export async function open(page, title) {
  await click(page, 'course');
  await page.locator('.course').getByText(title).click();
  await page.getByRole('heading', { name: title }).waitFor();
}

/** Returns the text of the file in the editor. CodeMirror renders only the lines in view. */
export const fileText = page => page.locator('.sheet textarea').inputValue();

/** Unfolds the editor with its first file, unless it is open. */
export async function openEditor(page) {
  await page.locator('.file-editor').waitFor();
  if (await page.locator('.sheet').isHidden())
    await page.locator('[data-action="open-file"]').first().click();
}

/** Clicks into CodeMirror, and moves to the end of the file. */
export async function enterEditor(page) {
  await openEditor(page);
  await page.locator('.cm-scroller').click();
  await page.keyboard.press('ControlOrMeta+End');
}

/** Replaces a part of the file in the editor, as a paste would. */
export async function replaceInFile(page, from, to) {
  await enterEditor(page);
  await page.keyboard.press('ControlOrMeta+a');
  await paste(page, (await fileText(page)).replace(from, to));
}

export async function paste(page, text) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate(text => navigator.clipboard.writeText(text), text);
  await page.keyboard.press('ControlOrMeta+v');
}

/** Clicks the button with this label, and returns the path of the file that it downloads. */
export async function download(page, name) {
  const button = page.getByRole('button', { name });
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return file.path();
}

/** Clicks the button with this label, and chooses a file. */
export async function upload(page, name, file) {
  const button = page.getByRole('button', { name });
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button.click()]);
  await chooser.setFiles(file);
}
