// Looks up in MDN's feature data whether the browsers in `.browserslistrc` have a feature.
import bcd from '@mdn/browser-compat-data' with { type: 'json' };
import browserslist from 'browserslist';

/** @import { BrowserName, Identifier } from '@mdn/browser-compat-data' */

const browsers = browserslist(null, { path: import.meta.dirname }).map(label => {
  const [name, version] = label.split(' ');
  return {
    label,
    version,
    name: /** @type {BrowserName} */ (name.replace('ios_saf', 'safari_ios')),
  };
});

/**
 * Returns the browsers that lack a feature. A partial implementation counts as support, and a
 * feature that is missing from the data is not reported.
 * @param {Identifier | undefined} feature
 * @returns {string[]}
 */
function lacking(feature) {
  const support = feature?.__compat?.support;
  if (!support) return [];
  /** @type {(browser: (typeof browsers)[number]) => boolean} */
  const hasIt = ({ name, version }) => {
    /** @type {(release: string | false | undefined) => boolean} */
    const isReached = release =>
      !!release && release.replace('≤', '').localeCompare(version, 'en', { numeric: true }) <= 0;
    return [support[name] ?? []]
      .flat()
      .filter(it => !it.flags && !it.prefix && !it.alternative_name)
      .some(it => isReached(it.version_added) && !isReached(it.version_removed));
  };
  return browsers.filter(browser => !hasIt(browser)).map(browser => browser.label);
}

/**
 * Returns the browsers that lack all of the features that a name can stand for.
 * @param {(Identifier | undefined)[]} features
 * @returns {string[]}
 */
export function lackingAll(features) {
  const [first = [], ...others] = features.filter(Boolean).map(lacking);
  return first.filter(browser => others.every(browsers => browsers.includes(browser)));
}

/**
 * Groups the features directly below `parents` by their names.
 * @param {Identifier[]} parents
 * @returns {Map<string, Identifier[]>}
 */
function childrenOf(parents) {
  /** @type {Map<string, Identifier[]>} */
  const children = new Map();
  for (const [name, child] of parents.flatMap(parent => Object.entries(parent)))
    if (name !== '__compat') children.getOrInsert(name, []).push(/** @type {Identifier} */ (child));
  return children;
}

export const { css, api } = bcd;

/** The CSS functions and other types of values, by name. */
export const cssTypes = childrenOf([css.types, ...childrenOf([css.types]).values()].flat());

/** The global names of JavaScript and of the DOM. */
export const globalNames = childrenOf([bcd.javascript.builtins, api]);

/**
 * The properties and methods of all objects that the browsers have, by name. A script does not say
 * the type of an object, so a name such as `showPopover` stands for each member with that name.
 */
export const members = childrenOf(
  [...globalNames.values()].flat().filter(it => !lacking(it).length),
);
