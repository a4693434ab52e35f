// <Tsunagu lesson="volumes" lang="ja" /> for Vue and VitePress. See docs/embedding.md.
import { defineComponent, h, onMounted, onServerPrefetch, ref } from 'vue';
import { markup, style } from './prerendered.js';

/** Returns a declarative shadow root that contains the prerendered figure. */
const shadowTemplate = ({ lesson: figure, lang }, fallback = '<slot></slot>') =>
  `<template shadowrootmode="open"><style>${style}</style>${markup[`${figure}.${lang}`] ?? fallback}</template>`;

export default defineComponent({
  props: {
    lesson: { type: String, default: 'volumes' }, // the name of a figure
    lang: { type: String, default: 'ja' },
    theme: String,
    state: String,
    controls: String,
    challenge: String,
    scenario: String,
  },
  setup(props) {
    const demo = ref();
    onMounted(() => {
      // Server-rendered HTML already contains the figure, but a page rendered by client-side
      // navigation does not.
      if (!demo.value.shadowRoot) demo.value.setHTMLUnsafe?.(shadowTemplate(props));
      import('./tsunagu.js');
    });
    let playground;
    onServerPrefetch(async () => {
      if (props.lesson !== 'playground') return;
      const { screen, style } = await import('./playground-screens.js');
      playground = `<style>${style}</style>${screen({ ...props, challenge: props.challenge ?? props.scenario })}`;
    });
    const isServer = typeof document === 'undefined';
    return () =>
      h('tsunagu-demo', {
        ref: demo,
        ...props,
        innerHTML: isServer ? shadowTemplate(props, playground) : undefined,
      });
  },
});
