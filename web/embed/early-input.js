// Records input to a prerendered figure and replays it once the WebAssembly has loaded. Both the
// page and the custom element use this. While nothing records, the style sheet shows the controls
// in `.prerendered` as not ready.

const CONTROLS = 'button, input[type="radio"], summary';
/** The attributes that name the object of a control, on the control or on an ancestor. */
const OBJECTS = ['data-node', 'data-volume', 'data-member', 'data-domain', 'data-part'];

/** Identifies a control by what it does, because an earlier click may have moved it. */
function keyOf(control) {
  const object = control.closest(OBJECTS.map(name => `[${name}]`).join());
  const { action, value } = control.dataset;
  return [action, value, ...OBJECTS.map(name => object?.getAttribute(name))].join();
}

const findAll = (root, tag, key) =>
  [...root.querySelectorAll(tag)].filter(control => keyOf(control) === key);

/** Returns what finds the counterpart of `control` in the live figure. */
function locate(root, control) {
  const tag = control.localName;
  const key = keyOf(control);
  return { tag, key, index: findAll(root, tag, key).indexOf(control) };
}

/**
 * Starts recording the clicks on the controls inside `root`, an element or a shadow root, after any
 * earlier `steps`. A clicked control gets the class `queued`.
 *
 * Returns a function that stops the recording and returns the steps, for `replaceFigure`.
 */
export function recordInput(root, steps = []) {
  const record = ({ target }) => {
    const control = target.closest(CONTROLS);
    if (!control) return;
    steps.push(locate(root, control));
    (control.closest('label') ?? control).classList.add('queued');
  };

  const figure = root.querySelector('.prerendered');
  figure?.classList.add('recording');
  figure?.addEventListener('click', record);
  return () => {
    figure?.classList.remove('recording');
    figure?.removeEventListener('click', record);
    return steps;
  };
}

/**
 * Calls `action` as soon as nothing is pressed in the prerendered figure inside `root`. A browser
 * fires no click for an element that is replaced while it is pressed.
 */
export function whenReleased(root, action) {
  // Chromium leaves an element active if it loses the focus while a key is down.
  if (!root.querySelector('.prerendered :active:is(:hover, :focus)')) return action();
  requestAnimationFrame(() => whenReleased(root, action));
}

/** Waits for Yew, which continues in a timer whenever it has been rendering for 16 ms. */
async function rendered() {
  let start;
  do {
    start = performance.now();
    await new Promise(resolve => setTimeout(resolve));
  } while (performance.now() - start >= 15);
}

/** Replaces a prerendered playground in `root`, and keeps the text and the focus of its prompt. */
export function replacePlayground(root, live) {
  const [early, prompt] = [root, live].map(it => it.querySelector('.prompt textarea'));
  const hadFocus = early?.matches(':focus');
  root.replaceChildren(live);
  live.querySelector('.output').scrollTo(0, 1e9);
  if (hadFocus) prompt?.focus({ preventScroll: true });
  if (!prompt || !early?.value) return;
  prompt.value = early.value;
  prompt.dispatchEvent(
    new InputEvent('input', { inputType: 'insertReplacementText', bubbles: true }),
  );
}

/**
 * Replaces the contents of `root` with the `live` figure at once. Then repeats `steps`, except on
 * controls that an earlier step has removed, and restores the focus.
 */
export async function replaceFigure(root, live, steps) {
  const focused = root.getRootNode().activeElement;
  const hadFocus = focused !== root && root.contains(focused);
  if (hadFocus) steps.push({ ...locate(root, focused), focusOnly: true });
  root.replaceChildren(live);
  for (const { tag, key, index, focusOnly } of steps) {
    await rendered();
    const control = findAll(root, tag, key)[index];
    if (hadFocus) control?.focus({ preventScroll: true });
    if (!focusOnly) control?.click();
  }
}
