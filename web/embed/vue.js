// <Tsunagu lesson="volumes" lang="ja" /> for Vue and VitePress. See docs/embedding.md.
import { defineComponent, h, onMounted, ref } from 'vue';
import { markup, style } from './prerendered.js';

/** Returns a declarative shadow root that contains the prerendered lesson. */
const shadowTemplate = ({ lesson, lang }) =>
  `<template shadowrootmode="open"><style>${style}</style>${markup[`${lesson}.${lang}`] ?? '<slot></slot>'}</template>`;

export default defineComponent({
  props: {
    lesson: { type: String, default: 'volumes' },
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
      // Server-rendered HTML already contains the lesson, but a page rendered by client-side
      // navigation does not.
      if (!demo.value.shadowRoot) demo.value.setHTMLUnsafe?.(shadowTemplate(props));
      import('./tsunagu.js');
    });
    const isServer = typeof document === 'undefined';
    return () =>
      h('tsunagu-demo', {
        ref: demo,
        ...props,
        innerHTML: isServer ? shadowTemplate(props) : undefined,
      });
  },
});
