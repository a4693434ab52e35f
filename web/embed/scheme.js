// Finds out whether a <tsunagu-demo> element is on a light or a dark background, for `theme="auto"`.

/**
 * Returns an element and its ancestors, across shadow roots and the frames of the same origin.
 * @param {Element} element
 * @returns {Element[]}
 */
function ancestry(element) {
  const { assignedSlot, parentElement, parentNode, ownerDocument } = element;
  const host = /** @type {ShadowRoot | null} */ (parentNode)?.host;
  const parent = assignedSlot ?? parentElement ?? host ?? ownerDocument.defaultView?.frameElement;
  return parent ? [element, ...ancestry(parent)] : [element];
}

/** @typedef {{ isDark: boolean, isOpaque: boolean }} Shade */

/**
 * The colors that have been measured. Measuring changes the DOM, which is slow on a large page.
 * @type {Map<string, Shade>}
 */
const shades = new Map();

/**
 * Returns the shade of a color in any notation.
 * @param {string} color
 * @param {ShadowRoot} root A place in the document for a temporary element.
 * @returns {Shade}
 */
function shadeOf(color, root) {
  let shade = shades.get(color);
  if (shade) return shade;
  const probe = root.appendChild(document.createElement('i'));
  probe.style.cssText = 'display: none; forced-color-adjust: none';
  // This is computed as `oklab(LIGHTNESS A B / ALPHA)`.
  probe.style.color = `color-mix(in oklab, ${color}, ${color})`;
  const [lightness, , , alpha = 1] = getComputedStyle(probe).color.match(/[-\d.e]+/g) ?? [];
  probe.remove();
  shade = { isDark: Number(lightness) < 0.6, isOpaque: Number(alpha) >= 0.5 };
  shades.set(color, shade);
  return shade;
}

/**
 * Returns whether an element has a dark background.
 * @param {Element[]} ancestors Its `ancestry`.
 * @param {ShadowRoot} root Its shadow root.
 * @returns {boolean}
 */
function isOnDark(ancestors, root) {
  const styles = ancestors.map(element => getComputedStyle(element));
  // In VitePress and mdBook, the figure has the book's background, whatever is behind it.
  const book = styles[0].getPropertyValue('--vp-c-bg') || styles[0].getPropertyValue('--mdbook-bg');
  // With `light-dark()`, that would depend on the scheme that is being chosen here.
  if (book && !book.includes('light-dark')) return shadeOf(book, root).isDark;

  for (const { backgroundColor, backgroundImage } of styles) {
    const background = shadeOf(backgroundColor, root);
    if (background.isOpaque) return background.isDark;
    if (backgroundImage !== 'none') break;
  }
  // An image and the browser's own background cannot be measured, but the text contrasts with them.
  const around = ancestors.findLast(element => element.localName === 'iframe') ?? ancestors[0];
  return !shadeOf(getComputedStyle(around).color, root).isDark;
}

/**
 * Keeps the `data-scheme` attribute of an element in step with its background.
 * @param {HTMLElement} demo
 * @param {ShadowRoot} root Its shadow root.
 * @param {AbortSignal} signal Removes the observers when it is aborted.
 * @returns {void}
 */
export function followBackground(demo, root, signal) {
  const ancestors = ancestry(demo);
  const update = () => {
    if (!demo.isConnected) return;
    const scheme = isOnDark(ancestors, root) ? 'dark' : 'light';
    if (demo.dataset.scheme !== scheme) demo.dataset.scheme = scheme;
  };
  update();

  // A page changes its theme with an attribute or a style sheet, or follows the system.
  const observer = new MutationObserver(update);
  signal.addEventListener('abort', () => observer.disconnect());
  for (const element of ancestors) observer.observe(element, { attributes: true });
  for (const page of new Set(ancestors.map(element => element.ownerDocument))) {
    observer.observe(page.head, { attributes: true, childList: true, subtree: true });
    /** @type {(event: Event) => void} */
    const onEvent = ({ target }) => {
      const element = /** @type {Element} */ (target);
      if (element.localName === 'link' || (element !== demo && ancestors.includes(element)))
        update();
    };
    for (const type of ['load', 'transitionend'])
      page.addEventListener(type, onEvent, { capture: true, signal });
    // A switch may also use means that cannot be observed, such as `:has(:checked)`.
    /** @type {(event: Event) => void} */
    const onInput = ({ target }) => void (target !== demo && requestAnimationFrame(update));
    for (const type of ['click', 'change'])
      page.addEventListener(type, onInput, { capture: true, signal });
    const system = page.defaultView?.matchMedia('(prefers-color-scheme: dark)');
    system?.addEventListener('change', update, { signal });
  }
}
