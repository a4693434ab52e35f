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

/**
 * Returns whether an element has a dark background.
 * @param {Element} demo
 * @param {HTMLElement} probe An element in its shadow root, in which colors can be computed.
 * @returns {boolean}
 */
function isOnDark(demo, probe) {
  /** @type {(color: string) => { isDark: boolean, isOpaque: boolean }} */
  const measure = color => {
    // Whatever the notation of the color, this is computed as `oklab(LIGHTNESS A B / ALPHA)`.
    probe.style.color = `color-mix(in oklab, ${color}, ${color})`;
    const [lightness, , , alpha = 1] = getComputedStyle(probe).color.match(/[-\d.e]+/g) ?? [];
    return { isDark: Number(lightness) < 0.6, isOpaque: Number(alpha) >= 0.5 };
  };
  // In VitePress and mdBook, the figure has the book's background, whatever is behind it.
  const book = measure('var(--vp-c-bg, var(--mdbook-bg, transparent))');
  if (book.isOpaque) return book.isDark;

  const styles = ancestry(demo).map(element => getComputedStyle(element));
  for (const { backgroundColor, backgroundImage } of styles) {
    const background = measure(backgroundColor);
    if (background.isOpaque) return background.isDark;
    if (backgroundImage !== 'none') break;
  }
  // An image and the browser's own background cannot be measured, but the text contrasts with them.
  const around = ancestry(demo).findLast(element => element.localName === 'iframe') ?? demo;
  return !measure(getComputedStyle(around).color).isDark;
}

/**
 * Keeps the `data-scheme` attribute of an element in step with its background.
 * @param {HTMLElement} demo
 * @param {ShadowRoot} root Its shadow root.
 * @param {AbortSignal} signal Ends this.
 * @returns {void}
 */
export function followBackground(demo, root, signal) {
  const update = () => {
    const probe = root.appendChild(document.createElement('i'));
    probe.style.cssText = 'display: none; forced-color-adjust: none';
    const scheme = isOnDark(demo, probe) ? 'dark' : 'light';
    probe.remove();
    if (demo.dataset.scheme !== scheme) demo.dataset.scheme = scheme;
  };
  update();

  // A page changes its theme with an attribute or a style sheet, or follows the system.
  const ancestors = ancestry(demo);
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
    const system = page.defaultView?.matchMedia('(prefers-color-scheme: dark)');
    system?.addEventListener('change', update, { signal });
  }
}
