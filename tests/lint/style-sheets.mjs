// Reports what the style sheets use and a browser in `.browserslistrc` lacks. Nesting is not
// reported, because the generator lowers it.
import { globSync, readFileSync } from 'node:fs';
import postcss from 'postcss';
import { css, cssTypes, lackingAll } from './support.mjs';

/** @import { Identifier } from '@mdn/browser-compat-data' */

/** Refinements that a browser can ignore. Each also allows the values of a property. */
const OPTIONAL = [
  // The pointer, the scroll bars, resizing and scroll anchoring are then the browser's own.
  ...['cursor', 'scrollbar-width', 'resize', 'overflow-anchor'],
  // Lines then break as usual, and a text area keeps the height of its `rows`.
  ...['text-wrap', 'word-break: auto-phrase', 'field-sizing'],
  // Each has a prefixed form or another browser's counterpart beside it.
  ...['user-select', 'print-color-adjust', ':-webkit-slider-thumb', ':-moz-range-thumb'],
  // Safari has no forced colors, and there, hidden content only costs time.
  ...['forced-color-adjust', 'content-visibility'],
  // It only matters to a reader who has turned off JavaScript.
  'scripting: none',
];

/**
 * Returns the name of everything that a part of a style sheet uses, with its possible features.
 * @param {postcss.ChildNode} node
 * @returns {[string, ...(Identifier | undefined)[]][]}
 */
function featuresOf(node) {
  /** @type {ReturnType<typeof featuresOf>} */
  const features = [];
  if (node.type === 'rule')
    for (const [name] of node.selector.matchAll(/(?<=:)[\w-]+/g))
      features.push([`:${name}`, css.selectors[name]]);
  if (node.type === 'atrule') {
    features.push([`@${node.name}`, css['at-rules'][node.name]]);
    for (const [query, name] of node.params.matchAll(/(?<=\()([\w-]+)[^()]*/g))
      features.push([query, css['at-rules'][node.name]?.[name]]);
    if (node.params.includes('style('))
      features.push(['style()', css['at-rules'].container.style_queries_for_custom_properties]);
  }
  if (node.type === 'decl') {
    const property = css.properties[node.prop];
    features.push([node.prop, property]);
    for (const [, number, name, call] of node.value.matchAll(/(\d*)([a-z-][\w-]*)(\(?)/g)) {
      if (call)
        features.push([
          `${name}()`,
          ...(cssTypes.get(name) ?? cssTypes.get(`${name}-function`) ?? []),
        ]);
      else if (number) features.push([name, css.types.length[name]]);
      else if (!OPTIONAL.includes(node.prop))
        features.push([`${node.prop}: ${name}`, property?.[name]]);
    }
  }
  return features;
}

/**
 * Returns a message for each feature of a style sheet that a browser lacks.
 * @param {string} file
 * @param {string} text
 * @returns {string[]}
 */
export function problemsIn(file, text) {
  // `web/ui/src/style.rs` says why `light-dark()` works in that one file.
  const allowed = file.endsWith('/palette.css') ? [...OPTIONAL, 'light-dark()'] : OPTIONAL;
  /** @type {string[]} */
  const problems = [];
  postcss.parse(text, { from: file }).walk(node => {
    for (const [name, ...features] of featuresOf(node)) {
      const browsers = lackingAll(features);
      if (browsers.length > 0 && !allowed.includes(name))
        problems.push(
          `${file}:${node.source?.start?.line}: ${name} is missing in ${browsers.join(', ')}.`,
        );
    }
  });
  return problems;
}

if (import.meta.main) {
  const files = globSync('{diagnosis,web}/**/*.css', { exclude: ['**/node_modules'] });
  const problems = files.flatMap(file => problemsIn(file, readFileSync(file, 'utf8')));
  console.log([...problems, `Checked ${files.length} style sheets.`].join('\n'));
  process.exitCode = problems.length > 0 ? 1 : 0;
}
