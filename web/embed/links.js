// Decides which <tsunagu-demo> element a link is for.
//
// A link's fragment is a permalink code. If several elements of the page could open that code, it
// ends with the number of one of them, as in `#v1.volumes.…&2`.

/**
 * Returns the name that links have for a `challenge` attribute. Only the playground's module knows
 * it for a custom challenge.
 * @typedef {(challenge: string) => string} StartOf
 */

/**
 * The connected elements, including those in a shadow root of the host.
 * @type {Set<Element>}
 */
export const demos = new Set();

/**
 * The elements to which the host has given a `state`, other than by repeating their step events.
 * @type {WeakSet<Element>}
 */
export const withState = new WeakSet();

/**
 * Returns the figure in a permalink, which starts with `v<version>.<figure>.`.
 * @type {(code: string) => string | undefined}
 */
export const figureOf = code => code.split('.')[1];

/**
 * Returns an element's challenge. Each `scenario` is a built-in challenge for free play.
 * @type {(demo: Element) => string | null}
 */
export const challengeOf = demo => demo.getAttribute('challenge') ?? demo.getAttribute('scenario');

/**
 * Returns whether a link is to a challenge that a host has supplied, which it names by its hash.
 * @type {(code: string) => boolean}
 */
export const isToCustomChallenge = code => /^v\d+\.playground\.[\da-f]{24}\b/.test(code);

/**
 * Returns the name of an element's figure. Except in the playground, `state` overrides `lesson`.
 * @param {Element} demo
 * @returns {string}
 */
function figureIn(demo) {
  const lesson = demo.getAttribute('lesson') ?? 'volumes';
  return lesson === 'playground' ? lesson : (figureOf(demo.getAttribute('state') ?? '') ?? lesson);
}

/**
 * Returns the elements that show a figure, in the order of the document.
 * @type {(figure: string | undefined) => Element[]}
 */
const copiesOf = figure =>
  [...demos]
    .filter(demo => demo.isConnected && figureIn(demo) === figure)
    .sort((a, b) => (a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1));

/**
 * Returns a name for an element that no other copy of its figure has, on any page of the origin.
 * @type {(demo: Element) => string}
 */
export const nameOfCopy = demo =>
  `${location.pathname}${location.search}#${copiesOf(figureIn(demo)).indexOf(demo)}`;

/**
 * Returns the elements that can open a code: first those that are meant for it, and then the
 * playgrounds in which the reader can choose any challenge.
 * @param {string} code
 * @param {StartOf} startOf
 * @returns {[Element[], Element[]]}
 */
function matches(code, startOf) {
  const copies = copiesOf(figureOf(code));
  if (figureOf(code) !== 'playground') return [copies, []];
  const [start] = code.split('.')[2]?.match(/^[\w-]*/) ?? [];
  return [
    copies.filter(demo => startOf(challengeOf(demo) ?? '') === start),
    isToCustomChallenge(code) ? [] : copies.filter(demo => !challengeOf(demo)),
  ];
}

/**
 * Returns the fragment of a link that opens `code` in `demo`.
 * @param {Element} demo
 * @param {string} code
 * @param {StartOf} startOf
 * @returns {string}
 */
export function fragmentOf(demo, code, startOf) {
  const all = matches(code, startOf).flat();
  return all.length > 1 && all.includes(demo) ? `${code}&${all.indexOf(demo) + 1}` : code;
}

/**
 * Returns the code in the page's URL, and the element that it is for. Without the number of an
 * element, that is the first match, preferably one to which the host has not given a `state`.
 * @param {StartOf} startOf
 * @returns {{ code: string, demo: Element | undefined }}
 */
export function currentLink(startOf) {
  const [code, number] = location.hash.slice(1).split('&');
  const groups = matches(code, startOf);
  const best = groups.find(group => group.length > 0) ?? [];
  const first = best.find(demo => !withState.has(demo)) ?? best[0];
  return { code, demo: groups.flat()[parseInt(number) - 1] ?? first };
}
