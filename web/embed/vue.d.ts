// The type of each Vue component, such as `tsunagu-embed/vue/volumes`. See docs/embedding.md.
import type { DefineComponent } from 'vue';
import type { TsunaguAttributes } from './tsunagu.js';

declare const Figure: DefineComponent<Omit<TsunaguAttributes, 'lesson'>>;
export default Figure;
