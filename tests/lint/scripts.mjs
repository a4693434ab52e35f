// An ESLint rule that reports what a script uses and a browser in `.browserslistrc` lacks.
import { api, globalNames, lackingAll, members } from './support.mjs';

/**
 * @import { Rule } from 'eslint'
 * @import { Identifier } from '@mdn/browser-compat-data'
 */

/** @type {Rule.RuleModule} */
const rule = {
  create(context) {
    /** @type {(node: import('estree').Identifier, features: (Identifier | undefined)[]) => void} */
    const check = (node, features) => {
      const browsers = lackingAll(features);
      if (browsers.length > 0)
        context.report({ node, message: `${node.name} is missing in ${browsers.join(', ')}.` });
    };
    return {
      'Program:exit'() {
        const { through = [], variables = [] } = context.sourceCode.scopeManager.globalScope ?? {};
        for (const { identifier } of [...through, ...variables.flatMap(it => it.references)])
          if (identifier.type === 'Identifier')
            check(identifier, [
              ...(globalNames.get(identifier.name) ?? []),
              api.Window[identifier.name],
            ]);
      },
      MemberExpression({ object, property, computed }) {
        if (computed || property.type !== 'Identifier') return;
        const [owner] = (object.type === 'Identifier' && globalNames.get(object.name)) || [];
        const exact = owner?.[`${property.name}_static`] ?? owner?.[property.name];
        check(property, exact ? [exact] : (members.get(property.name) ?? []));
      },
    };
  },
};

/**
 * The configuration for scripts that run in readers' browsers.
 * @type {import('eslint').Linter.Config}
 */
export const supportedScripts = {
  // The newest syntax that all of the browsers have.
  languageOptions: { ecmaVersion: 2023 },
  plugins: { browsers: { rules: { support: rule } } },
  rules: { 'browsers/support': 'error' },
};
