// Accessibility assertions that several suites share.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Asserts that axe-core reports no violation. `state` is included in the failure message. */
export async function assertAccessible(page, state = 'initial state') {
  if (await page.evaluate(() => !window.axe)) await page.evaluate(axe);
  const { violations, passedRules } = await page.evaluate(async () => {
    // Describing every element that passes a rule would take longer than checking it.
    const { violations, passes } = await window.axe.run({
      resultTypes: ['violations'],
      // This rule of WCAG 2.2 is off by default.
      rules: { 'target-size': { enabled: true } },
    });
    return { violations, passedRules: passes.length };
  });
  assert.ok(passedRules > 10, 'axe ran its checks');
  const problems = violations.flatMap(({ id, nodes }) =>
    nodes.map(node => `${state}: ${id}: ${node.target} ${node.failureSummary}`),
  );
  assert.deepEqual(problems, []);
}

/** Asserts that the page is no wider than the viewport. */
export async function assertFitsViewport(page, state = 'initial state') {
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(overflow <= 0, `${state}: the page scrolls horizontally by ${overflow} px`);
}

/** Runs in the page. Returns why the focused element cannot be seen or hit, or `undefined`. */
export const focusProblem = () => {
  let focused = document.activeElement;
  while (focused.shadowRoot?.activeElement) focused = focused.shadowRoot.activeElement;
  if (focused === document.body) return 'nothing has the focus';

  const target = focused.closest('label') ?? focused;
  const name = `"${(target.ariaLabel ?? target.textContent).trim().slice(0, 40)}"`;
  const { width, height } = target.getBoundingClientRect();
  // WCAG exempts a link in a sentence. Allow half a pixel for rounding.
  const isInSentence = getComputedStyle(target).display === 'inline' && target.closest('p, li, td');
  if (Math.min(width, height) < (isInSentence ? 8 : 23.5)) return `${name} is too small`;

  // The middle of what is on the screen must be uncovered, in one line of the element at least.
  const isShown = [...target.getClientRects()].some(box => {
    let { top, bottom, left, right } = box;
    for (let outer = target.parentElement; outer; outer = outer.parentElement) {
      if (getComputedStyle(outer).overflow === 'visible') continue;
      const clip = outer.getBoundingClientRect();
      [top, bottom] = [Math.max(top, clip.top), Math.min(bottom, clip.bottom)];
      [left, right] = [Math.max(left, clip.left), Math.min(right, clip.right)];
    }
    const x = (Math.max(left, 0) + Math.min(right, innerWidth)) / 2;
    const y = (Math.max(top, 0) + Math.min(bottom, innerHeight)) / 2;
    return target.contains(target.getRootNode().elementFromPoint(x, y));
  });
  return isShown ? undefined : `${name} is covered`;
};

/** Sets the default font size of the browser in pixels, as its settings do. */
export async function setDefaultFontSize(page, size) {
  const client = await page.context().newCDPSession(page);
  await client.send('Page.setFontSizes', { fontSizes: { standard: size } });
}
