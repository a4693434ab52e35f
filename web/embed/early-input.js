// Records input to a prerendered figure and replays it once the WebAssembly has loaded. Both the
// page and the custom element use this. While nothing records, the style sheet shows the controls
// in `.prerendered` as not ready.

const EVENTS = ['click', 'input', 'focusin'];

/**
 * Starts recording the input to the controls inside `root`, an element or a shadow root. A control
 * that was used gets the class `queued`.
 *
 * Returns a function that stops the recording and returns the input, for `replayInput`.
 */
export function recordInput(root) {
  const steps = [];
  const record = ({ type, target }) => {
    const control = target.closest('button, input, summary');
    const activation = control?.type === 'range' ? 'input' : 'click';
    if (!control || ![activation, 'focusin'].includes(type)) return;
    const attributes = ['action', 'value'].filter(name => name in control.dataset);
    const selector =
      control.localName +
      attributes.map(name => `[data-${name}="${CSS.escape(control.dataset[name])}"]`).join('');
    const index = [...root.querySelectorAll(selector)].indexOf(control);
    steps.push({ type, selector, index, value: control.value });
    if (type === activation) (control.closest('label') ?? control).classList.add('queued');
  };

  const figure = root.querySelector('.prerendered');
  figure?.classList.add('recording');
  for (const type of EVENTS) figure?.addEventListener(type, record);
  return () => {
    figure?.classList.remove('recording');
    for (const type of EVENTS) figure?.removeEventListener(type, record);
    return steps;
  };
}

/** Repeats recorded input on the same controls of the live figure inside `root`. */
export async function replayInput(root, steps) {
  const hasLostFocus = document.activeElement === document.body;
  for (const { type, selector, index, value } of steps) {
    // Let Yew render the result of the previous step.
    await new Promise(resolve => setTimeout(resolve));
    const control = root.querySelectorAll(selector)[index];
    if (!control) continue;
    if (hasLostFocus) control.focus({ preventScroll: true });
    if (type === 'click') control.click();
    if (type === 'input') {
      control.value = value;
      control.dispatchEvent(new InputEvent('input', { bubbles: true }));
    }
  }
}
