// Records input to a prerendered figure and replays it once the WebAssembly has loaded. A drag, a
// text selection or a scroll position inside a figure is not replayed. Both the site and the custom
// element use this. The classes that it sets are in `base.css`.

const CONTROLS = 'button, input[type="radio"], summary';
const TOGGLE = '[aria-pressed], [role="switch"]';
const SLIDER = 'input[type="range"]';
/** The prompt of the playground, and its Run button. */
const PROMPT = '.prompt textarea';
const RUN = '[data-action="run"]';
const ENTER = 13;
/** The attributes, on a control or an ancestor, that name the object that the control acts on. */
const OBJECTS = ['data-node', 'data-volume', 'data-member', 'data-domain', 'data-part'];

/** Identifies a control by what it does or else by its label, because a click may have moved it. */
function keyOf(control) {
  const object = control.closest(OBJECTS.map(name => `[${name}]`).join());
  const { action, value } = control.dataset;
  const names = [action, value, ...OBJECTS.map(name => object?.getAttribute(name))];
  const label = control.matches(CONTROLS) ? control.textContent : control.ariaLabel;
  return names.some(Boolean) ? names.join() : label;
}

const findAll = (root, tag, key) =>
  [...root.querySelectorAll(tag)].filter(control => keyOf(control) === key);

/** Returns the tag, key and index that identify `control` in the live figure. */
function locate(root, control) {
  const tag = control.localName;
  const key = keyOf(control);
  return { tag, key, index: findAll(root, tag, key).indexOf(control) };
}

/** Moves the line at the prompt to the output, as a terminal does, and returns it. */
function takeLine(root) {
  const prompt = root.querySelector(PROMPT);
  const line = prompt.value;
  const echo = document.createElement('pre');
  echo.className = 'queued wraps';
  echo.textContent = `$ ${line}`;
  root.querySelector('.output').append(echo);
  echo.scrollIntoView({ block: 'nearest' });
  prompt.value = '';
  prompt.focus();
  return line;
}

/**
 * Starts recording the use of the controls inside `root`, an element or a shadow root, after any
 * earlier `steps`. A control that was used gets the class `queued`.
 *
 * Returns a function that stops the recording and returns the steps, for `replaceFigure`.
 */
export function recordInput(root, steps = []) {
  const record = (control, details) => {
    // A prerendered toggle does not move, so a second click is a retry. It must not undo the first.
    if (control.matches(TOGGLE) && control === steps.at(-1)?.control) return;
    steps.push({ ...locate(root, control), control, ...details });
    (control.closest('label') ?? control).classList.add('queued');
  };
  const listeners = {
    click({ target }) {
      const control = target.closest(CONTROLS);
      if (control?.matches(RUN)) record(control, { value: takeLine(root), isCommand: true });
      else if (control) record(control);
    },
    change({ target }) {
      if (target.matches(SLIDER)) record(target, { value: target.value });
    },
    keydown(event) {
      if (!event.target.matches(PROMPT) || event.shiftKey) return;
      // Tab cannot complete a word yet, but must not move the focus out of the prompt.
      if (event.key === 'Tab' && event.target.value) event.preventDefault();
      // `isComposing` is not enough: Safari ends an IME composition before its confirming Enter.
      if (event.keyCode !== ENTER) return;
      event.preventDefault();
      root.querySelector(RUN).click();
    },
  };

  const figure = root.querySelector('.prerendered');
  const recording = new AbortController();
  figure?.classList.remove('placeholder');
  figure?.classList.add('recording');
  for (const [type, listener] of Object.entries(listeners))
    figure?.addEventListener(type, listener, { signal: recording.signal });
  return () => {
    figure?.classList.remove('recording');
    recording.abort();
    return steps;
  };
}

/**
 * Hides the prerendered figure inside `root`, which a permalink is going to replace. The markup
 * shows the opening state, so input to it would not apply to the linked state.
 */
export function showPlaceholder(root) {
  root.querySelector('.prerendered')?.classList.add('placeholder');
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

/** Resolves when a playground inside `live` starts or stops waiting for its engine. */
function busyChanged(live) {
  return new Promise(resolve => {
    const observer = new MutationObserver(() => resolve(observer.disconnect()));
    observer.observe(live, { subtree: true, attributeFilter: ['data-busy'] });
  });
}

/** Waits for Yew, and for the engine of a playground. */
async function settled(live) {
  await rendered();
  while (live.querySelector('[data-busy]')) await busyChanged(live).then(rendered);
}

/** Changes the value of a field, as the reader would. */
function setValue(field, value) {
  field.value = value;
  field.dispatchEvent(
    new InputEvent('input', { inputType: 'insertReplacementText', bubbles: true }),
  );
}

/** Runs a line in a live playground, and preserves what the reader is typing at its prompt. */
function runLine(live, line) {
  const prompt = live.querySelector(PROMPT);
  const typed = prompt.value;
  prompt.value = line;
  live.querySelector(RUN).click();
  setValue(prompt, typed);
}

/**
 * Repeats `steps` in the `live` figure, except on controls that an earlier step has removed. With
 * `movesFocus`, each control gets the focus first.
 */
async function replay(live, steps, movesFocus) {
  for (const { tag, key, index, value, isCommand, focusOnly } of steps) {
    // Commands need not wait: the engine queues them, ahead of any that the reader enters now.
    await (isCommand ? rendered() : settled(live));
    if (!live.isConnected) return;
    const control = findAll(live, tag, key)[index];
    if (movesFocus) control?.focus({ preventScroll: true });
    if (!control || focusOnly) continue;
    if (control.matches(SLIDER)) setValue(control, value);
    else if (isCommand) runLine(live, value);
    else control.click();
  }
}

/** Replaces the contents of `root` with the `live` figure, repeats `steps` and restores the focus. */
export function replaceFigure(root, live, steps) {
  const focused = root.getRootNode().activeElement;
  // `replacePlayground` moves the focus of a prompt itself.
  const hadFocus = focused !== root && root.contains(focused) && !focused.matches(PROMPT);
  if (hadFocus) steps.push({ ...locate(root, focused), focusOnly: true });
  root.replaceChildren(live);
  replay(live, steps, hadFocus);
}

/** Like `replaceFigure`, for a playground. Its prompt takes over at once, so no key is lost. */
export function replacePlayground(root, live, steps) {
  const [early, prompt] = [root, live].map(screen => screen.querySelector(PROMPT));
  const isTyping = early?.matches(':focus');
  const scrolled = root.querySelector('.workbench')?.scrollTop;
  replaceFigure(root, live, steps);
  live.querySelector('.workbench').scrollTo(0, scrolled);
  live.querySelector('.output').scrollTo(0, 1e9);
  if (isTyping) prompt?.focus({ preventScroll: true });
  if (!prompt || !early?.value) return;
  setValue(prompt, early.value);
  prompt.setSelectionRange(early.selectionStart, early.selectionEnd);
}
