// The list of figures, and the checks that hold for all of them in every state.
import { readFileSync } from 'node:fs';
import { ready, repoPath } from './setup.mjs';

/** The height of a small phone in pixels, which a figure must fit in every state. */
const PHONE = 667;

/** The maximum height of each figure in pixels, in a 688 px column and on a 375 px screen. */
export const maxHeights = {
  provision: { wide: 480, narrow: 540 },
  'attach-mount': { wide: 600, narrow: PHONE },
  sharing: { wide: 520, narrow: 620 },
  moving: { wide: 560, narrow: PHONE },
  zones: { wide: 560, narrow: PHONE },
  volumes: { wide: 600, narrow: PHONE },
  rollout: { wide: 640, narrow: PHONE },
  unreachable: { wide: 640, narrow: PHONE },
  downtime: { wide: 520, narrow: 660 },
  failover: { wide: 560, narrow: PHONE },
  'pv-size': { wide: 440, narrow: 580 },
  'pv-class': { wide: 440, narrow: 620 },
  'pv-node': { wide: 520, narrow: PHONE },
  reclaim: { wide: 480, narrow: 660 },
  rebind: { wide: 480, narrow: 660 },
  unmount: { wide: 560, narrow: PHONE },
  'host-mount': { wide: 640, narrow: PHONE },
  'cold-start': { wide: 640, narrow: PHONE },
  'late-binding': { wide: 640, narrow: PHONE },
  partition: { wide: 640, narrow: 610 },
  'slow-vpn': { wide: 440, narrow: 580 },
  placement: { wide: 640, narrow: PHONE },
  majority: { wide: 520, narrow: PHONE },
  'request-path': { wide: 640, narrow: PHONE },
  outage: { wide: 640, narrow: PHONE },
  // These offer every combination: folded at the end of a lesson or, in pv-binding, after the puzzle.
  'node-failure': { wide: 620, narrow: 920 },
  'pv-binding': { wide: 640, narrow: 960 },
  quorum: { wide: 520, narrow: 760 },
};

/** Returns the figures that the article of a lesson inserts, in reading order. */
const figuresOf = lesson =>
  readFileSync(repoPath(`web/site/articles/${lesson}.en.md`), 'utf8').match(
    /(?<=^<!-- figure )\S+/gm,
  );

/** The figures on the page of each lesson. */
export const lessons = Object.fromEntries(
  [
    'volumes',
    'rollout',
    'node-failure',
    'pv-binding',
    'reclaim',
    'late-binding',
    'quorum',
    'outage',
  ].map(lesson => [lesson, figuresOf(lesson)]),
);

/** The figures to test. `TSUNAGU_FIGURES=a,b` selects some. */
export const selectedFigures =
  process.env.TSUNAGU_FIGURES?.split(',') ?? Object.values(lessons).flat();

/** The figures with a clock, and the controls that start it. */
export const clocks = {
  rollout: ['[data-node="node-b"] button'],
  downtime: ['[data-value="never"]'],
  failover: ['[data-value="force delete"]'],
  unreachable: ['[data-failure="network"] [data-action="force"]'],
  'node-failure': ['[data-value="network"]', '[data-value="force delete"]'],
  partition: ['[data-member="m3"]', '[data-domain="vpn"]'],
  'slow-vpn': ['[data-action="round-trip"]'],
  majority: ['[data-domain="host-1"]'],
  placement: ['[data-domain="host-2"] [data-action="move"]'],
};

/** The running systems, whose clock runs with reduced motion too, and the controls that start it. */
export const liveFigures = {
  'cold-start': Array(4).fill('[data-action="send-user"]'),
  'request-path': ['[data-part="node-b1"]'],
};

/** Runs in the page. While `window.frameTime` is set, each frame counts as that many milliseconds. */
const controlFrameTime = () => {
  const request = requestAnimationFrame;
  let now = 0;
  window.requestAnimationFrame = callback =>
    request(time =>
      callback((now = window.frameTime === undefined ? time : now + window.frameTime)),
    );
};

/**
 * Runs in a page after `defineHelpers`. Hurries the clock of a figure until it stops or, unless
 * `toEnd` is set, until the result of the last click has played.
 */
export const hurryToResult = async (root, toEnd = false) => {
  window.frameTime = 250;
  while (root.dataset.playback === 'playing' && (toEnd || !root.querySelector('.hint-or-takeaway')))
    await new Promise(requestAnimationFrame);
  delete window.frameTime;
};

/** Returns the URL path of the lesson that has a figure. */
export const pathOf = (slug, lang) =>
  `/page/${lang}/${Object.keys(lessons).find(lesson => lessons[lesson].includes(slug))}/`;

