// Defines the Vue components in `vue/`, one for each figure. See docs/embedding.md.
//
// A component shares no module with `tsunagu.js`. Vite would put a shared module into the script of
// the host's page, and `tsunagu.js` would import it from there. On a first visit, VitePress loads a
// reduced version of that script, `PAGE.lean.js`, so the reader would download both versions.
import { defineComponent, h, onMounted } from 'vue';

/**
 * Returns the component of one figure. It renders a <tsunagu-demo> element that shows the figure's
 * initial state before any other file has loaded.
 *
 * `name` is the name of the figure, and `style` is its CSS. `markup` takes an object with `lang`,
 * `state`, `challenge` and `full`, and returns the HTML of the initial state.
 */
export function defineFigure({ name, style, markup }) {
  return defineComponent({
    props: {
      lang: { type: String, default: 'ja' },
      theme: String,
      state: String,
      controls: String,
      challenge: String,
      scenario: String,
    },
    setup(props) {
      const shadowHtml = () => {
        const html = markup({
          lang: /^en\b/i.test(props.lang) ? 'en' : 'ja',
          state: props.state,
          challenge: props.challenge ?? props.scenario,
          full: props.controls !== 'chapter',
        });
        return `<style>${style}</style>${html}`;
      };

      // On the server, the initial state goes into the HTML as a declarative shadow root.
      if (typeof document === 'undefined') {
        const innerHTML = `<template shadowrootmode="open">${shadowHtml()}</template>`;
        // Vue would write `controls` without its value, as for <video>. HTML ignores the capital.
        const { controls: Controls, ...others } = props;
        return () => h('tsunagu-demo', { lesson: name, ...others, Controls, innerHTML });
      }

      // After client-side navigation there is no such HTML, so the element is filled before Vue
      // inserts it into the page.
      const onVnodeBeforeMount = ({ el }) => {
        const root = el.shadowRoot ?? el.attachShadow({ mode: 'open' });
        if (!root.hasChildNodes()) root.innerHTML = shadowHtml();
      };
      onMounted(() => import('./tsunagu.js'));
      return () => h('tsunagu-demo', { lesson: name, ...props, onVnodeBeforeMount });
    },
  });
}
