// Records clicks on the prerendered markup and replays them once the WebAssembly has loaded. Both
// the page and the custom element use this.

const CONTROLS = 'button, input[type="radio"]';

/**
 * Starts recording clicks on controls inside `root`, an element or a shadow root. A clicked
 * control gets the class `queued`.
 *
 * Returns a function that stops the recording and returns the clicks, for `replayClicks`.
 */
export function recordClicks(root) {
  const clicks = [];
  const record = control => {
    const attributes = ['action', 'value'].filter(name => name in control.dataset);
    const selector =
      control.localName +
      attributes.map(name => `[data-${name}="${CSS.escape(control.dataset[name])}"]`).join('');
    clicks.push({ selector, index: [...root.querySelectorAll(selector)].indexOf(control) });
    (control.closest('label') ?? control).classList.add('queued');
  };

  // Infer the clicks made before this script ran from changed radio buttons and the focused button.
  // A button that was focused with the keyboard matches `:focus-visible`, and is ignored.
  for (const radio of root.querySelectorAll('input[type="radio"]:checked:not([checked])'))
    record(radio);
  const focused = root.querySelector('button:focus:not(:focus-visible)');
  if (focused) record(focused);

  const listener = ({ target }) => {
    const control = target.closest(CONTROLS);
    if (control) record(control);
  };
  root.addEventListener('click', listener);
  return () => {
    root.removeEventListener('click', listener);
    return clicks;
  };
}

/** Repeats recorded clicks on the same controls of the live figure inside `root`. */
export async function replayClicks(root, clicks) {
  for (const { selector, index } of clicks) {
    // Let Yew render the result of the previous click.
    await new Promise(resolve => setTimeout(resolve));
    const control = root.querySelectorAll(selector)[index];
    control?.focus({ preventScroll: true });
    control?.click();
  }
}