/** Opens the folded sections of a lesson that have a figure. */
export async function unfoldFigures(page) {
  const folded = page.locator('.appendix:not([open]):has(.figure) > summary');
  while (await folded.count()) await folded.first().click();
}

/** Returns a figure in its opening state. Loads its lesson, unless that is the current page. */
export async function openFigure(page, slug, lang = 'en') {
  const url = new URL(pathOf(slug, lang), page.url());
  if (url.pathname !== new URL(page.url()).pathname) await page.goto(url.href);
  await ready(page);
  await page.evaluate(defineHelpers);
  await unfoldFigures(page);
  const figure = page.locator(`[data-figure="${slug}"]`);
  await figure.locator('[data-action="reset"]').click();
  // As in the book, Reset keeps the settings of the chapter's demo.
  if (slug === 'volumes')
    for (const option of await figure.locator('.choice label:first-of-type').all())
      await option.click();
  return figure;
}

/** Clicks a control. A slider is clicked at its right end. */
export async function press(control) {
  if ((await control.getAttribute('type')) !== 'range') return control.click();
  const { width, height } = await control.boundingBox();
  await control.click({ position: { x: width - 2, y: height / 2 } });
}

/** The elements that a reader can click. Links, the clipboard and playback are tested elsewhere. */
export const CONTROLS = 'button:not([data-action="copy-link"], [data-action="play"]), input';

/** Runs in the page. Returns the layout problems of a figure that is entirely in the viewport. */
export const layoutProblems = root => {
  const problems = new Set();
  const name = element =>
    `"${(element.closest('label') ?? element).textContent.trim().slice(0, 40) || element.ariaLabel}"`;
  // Allows 1 px horizontally for rounding, and `slack` pixels vertically.
  const contains = (outer, inner, slack) =>
    inner.left >= outer.left - 1 &&
    inner.right <= outer.right + 1 &&
    inner.top >= outer.top - slack &&
    inner.bottom <= outer.bottom + slack;

  for (const control of root.querySelectorAll('button, input, a')) {
    const box = control.getBoundingClientRect();
    const hit = root
      .getRootNode()
      .elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
    if (!(control.closest('label') ?? control).contains(hit))
      problems.add(`${name(control)} is covered`);
    // WCAG 2.2 requires 24 px. Allow half a pixel for rounding.
    if (Math.min(box.width, box.height) < 23.5) problems.add(`${name(control)} is under 24 px`);
  }

  const cache = new Map([[root, [root.getBoundingClientRect()]]]);
  /** Returns the boxes that text in an element must stay inside, or null if it is hidden. */
  const boundsOf = element => {
    if (cache.has(element)) return cache.get(element);
    const outer = boundsOf(element.parentElement);
    const style = outer && getComputedStyle(element);
    let bounds = outer;
    // `clip-path: inset(50%)` hides text that is meant only for screen readers.
    if (!outer || style.clipPath === 'inset(50%)' || style.opacity === '0') bounds = null;
    else if (style.visibility === 'hidden') bounds = null;
    else if (style.overflow !== 'visible' || element.matches('button, label'))
      bounds = [...outer, element.getBoundingClientRect()];
    cache.set(element, bounds);
    return bounds;
  };
  const lines = [];
  const range = document.createRange();
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let text; (text = walker.nextNode());) {
    const element = text.parentElement;
    const bounds = text.data.trim() && boundsOf(element);
    if (!bounds) continue;
    const scale = element.getScreenCTM?.()?.a ?? 1;
    if (parseFloat(getComputedStyle(element).fontSize) * scale < 8.99 && element.checkVisibility())
      problems.add(`${name(element)} is under 9 px`);
    for (const { 0: word, index } of text.data.matchAll(/(?<![\w-])[a-z]+-[a-z\d]\d?(?![\w-])/g)) {
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      if (new Set([...range.getClientRects()].map(box => box.top)).size > 1)
        problems.add(`${name(element)} breaks inside ${word}`);
    }
    range.selectNode(text);
    for (const box of range.getClientRects()) {
      // A line box is taller than its glyphs, especially in CJK fonts.
      const slack = box.height / 4;
      if (!bounds.every(outer => contains(outer, box, slack)))
        problems.add(`${name(element)} is clipped`);
      const overlapped = lines.find(
        other =>
          Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left) > 2 &&
          Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top) > 2 * slack,
      );
      if (overlapped) problems.add(`${name(element)} overlaps ${name(overlapped.element)}`);
      lines.push({ box, element });
    }
  }

  // The line of an attachment runs from the center of the volume to its node.
  for (const line of root.querySelectorAll('.attachment:is(.attached, .blocked) .line path')) {
    const [start, end] = [0, line.getTotalLength()].map(
      length =>
        DOMPoint.fromPoint(line.getPointAtLength(length)).matrixTransform(line.getScreenCTM()).x,
    );
    const diagram = line.closest('.stages');
    const disk = diagram.querySelector('.file-disk').getBoundingClientRect();
    const node = diagram.querySelectorAll('[data-node]')[line.closest('.right') ? 1 : 0];
    const { left, right } = node.getBoundingClientRect();
    if (start < disk.left || start > disk.right || end < left || end > right)
      problems.add('an attachment does not connect the volume to its node');
  }

  // Diagrams that stand side by side show separate clusters. `unreachable` is about a pod that
  // runs twice.
  const pods = [...root.querySelectorAll('[data-pod]:not([data-failure] *)')].map(
    pod => `${pod.closest('[data-binding]')?.dataset.binding}/${pod.dataset.pod}`,
  );
  if (new Set(pods).size < pods.length) problems.add('two pods have the same name');

  // A figure shows a hint about what to click next, or its conclusion (takeaway). It has neither
  // only while it plays.
  const hints = root.querySelectorAll('[data-role="hint"]').length;
  const takeaways = root.querySelectorAll('[data-role="takeaway"]').length;
  if (hints + takeaways > 1) problems.add('a hint and the takeaway appear together');
  if (hints + takeaways === 0 && root.dataset.playback !== 'playing')
    problems.add('there is neither a hint nor the takeaway');
  const hasHint = hints > 0;
  const hasSuggestedControl = root.querySelector('.suggested') !== null;
  if (hasHint !== hasSuggestedControl)
    problems.add('a hint and a suggested control must appear together');
  const [, named] =
    root.querySelector('[data-role="hint"]')?.textContent.match(/.*[“「](.+)[”」]/) ?? [];
  const { textContent, ariaLabel } = root.querySelector('.suggested') ?? {};
  if (named && !`${textContent} ${ariaLabel}`.includes(named))
    problems.add(`the hint names ${named}, but outlines another control`);
  if (root.querySelector(':disabled')) problems.add('a control is disabled');
  if (document.documentElement.scrollWidth > innerWidth) problems.add('the page scrolls sideways');
  return [...problems];
};

