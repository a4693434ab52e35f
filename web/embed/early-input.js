// Records input to a prerendered figure and replays it once the WebAssembly has loaded. Both the
// page and the custom element use this. While nothing records, the style sheet shows the controls
// in `.prerendered` as not ready.

const CONTROLS = 'button, input[type="radio"], summary';
/** The attributes that name the object of a control, on the control or on an ancestor. */
const OBJECTS = ['data-node', 'data-volume', 'data-member', 'data-domain', 'data-part'];
const EVENTS = ['click', 'focusin'];

/** Identifies a control by what it does, because an earlier click may have moved it. */
function keyOf(control) {
  const object = control.closest(OBJECTS.map(name => `[${name}]`).join());
  const { action, value } = control.dataset;
  return [
    control.localName,
    action,
    value,
    ...OBJECTS.map(name => object?.getAttribute(name)),
  ].join();
}

const findAll = (root, key) =>
  [...root.querySelectorAll(CONTROLS)].filter(control => keyOf(control) === key);

/**
 * Starts recording the input to the controls inside `root`, an element or a shadow root, after any
 * earlier `steps`. A clicked control gets the class `queued`.
 *
 * Returns a function that stops the recording and returns the steps, for `replayInput`.
 */
export function recordInput(root, steps = []) {
  const record = ({ type, target }) => {
    const control = target.closest(CONTROLS);
    if (!control) return;
    const key = keyOf(control);
    steps.push({ type, key, index: findAll(root, key).indexOf(control) });
    if (type === 'click') (control.closest('label') ?? control).classList.add('queued');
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

/** Repeats steps in the live figure inside `root`, except on controls that no longer exist. */
export async function replayInput(root, steps) {
  const hasLostFocus = document.activeElement === document.body;
  for (const { type, key, index } of steps) {
    // Let Yew render the result of the previous step.
    await new Promise(resolve => setTimeout(resolve));
    const control = findAll(root, key)[index];
    if (hasLostFocus) control?.focus({ preventScroll: true });
    if (type === 'click') control?.click();
  }
}