/** Runs in the page. Waits for the scroll event, which puts raised feedback back in its place. */
const scrollToFigure = root => {
  root.scrollIntoView();
  return new Promise(requestAnimationFrame);
};

/** The script that defines the helpers of this module in a page, once. */
export const defineHelpers = `if (!window.hurryToResult) {
  window.layoutProblems = ${layoutProblems};
  window.hurryToResult = ${hurryToResult};
  window.scrollToFigure = ${scrollToFigure};
  (${controlFrameTime})();
}`;

/**
 * Runs in a page after `defineHelpers`. Clicks each figure's suggested controls, and returns any
 * layout problems.
 */
export const problemsWhileFollowingHints = async () => {
  const MAX_HINTS = 40;
  const problems = new Set();
  for (const appendix of document.querySelectorAll('.appendix')) appendix.open = true;
  for (const root of document.querySelectorAll('[data-figure]')) {
    for (let step = 0; step < MAX_HINTS; step++) {
      await window.scrollToFigure(root);
      for (const problem of window.layoutProblems(root))
        problems.add(`${root.dataset.figure}: ${problem}`);
      const suggested = root.querySelector('.suggested');
      if (!suggested) break;
      const { left, top, width, height } = suggested.getBoundingClientRect();
      const hit = document.elementFromPoint(left + width / 2, top + height / 2);
      if (hit.type === 'range') {
        hit.value = hit.max;
        hit.dispatchEvent(new Event('input', { bubbles: true }));
      } else hit.closest('button, input, label').click();
      await new Promise(resolve => setTimeout(resolve));
      await window.hurryToResult(root);
    }
  }
  for (const cell of document.querySelectorAll('.article td'))
    if (cell.checkVisibility() && cell.textContent.length > 8 && cell.offsetWidth < 40)
      problems.add(`"${cell.textContent}" is squeezed`);
  return [...problems];
};

/** Runs in the page. Returns the lines into which the text of an element wraps. */
export function linesOf(element) {
  const lines = new Map();
  const range = new Range();
  for (const node of element.childNodes)
    for (const [index, character] of [...node.textContent].entries()) {
      range.setStart(node, index);
      range.setEnd(node, index + 1);
      const { bottom } = range.getBoundingClientRect();
      lines.set(bottom, (lines.get(bottom) ?? '') + character);
    }
  return [...lines.values()];
}

/** Returns the states of the etcd members in a figure, separated by spaces. */
export const memberStates = figure =>
  figure
    .locator('[data-member]')
    .evaluateAll(members => members.map(member => member.dataset.state).join(' '));
